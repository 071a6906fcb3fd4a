package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.model.NodeId;

/**
 * Tells a simulated network how well each node can reach each other node at the moment. The two
 * directions of a link are independent. The network asks for everything that it carries.
 */
public interface Links {

  /** Returns whether the link carries nothing at all. */
  boolean isCut(NodeId from, NodeId to);

  /** Draws the delay of data that is sent now, in nanoseconds. */
  long delayNanos(NodeId from, NodeId to);

  /**
   * Draws the further delay of a long line, in nanoseconds. A stream waits for {@link #delayNanos}
   * before it sends more, but not for this.
   */
  default long lineNanos(NodeId from, NodeId to) {
    return 0;
  }

  /**
   * Sends data, and returns how long it takes until the link has carried it and everything before
   * it, in nanoseconds; 0 if the link has no limit. The result does not include the link's delay.
   */
  long transmitNanos(NodeId from, NodeId to, long bytes);

  /** Draws whether data that is sent now is lost. */
  boolean isLost(NodeId from, NodeId to);

  /** Draws whether data that is sent now arrives twice. */
  boolean isRepeated(NodeId from, NodeId to);

  /** Draws whether a bit of the data that is sent now flips. */
  boolean isCorrupted(NodeId from, NodeId to);
}
