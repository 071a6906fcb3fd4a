package io.github.multipaxos.replica.migration;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.replica.capacity.Stall;
import io.github.multipaxos.task.SteppedTask;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader task that tries and proposes the steps of the migrations, one at a time (rule RL9).
 */
public final class Migrator implements SteppedTask {

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  public static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** A rejected step does not reach the log, so it is cheap to try it again soon. */
  private static final long FULL_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final String SLOW =
      "no step has ended for a minute. The leader lags or is overloaded; see its status, and"
          + " transfer the leadership if the others keep up";

  private static final String FULL = "it adds to tables that are full; see the warning STATE_FULL";

  private static final String SKIPPED =
      "one of its steps was skipped. It goes on with the next command version: repair the function"
          + " or the row, and raise newestCommandVersion() (docs/use/migrations.md)";

  private final Migrations migrations;
  private final MigrationWatch watch;
  private final PaxosNode<?, ?> node;
  private final StepTrial.Maker trials;
  private final Function<MigrationStep, CompletableFuture<?>> propose;
  private final Predicate<MigrationStep> isSkipped;
  private final Stall stall;

  // Only the task uses these three.
  private @Nullable MigrationName present;
  private StepSize size = new StepSize();
  private long retryNanos = POLL_NANOS;

  /** Why the steps of this leader do not reach the log. */
  private volatile @Nullable String obstacle;

  /** An obstacle that usually passes, such as an overload. It causes a warning only if it lasts. */
  private volatile String delay = SLOW;

  /**
   * Creates the task of a replica.
   *
   * @param isSkipped says whether an operator has had the cluster skip a step like the given one
   */
  public Migrator(
      Migrations migrations,
      MigrationWatch watch,
      PaxosNode<?, ?> node,
      StepTrial.Maker trials,
      Function<MigrationStep, CompletableFuture<?>> propose,
      Predicate<MigrationStep> isSkipped) {
    this.migrations = migrations;
    this.watch = watch;
    this.node = node;
    this.trials = trials;
    this.propose = propose;
    this.isSkipped = isSkipped;
    this.stall = new Stall(watch::nanos);
  }

  @Override
  public Next begin(Grant grant) {
    return migrateOnce();
  }

  @Override
  public void end() {
    obstacle = null;
    delay = SLOW;
    present = null;
    retryNanos = POLL_NANOS;
  }

  private Next rest(long nanos) {
    return Next.after(nanos, this::migrateOnce);
  }

  /** Proposes a step of a migration if one is due. */
  public Next migrateOnce() {
    if (migrations.due(Integer.MAX_VALUE).isEmpty()) {
      return Next.END;
    }
    ClusterConfiguration members = NodeHandle.of(node).status().members();
    int version = node.commandVersion();
    MigrationName due = migrations.due(version).orElse(null);
    if (due == null || isPaused(due, version)) {
      return rest(POLL_NANOS);
    } else if (!due.equals(present)) {
      if (present != null) {
        onProgress(); // A migration has ended. The beginning of a term is no progress.
      }
      present = due;
      size = new StepSize();
    }
    List<NodeId> lagging =
        node.details().laggingMembers().stream().filter(members.membership()::mayLead).toList();
    if (!lagging.isEmpty()) {
      // One of them may hang in its trial, and this member would follow it.
      return rest(waitFor("the members " + lagging + " are not up to date; see their warnings"));
    }
    MigrationStep most = new MigrationStep(due, version, size.maxRows());
    CompletableFuture<StepTrial.Result> trial = tryStep(most, size.budgetNanos());
    return Next.when(trial, () -> take(most, trial));
  }

  /** Finds how many rows of a step fit a budget. It changes nothing. Called by any thread. */
  public CompletableFuture<StepTrial.Result> tryStep(MigrationStep most, long budgetNanos) {
    return node.read(Consistency.LOCAL, at -> trials.tryStep(most, budgetNanos, at));
  }

