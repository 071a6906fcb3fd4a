package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.model.Ballot;

/**
 * Counts elections. Each step of a change of the members needs one, which counts only if it brings
 * another leader. Thread-safe.
 */
final class Elections implements NodeListener {

  private Ballot last = Ballot.NONE;
  private int count;

  @Override
  public synchronized void onEvent(NodeEvent event) {
    if (event instanceof NodeEvent.LeaderChanged change
        && change.leader().isPresent()
        && !change.ballot().equals(last)) {
      Ballot next = change.ballot();
      if (next.epoch() == last.epoch() || !next.node().equals(last.node())) {
        count++;
      }
      last = next;
    }
  }

  /** Returns the number of elections since the last call. */
  synchronized int take() {
    int taken = count;
    count = 0;
    return taken;
  }
}
