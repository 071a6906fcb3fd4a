package io.github.multipaxos.node.erase;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.Erasure.Remainder;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.erase.ErasureNote;
import io.github.multipaxos.node.state.erase.ErasureNote.Kind;
import io.github.multipaxos.node.state.erase.Erasures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Collects what the members report on one erasure, and says when there is no more to wait for. */
final class ErasureAnswer {

  private final long slot;
  private final long requestedTick;
  private final long patienceTicks;

  /** The members that have finished. Their next report may be on a later erasure. */
  private final Map<NodeId, ErasureNote> finished = new TreeMap<>();

  /**
   * When each member was last seen at work. One that ends an earlier erasure reports that first,
   * and needs the time for another report before it shows that it has begun this one.
   */
  private final Map<NodeId, Long> workedTicks = new TreeMap<>();

  /**
   * What this node knows of the members apart from their reports.
   *
   * @param down the members that it has no connection to
   * @param hasHeardAll whether a member that is up has had the time to connect
   */
  record Peers(Set<NodeId> down, boolean hasHeardAll) {}

  /**
   * Begins to collect the reports on the erasure that was requested in a slot.
   *
   * @param patienceTicks the time in which a member that keeps up reports that it has begun
   */
  ErasureAnswer(long slot, long tick, long patienceTicks) {
    this.slot = slot;
    this.requestedTick = tick;
    this.patienceTicks = patienceTicks;
  }

  long slot() {
    return slot;
  }

  /** Returns the answer, unless a member is still worth waiting for and there is time left. */
  Optional<Erasure> find(
      Erasures known, ClusterConfiguration members, Peers peers, long tick, boolean isOverdue) {
    List<Remainder> remainders = new ArrayList<>();
    boolean isAwaited = false;
    for (NodeId member : members.members().keySet()) {
      if (known.reportOf(member).isDoneThrough(slot)) {
        finished.put(member, known.reportOf(member));
      }
    }
    for (var entry : members.members().entrySet()) {
      NodeId member = entry.getKey();
      ErasureNote report = finished.getOrDefault(member, known.reportOf(member));
      if (finished.containsKey(member)) {
        addKept(member, report, remainders);
      } else if (peers.down.contains(member)) {
        remainders.add(down(member));
        isAwaited |= !peers.hasHeardAll;
      } else if (report.kind().isObstacle() && report.slot() >= slot) {
        remainders.add(blocked(member, report.kind()));
      } else if (report.kind() == Kind.WORKING) {
        workedTicks.put(member, tick);
        remainders.add(unfinished(member, "is still at work, and goes on"));
        // A witness begins only when another member has finished.
        isAwaited |= !entry.getValue().isWitness() || !finished.isEmpty();
      } else {
        remainders.add(unfinished(member, "has not begun; it may lag, or be paused"));
        isAwaited |= tick - workedTicks.getOrDefault(member, requestedTick) < patienceTicks;
      }
    }
    return isAwaited && !isOverdue
        ? Optional.empty()
        : Optional.of(Erasure.of(slot, finished.keySet(), remainders));
  }

  private static void addKept(NodeId member, ErasureNote done, List<Remainder> to) {
    if ((done.remainders() & ErasureNote.STORE) != 0) {
      to.add(
          of(
              member,
              Remainder.STORE_ON_DISK,
              "has a store on disk, whose files may keep deleted values. Have the store rewrite"
                  + " them, for instance by a full compaction, and then erase again, because"
                  + " snapshots share them. Delete the copies that a host has set aside beside it"));
    }
    if ((done.remainders() & ErasureNote.SET_ASIDE) != 0) {
      to.add(
          of(
              member,
              Remainder.SET_ASIDE,
              "has earlier logs in .retired of its data directory. If you no longer need them,"
                  + " erase again with --set-aside, or with ErasureOptions.withSetAside()"));
    }
    if ((done.remainders() & ErasureNote.CUSTOM_LOG) != 0) {
      to.add(
          of(
              member,
              Remainder.CUSTOM_LOG,
              "has a log that may keep what it has compacted; implement DurableLog.eraser()"));
    }
  }

  private static Remainder down(NodeId member) {
    return of(
        member,
        Remainder.DOWN,
        "is not connected. It erases its files when it returns; if it never does, remove it from"
            + " the cluster and wipe its disk");
  }

  private static Remainder unfinished(NodeId member, String why) {
    return of(member, Remainder.UNFINISHED, why + ". 'paxos erase --status' shows when it is done");
  }

  private static Remainder blocked(NodeId member, Kind obstacle) {
    String why =
        switch (obstacle) {
          case REPLAY_DIFFERS -> "its state after a restart differs from the one before";
          case NOT_AGREED ->
              "no majority of the replicas has confirmed its state; start the members that are"
                  + " down, and finish a deployment that is under way";
          case SNAPSHOT_FAILED -> "it cannot write two snapshots and read them back";
          default -> "it cannot create or delete a file";
        };
    return of(
        member,
        Remainder.BLOCKED,
        "cannot erase, because " + why + ". Its status has the cause, and it keeps trying");
  }

  private static Remainder of(NodeId member, String code, String what) {
    return Remainder.of(member, code, "member " + member + " " + what);
  }
}
