package io.github.multipaxos.node.host;

import io.github.multipaxos.node.base.Activity;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.client.ClientOperations;
import io.github.multipaxos.node.client.NodeFuture;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports application code that blocks a thread of the node, with the thread's stack trace. */
final class UserCodeWatch {

  /**
   * How many consecutive watchdog checks must find the same call still running before it is
   * reported. Checks are counted instead of time, so that a pause of the whole process is not
   * reported as slow application code.
   */
  private static final int FIRST_REPORT = 8;

  /**
   * The number of watchdog checks (about 30 seconds in total) before a stalled snapshot is
   * reported. The threshold is higher than for other application code, because writing a snapshot
   * does not delay proposals or reads.
   */
  private static final int SNAPSHOT_REPORT = 300;

  /**
   * The advice that is logged if application code blocks a node thread on a future. A {@link
   * NodeFuture} throws an exception instead of blocking, but a future from {@code
   * CompletableFuture.allOf} has no such protection.
   */
  private static final String WAITS_FOR_FUTURE =
      ". It waits for a future that this thread may have to complete: chain the next step with"
          + " thenCompose(…) instead";

  /** The methods of {@link CompletableFuture} in which a thread waits. */
  private static final Set<String> WAITING_METHODS = Set.of("waitingGet", "timedGet");

  private final UserCode userCode;
  private final BiConsumer<String, Throwable> log;
  private final List<Stall> stalls;
  private final List<Stall> stallsOfRestore;

  /**
   * Creates a monitor for all kinds of application code that {@code userCode} tracks.
   *
   * @param appliedThrough returns the last slot applied
   * @param nanos returns the monotonic time in nanoseconds
   * @param log receives each warning with a stack trace; must not block
   */
  UserCodeWatch(
      UserCode userCode,
      LongSupplier appliedThrough,
      LongSupplier nanos,
      BiConsumer<String, Throwable> log) {
    this.userCode = userCode;
    this.log = log;
    this.stalls =
        List.of(
            new Stall(
                userCode.stateMachine(),
                () -> "the state machine has been at slot " + (appliedThrough.getAsLong() + 1),
                nanos),
            new Stall(userCode.queries(), () -> "a query has been running", nanos),
            new Stall(userCode.callbacks(), () -> "a callback of a result has been running", nanos),
            new Stall(
                userCode.iterations(),
                () -> "a callback or the disk has held up the protocol thread",
                nanos),
            new Stall(
                userCode.snapshots(),
                () -> "the log cannot be compacted, because a snapshot has made no progress",
                nanos,
                SNAPSHOT_REPORT));
    // A restore is one long call of the state machine, so only its reading shows progress.
    this.stallsOfRestore = new ArrayList<>(stalls.subList(1, stalls.size()));
    stallsOfRestore.add(
        new Stall(
            userCode.restores(),
            () -> "the restore has read nothing of its snapshot",
            nanos,
            SNAPSHOT_REPORT));
  }

  /** Checks once for blocked threads. Called about ten times a second. */
  void check() {
    Throwable proposedInside = userCode.takeProposedInside();
    if (proposedInside != null) {
      log.accept(ClientOperations.PROPOSED_INSIDE, proposedInside);
    }
    for (Stall stall : userCode.restores().worker() == null ? stalls : stallsOfRestore) {
      if (stall.check(log)) {
        return; // this also explains why the protocol thread is blocked
      }
    }
  }

  /** Measures how long the current call of one kind of application code has taken. */
  private static final class Stall {

    private final Activity activity;
    private final Supplier<String> what;
    private final LongSupplier nanos;
    private final int firstReport;
    private long changes;
    private long sinceNanos;
    private int checks;
    private int nextReport;

    Stall(Activity activity, Supplier<String> what, LongSupplier nanos) {
      this(activity, what, nanos, FIRST_REPORT);
    }

    Stall(Activity activity, Supplier<String> what, LongSupplier nanos, int firstReport) {
      this.activity = activity;
      this.what = what;
      this.nanos = nanos;
      this.firstReport = firstReport;
    }

    /** Returns whether the current call is stalled, and logs the stall at increasing intervals. */
    boolean check(BiConsumer<String, Throwable> log) {
      long now = activity.changes();
      if (now != changes || now % 2 == 0) {
        changes = now;
        sinceNanos = nanos.getAsLong();
        checks = 0;
        nextReport = firstReport;
        return false;
      }
      checks++;
      @Nullable Thread worker = activity.worker();
      if (checks >= nextReport && worker != null) {
        nextReport *= 2;
        long tenths = Math.round((nanos.getAsLong() - sinceNanos) / 1e8);
        String seconds = tenths / 10 + "." + tenths % 10;
        Throwable stack = new Throwable("stack trace of " + worker.getName());
        stack.setStackTrace(worker.getStackTrace());
        String advice = isWaitingForFuture(stack) ? WAITS_FOR_FUTURE : "";
        log.accept(what.get() + " for " + seconds + " seconds" + advice, stack);
      }
      return checks >= firstReport;
    }

    /** Returns whether the thread is in a call such as {@code CompletableFuture.join}. */
    private static boolean isWaitingForFuture(Throwable stack) {
      return Stream.of(stack.getStackTrace())
          .anyMatch(
              frame ->
                  frame.getClassName().equals(CompletableFuture.class.getName())
                      && WAITING_METHODS.contains(frame.getMethodName()));
    }
  }
}
