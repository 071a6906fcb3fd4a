package io.github.multipaxos.node.host;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.client.ClientOperations;
import io.github.multipaxos.node.group.LeaderTerms;
import io.github.multipaxos.protocol.step.GrantMark;
import io.github.multipaxos.task.TaskRun;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs each registered task once in every term in which this node leads, and numbers the commands
 * that the tasks propose with their grants (rule C12).
 */
final class LeaderTasks {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.task");

  /** Commands of which each counts only if the one before it has. The first failure ends them. */
  private static final class Chain {
    final long token;
    volatile boolean isBroken;

    Chain(long token) {
      this.token = token;
    }
  }

  private final LeaderTerms terms;
  private final BooleanSupplier isRunning;
  private final Executor threads;
  private final List<Registered> tasks = new CopyOnWriteArrayList<>();
  private volatile boolean isSuspended;
  private final Object numbering = new Object();
  private @Nullable Chain chain; // guarded by numbering
  private long lastNumber; // guarded by numbering

  /**
   * Creates an instance without tasks.
   *
   * @param isRunning returns false if the protocol has been paused for so long that another node
   *     may have been elected
   */
  LeaderTasks(LeaderTerms terms, BooleanSupplier isRunning, Executor threads) {
    this.terms = terms;
    this.isRunning = isRunning;
    this.threads = threads;
    terms.addListener(() -> tasks.forEach(Registered::follow));
  }

  Registration add(LeaderTask task) {
    Registered registered = new Registered(task);
    tasks.add(registered);
    registered.follow();
    return registered;
  }

  /** Calls {@code send} with the next mark. One lock keeps the commands in the order of these. */
  <T> CompletableFuture<T> under(Grant given, Function<GrantMark, CompletableFuture<T>> send) {
    Grant grant = given instanceof TaskRun.Lent lent ? lent.term() : given;
    Registered owner = tasks.stream().filter(it -> it.runs(grant)).findAny().orElse(null);
    if (owner == null) {
      return CompletableFuture.failedFuture(
          grant instanceof TaskRun run && run.hasEnded()
              ? ClientOperations.grantEnded()
              : new RejectedException(
                  ErrorCodes.INVALID,
                  "the grant is not that of a leader task of this node; pass the one that its"
                      + " whileLeading(…) has given to the task"));
    }
    synchronized (numbering) {
      Chain last = chain;
      boolean isFirst = last == null || last.isBroken || last.token != grant.token();
      Chain own = last == null || isFirst ? new Chain(grant.token()) : last;
      if (!owner.tryJoin(grant, own)) {
        return CompletableFuture.failedFuture(ClientOperations.grantEnded());
      }
      chain = own;
      if (own.isBroken) { // It has broken just now, when this task was not yet in it.
        owner.leave(own);
      }
      CompletableFuture<T> result = send.apply(new GrantMark(own.token, ++lastNumber, isFirst));
      var _ = result.whenComplete((_, failure) -> onEnd(own, failure));
      return result;
    }
  }

  private void onEnd(Chain ended, @Nullable Throwable failure) {
    if (failure == null) {
      return;
    }
    if (!ended.isBroken && terms.token() == ended.token) {
      LOG.warn(
          "a command with a grant has failed, so the leader tasks that propose lose their grants, and"
              + " run again in a second token={} cause={}",
          ended.token,
          failure.toString());
    }
    ended.isBroken = true;
    tasks.forEach(it -> it.leave(ended));
  }

  /** Revokes the runs that have not returned, or lets those begin again. */
  void suspend(boolean suspends) {
    isSuspended = suspends;
    tasks.forEach(Registered::follow);
  }

  boolean isSuspended() {
    return isSuspended;
  }

  /** Interrupts all tasks, and lets none begin. */
  void stop() {
    tasks.forEach(Registered::stop);
  }

  /** Stops all tasks, and returns whether they have returned. */
  boolean tryClose() {
    stop();
    return tasks.stream().allMatch(it -> it.stop() == null);
  }

  /** Stops all tasks, and waits a moment for them. */
  void close() {
    List<Registered> all = List.copyOf(tasks);
    all.forEach(Registered::stop);
    all.forEach(Registered::close);
  }

  private final class Registered implements Registration {
    private final LeaderTask task;
    private @Nullable TaskRun run;
    private boolean isRevoked;
    private boolean isClosed;

    /** The chain in which the present run has proposed. */
    private @Nullable Chain joined;

    /** The token of the last term in which a run has ended with its chain. */
    private long failedToken = LeaderTerms.NONE;

    Registered(LeaderTask task) {
      this.task = task;
    }

    synchronized boolean runs(Grant grant) {
      return grant.equals(run);
    }

    /** Returns false if the grant has ended, or its commands belong to an earlier chain. */
    synchronized boolean tryJoin(Grant grant, Chain next) {
      if (run == null
          || !runs(grant)
          || run.hasEnded()
          || (joined != null && !joined.equals(next))) {
        return false;
      }
      joined = next;
      return true;
    }

    /** Revokes the run if it has proposed in a broken chain, unless it has closed its grant. */
    synchronized void leave(Chain broken) {
      if (run != null && !run.hasEnded() && broken.equals(joined)) {
        failedToken = broken.token;
        isRevoked = true;
        follow();
      }
    }

    /** Revokes the run of an earlier term. The next begins only when that one has returned. */
    synchronized void follow() {
      long token = isClosed ? LeaderTerms.NONE : terms.token();
      if (run != null
          && (isRevoked || run.token() != token || (isSuspended && !run.hasReturned()))) {
        isRevoked = true;
        run.revoke();
        run = run.hasReturned() ? null : run;
      }
      if (run == null && token != LeaderTerms.NONE && !isSuspended) {
        isRevoked = false;
        joined = null;
        run = new TaskRun(token, () -> terms.token() == token && isRunning.getAsBoolean());
        if (token == failedToken) {
          run.pauseFirst();
        }
        run.start(task, threads, this::follow);
      }
    }

    synchronized @Nullable TaskRun stop() {
      isClosed = true;
      follow();
      return run;
    }

    @Override
    public void close() {
      TaskRun last = stop();
      tasks.remove(this);
      if (last != null) {
        last.awaitReturn();
      }
    }
  }
}
