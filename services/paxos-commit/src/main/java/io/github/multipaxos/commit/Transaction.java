package io.github.multipaxos.commit;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * A transaction over the resources of an {@link AtomicCommit}. It is atomic, but not isolated
 * across them. One thread at a time may use it, and must close it.
 *
 * <p>No database notices a deadlock that spans two databases. The timeout of the transaction ends
 * such a deadlock: the library then cancels the statements and breaks the connections.
 */
public final class Transaction implements AutoCloseable {

  /** How long the second phase is awaited if the time of the transaction is up. */
  private static final Duration LAST_WAIT = Duration.ofSeconds(2);

  private enum Phase {
    OPEN,
    EXPIRED,
    ENDED
  }

  private final Coordinator coordinator;
  private final Term term;
  private final TransactionId id;
  private final Duration timeout;
  private final long deadlineNanos;
  private final List<Branch> branches = new CopyOnWriteArrayList<>();
  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.OPEN);
  private final AtomicReference<@Nullable Link> starting = new AtomicReference<>();
  private final AtomicReference<@Nullable Alarm> alarm = new AtomicReference<>();
  private final CompletableFuture<Void> expired = new CompletableFuture<>();
  private Mode mode = Mode.USUAL;
  private boolean isRolledBack;
  private boolean mayBeCommitted;
  private @Nullable String failedStart;
  private @Nullable Throwable startFailure;
  private @Nullable Branch overdue;

  /** What the timer does if a call on the caller's thread has not returned by a deadline. */
  private record Alarm(long deadlineNanos, Runnable action) {}

  Transaction(Coordinator coordinator, Term term, Duration timeout, long deadlineNanos) {
    this.coordinator = coordinator;
    this.term = term;
    this.id = term.nextId();
    this.timeout = timeout;
    this.deadlineNanos = deadlineNanos;
  }

  /** Must precede the first branch. */
  void setMode(Mode mode) {
    this.mode = mode;
  }

  /** Returns the id, which is also the global id of its Xids, in ASCII. */
  public String id() {
    return id.toString();
  }

  /**
   * Returns the connection to a database, and starts a branch there the first time. The connection
   * and its statements end with the transaction; closing it earlier does nothing.
   *
   * <p>Connections are reused. If you change a setting with SQL, such as {@code SET search_path},
   * the change also affects later transactions. Set the isolation level in the data source, and not
   * on the connection. Once a branch has begun, pgjdbc 42.7.15 refuses {@code
   * setTransactionIsolation} and {@code setSavepoint}.
   *
   * <p>{@code COMMIT} or {@code ROLLBACK} in SQL, DDL on H2, and calls on the driver's own objects
   * from {@code unwrap} can end one branch without the others. MariaDB refuses these actions. On
   * PostgreSQL and H2, the transaction fails, except in the cases that the description of this
   * package lists. Its error code is {@code HEURISTIC} if some of its work may be committed. If you
   * commit on an unwrapped connection and that connection then breaks, the library may not notice
   * the commit. Once a branch has ended or its connection is broken, you can no longer use the
   * connection or its statements.
   *
   * @throws SQLException if the database cannot be reached, or the time is up; the transaction can
   *     then only be rolled back
   * @throws IllegalArgumentException if no {@code XADataSource} has that name
   */
  public Connection connection(String resource) throws SQLException {
    if (!(coordinator.resource(resource) instanceof JdbcResource)) {
      throw new IllegalArgumentException(
          "'" + resource + "' is not an XADataSource; call enlist(…) for it");
    }
    try {
      return branch(resource).connection();
    } catch (XAException e) {
      throw new SQLException(failedStart, e);
    }
  }

  /**
   * Starts a branch on a resource, unless that is done, and returns its Xid.
   *
   * @throws RejectedException if the resource fails, or the time is up; the transaction can then
   *     only be rolled back
   * @throws IllegalArgumentException if no resource has that name
   */
  public Xid enlist(String resource) {
    try {
      return branch(resource).id();
    } catch (SQLException | XAException e) {
      String why = Objects.requireNonNull(failedStart);
      RejectedException rejected =
          Threads.hasPassed(deadlineNanos)
              ? new RejectedException(ErrorCodes.DEADLINE, why)
              : new RejectedException(ErrorCodes.RESOURCE_FAILED, why);
      throw rejected.withCause(causeOf(e));
    }
  }

  private Branch branch(String name) throws SQLException, XAException {
    return branch(coordinator.resource(name));
  }

  /** Returns the branch of a resource's name, and starts it on that resource the first time. */
  Branch branch(Resource resource) throws SQLException, XAException {
    String name = resource.name();
    checkNotEnded();
    try {
      if (Threads.hasPassed(deadlineNanos)) {
        throw new SQLTimeoutException(late());
      }
      for (Branch branch : branches) {
        if (branch.id().resource().equals(name)) {
          return branch;
        }
      }
      long seconds = timeout.plusNanos(999_999_999).toSeconds();
      Branch branch =
          Branch.start(
              new BranchId(id, name, seconds),
              resource,
              mode,
              coordinator.threads(),
              deadlineNanos,
              starting);
      branches.add(branch);
      if (phase.get() == Phase.EXPIRED) { // expire() has missed it
        branch.abort();
      }
      return branch;
    } catch (SQLException | XAException | RuntimeException | Error e) {
      failedStart =
          "could not start a branch in '"
              + name
              + "': "
              + (e instanceof Exception it ? XaErrors.describe(it) : e.toString());
      startFailure = e;
      throw e;
    }
  }

  /** Drivers wrap what the database said, and applications look for it. */
  private static @Nullable Throwable causeOf(@Nullable Throwable failure) {
    return failure instanceof XAException && failure.getCause() instanceof SQLException sql
        ? sql
        : failure;
  }

  private void checkNotEnded() {
    if (phase.get() == Phase.ENDED) {
      throw new IllegalStateException("transaction " + id + " has ended; begin another");
    }
  }

  private String late() {
    return "its timeout of "
        + timeout.toMillis()
        + " ms has passed; raise it if the work needs longer";
  }

  /**
   * Commits. If it returns, the transaction is committed: in every resource that answers, and in
   * the others as soon as a resolver reaches them. An interrupt does not stop it.
   *
   * @throws RejectedException if the transaction is rolled back everywhere. The code is {@link
   *     ErrorCodes#VOTED_AGAINST} or {@link ErrorCodes#RESOURCE_FAILED} if a resource is the cause,
   *     {@code DEADLINE} if its time was up, {@code NO_SESSION} if the session ended, or else why
   *     the cluster rejected the decision. Its cause is the {@link SQLException} of the database,
   *     if there is one, and else what the resource or the cluster threw
   * @throws OutcomeUnknownException if the cluster did not confirm the decision; resolvers then end
   *     all branches alike. Also if the only branch did not answer, and if a resource ended its
   *     branch against the decision, which has the code {@link ErrorCodes#HEURISTIC}
   * @throws IllegalStateException if the transaction has ended
   */
  public void commit() {
    checkNotEnded();
    boolean isLate = phase.getAndSet(Phase.ENDED) == Phase.EXPIRED;
    try {
      if (coordinator.threads().isStopped()) {
        throw rollBack(ErrorCodes.STOPPED, "its AtomicCommit is closed");
      } else if (isLate || Threads.hasPassed(deadlineNanos)) {
        throw rollBack(ErrorCodes.DEADLINE, late());
      } else if (failedStart != null) {
        throw rollBackForFailure(failedStart).withCause(causeOf(startFailure));
      }
      endAll(true, deadlineNanos);
      checkVotes(Branch::hasFailed);
      checkInTime();
      if (branches.size() == 1 && branches.get(0).canCommitAlone()) {
        commitAlone(branches.get(0));
      } else {
        commitInTwoPhases();
      }
    } catch (RejectedException | OutcomeUnknownException e) {
      throw e;
    } catch (RuntimeException | Error e) { // such as a lack of memory or of threads
      giveUp(e);
      throw e;
    } finally {
      leave();
    }
  }

  /** Leaves no branch locked after a failure that nothing has expected. */
  private void giveUp(Throwable failure) {
    term.retire();
    try {
      if (mayBeCommitted) {
        inStage(Branch.Stage.PREPARED).forEach(Branch::abandon);
      } else {
        rollBackBranches();
      }
    } catch (RuntimeException e) {
      failure.addSuppressed(e);
    }
  }

  private void checkInTime() {
    if (Threads.hasPassed(deadlineNanos)) {
      throw rollBack(ErrorCodes.DEADLINE, late());
    }
  }

  /** A single resource decides by itself. */
  private void commitAlone(Branch only) {
    mayBeCommitted = true;
    boolean hasAnswered = runOneHere(List.of(only), Branch::commitAlone, lastDeadline());
    Branch.Stage stage = only.stage();
    if (stage == Branch.Stage.DONE) {
      return;
    } else if (hasAnswered && (stage == Branch.Stage.ACTIVE || stage == Branch.Stage.REFUSED)) {
      throw rollBackFor(only);
    }
    reportDamage(true, List.of());
    throw unknown(hasAnswered ? ErrorCodes.RESOURCE_FAILED : ErrorCodes.DEADLINE, problemOf(only))
        .withCause(causeOf(only.failure()));
  }

  private void commitInTwoPhases() {
    runOneHere(branches, Branch::prepare, deadlineNanos);
    checkVotes(Branch::hasFailed);
    checkVotes(it -> it.stage() != Branch.Stage.PREPARED && it.stage() != Branch.Stage.DONE);
    checkInTime();
    List<Branch> prepared = inStage(Branch.Stage.PREPARED);
    if (prepared.isEmpty()) {
      return;
    }
    decide(prepared);
    runOneHere(prepared, Branch::commit, lastDeadline());
    if (prepared.stream().allMatch(it -> it.stage() == Branch.Stage.DONE)) {
      coordinator.deleteLater(term, id);
      return;
    }
    term.retire();
    reportDamage(true, vanished());
    prepared.stream()
        .filter(it -> it.stage() == Branch.Stage.PREPARED)
        .forEach(
            it ->
                Threads.LOG.warn(
                    "a resolver will commit a branch id={} cause={}", id, problemOf(it)));
    coordinator.noteLater(id, inStage(Branch.Stage.DONE));
  }

  private List<Branch> inStage(Branch.Stage stage) {
    return branches.stream().filter(it -> it.stage() == stage).toList();
  }

  private void checkVotes(Predicate<Branch> isAgainst) {
    for (Branch branch : branches) {
      if (isAgainst.test(branch)) {
        boolean isLate = !branch.hasFailed() || Threads.hasPassed(deadlineNanos);
        Throwable cause = causeOf(branch.failure());
        throw isLate
            ? rollBack(ErrorCodes.DEADLINE, problemOf(branch)).withCause(cause)
            : rollBackFor(branch);
      }
    }
  }

  /** The failure of an overdue call tells only that the timer has broken its connection. */
  private String problemOf(Branch branch) {
    return branch.equals(overdue)
        ? "'" + branch.id().resource() + "' did not answer in time"
        : branch.problem();
  }

  /** Returns only if the decision to commit is recorded. */
  private void decide(List<Branch> prepared) {
    Verdict verdict =
        Verdict.now(true, prepared.stream().flatMap(it -> it.parts().stream()).toList());
    boolean isRecorded;
    mayBeCommitted = true;
    try {
      isRecorded = coordinator.commit(term, id, verdict);
    } catch (RejectedException | RefusedException e) {
      if (e.code().equals(ErrorCodes.NOT_HELD)) {
        term.retire();
        throw rollBack(ErrorCodes.NO_SESSION, "the lock of its coordinator has ended").withCause(e);
      }
      throw rollBack(e.code(), "the decision was not recorded: " + e.getMessage()).withCause(e);
    } catch (RuntimeException e) {
      settle(prepared, e);
      return;
    }
    if (!isRecorded) {
      term.retire();
      throw rollBack(ErrorCodes.DEADLINE, "a resolver found it overdue");
    }
  }

  /** Races a write whose outcome is unknown with the opposite one, and follows the winner. */
  private void settle(List<Branch> prepared, RuntimeException doubt) {
    term.retire(); // the entry must stay for as long as the first write can apply
    Optional<Boolean> isCommit = coordinator.settle(id);
    if (isCommit.isEmpty()) {
      prepared.forEach(Branch::abandon);
      // A write that was applied may still have lost against a resolver's.
      throw unknown(
              ErrorCodes.COMMIT_UNCONFIRMED,
              "the cluster did not confirm the decision, so resolvers will end all branches alike: "
                  + doubt.getMessage())
          .withCause(doubt);
    } else if (!isCommit.get()) {
      throw rollBack(ErrorCodes.DEADLINE, "the decision was not recorded in time").withCause(doubt);
    }
  }

  /** Returns the branches that were gone before their commit, though no resolver had begun one. */
  private List<Verdict.Part> vanished() {
    List<Branch> missing = inStage(Branch.Stage.MISSING);
    if (missing.isEmpty()) {
      return List.of();
    }
    Optional<Verdict> verdict;
    try {
      verdict = coordinator.verdicts().find(id);
      if (!coordinator.hasHistoryOf(id)) {
        throw new IllegalStateException("the cluster was restored, and may have lost that");
      }
    } catch (RuntimeException e) {
      throw unknown(
              ErrorCodes.COMMIT_UNCONFIRMED,
              "it is decided to commit, but "
                  + missing.get(0).problem()
                  + ", and the cluster does not tell whether a resolver has committed that branch")
          .withCause(e);
    }
    return missing.stream()
        .map(Branch::part)
        .filter(
            part ->
                verdict.isPresent()
                    && verdict
                        .get()
                        .has(
                            part.resource(),
                            it -> it == Verdict.State.PREPARED || it.isHeuristic()))
        .map(it -> new Verdict.Part(it.resource(), it.identity(), Verdict.State.HEURISTIC_HAZARD))
        .toList();
  }

  /** Records the branches that ended against the decision, and throws if there are any. */
  private void reportDamage(boolean isCommit, List<Verdict.Part> more) {
    List<Verdict.Part> damaged = new ArrayList<>(more);
    inStage(Branch.Stage.HEURISTIC).forEach(it -> damaged.add(it.part()));
    if (damaged.isEmpty()) {
      return;
    }
    term.retire();
    String what =
        "it was to "
            + (isCommit ? "commit" : "roll back")
            + ", but "
            + damaged.stream()
                .map(it -> "'" + it.resource() + "' " + it.state().damage())
                .collect(Collectors.joining(", and "));
    Threads.LOG.error("a transaction has a heuristic outcome id={} cause={}", id, what);
    try {
      damaged.forEach(it -> coordinator.verdicts().note(id, isCommit, it));
    } catch (RuntimeException e) {
      Threads.LOG.error("could not record a heuristic outcome id={} cause={}", id, e.getMessage());
    }
    coordinator.noteLater(id, isCommit ? inStage(Branch.Stage.DONE) : List.of());
    throw unknown(ErrorCodes.HEURISTIC, what + "; this heuristic outcome needs an operator");
  }

  private OutcomeUnknownException unknown(String code, String why) {
    return new OutcomeUnknownException(
        code, "the outcome of transaction " + id + " is unknown: " + why);
  }

  private RejectedException rollBack(String code, String why) {
    rollBackBranches();
    return new RejectedException(code, "transaction " + id + " is rolled back: " + why);
  }

  private RejectedException rollBackFor(Branch failed) {
    RejectedException rejected =
        failed.hasVotedAgainst()
            ? rollBack(ErrorCodes.VOTED_AGAINST, failed.problem())
            : rollBackForFailure(failed.problem());
    return rejected.withCause(causeOf(failed.failure()));
  }

  private RejectedException rollBackForFailure(String why) {
    return rollBack(ErrorCodes.RESOURCE_FAILED, why);
  }

  private void rollBackBranches() {
    mayBeCommitted = false;
    endAll(false, Threads.after(LAST_WAIT));
    boolean hasAnswered = run(branches, Branch::rollback, Threads.after(LAST_WAIT));
    if (!hasAnswered) {
      branches.forEach(Branch::noteDamageOfWork);
    }
    List<Branch> left =
        branches.stream()
            .filter(it -> it.stage() == Branch.Stage.UNSURE || it.stage() == Branch.Stage.PREPARED)
            .toList();
    if (!left.isEmpty() || !hasAnswered) {
      coordinator.abortLater(term, id, left);
    }
    reportDamage(false, List.of());
    isRolledBack = true;
  }

  private long lastDeadline() {
    long least = Threads.after(LAST_WAIT);
    return least - deadlineNanos > 0 ? least : deadlineNanos;
  }

  /** Ends the application's work. A plain resource is called on this thread for that. */
  private void endAll(boolean isSuccess, long deadlineNanos) {
    for (Branch branch : branches) {
      callHere(branch, () -> branch.end(isSuccess), deadlineNanos);
    }
  }

  /**
   * Makes a call on this thread, and returns whether it has returned in time. Otherwise the timer
   * has broken its connection and, if nothing can be committed yet, rolls the other branches back.
   */
  private boolean callHere(Branch branch, Runnable call, long deadlineNanos) {
    boolean isUndecided = !mayBeCommitted;
    alarm.set(
        new Alarm(
            deadlineNanos,
            () -> {
              branch.abort();
              if (isUndecided) {
                branches.stream().filter(it -> !it.equals(branch)).forEach(this::rollBackLater);
              }
            }));
    try {
      call.run();
    } finally {
      if (alarm.getAndSet(null) == null) {
        overdue = branch;
      }
    }
    return !branch.equals(overdue);
  }

  private void rollBackLater(Branch branch) {
    coordinator
        .threads()
        .execute(
            () -> {
              branch.end(false);
              var _ = branch.rollback();
            });
  }

  /** Works like {@link #run}, and saves two changes of thread if the timer can end a hang. */
  private boolean runOneHere(
      List<Branch> all, Function<Branch, CompletableFuture<Void>> step, long deadlineNanos) {
    Branch own = all.stream().filter(Branch::canRunHere).findFirst().orElse(null);
    if (own == null || Threads.isVirtual()) {
      return run(all, step, deadlineNanos);
    }
    List<Branch> others = all.stream().filter(it -> !it.equals(own)).toList();
    List<CompletableFuture<Void>> steps = others.stream().map(step).toList();
    boolean isInterrupted = Thread.interrupted();
    try {
      own.runNextHere();
      boolean hasAnswered = callHere(own, () -> step.apply(own).join(), deadlineNanos);
      return await(others, steps, deadlineNanos) && hasAnswered;
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Runs a step in all branches at once, and returns whether all have answered by a deadline. */
  private static boolean run(
      List<Branch> branches, Function<Branch, CompletableFuture<Void>> step, long deadlineNanos) {
    return await(branches, branches.stream().map(step).toList(), deadlineNanos);
  }

  private static boolean await(
      List<Branch> branches, List<CompletableFuture<Void>> steps, long deadlineNanos) {
    boolean hasAnswered = true;
    for (int i = 0; i < steps.size(); i++) {
      if (!Threads.await(steps.get(i), deadlineNanos)) {
        branches.get(i).abort();
        hasAnswered = false;
      }
    }
    return hasAnswered;
  }

  /**
   * Rolls back; does nothing if that is done.
   *
   * @throws IllegalStateException if {@link #commit} has returned, or its outcome is unknown
   */
  public void rollback() {
    if (!isRolledBack) {
      checkNotEnded();
      close();
    }
  }

  /** Rolls back, unless the transaction has ended. */
  @Override
  public void close() {
    if (phase.getAndSet(Phase.ENDED) != Phase.ENDED) {
      try {
        rollBackBranches();
      } finally {
        leave();
      }
    }
  }

  private void leave() {
    if (Threads.hasPassed(deadlineNanos) && !inStage(Branch.Stage.DONE).isEmpty()) {
      term.retire(); // a resolver may have recorded an abort, which lasts as long as the lock
    }
    coordinator.leave(this, term);
  }

  /** Does what is due if the caller takes too long. Never blocks. */
  void checkTime() {
    if (Threads.hasPassed(deadlineNanos)) {
      expire();
    }
    Alarm set = alarm.get();
    if (set != null && Threads.hasPassed(set.deadlineNanos()) && alarm.compareAndSet(set, null)) {
      set.action().run();
    }
  }

  /** Returns whether a commit or a rollback has begun. */
  boolean isEnding() {
    return phase.get() == Phase.ENDED;
  }

  /**
   * Breaks the connections of a transaction that is still at work. That ends a deadlock across
   * databases, which none of them can see.
   */
  void expire() {
    if (phase.compareAndSet(Phase.OPEN, Phase.EXPIRED)) {
      branches.forEach(Branch::abort);
      Link link = starting.getAndSet(null);
      if (link != null) {
        coordinator.threads().execute(link::abort);
      }
      expired.complete(null);
    }
  }

  /** Runs an action, which must not block, after {@link #expire}; at once if that is over. */
  void onExpiry(Runnable action) {
    var _ = expired.thenRun(action);
  }

  long deadlineNanos() {
    return deadlineNanos;
  }

  @Override
  public String toString() {
    return "transaction " + id;
  }
}
