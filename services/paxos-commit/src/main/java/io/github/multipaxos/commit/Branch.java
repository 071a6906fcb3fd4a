package io.github.multipaxos.commit;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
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
  private final Resource resource;
  private final Link link;
  private final Executor threads;
  private final long deadlineNanos;
  private final @Nullable Handle handle;
  private final AtomicReference<CompletableFuture<Void>> last =
      new AtomicReference<>(CompletableFuture.completedFuture(null));
  private final AtomicReference<@Nullable Thread> volunteer = new AtomicReference<>();
  private final AtomicBoolean isAssociated = new AtomicBoolean(true);
  private boolean isReleased;
  private volatile Stage stage = Stage.ACTIVE;
  private volatile Verdict.State state = Verdict.State.PREPARED;
  private volatile @Nullable Receipt receipt;
  private volatile @Nullable Exception failure;

  private Branch(
      BranchId id, Resource resource, Link link, Mode mode, Executor threads, long deadlineNanos) {
    this.id = id;
    this.resource = resource;
    this.link = link;
    this.threads = threads;
    this.deadlineNanos = deadlineNanos;
    this.handle = link instanceof JdbcLink jdbc ? new Handle(jdbc, mode) : null;
  }

  /**
   * Starts a branch.
   *
   * @param starting holds the link meanwhile; whoever takes it out aborts it
   */
  static Branch start(
      BranchId id,
      Resource resource,
      Mode mode,
      Executor threads,
      long deadlineNanos,
      AtomicReference<@Nullable Link> starting)
      throws SQLException, XAException {
    for (boolean isFirst = true; ; isFirst = false) {
      Link link = resource.takeForBranch();
      starting.set(link);
      boolean isInTime = !Threads.hasPassed(deadlineNanos);
      try {
        if (isInTime) {
          if (isFirst && link instanceof JdbcLink jdbc && jdbc.wasPooled()) {
            long third = (deadlineNanos - System.nanoTime()) / 3; // leaves time for another
            Duration limit = Duration.ofNanos(Math.min(third, JdbcLink.SILENCE.toNanos()));
            jdbc.startPooled(() -> jdbc.start(id, mode, deadlineNanos), limit, threads);
          } else {
            link.start(id, mode, deadlineNanos);
          }
          if (starting.compareAndSet(link, null)) {
            return new Branch(id, resource, link, mode, threads, deadlineNanos);
          }
        }
        throw new SQLTimeoutException("the time of the transaction is up");
      } catch (SQLException | XAException | RuntimeException | Error e) {
        boolean isGivenUp = !starting.compareAndSet(link, null) || Threads.hasPassed(deadlineNanos);
        if (isInTime && resource instanceof JdbcResource pool && link instanceof JdbcLink jdbc) {
          pool.discard(jdbc, threads);
        } else {
          link.release(false);
        }
        if (!isFirst || !(link instanceof JdbcLink) || isGivenUp || e instanceof Error) {
          throw e;
        }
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

  @Nullable Exception failure() {
    return failure;
  }

  boolean hasVotedAgainst() {
    Exception known = failure;
    return known != null && XaErrors.isVoteAgainst(known);
  }

  Verdict.Part part() {
    return new Verdict.Part(id.resource(), link.identity(), state);
  }

  /** Returns what a decision records: the {@link #part}, and the receipt if there is one. */
  List<Verdict.Part> parts() {
    Receipt known = receipt;
    return known == null ? List.of(part()) : List.of(part(), known.asPart(id.resource()));
  }

  String problem() {
    Exception known = failure;
    return "'"
        + id.resource()
        + "' "
        + (known == null ? "did not answer in time" : "failed: " + XaErrors.describe(known));
  }

  /**
   * Ends the application's work. XA wants that from the thread that started it. JDBC drivers do not
   * care, so they are told in the next step, where a call that hangs holds up nobody.
   */
  void end(boolean isSuccess) {
    if (handle != null) {
      handle.end();
      return;
    }
    try {
      dissociate(isSuccess);
    } catch (XAException | RuntimeException | Error e) {
      fail(e);
    }
  }

  private void dissociate(boolean isSuccess) throws XAException {
    if (isAssociated.getAndSet(false)) {
      link.xa().end(id, isSuccess ? XAResource.TMSUCCESS : XAResource.TMFAIL);
    }
  }

  private void fail(Throwable cause) {
    if (failure == null) {
      failure = cause instanceof Exception it ? it : new IllegalStateException(cause);
    }
  }

  /** Returns whether {@link #abort} ends a call that hangs without help from the server. */
  boolean canRunHere() {
    return link instanceof PostgresLink;
  }

  /** Has the next step that this thread asks for run on this thread, unless another still runs. */
  void runNextHere() {
    volunteer.set(Thread.currentThread());
  }

  /** Whatever a step throws, the next one runs. */
  private CompletableFuture<Void> then(Runnable step) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    CompletableFuture<Void> before = last.getAndSet(done);
    Runnable task =
        () -> {
          try {
            step.run();
          } catch (RuntimeException | Error e) {
            fail(e);
          } finally {
            done.complete(null);
          }
        };
    if (volunteer.compareAndSet(Thread.currentThread(), null) && before.isDone()) {
      task.run();
    } else {
      var _ = before.thenRunAsync(task, threads);
    }
    return done;
  }

  private void endWork() throws SQLException, XAException {
    if (handle != null) {
      handle.closeStatements();
      handle.guard().check();
      link.limitWaits(deadlineNanos);
      dissociate(true);
    }
  }

  CompletableFuture<Void> prepare() {
    return then(
        () -> {
          try {
            endWork();
            receipt = link.beforePrepare().orElse(null);
            stage = Stage.UNSURE;
            boolean isReadOnly = link.prepare(id) == XAResource.XA_RDONLY;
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
            fail(e);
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
            endWork();
            link.checkCommittable();
            stage = Stage.UNSURE;
            link.xa().commit(id, true);
            stage = Stage.DONE;
          } catch (XAException | SQLException | RuntimeException e) {
            fail(e);
            if (stage == Stage.UNSURE && XaErrors.isRolledBack(e)) {
              stage = Stage.REFUSED;
            } else if (stage == Stage.UNSURE) {
              onFailedEnd(e, true);
            }
          } finally {
            if (stage != Stage.ACTIVE) {
              release(failure == null && stage == Stage.DONE);
            }
          }
        });
  }

  CompletableFuture<Void> commit() {
    return then(
        () -> {
          try {
            link.commit(id);
            onCommitted();
          } catch (XAException | RuntimeException e) {
            onFailedEnd(e, true);
            if (stage == Stage.PREPARED && XaErrors.mayBeGone(e)) {
              findOutIfGone(XaErrors.isMissing(e));
            }
          } finally {
            release(failure == null && stage == Stage.DONE);
          }
        });
  }

  private void onCommitted() {
    stage = Stage.DONE;
    Receipt known = receipt;
    if (known != null) {
      resource.onCommitted(id, known);
    }
  }

  /** Follows a commit that has failed. A branch that is still there is left to the resolvers. */
  private void findOutIfGone(boolean wasMissing) {
    Receipt known = receipt;
    try {
      if (link.scan().contains(id)) {
        return;
      }
      Fate fate = known == null ? Fate.UNRECORDED : link.fateOf(known);
      if (fate == Fate.UNRECORDED && wasMissing) {
        stage = Stage.MISSING;
      } else if (fate == Fate.COMMITTED) {
        onCommitted();
      } else if (fate != Fate.OPEN) {
        damage(fate == Fate.UNRECORDED ? Verdict.State.HEURISTIC_HAZARD : fate.ofCommit());
      }
    } catch (XAException | SQLException | RuntimeException e) {
      Threads.LOG.debug("resolvers must find out what became of a branch id={}", id, e);
    }
  }

  private void damage(Verdict.State how) {
    state = how;
    stage = Stage.HEURISTIC; // a resolver has it forgotten, once it is recorded
  }

  CompletableFuture<Void> rollback() {
    return then(
        () -> {
          if (isReleased()) {
            return;
          }
          boolean hasEnded = false;
          try {
            if (handle != null) {
              giveUpWork(handle);
            }
            link.rollBack(id);
            hasEnded = true;
            if (stage == Stage.PREPARED) {
              stage = Stage.DONE;
            }
          } catch (XAException | RuntimeException e) {
            onFailedEnd(e, false);
          } finally {
            noteDamageOfWork();
            release(failure == null && hasEnded);
          }
        });
  }

  /** Takes over what the application's own statements may have committed. Never blocks. */
  void noteDamageOfWork() {
    if (handle != null) {
      handle.guard().damage().ifPresent(this::damage);
    }
  }

  private void giveUpWork(Handle handle) {
    handle.end();
    handle.closeStatements();
    try {
      if (isAssociated.get()) {
        handle.guard().check(); // "rolled back" is wrong if the application has committed
      }
    } catch (SQLException | RuntimeException e) {
      fail(e);
    }
    try {
      dissociate(false);
    } catch (XAException | RuntimeException e) {
      fail(e);
    }
  }

  /** Leaves a prepared branch to the resolvers. */
  void abandon() {
    var _ = then(() -> release(false));
  }

  private void onFailedEnd(Exception e, boolean isCommit) {
    fail(e);
    Optional<Verdict.State> end = XaErrors.endOf(e, isCommit);
    if (end.isPresent() && end.get().isHeuristic()) {
      damage(end.get());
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
      if (isReleased) {
        return;
      }
      isReleased = true;
    }
    link.release(isSound);
  }
}
