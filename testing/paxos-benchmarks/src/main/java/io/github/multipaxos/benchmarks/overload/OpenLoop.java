package io.github.multipaxos.benchmarks.overload;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.benchmarks.overload.Timeline.Count;
import java.time.Duration;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Offers operations from the calling thread, in phases that end at a slot of the timeline. */
final class OpenLoop {

  private static final long PAUSE_NANOS = 1_000_000;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  private record Retry(long dueNanos, int left) {}

  private final Supplier<CompletableFuture<?>> operation;
  private final Timeline timeline;
  private final long zeroNanos = System.nanoTime();
  private final AtomicInteger outstanding = new AtomicInteger();
  private final Queue<Retry> retries =
      new PriorityBlockingQueue<>(1, Comparator.comparingLong(Retry::dueNanos));
  private int slot;

  OpenLoop(Supplier<CompletableFuture<?>> operation, Timeline timeline) {
    this.operation = operation;
    this.timeline = timeline;
  }

  /** Keeps so many operations outstanding, and returns the slot after the phase. */
  int keep(int window, int slots) {
    slot += slots;
    while (now() < slot * Timeline.SLOT_NANOS) {
      for (int missing = window - outstanding.get(); missing > 0; missing--) {
        begin(now(), 0);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    return slot;
  }

  /**
   * Offers a rate whatever the outcomes, and returns the slot after the phase. What this thread has
   * not managed to offer by then is neither offered nor counted.
   */
  int offer(double perSecond, int slots, int mostRetries) {
    long fromNanos = slot * Timeline.SLOT_NANOS;
    slot += slots;
    long offered = 0;
    for (long now = now(); now < slot * Timeline.SLOT_NANOS; now = now()) {
      Retry retry = retries.peek();
      if (offered < (now - fromNanos) * perSecond / 1e9) {
        offered++;
        timeline.add(Count.OFFERED, now, 1);
        begin(now, mostRetries);
      } else if (retry != null && retry.dueNanos() <= now) {
        begin(now, retries.remove().left());
      } else {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
    return slot;
  }

  /** Offers nothing until all operations have ended, or for so many slots at most. */
  void drain(int slots) {
    for (int i = 0; i < slots && outstanding.get() > 0; i++) {
      keep(0, 1);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the callback records every outcome
  private void begin(long beganNanos, int retriesLeft) {
    timeline.add(Count.BEGUN, beganNanos, 1);
    outstanding.incrementAndGet();
    operation
        .get()
        .whenComplete(
            (result, failure) -> {
              if (failure == null) {
                long now = now();
                timeline.add(Count.LATENCY_NANOS, beganNanos, now - beganNanos);
                timeline.add(Count.SUCCEEDED, beganNanos, 1);
                timeline.add(Count.ANSWERED, now, 1);
              } else {
                failed(beganNanos, retriesLeft, failure);
              }
              outstanding.decrementAndGet();
            });
  }

  private void failed(long beganNanos, int retriesLeft, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    Duration pause = RETRY_PAUSE;
    if (cause instanceof RejectedException rejected) {
      boolean isShed = rejected.code().equals(ErrorCodes.OVERLOADED);
      timeline.add(isShed ? Count.SHED : Count.REFUSED, beganNanos, 1);
      pause = rejected.retryAfter().orElse(RETRY_PAUSE);
    }
    if (retriesLeft > 0) {
      retries.add(new Retry(now() + pause.toNanos(), retriesLeft - 1));
    }
  }

  private long now() {
    return System.nanoTime() - zeroNanos;
  }
}
