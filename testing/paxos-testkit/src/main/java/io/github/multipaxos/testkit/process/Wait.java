package io.github.multipaxos.testkit.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Waits for processes as long as they make {@link Progress}, and fails with an {@link
 * IllegalStateException} after three minutes without any. The timeout of the test ends a wait whose
 * processes advance forever. One object serves one wait.
 *
 * <p>The condition runs in a thread of its own, so the wait also fails if the condition blocks.
 */
public final class Wait {

  /** Fails with an {@link AssertionError} unless something holds. */
  public interface Check {
    void run() throws Exception;
  }

  private final String what;
  private final Duration lookInterval;
  private final List<Callable<?>> measures = new ArrayList<>();
  private Duration pollInterval = Duration.ofMillis(100);
  private @Nullable Duration pollDelay;
  private Predicate<Throwable> isIgnored = thrown -> false;
  private Check precondition = () -> {};
  private volatile String lastPoll = "has not returned";

  Wait(String what, Duration lookInterval) {
    this.what = what;
    this.lookInterval = lookInterval;
  }

  /** Begins a wait for something that its failure names, such as "a leader". */
  public static Wait await(String what) {
    return new Wait(what, Duration.ofSeconds(10));
  }

  /** Begins a wait that only its stack trace names. */
  public static Wait await() {
    return await("a condition");
  }

  /**
   * Counts each new value of a measure as progress, or each new element if it returns a collection.
   * Choose one that stands still when the awaited thing is stuck, whatever the others do.
   */
  public Wait watching(Callable<?> measure) {
    measures.add(measure);
    return this;
  }

  /** Sets the pause between two calls of the condition. */
  public Wait pollInterval(Duration interval) {
    pollInterval = interval;
    return this;
  }

  /** Sets the pause before the first call, which is otherwise that between two calls. */
  public Wait pollDelay(Duration delay) {
    pollDelay = delay;
    return this;
  }

  /** Lets the wait go on if the condition throws one of these. */
  public Wait ignoreExceptionsMatching(Predicate<Throwable> test) {
    isIgnored = isIgnored.or(test);
    return this;
  }

  /** Lets the wait go on if the condition throws an exception of this type. */
  public Wait ignoreExceptionsInstanceOf(Class<? extends Throwable> type) {
    return ignoreExceptionsMatching(type::isInstance);
  }

  /** Runs a check before each call of the condition. Its failure ends the wait. */
  public Wait failFast(Check check) {
    precondition = check;
    return this;
  }

  /** Returns when the check passes. */
  public void untilAsserted(Check check) {
    ignoreExceptionsInstanceOf(AssertionError.class)
        .until(
            () -> {
              check.run();
              return true;
            });
  }

  /** Returns when the condition is true. */
  public void until(Callable<Boolean> condition) {
    until(condition, isTrue -> isTrue);
  }

  /** Returns the first value that passes the test. */
  public <T> T until(Callable<T> source, Predicate<? super T> test) {
    FutureTask<T> polling = new FutureTask<>(() -> poll(source, test));
    Thread thread = new Thread(polling, "wait for " + what);
    thread.setDaemon(true);
    thread.start();
    try {
      return resultOf(polling);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new IllegalStateException(
          "the wait for " + what + " failed: " + e.getCause(), e.getCause());
    } finally {
      polling.cancel(true);
    }
  }

  private <T> T poll(Callable<T> source, Predicate<? super T> test) throws Exception {
    Thread.sleep((pollDelay == null ? pollInterval : pollDelay).toMillis());
    while (true) {
      precondition.run();
      try {
        T value = source.call();
        if (test.test(value)) {
          return value;
        }
        lastPoll = "last returned " + value;
      } catch (Exception | AssertionError e) {
        if (e instanceof InterruptedException || !isIgnored.test(e)) {
          throw e;
        }
        lastPoll = "last threw " + e;
      }
      Thread.sleep(pollInterval.toMillis());
    }
  }

  private <T> T resultOf(Future<T> polling) throws ExecutionException {
    Progress progress = new Progress(measures);
    while (true) {
      try {
        return polling.get(lookInterval.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        progress.look();
        if (progress.hasStopped()) {
          long seconds = lookInterval.multipliedBy(Progress.PATIENCE).toSeconds();
          throw failure("saw no progress for " + seconds + " s", progress);
        }
      } catch (InterruptedException e) {
        IllegalStateException interrupted = failure("was interrupted", progress);
        Thread.currentThread().interrupt();
        throw interrupted;
      }
    }
  }

  private IllegalStateException failure(String how, Progress progress) {
    return new IllegalStateException(
        "the wait for " + what + " " + how + "\nthe condition " + lastPoll + "\n" + progress);
  }
}
