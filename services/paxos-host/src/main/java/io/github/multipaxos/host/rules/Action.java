package io.github.multipaxos.host.rules;

import io.github.multipaxos.model.NodeId;
import java.util.List;
import java.util.Optional;

/** What a host must do to its disk or its replica after a round of inquiries. */
public sealed interface Action {

  Action NONE = new None();

  /** Nothing has to be done. */
  record None() implements Action {}

  /** Creates the replica of a first member among these hosts (rule F3). */
  record Found(List<Integer> founders) implements Action {}

  /** Checks that the disk can hold a replica, and then asks for an id (rules F4 and F9). */
  record DrawTicket() implements Action {}

  /** Creates a replica with the id that a leader has added (rules F4 and G3). */
  record Join(NodeId id) implements Action {}

  /**
   * Deletes the note that the group has data which this host lacks (rule F8).
   *
   * @param needsRead whether a read must first show that the replica's epoch serves
   */
  record EndJoining(boolean needsRead) implements Action {}

  /** Holds back the vote again. If the replica may have voted, the state must stay (rule F3). */
  record HoldVote() implements Action {}

  /**
   * Closes the replica, and discards its log if that is still empty (rule F3).
   *
   * @param next the id with which the host then joins, if a leader has added one
   */
  record StartOver(Optional<NodeId> next, String why) implements Action {}

  /**
   * Notes that the next start must set the log aside (rule F6).
   *
   * @param hasState whether the replica has state, which is then that of the leader's cluster
   * @param next the id with which the host then joins, if a leader has added one
   */
  record Retire(boolean hasState, Optional<NodeId> next) implements Action {}

  /** Deletes such a note, because the log must stay after all. */
  record Keep() implements Action {}
}
