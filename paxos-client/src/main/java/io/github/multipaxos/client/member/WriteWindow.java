package io.github.multipaxos.client.member;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.client.logic.Futures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Gives the node only as many commands of clients as it can work on at once, and keeps the others
 * in the order of their arrival. The node has one queue, so a keep-alive, which does not wait here,
 * would otherwise be behind all of them. Thread-safe.
 */
final class WriteWindow {

  /** The shares of three members fit in the default window of their leader. */
  private static final long MAX_BYTES = 2 << 20;

  private static final int MAX_WRITES = 4096;

  private final Queue<Write<?>> waiting = new ArrayDeque<>();
  private long bytes;
  private int writes;

  /** A command, from its arrival to its outcome. */
  static final class Write<T> {
    private final int size;
    private final long deadlineNanos;
    private final Function<Duration, CompletableFuture<T>> propose;
    private final CompletableFuture<T> outcome = new CompletableFuture<>();
    private boolean isProposed;

    private Write(int size, Duration timeout, Function<Duration, CompletableFuture<T>> propose) {
      this.size = size;
      this.deadlineNanos = System.nanoTime() + timeout.toNanos();
      this.propose = propose;
    }

    CompletableFuture<T> outcome() {
      return outcome;
    }

    private void propose(long nowNanos) {
      isProposed = true;
      try {
        Futures.when(
            propose.apply(Duration.ofNanos(deadlineNanos - nowNanos)),
            Runnable::run,
            outcome::complete,
            outcome::completeExceptionally);
      } catch (Throwable e) { // whatever the codec throws refuses only this command
        outcome.completeExceptionally(Gate.refusal(e));
      }
    }

    private boolean expire(long nowNanos) {
      return nowNanos - deadlineNanos >= 0
          && outcome.completeExceptionally(
              new RejectedException(
                  RejectionReason.DEADLINE,
                  "the command timed out behind earlier ones; retry, and check that a majority of"
                      + " the members is up"));
    }
  }

  /**
   * Proposes a command now or in its turn. Call {@link #leave} once, when it has its outcome, and
   * not on the thread that completes that.
   */
  synchronized <T> Write<T> enter(
      int size, Duration timeout, Function<Duration, CompletableFuture<T>> propose) {
    Write<T> write = new Write<>(size, timeout, propose);
    waiting.add(write);
    admit();
    return write;
  }

  synchronized void leave(Write<?> write) {
    if (write.isProposed) {
      bytes -= write.size;
      writes--;
      admit();
    }
  }

  private void admit() {
    while (!waiting.isEmpty() && bytes < MAX_BYTES && writes < MAX_WRITES) {
      Write<?> next = waiting.remove();
      long now = System.nanoTime();
      if (!next.expire(now)) {
        bytes += next.size;
        writes++;
        next.propose(now);
      }
    }
  }

  /** Rejects the commands that have waited for all of their time. */
  synchronized void expire(long nowNanos) {
    waiting.removeIf(it -> it.expire(nowNanos));
  }
}
