package io.github.multipaxos.protocol.step;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import java.util.SortedMap;

/**
 * A notice of a problem outside the protocol: a slow disk, a paused process, a wrong wall clock, or
 * replicas whose states differ.
 */
public interface MachineNotice extends Notice {

  /**
   * The leader's disk is much slower than the disks of other members (rule E6).
   *
   * @param ballot the ballot of the leader
   */
  record FindsItsDiskSlow(Ballot ballot) implements MachineNotice {
    @Override
    public String toString() {
      return "finds its disk slow ballot=" + ballot;
    }
  }

  /**
   * The protocol did not run for a while: the process was paused, or something blocked the protocol
   * thread.
   *
   * @param ticks the length of the pause, in ticks
   */
  record Paused(long ticks) implements MachineNotice {
    @Override
    public String toString() {
      return "did not run ticks=" + ticks + " cause=process paused or protocol thread held up";
    }
  }

  /**
   * The wall clock of a voter is too far ahead of or behind the clocks of a quorum (rule T3).
   *
   * @param node the voter
   * @param aheadMillis how far its clock is ahead, in milliseconds; negative if it is behind
   * @param isAgainstQuorum whether the clocks of a quorum agree with each other. If they disagree,
   *     this voter's clock may be the correct one
   */
  record ClockDiffers(NodeId node, long aheadMillis, boolean isAgainstQuorum)
      implements MachineNotice {
    @Override
    public String toString() {
      return (isAgainstQuorum
              ? "wall clock differs from those of a quorum node="
              : "wall clocks differ, and no quorum of them agrees node=")
          + node
          + (aheadMillis > 0 ? " ahead_ms=" : " behind_ms=")
          + Math.abs(aheadMillis)
          + " action=check the time synchronisation of "
          + (isAgainstQuorum ? "that machine" : "all machines");
    }
  }

  /**
   * Replicas have different states, and no majority agrees on one state yet, so no node can know
   * which state is correct (rule L10).
   *
   * @param hashes the hash of each node that has reported one, all for the same slot
   */
  record StatesDiffer(SortedMap<NodeId, StateHash> hashes) implements MachineNotice {
    @Override
    public String toString() {
      return "replicas differ, so reads may be wrong states="
          + hashes
          + " action=start the members that are down, so that a majority can tell which replica is"
          + " wrong; if a member was ever started with an older copy of its data directory, stop"
          + " all nodes and keep their directories: each may hold commands that the others have"
          + " lost";
    }
  }
}
