package io.github.multipaxos;

import java.time.Duration;
import java.util.Objects;

/**
 * Selects the consistency level of a read: {@link #LINEARIZABLE}, {@link #LEASE}, {@link #LOCAL} or
 * {@link #atMostStale bounded staleness}.
 */
public sealed interface Consistency {

  /**
   * Linearizable read: sees every command whose result was returned to any client, on any node,
   * before the read began. Known as <em>read index</em> in Raft. Costs one round of messages to a
   * quorum, shared by all pending reads, and no disk access. Does not depend on clocks.
   */
  Consistency LINEARIZABLE = Level.LINEARIZABLE;

  /**
   * Lease read: gives the same guarantee as {@link #LINEARIZABLE}, provided that no clock runs fast
   * or slow by more than {@link PaxosConfig#clockDrift()}. Costs no messages on a leader that holds
   * a lease, and one request to the leader on other nodes.
   *
   * <p>Falls back to a {@link #LINEARIZABLE} read if the leader holds no lease at the moment, or if
   * {@link PaxosConfig#leaseDuration()} is zero, which is the default. If the lease expires while
   * the query runs, the query runs a second time.
   *
   * <p>The promise of a member with a shorter lease duration than the leader's does not count
   * towards the lease. A restarted member waits for the lease duration before it takes part in an
   * election, because it may have given a lease just before. If a transfer of its leadership fails
   * after it has told the target to take over, a leader stops using leases until it is elected
   * again.
   */
  Consistency LEASE = Level.LEASE;

  /**
   * Local read: sees the current state of this replica, which may be arbitrarily stale. Costs no
   * messages.
   */
  Consistency LOCAL = Level.LOCAL;

  /**
   * Returns a consistency level with bounded staleness: the read sees every command whose result
   * was returned to any client, on any node, at least {@code age} before the read began. The age is
   * measured by the clock of this node only.
   *
   * <p>Costs no messages if this node obtained a read index from the leader within the last {@code
   * age}; otherwise the read is a {@link #LINEARIZABLE} read. Frequent reads therefore share one
   * read index until it is older than {@code age}.
   *
   * @throws IllegalArgumentException if the age is negative
   */
  static Consistency atMostStale(Duration age) {
    return new AtMostStale(age);
  }

  /** The consistency levels without a parameter. */
  enum Level implements Consistency {
    /** See {@link Consistency#LINEARIZABLE}. */
    LINEARIZABLE,
    /** See {@link Consistency#LEASE}. */
    LEASE,
    /** See {@link Consistency#LOCAL}. */
    LOCAL
  }

  /**
   * Bounded staleness; see {@link Consistency#atMostStale}.
   *
   * @param age the maximum age of the state that is read; not negative
   */
  record AtMostStale(Duration age) implements Consistency {
    /** Checks that the age is not negative. */
    public AtMostStale {
      Objects.requireNonNull(age, "age");
      if (age.isNegative()) {
        throw new IllegalArgumentException(
            "the maximum staleness of a read must not be negative, was " + age);
      }
    }
  }
}
