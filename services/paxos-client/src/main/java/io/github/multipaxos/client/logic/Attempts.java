package io.github.multipaxos.client.logic;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.retry.RetryPolicy;
import io.github.multipaxos.retry.RetryTimer;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** When a client repeats a call: after every failure that time or another member may cure. */
final class Attempts implements RetryPolicy, RetryTimer {

  private static final long MIN_ATTEMPT_NANOS = 500_000_000;
  static final long MAX_ATTEMPT_NANOS = 5_000_000_000L;

  /** As long as a server works on a request. */
  private static final long MAX_QUEUED_ATTEMPT_NANOS = 60_000_000_000L;

  private final Link<?, ?, ?> link;
  private final ClientClock clock;
  private final Set<Pause> pauses = new LinkedHashSet<>(); // guarded by itself
  private volatile boolean isClosed;
  private final RetryPolicy patient = new Patient(MAX_QUEUED_ATTEMPT_NANOS);

  /** A second attempt would take a query that still runs to another member (rule BD4). */
  private final RetryPolicy untilDeadline = new Patient(Long.MAX_VALUE);

  /** Shows the member all the time that a call has, because it admits by that. */
  private final class Patient implements RetryPolicy {
    private final long maxNanos;

    Patient(long maxNanos) {
      this.maxNanos = maxNanos;
    }

    @Override
    public long attemptNanos(long leftNanos) {
      return Math.max(0, Math.min(leftNanos, maxNanos));
    }

    @Override
    public OptionalLong pauseNanos(PaxosException failure, long leftNanos) {
      return Attempts.this.pauseNanos(failure, leftNanos);
    }

    @Override
    public boolean isTooLate(long leftNanos) {
      return Attempts.this.isTooLate(leftNanos);
    }

    @Override
    public boolean meansStopped(String code) {
      return Attempts.this.meansStopped(code);
    }
  }

  /** The time before a retry, which ends early when another member is reached. */
  private final class Pause {
    final Runnable task;

    Pause(Runnable task) {
      this.task = task;
    }

    void end() {
      synchronized (pauses) {
        if (!pauses.remove(this)) {
          return;
        }
      }
      task.run();
    }
  }

  Attempts(Link<?, ?, ?> link, ClientClock clock) {
    this.link = link;
    this.clock = clock;
  }

  /**
   * Starts a call. An attempt that fails with {@code NO_SESSION} is the last, unless it names a
   * pause.
   */
  <T> Retry<T> begin(Function<Duration, CompletableFuture<T>> attempt, long timeoutNanos) {
    return Retry.begin(attempt, this, this, Duration.ofNanos(timeoutNanos), false, null);
  }

  /** Starts a command that has come through a queue. */
  <T> Retry<T> begin(
      Function<Duration, CompletableFuture<T>> attempt, long timeoutNanos, CallQueue.Call queued) {
    return Retry.begin(attempt, ofQueued(), this, Duration.ofNanos(timeoutNanos), false, queued);
  }

  <T> Retry<T> beginQuery(
      Function<Duration, CompletableFuture<T>> attempt, long timeoutNanos, CallQueue.Call queued) {
    RetryPolicy policy = link.noticesLoss() && link.hasOtherMembers() ? untilDeadline : ofQueued();
    return Retry.begin(attempt, policy, this, Duration.ofNanos(timeoutNanos), false, queued);
  }

  RetryPolicy ofQueued() {
    return link.noticesLoss() ? patient : this;
  }

  /** Ends the pauses, which were meant for the member that is lost. */
  void onReconnect() {
    List<Pause> all;
    synchronized (pauses) {
      all = List.copyOf(pauses);
    }
    all.forEach(Pause::end);
  }

  void close() {
    isClosed = true;
  }

  /** Normally half of the remaining time, which leaves time for a retry if a reply is lost. */
  @Override
  public long attemptNanos(long leftNanos) {
    long wanted = Math.max(MIN_ATTEMPT_NANOS, Math.min(leftNanos / 2, MAX_ATTEMPT_NANOS));
    return Math.max(0, Math.min(leftNanos, wanted));
  }

  @Override
  public OptionalLong pauseNanos(PaxosException failure, long leftNanos) {
    long pause = RetryPolicy.pauseAfter(failure);
    return isFinal(failure) || leftNanos <= pause ? OptionalLong.empty() : OptionalLong.of(pause);
  }

  boolean isFinal(Throwable failure) {
    if (isClosed) {
      return true;
    } else if (failure instanceof OutcomeUnknownException unknown) {
      return Failures.groupOf(unknown).equals(ErrorCodes.RESULT_LOST)
          || (Failures.groupOf(unknown).equals(ErrorCodes.STOPPED) && !link.hasOtherMembers());
    }
    return !(failure instanceof RejectedException rejected)
        || rejected.code().equals(ErrorCodes.QUERY_NOT_REPEATED)
        || switch (Failures.groupOf(rejected)) {
          case ErrorCodes.TOO_LARGE,
              ErrorCodes.INSIDE_STATE_MACHINE,
              ErrorCodes.MEMBERS_UNCHANGED ->
              true;
          case ErrorCodes.NO_SESSION -> rejected.retryAfter().isEmpty();
          case ErrorCodes.STOPPED, ErrorCodes.REMOVED, ErrorCodes.WITNESS ->
              !link.hasOtherMembers();
          default -> false;
        };
  }

  @Override
  public boolean isTooLate(long leftNanos) {
    return isClosed || leftNanos <= 0;
  }

  @Override
  public boolean meansStopped(String code) {
    return code.equals(ErrorCodes.STOPPED) || code.equals(ErrorCodes.REMOVED);
  }

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public void after(long nanos, Runnable task) {
    Pause pause = new Pause(task);
    synchronized (pauses) {
      pauses.add(pause);
    }
    clock.after(nanos, pause::end);
  }

  @Override
  public Registration schedule(long nanos, Runnable task) {
    return clock.after(nanos, task);
  }
}
