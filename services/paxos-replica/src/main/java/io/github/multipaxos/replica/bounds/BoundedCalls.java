package io.github.multipaxos.replica.bounds;

import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.Trials.Effect;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.Calls;
import io.github.multipaxos.wrapper.LossyCodec;
import io.github.multipaxos.wrapper.Rerun;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls that may change tables, and decides what a throw means: a failure of the call, a
 * second run on a large stack, or the end of the member (rules BD1, BD2 and BD11). One thread at a
 * time uses it.
 */
public final class BoundedCalls {

  /** The causes of an exception can form a circle. */
  private static final int MAX_CAUSES = 20;

  /** Takes the place of the result of a run that was undone. */
  private record Thrown(Throwable cause) {}

  private final Store<?> store;
  private final Feed.Driver events;

  /** Without a runner the level is unknown, so timers keep the behaviour that old logs need. */
  private Calls node = new LoneCalls(/* mustTimersAdvance= */ false, /* mayTimersRepeat= */ false);

  private boolean interruptsRequests;
  private boolean isRerunDue;

  public BoundedCalls(Store<?> store, Feed.Driver events) {
    this.store = store;
    this.events = events;
  }

  /**
   * Says who runs the machine.
   *
   * @param interruptsRequests whether its callers understand a {@link Rerun}
   */
  public void attach(Calls node, boolean interruptsRequests) {
    this.node = node;
    store.followLevel(node::isLossless);
    this.interruptsRequests = interruptsRequests;
  }

  public boolean mustTimersAdvance() {
    return node.mustTimersAdvance();
  }

  public boolean mayTimersRepeat() {
    return node.mayTimersRepeat();
  }

  /** Returns whether the present slot has level 12, which is also when timers may repeat. */
  public boolean hasReleaseChecks() {
    return node.mayTimersRepeat();
  }

  public boolean hasTimerTurns() {
    return node.hasTimerTurns();
  }

  public boolean hasKeyRows() {
    return node.hasKeyRows();
  }

  public boolean isLossless() {
    return node.isLossless();
  }

  public boolean isSkipped(ByteBuffer retryKey) {
    return node.isSkipped(retryKey);
  }

  /** Returns whether the next call is the second run of one that has interrupted its request. */
  public boolean isRerunDue() {
    return isRerunDue;
  }

  /**
   * Makes a call of the application. Returns its result, or an {@link ApplyFailure} if it was
   * undone. Throws a {@link Rerun}, or an error that must stop the member.
   *
   * @param handler describes the call; null for a command
   */
  public Object make(@Nullable String handler, Supplier<Object> call) {
    Object outcome;
    if (isRerunDue) {
      isRerunDue = false;
      outcome = secondRun(call);
    } else if (!node.begin(handler)) {
      outcome = new Thrown(new IllegalStateException("the setting fail-calls names this call"));
    } else {
      outcome = run(call, /* keeps= */ true, /* isFirst= */ true);
      if (overflowOf(outcome) != null) {
        if (interruptsRequests) {
          isRerunDue = true;
          throw new Rerun();
        }
        outcome = secondRun(call);
      }
    }
    if (outcome instanceof Thrown thrown) {
      Error error = errorOfProcess(thrown.cause);
      if (error != null && !(error instanceof StackOverflowError)) {
        throw error;
      }
      outcome = new ApplyFailure(thrown.cause);
    }
    node.end();
    return outcome;
  }

  private Object secondRun(Supplier<Object> call) {
    Object outcome = onLargeStack(call, /* keeps= */ true);
    StackOverflowError overflow = overflowOf(outcome);
    if (overflow == null) {
      return outcome;
    }
    node.onSecondOverflow();
    StackOverflowError explained =
        new StackOverflowError(
            "the call needs more than the "
                + (node.limits().stackBytes() >> 20)
                + " MiB of tables.stack; limit its input or its recursion");
    explained.setStackTrace(overflow.getStackTrace());
    return new Thrown(explained);
  }

  /** Makes a call between two slots, undoes it, and returns what it had done to the tables. */
  public Effect tryOut(Runnable call) {
    long before = store.heapBytes();
    long digest = store.digest();
    Supplier<Object> trial =
        () -> {
          call.run();
          if (store.heapBytes() != before) {
            return store.heapBytes() > before ? Effect.GROWTH : Effect.SHRINKAGE;
          }
          return store.digest() == digest ? Effect.NOTHING : Effect.CHANGE;
        };
    events.setApplying(true);
    try {
      Object outcome = run(trial, /* keeps= */ false, /* isFirst= */ true);
      if (overflowOf(outcome) != null) {
        outcome = onLargeStack(trial, /* keeps= */ false);
      }
      if (outcome instanceof Thrown thrown
          && errorOfProcess(thrown.cause) instanceof OutOfMemoryError lack) {
        throw lack;
      }
      return outcome instanceof Effect effect ? effect : Effect.NOTHING;
    } finally {
      events.setApplying(false);
    }
  }

  @SuppressWarnings("NullAway") // any result may be null
  private Object onLargeStack(Supplier<Object> call, boolean keeps) {
    // This stays if the thread dies outside the call, which leaves the state unknown.
    var outcome =
        new AtomicReference<Object>(
            new Thrown(new InternalError("the thread of a second run has died")));
    node.onLargeStack(
        () -> {
          events.setApplying(true);
          outcome.set(run(call, keeps, /* isFirst= */ false));
        });
    events.setApplying(true);
    return outcome.get();
  }

  private Object run(Supplier<Object> call, boolean keeps, boolean isFirst) {
    boolean isKept = false;
    store.begin(/* mayWrite= */ true);
    if (isFirst) {
      store.setFirstRun();
    }
    events.beforeCall();
    // A second run and a trial are outside of the node's call of apply().
    boolean isLossy = LossyCodec.beginIf(!node.isLossless());
    try {
      Object result = call.get();
      if (store.needsSecondRun()) {
        return new Thrown(new StackOverflowError());
      }
      isKept = keeps;
      return result;
    } catch (Throwable e) { // Kotlin throws checked ones too.
      return new Thrown(store.needsSecondRun() ? new StackOverflowError() : e);
    } finally {
      LossyCodec.end(isLossy);
      if (isKept) {
        store.commit();
      } else {
        store.undo();
        events.undoCall();
      }
    }
  }

  private static @Nullable StackOverflowError overflowOf(Object outcome) {
    return outcome instanceof Thrown thrown
            && errorOfProcess(thrown.cause) instanceof StackOverflowError overflow
        ? overflow
        : null;
  }

  /**
   * Returns the innermost error that may strike only this process, or null. Reflection and the
   * codec wrap what they catch. Old logs decide which wrappers count: a checked exception is always
   * undone, and so is a {@link LinkageError} inside any exception.
   */
  public static @Nullable Error errorOfProcess(Throwable thrown) {
    Error found = null;
    boolean isError = !(thrown instanceof Exception);
    Throwable cause = isError || thrown instanceof RuntimeException ? thrown : null;
    for (int depth = 0; cause != null && depth <= MAX_CAUSES; depth++) {
      if (cause instanceof VirtualMachineError || (isError && cause instanceof LinkageError)) {
        found = (Error) cause;
      }
      cause = cause.getCause();
    }
    return found;
  }
}
