package io.github.multipaxos.commit;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * The part of a transaction in one resource. Its steps run one after the other on other threads, so
 * that branches work in parallel, a call that hangs holds up only its own, and a rollback follows a
 * prepare however late that returns.
 */
final class Branch {

  enum Stage {
    ACTIVE,
    /** A prepare or a one-phase commit was sent, and the resource has not told what came of it. */
    UNSURE,
    PREPARED,
    /** It ended as it was told, or had nothing to commit. */
    DONE,
    /** The resource has rolled it back instead of voting for it. */
    REFUSED,
    /** The resource did not know it when it was to be committed. */
    MISSING,
    HEURISTIC
  }

  private static final Duration CANCEL = Duration.ofMillis(500);

  private final BranchId id;
  private final Link link;
  private final Executor threads;
  private final @Nullable Handle handle;
  private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
  private boolean isAssociated = true;
  private boolean isReleased;
  private volatile Stage stage = Stage.ACTIVE;
  private volatile Verdict.State state = Verdict.State.PREPARED;
  private volatile @Nullable Exception failure;

  private Branch(BranchId id, Link link, Executor threads) {
    this.id = id;
    this.link = link;
    this.threads = threads;
    this.handle = link instanceof JdbcLink jdbc ? new Handle(jdbc) : null;
  }

  /**
   * Starts a branch.
   *
   * @param starting holds the link meanwhile; whoever takes it out aborts it
   */
  static Branch start(
      BranchId id,
      Resource resource,
      Executor threads,
      long deadlineNanos,
      AtomicReference<@Nullable Link> starting)
      throws SQLException, XAException {
    for (boolean isFirst = true; ; isFirst = false) {
      Link link = resource.take();
      starting.set(link);
      try {
        if (!Threads.hasPassed(deadlineNanos)) {
          link.xa().start(id, XAResource.TMNOFLAGS);
          if (starting.compareAndSet(link, null)) {
            return new Branch(id, link, threads);
          }
        }
        link.release(false);
        throw new SQLTimeoutException("the time of the transaction is up");
      } catch (XAException | RuntimeException e) {
        link.release(false);
        if (!isFirst || !(link instanceof JdbcLink) || Threads.hasPassed(deadlineNanos)) {
          throw e;
        }
        resource.closeIdle(Duration.ZERO); // a restart of the database has broken them all
      }
    }
  }

  BranchId id() {
    return id;
  }

  Connection connection() {
    return Objects.requireNonNull(handle).connection();
  }

  Stage stage() {
    return stage;
  }

  /** Returns whether the answer to a one-phase commit can be believed. */
  boolean canCommitAlone() {
    return !link.needsProofOfPrepare();
  }

  boolean hasFailed() {
    return failure != null;
  }

  boolean hasVotedAgainst() {
    Exception known = failure;
    return known != null && XaErrors.isVoteAgainst(known);
  }

  Verdict.Part part() {
    return new Verdict.Part(id.resource(), link.identity(), state);
  }

  String problem() {
    Exception known = failure;
    return "'"
        + id.resource()
        + "' "
        + (known == null ? "did not answer in time" : "failed: " + XaErrors.describe(known));
  }

  /** Ends the application's work. XA wants that from the thread that started it. */
  void end(boolean isSuccess) {
    if (handle != null) {
      handle.end();
    }
    if (isAssociated) {
      isAssociated = false;
      try {
        link.xa().end(id, isSuccess ? XAResource.TMSUCCESS : XAResource.TMFAIL);
      } catch (XAException | RuntimeException e) {
        failure = e;
      }
    }
  }

  private CompletableFuture<Void> then(Runnable step) {
    last = last.thenRunAsync(step, threads);
    return last;
  }

  private void checkCommittable() throws SQLException {
    if (handle != null) {
      handle.closeStatements();
      handle.checkWorkIsThere();
    }
    link.checkCommittable();
  }

  CompletableFuture<Void> prepare() {
    return then(
        () -> {
          try {
            checkCommittable();
            stage = Stage.UNSURE;
            boolean isReadOnly = link.xa().prepare(id) == XAResource.XA_RDONLY;
            // pgjdbc votes read-only by a flag of the connection, and prepares all the same.
            if ((!isReadOnly && !link.needsProofOfPrepare()) || link.scan().contains(id)) {
              stage = Stage.PREPARED;
            } else if (isReadOnly) {
              stage = Stage.DONE;
              release();
            } else {
              throw new XAException(XAException.XA_RBROLLBACK);
            }
          } catch (XAException | SQLException | RuntimeException e) {
            failure = e;
            if (XaErrors.isRolledBack(e)) {
              stage = Stage.REFUSED;
            }
          }
        });
  }

  CompletableFuture<Void> commitAlone() {
    return then(
        () -> {
          try {
            checkCommittable();
            stage = Stage.UNSURE;
            link.xa().commit(id, true);
            stage = Stage.DONE;
          } catch (XAException | SQLException | RuntimeException e) {
            if (XaErrors.isRolledBack(e)) {
              failure = e;
              stage = Stage.REFUSED;
            } else {
              onFailedEnd(e, true);
            }
          }
          if (stage != Stage.ACTIVE) {
            release();
          }
        });
  }

  CompletableFuture<Void> commit() {
    return then(
        () -> {
          try {
            link.xa().commit(id, false);
            stage = Stage.DONE;
          } catch (XAException | RuntimeException e) {
            if (XaErrors.isMissing(e)) {
              stage = Stage.MISSING;
            }
            onFailedEnd(e, true);
          }
          release();
        });
  }

  CompletableFuture<Void> rollback() {
    return then(
        () -> {
          if (isReleased()) {
            return;
          }
          if (handle != null) {
            handle.closeStatements();
          }
          try {
            link.xa().rollback(id);
            if (stage == Stage.PREPARED) {
              stage = Stage.DONE;
            }
          } catch (XAException | RuntimeException e) {
            onFailedEnd(e, false);
          }
          release();
        });
  }

  /** Leaves a prepared branch to the resolvers. */
  void abandon() {
    var unused = then(() -> release(false));
  }

  private void onFailedEnd(Exception e, boolean isCommit) {
    if (failure == null) {
      failure = e;
    }
    Optional<Verdict.State> end = XaErrors.endOf(e, isCommit);
    if (end.isPresent() && end.get().isHeuristic()) {
      state = end.get();
      stage = Stage.HEURISTIC; // a resolver has it forgotten, once it is recorded
    } else if (end.isPresent()) {
      stage = Stage.DONE;
      if (XaErrors.isHeuristic(e)) {
        forget();
      }
    }
  }

  private void forget() {
    try {
      link.xa().forget(id);
    } catch (XAException | RuntimeException e) {
      stage = Stage.PREPARED; // scans go on listing it, so a resolver needs the decision
    }
  }

  /** Gives up what the application or a step is waiting for. Any thread may call it. */
  void abort() {
    if (handle != null) {
      handle.end();
    }
    threads.execute(
        () -> {
          if (handle != null && !isReleased()) { // on another thread, because the server may hang
            Threads.await(
                CompletableFuture.runAsync(handle::cancelStatements, threads),
                Threads.after(CANCEL));
          }
          synchronized (this) {
            if (!isReleased) {
              link.abort();
            }
          }
        });
  }

  private synchronized boolean isReleased() {
    return isReleased;
  }

  private void release() {
    release(failure == null);
  }

  private void release(boolean isSound) {
    synchronized (this) {
      isReleased = true;
    }
    link.release(isSound);
  }
}
