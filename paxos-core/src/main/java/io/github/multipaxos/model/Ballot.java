package io.github.multipaxos.model;

import org.jspecify.annotations.Nullable;

/**
 * A ballot number, which orders the attempts to become leader; Raft calls it a term. Ballots are
 * totally ordered. Each belongs to one node, whose id is part of it, so two nodes never use the
 * same ballot ("The Part-Time Parliament", section 2.2).
 *
 * <p>A ballot belongs to one epoch (a period with unchanged membership), and is higher than every
 * ballot of an earlier epoch (rule M1). The epoch number is stored in the high bits of the counter,
 * as in ZooKeeper's transaction ids, so comparing two counters also compares their epochs.
 *
 * @param counter the epoch in the high bits, and the attempt number within that epoch in the low
 *     {@value #ATTEMPT_BITS} bits; 0 only in {@link #NONE}
 * @param node the node that may propose in this ballot
 */
public record Ballot(long counter, NodeId node) implements Comparable<Ballot> {

  /**
   * The number of counter bits for the election attempts within one configuration epoch: enough for
   * 30 years at 1,000 attempts a second.
   */
  public static final int ATTEMPT_BITS = 40;

  /** No ballot; lower than every ballot in which a node proposes. */
  public static final Ballot NONE = new Ballot(0, NodeId.NOBODY);

  /** Checks that the counter is not negative. */
  public Ballot {
    if (counter < 0) {
      throw new IllegalArgumentException("ballot counter must not be negative, was " + counter);
    }
  }

  /**
   * Returns the lower bound of the ballots of a configuration epoch: below every ballot that a node
   * uses in {@code epoch}, and above all ballots of earlier epochs.
   */
  public static Ballot lowestOf(long epoch) {
    return new Ballot(epoch << ATTEMPT_BITS, NodeId.NOBODY);
  }

  /** Returns the configuration epoch to which this ballot belongs. */
  public long epoch() {
    return counter >>> ATTEMPT_BITS;
  }

  /**
   * Returns the ballot with the next higher counter in the same configuration epoch, owned by
   * {@code owner}.
   */
  public Ballot next(NodeId owner) {
    Ballot next = new Ballot(Math.addExact(counter, 1), owner);
    if (next.epoch() != epoch()) {
      throw new ArithmeticException("no ballot is left in the epoch of " + this);
    }
    return next;
  }

  /** Returns whether this ballot is lower than {@code other}. */
  public boolean isBelow(Ballot other) {
    return compareTo(other) < 0;
  }

  /** Returns whether this ballot is higher than {@code other}. */
  public boolean isAbove(Ballot other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Ballot other) {
    int byCounter = Long.compare(counter, other.counter);
    return byCounter != 0 ? byCounter : node.compareTo(other.node);
  }

  // Each step calls this. A record's own is slow in a new JVM, and costly to compile.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Ballot that && counter == that.counter && node.equals(that.node);
  }

  @Override
  public int hashCode() {
    return 31 * Long.hashCode(counter) + node.hashCode();
  }

  /**
   * Returns the attempt number and the node id as {@code attempt.node}, for example {@code 3.1}. If
   * the configuration epoch is not 0, the format is {@code epoch:attempt.node}.
   */
  @Override
  public String toString() {
    long attempt = counter & (1L << ATTEMPT_BITS) - 1;
    return (epoch() == 0 ? "" : epoch() + ":") + attempt + "." + node;
  }
}
