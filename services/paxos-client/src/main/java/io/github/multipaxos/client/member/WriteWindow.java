package io.github.multipaxos.client.member;

import io.github.multipaxos.client.logic.CallQueue;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.retry.RetryTimer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Limits the bytes of the clients' commands that the node has at once, and queues the others. A
 * leader that has too many bytes in flight would refuse keep-alives too. Thread-safe.
 */
final class WriteWindow {

  /** The shares of three members fit in the default window of their leader. */
  private static final long MAX_BYTES = 2 << 20;

  private final AtomicLong bytes = new AtomicLong();
  private final CallQueue queue =
      new CallQueue(
          RetryTimer.SYSTEM,
          () ->
              "the command timed out behind earlier ones; retry, and check that a majority of the"
                  + " members is up");

  /** A command, from its arrival to its outcome. */
  static final class Write<T> extends CallQueue.Call {
    private final WriteWindow window;
    private final int size;
    private final long maxBytes;
    private final Function<Duration, CompletableFuture<T>> propose;
    private final UnaryOperator<T> keep;
    private final CompletableFuture<T> outcome = new CompletableFuture<>();
    private volatile boolean isProposed;

    private Write(
        WriteWindow window,
        int size,
        Duration timeout,
        boolean isUrgent,
        Function<Duration, CompletableFuture<T>> propose,
        UnaryOperator<T> keep) {
      super(window.queue, timeout.toNanos(), isUrgent);
      this.window = window;
      this.size = size;
      this.maxBytes = isUrgent ? MAX_BYTES + MAX_BYTES / 8 : MAX_BYTES;
      this.propose = propose;
      this.keep = keep;
    }

    CompletableFuture<T> outcome() {
      return outcome;
    }

    @Override
    protected boolean takeRoom() {
      if (window.bytes.get() >= maxBytes) {
        return false;
      }
      window.bytes.addAndGet(size);
      isProposed = true;
      return true;
    }

    @Override
    protected void start(long leftNanos) {
      try {
        Futures.when(
            propose.apply(Duration.ofNanos(leftNanos)),
            Runnable::run,
            result -> outcome.complete(keep.apply(result)),
            outcome::completeExceptionally);
      } catch (Throwable e) { // whatever the codec throws refuses only this command
        outcome.completeExceptionally(Gate.refusal(e));
      }
    }

    @Override
    protected void reject(RuntimeException why) {
      outcome.completeExceptionally(why);
    }
  }

  /**
   * Proposes a command now or in its turn. Call {@link #leave} once, when it has its outcome, and
   * not on the thread that completes that.
   *
   * @param keep returns the outcome for a result, on the thread that has produced it
   */
  <T> Write<T> enter(
      int size,
      Duration timeout,
      boolean isUrgent,
      Function<Duration, CompletableFuture<T>> propose,
      UnaryOperator<T> keep) {
    Write<T> write = new Write<>(this, size, timeout, isUrgent, propose, keep);
    queue.add(write);
    return write;
  }

  void leave(Write<?> write) {
    if (write.isProposed) {
      bytes.addAndGet(-write.size);
      queue.onEnd(write, write.outcome.handle((result, failure) -> failure).getNow(null));
    }
  }
}
