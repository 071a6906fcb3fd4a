package io.github.multipaxos.coordination;

import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.task.TaskRun;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One candidate: acquires, runs the task, releases, and again. Its state changes in serial tasks.
 */
final class Campaign implements Registration {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.coordination");
  private static final Duration AFTER_TERM = Duration.ofMillis(100);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private final Calls calls;
  private final Permits permits;
  private final Request request;
  private final LeaderTask task;
  private final Consumer<Throwable> failures;
  private @Nullable CompletableFuture<Optional<Permit>> candidacy;
  private @Nullable Permit permit;
  private @Nullable String lastFailure;
  private volatile @Nullable TaskRun run;
  private volatile boolean isClosed;

  Campaign(
      Calls calls,
      Permits permits,
      Request request,
      LeaderTask task,
      Consumer<Throwable> failures) {
    this.calls = calls;
    this.permits = permits;
    this.request = request;
    this.task = task;
    this.failures = failures;
  }

  void stand() {
    if (!isClosed) {
      candidacy = permits.acquire(request, ClientClock.FOREVER, Runnable::run);
      Futures.when(candidacy, calls.serial(), it -> it.ifPresent(this::lead), this::onFailure);
    }
  }

  private void onFailure(Throwable failure) {
    if (!isClosed) {
      if (!Objects.equals(lastFailure, failure.getMessage())) {
        lastFailure = failure.getMessage();
        LOG.warn("a candidate stands again election={} cause={}", request.getName(), lastFailure);
      }
      calls.callbacks().execute(() -> Follower.guarded(() -> failures.accept(failure)));
      calls.after(AFTER_FAILURE, this::stand);
    }
  }

  private void lead(Permit granted) {
    lastFailure = null;
    permit = granted;
    TaskRun term = new TaskRun(granted.token(), granted::isValid);
    calls.onTerm(term, granted);
    run = term; // before isClosed is read, so that either this thread or close() revokes it
    if (isClosed) {
      term.revoke();
    }
    term.start(task, calls.taskThreads(), this::check);
    var _ =
        granted
            .suspended()
            .thenRun(
                () -> {
                  term.revoke();
                  check();
                });
  }

  /** Ends the term if its grant has ended and its task has returned. Called by any thread. */
  private void check() {
    calls
        .serial()
        .execute(
            () -> {
              TaskRun term = run;
              if (permit != null && term != null && term.hasEnded() && term.hasReturned()) {
                run = null;
                permit.close();
                if (!isClosed) {
                  calls.after(AFTER_TERM, this::stand);
                }
              }
            });
  }

  @Override
  public void close() {
    isClosed = true;
    calls.forget(this);
    calls
        .serial()
        .execute(
            () -> {
              if (candidacy != null) {
                candidacy.cancel(false);
              }
            });
    TaskRun term = run;
    if (term != null) {
      term.revoke();
      term.awaitReturn();
      check();
    }
  }
}
