package io.github.multipaxos.benchmarks.flood;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Proposes commands as fast as possible without waiting, and records their results. */
final class Flood {

  private static final long PAUSE_NANOS = 2_000_000;

  private final PaxosNode<byte[], Long> node;
  private final int firstNumber;
  private final int commandBytes;
  private final BitSet acknowledged = new BitSet();
  private final BitSet rejected = new BitSet();
  private final AtomicInteger unsettled = new AtomicInteger();
  private int proposed;
  private long longestCallNanos;
  private int overloaded;
  private int unknown;
  private @Nullable Throwable unexpectedFailure;

  Flood(PaxosNode<byte[], Long> node, int firstNumber, int commandBytes) {
    this.node = node;
    this.firstNumber = firstNumber;
    this.commandBytes = commandBytes;
  }

  /**
   * Proposes the given number of commands. Stops earlier once the time has passed and the node has
   * reported an overload, which takes longer on a slow machine.
   */
  void run(int commands, long nanos) {
    long before = System.nanoTime();
    long end = before + nanos;
    while (proposed < commands && (before - end < 0 || overloaded() == 0)) {
      propose(firstNumber + proposed);
      proposed++;
      long now = System.nanoTime();
      longestCallNanos = Math.max(longestCallNanos, now - before);
      before = now;
    }
  }

  private void propose(int number) {
    unsettled.incrementAndGet();
    node.propose(NumberedCommands.command(number, commandBytes))
        .whenComplete((result, failure) -> complete(number, failure));
  }

  private synchronized void complete(int number, @Nullable Throwable failure) {
    if (failure == null) {
      acknowledged.set(number);
    } else if (failure instanceof RejectedException rejection) {
      rejected.set(number);
      overloaded += rejection.code().equals(ErrorCodes.OVERLOADED) ? 1 : 0;
    } else if (failure instanceof OutcomeUnknownException) {
      unknown++;
    } else {
      unexpectedFailure = failure;
    }
    unsettled.decrementAndGet();
  }

  /** Waits for all results until the timeout expires. Returns the number of missing results. */
  int await(long nanos) {
    long end = System.nanoTime() + nanos;
    while (unsettled.get() > 0 && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(this, PAUSE_NANOS);
    }
    return unsettled.get();
  }

  int proposed() {
    return proposed;
  }

  long longestCallNanos() {
    return longestCallNanos;
  }

  synchronized BitSet acknowledged() {
    return (BitSet) acknowledged.clone();
  }

  synchronized BitSet rejected() {
    return (BitSet) rejected.clone();
  }

  synchronized int overloaded() {
    return overloaded;
  }

  synchronized int unknown() {
    return unknown;
  }

  /** Returns a failure that is neither a rejection nor an unknown outcome, or null. */
  synchronized @Nullable Throwable unexpectedFailure() {
    return unexpectedFailure;
  }
}
