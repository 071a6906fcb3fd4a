package io.github.multipaxos.host.rules;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Where a host stands with one group that its application has started. The state is not stored: a
 * start derives it from the disk. Each {@code why} is the end of a sentence for an operator.
 */
public sealed interface GroupState {

  /**
   * The host has no replica, and knows of no history of the group (rules F1 and F3).
   *
   * @param why what keeps it from founding the group
   */
  record Blank(String why) implements GroupState {}

  /**
   * The host has no replica, and needs an id, because the group has a history (rules F2 and F4).
   *
   * @param ticket the random number for which a leader grants the id; 0 if none is drawn
   * @param isPaused whether the leader's members are such that a fleet leaves them alone
   */
  record Outside(long ticket, boolean isPaused, String why) implements GroupState {}

  /**
   * The replica's log is empty, and it knows no leader, so it may yet be exchanged (rule F3).
   *
   * @param isHeld whether the host holds back its vote, which it has then never used
   * @param stuckSince since when all answers have shown that this founding cannot end
   * @param why what keeps it from voting, if the host knows that
   */
  record Founding(boolean isHeld, OptionalLong stuckSince, Optional<String> why)
      implements GroupState {}

  /** The replica belongs to a group that exists, but its vote does not count yet (rule F8). */
  record Joining() implements GroupState {}

  /** The replica needs nothing from its host. If it leads, the host looks after the members. */
  record Member() implements GroupState {}

  /**
   * Another history of the group has a leader, so the replica refuses clients (rule F10).
   *
   * @param rival the host of that leader
   * @param isFirstHand whether that host has answered this one, rather than another member
   * @param seenNanos when this was last confirmed
   */
  record Divided(int rival, boolean isFirstHand, long seenNanos) implements GroupState {}

  /** The replica is closing, so that its empty log can be discarded (rule F3). */
  record Vacating(String why) implements GroupState {}

  /**
   * The log must go, which only the next start of the host can do (rules F3 and F6).
   *
   * @param isRemoved whether it must go even if it is not empty
   */
  record Retiring(boolean isRemoved, String why) implements GroupState {}

  /**
   * The replica is no member, but may have commands that the cluster lacks (rule F6).
   *
   * @param why what keeps it from being retired
   */
  record Kept(String why) implements GroupState {}

  /**
   * Returns the state of a node whose replica has just opened.
   *
   * @param isHeld whether a first member with an empty log waits for its host before it votes
   */
  static GroupState opened(boolean isHeld, boolean isEmpty, boolean isElsewhere) {
    if (isElsewhere) {
      return new Joining();
    }
    return isEmpty ? new Founding(isHeld, OptionalLong.empty(), Optional.empty()) : new Member();
  }

  /** Returns whether the node waits for a replica. */
  default boolean isWaiting() {
    return this instanceof Blank || this instanceof Outside;
  }

  /** Returns the ticket with which the host asks for an id; 0 if it does not. */
  default long ticket() {
    return 0;
  }

  /** Returns whether the host will discard its empty log unless the next answers differ. */
  default boolean isStuck() {
    return this instanceof Founding founding && founding.stuckSince().isPresent();
  }

  /** Returns whether a first member may vote as soon as the others have confirmed it (rule N4). */
  default boolean allowsVoting() {
    return this instanceof Founding founding
        ? !founding.isHeld()
        : this instanceof Joining || this instanceof Member || this instanceof Divided;
  }
}
