package io.github.multipaxos.testkit.simulation.minority;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import java.util.BitSet;

/**
 * Records the seconds that an election excuses: those in which the healthy members have no common
 * leader or one with a new ballot, and a few around them. Elections must not take most of the time
 * (V3).
 */
final class Elections {

  /** A leader has failed for up to so many seconds before the others stop following it. */
  static final int SECONDS_BEFORE = 3;

  private static final int SECONDS_AFTER = 1;
  private static final int TRANSFER_SECONDS = 3;
  private static final int WINDOW_SECONDS = 60;
  private static final int MOST_SECONDS = 30;

  private final Cluster cluster;
  private final BitSet excused = new BitSet();
  private Ballot leader;
  private int second;

  Elections(Cluster cluster) {
    this.cluster = cluster;
    this.leader = cluster.leader();
  }

  /** Excuses a transfer of the leadership, which holds up proposals even if it fails (rule E5). */
  void onTransfer() {
    excused.set(Math.max(0, second - 1), second + TRANSFER_SECONDS + 1);
  }

  void onSecondEnded() {
    Ballot now = cluster.leader();
    if (!now.equals(leader)) {
      cluster
          .verdict()
          .tell(now.equals(Ballot.NONE) ? "no leader" : "node " + now.node() + " leads");
    }
    if (!now.equals(leader) || now.equals(Ballot.NONE)) {
      excused.set(Math.max(0, second - SECONDS_BEFORE), second + SECONDS_AFTER + 1);
    }
    leader = now;
    second++;
    int seconds = excused.get(Math.max(0, second - WINDOW_SECONDS), second).cardinality();
    if (seconds > MOST_SECONDS) {
      cluster.verdict().fail("V3", "elections have taken " + seconds + " s of a minute");
    }
  }

  /** Returns whether a second is excused, which is final {@link #SECONDS_BEFORE} after its end. */
  boolean excuse(int time) {
    return excused.get(time);
  }

  /** Returns the common leader at the end of the last second, or {@link NodeId#NOBODY}. */
  NodeId leader() {
    return leader.node();
  }
}