  /** Proposes the rows that a finished trial has reached. */
  private Next take(MigrationStep most, CompletableFuture<StepTrial.Result> trial) {
    StepTrial.Result fit;
    try {
      fit = trial.join();
    } catch (CompletionException e) {
      return rest(afterFailure(e));
    }
    MigrationName due = most.migration();
    CompletableFuture<?> outcome =
        propose.apply(new MigrationStep(due, most.commandVersion(), fit.rows()));
    return Next.when(outcome, () -> rest(restAfter(due, fit.nanos(), outcome)));
  }

  private long afterFailure(CompletionException failure) {
    size = new StepSize(); // A step that has timed out may still be applied.
    return waitFor("its steps fail: " + failure.getCause());
  }

  /** Returns for how many nanoseconds to rest after a proposal that has ended. */
  private long restAfter(MigrationName due, long trialNanos, CompletableFuture<?> outcome) {
    try {
      outcome.join();
    } catch (CompletionException e) {
      String code = e.getCause() instanceof PaxosException coded ? coded.code() : "";
      if (code.equals(ErrorCodes.STATE_FULL)) {
        size = new StepSize(); // The next row alone may not make the tables grow.
        obstacle = FULL;
        return FULL_PAUSE_NANOS;
      } else if (!code.equals(ErrorCodes.APPLY_FAILED)) {
        return afterFailure(e);
      }
    }
    return watch.lastOf(due).map(it -> restAfter(it, trialNanos)).orElse(POLL_NANOS);
  }

  private long restAfter(MigrationWatch.Seen seen, long trialNanos) {
    if (seen.failure() != null) {
      obstacle = null;
      size = new StepSize();
      if (seen.rows() > 0) {
        onProgress();
      }
      return nextRetry();
    }
    onProgress();
    long rounds = migrations.rounds(seen.step().migration(), StepSize.ROUND_ROWS);
    return size.onStep(trialNanos, seen.nanos(), rounds);
  }

  private void onProgress() {
    obstacle = null;
    retryNanos = POLL_NANOS;
    delay = SLOW;
    stall.onProgress();
  }

  private long nextRetry() {
    long pause = retryNanos;
    retryNanos = Math.min(2 * pause, MAX_PAUSE_NANOS);
    return pause;
  }

  private long waitFor(String why) {
    obstacle = null;
    delay = why;
    return POLL_NANOS;
  }

  private boolean isPaused(MigrationName name, int version) {
    return isSkipped.test(new MigrationStep(name, version, 1))
        || watch
            .lastOf(name)
            .filter(it -> !it.wasRun() && it.step().commandVersion() == version)
            .isPresent();
  }

  public Migrations migrations() {
    return migrations;
  }

  public MigrationWatch watch() {
    return watch;
  }

  /** Returns why a migration does not get on. Called by any thread of any member. */
  public Optional<NodeWarning> warning() {
    Optional<NodeWarning> hang = watch.hang();
    NodeStatus status = NodeHandle.of(node).status();
    if (hang.isPresent()) {
      // In an idle cluster, only a further slot makes this member lag, so that it hands over.
      if (status.role() == Role.LEADER && status.appliedSlot() == status.chosenSlot()) {
        int neverActive = 0; // So the step does nothing.
        var _ = propose.apply(new MigrationStep(migrations.declared().get(0), neverActive, 1));
      }
      return hang;
    }
    int version = node.commandVersion();
    Optional<MigrationName> due = migrations.due(version);
    boolean isBehind = status.appliedSlot() < status.knownSlot() && !status.stalled().isZero();
    boolean isLate =
        stall.hasLasted(due.isPresent(), status.role() == Role.LEADER, isBehind, watch.steps());
    String known = obstacle;
    String why = known == null && watch.lacksRoom() ? FULL : known;
    return due.flatMap(
        name -> {
          if (isPaused(name, version)) {
            return Optional.of(MigrationWatch.stalled(name, SKIPPED));
          } else if (why != null) {
            return Optional.of(MigrationWatch.stalled(name, why));
          }
          return watch
              .warningAbout(name)
              .or(() -> Optional.of(MigrationWatch.stalled(name, delay)).filter(it -> isLate));
        });
  }
}
