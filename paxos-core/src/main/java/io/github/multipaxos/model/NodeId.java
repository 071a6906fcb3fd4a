package io.github.multipaxos.model;

import org.jspecify.annotations.Nullable;

/**
 * The id of a member. An id must never be given to a second node, not even after the first has left
 * the cluster: ballots contain it, and two nodes with the same id could use the same ballot.
 *
 * @param value at least 1; 0 only in {@link #NOBODY}
 */
public record NodeId(int value) implements Comparable<NodeId> {

  /** No node, as in {@link Ballot#NONE}. Never a member. */
  public static final NodeId NOBODY = new NodeId(0);

  /** Checks that the value is not negative. */
  public NodeId {
    if (value < 0) {
      throw new IllegalArgumentException("node id must not be negative, was " + value);
    }
  }

  /** Returns the id with the given value. */
  public static NodeId of(int value) {
    return new NodeId(value);
  }

  @Override
  public int compareTo(NodeId other) {
    return Integer.compare(value, other.value);
  }

  // Each step calls this. A record's own is slow in a new JVM, and costly to compile.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeId that && value == that.value;
  }

  @Override
  public int hashCode() {
    return value;
  }

  @Override
  public String toString() {
    return Integer.toString(value);
  }
}
