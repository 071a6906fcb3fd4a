package io.github.multipaxos.replica.run;

import static io.github.multipaxos.StateMachine.NO_DIGEST;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.codec.cbor.StateSample;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.wrapper.ComponentSums;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.TableValues;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives the node a digest of the state at a bounded cost, and has the state checked each time that
 * it is copied (rule L10). Called by the thread that applies commands.
 *
 * <p>A small state is hashed whenever the node asks. A larger one is copied after the first slot of
 * each period of the replicated clock, and hashed on another thread. The period grows with the
 * state. A replica may lack that sample, after a restore or while it replays its log. So the digest
 * names its slot, and only equal samples are compared.
 *
 * @param <S> the type of the state
 */
public final class StateComparison<S> implements Sampler {

  /** The digest of a state that is too large to hash at once. */
  static final long LARGE = NO_DIGEST + 1;

  private static final int SMALL_ENTRIES = 256;

  /** Copying and hashing so many entries takes about a hundredth of a second. */
  private static final int ENTRIES_PER_SECOND = 8192;

  /** A replay passes many periods in a second, and must not spend its time on copies. */
  private static final int REST_PER_COPY = 10;

  /** A replica that applies older slots is taken to replay its log, or to catch up. */
  private static final long BEHIND_MILLIS = 10_000;

  private static final Moment UNKNOWN = new Moment(0, 0);

  private final CborState<S> type;
  private final Supplier<S> state;
  private final LongSupplier ownDigest;
  private final StateWarnings warnings;
  private StateSums sums = new StateSums(null);
  private List<TableValues> ofSmall = List.of();
  private Moment last = UNKNOWN;
  private long period = -1;
  private int periodShift;
  private Digest finished = new Digest(0, NO_DIGEST, NO_DIGEST);
  private CompletableFuture<Digest> newest = CompletableFuture.completedFuture(finished);
  private long restedNanos = System.nanoTime();
  private boolean isInitial = true;
  private boolean isSmall;
  private boolean isSampled;
  private boolean isChanged;
  private long finishedSecond;
  private long comparedSecond;
  private long demandedSlot = -1; // of the newest sample, if an erasure has asked for that

  /**
   * Creates the comparison of a state.
   *
   * @param ownDigest the digest of the state machine, which the application may have overridden
   */
  StateComparison(
      CborState<S> type, Supplier<S> state, LongSupplier ownDigest, StateWarnings warnings) {
    this.type = type;
    this.state = state;
    this.ownDigest = ownDigest;
    this.warnings = warnings;
  }

  public static <S> long digestIfSmall(CborState<S> type, S state) {
    return orNone(() -> isSmall(type, state) ? type.digest(state) : LARGE);
  }

  private static <S> boolean isSmall(CborState<S> type, S state) {
    return orNone(() -> type.size(state, SMALL_ENTRIES + 1)) <= SMALL_ENTRIES;
  }

  /** A state that cannot be stored has no hash. The node goes on, and the next check warns. */
  private static long orNone(LongSupplier hash) {
    try {
      return hash.getAsLong();
    } catch (RuntimeException e) {
      return NO_DIGEST;
    }
  }

  /** Called before each request, so the state is always that of this slot. */
  void onTime(Moment at) {
    last = at;
    isInitial = false;
  }

  /** Notes that the state should be compared once more, even if the cluster is idle from now on. */
  void onChange() {
    isChanged = true;
  }

  @Override
  public String hazard() {
    if (isCheckedOnlyAtSnapshots()) {
      warnings.checkLive(type, state.get());
    }
    return warnings.hazard();
  }

  @Override
  public void onSnapshotWritten() {
    warnings.onSnapshotWritten();
  }

  @Override
  public void onRestored(String hazard) {
    last = UNKNOWN;
    isInitial = false;
    warnings.onRestored(hazard);
  }

  /** Returns when an idle cluster needs a slot: one to take the sample, and one to compare it. */
  long nextDeadlineMillis() {
    long second = last.timeMillis() / 1000;
    if (!isSampled || last.slot() == 0) {
      return Timers.NONE;
    } else if (isChanged) {
      return (((second >> periodShift) + 1) << periodShift) * 1000;
    }
    return second < comparedSecond ? comparedSecond * 1000 : Timers.NONE;
  }

  @Override
  public boolean prepare(Request request) {
    long second = last.timeMillis() / 1000;
    // What a replica that keeps up reports follows from the log alone, even if it must wait for it.
    boolean isBehind = System.currentTimeMillis() - last.timeMillis() > BEHIND_MILLIS;
    boolean isIdle =
        second >= finishedSecond
            && (!isBehind || (newest.isDone() && System.nanoTime() - restedNanos >= 0));
    boolean isDue = isIdle && last.slot() != 0 && second >> periodShift != period;
    isSmall = isSmall(type, state.get());
    boolean isNeededNow =
        !isSmall && (isInitial || (last.slot() != 0 && request.isAwaited().test(last.slot())));
    boolean isDemanded = !isSmall && request.demandedSlot() > Math.max(0, demandedSlot);
    boolean isSlow =
        (isIdle && !newest.isDone()) || isNeededNow || isDemanded || (isDue && !isSmall);
    if (isSlow && !request.mayTakeTime()) {
      return false;
    }
    finished = isIdle ? newest.join() : finished;
    if (isSmall) {
      if (isDue || request.isWanted()) {
        schedule(0);
        var _ = check(last.slot()).get();
      }
    } else if (isInitial || !request.isAwaited().test(finished.slot())) {
      if ((isNeededNow || isDue || isDemanded) && isCheckedOnlyAtSnapshots()) {
        isInitial = false;
        schedule(0);
      } else if (isDemanded) {
        checkOnDemand(request);
      } else if (isNeededNow) {
        checkNow(last.slot());
      } else if (isDue) {
        checkInBackground(last.slot());
      } else if (newest.isDone() && newest.join().slot() == demandedSlot) {
        finished = newest.join(); // the clock of a quiet cluster would not get to it
      }
    }
    return true;
  }

  /** Takes a sample that includes every command so far, which the periodic one may not. */
  private void checkOnDemand(Request request) {
    isInitial = false;
    demandedSlot = request.demandedSlot();
    finished = newest.join(); // so that the heap holds one copy at a time
    if (request.isAwaited().test(demandedSlot)) {
      checkNow(demandedSlot);
    } else {
      checkInBackground(demandedSlot);
    }
  }

  private void checkNow(long slot) {
    isInitial = false;
    finished = check(slot).get();
    newest = CompletableFuture.completedFuture(finished);
  }

  /** An application overrides the digest of a really large state so that it is not copied. */
  private boolean isCheckedOnlyAtSnapshots() {
    return orNone(ownDigest) != LARGE
        && orNone(() -> type.size(state.get(), ENTRIES_PER_SECOND)) > ENTRIES_PER_SECOND;
  }

  private void schedule(long seconds) {
    periodShift = Long.SIZE - Long.numberOfLeadingZeros(seconds);
    period = (last.timeMillis() / 1000) >> periodShift;
  }

  private void checkInBackground(long slot) {
    long began = System.nanoTime();
    long size = orNone(() -> type.size(state.get(), Long.MAX_VALUE));
    long seconds = Math.max(0, size) / ENTRIES_PER_SECOND;
    boolean isFirst = period < 0;
    schedule(seconds);
    Digest none = new Digest(slot, NO_DIGEST, NO_DIGEST);
    newest =
        CompletableFuture.supplyAsync(check(slot), Daemons.withCallersLoader(Daemons.POOL))
            .exceptionally(error -> failed(error, none));
    finishedSecond = last.timeMillis() / 1000 + 1 + seconds / 16;
    if (isChanged) {
      comparedSecond = finishedSecond;
      isChanged = isFirst; // Each replica takes its first sample at a slot of its own.
    }
    long ended = System.nanoTime();
    restedNanos = ended + REST_PER_COPY * (ended - began);
  }

  /** Checks the live state and copies it. Returns what hashes the copy and reads it back. */
  private Supplier<Digest> check(long slot) {
    Digest none = new Digest(slot, NO_DIGEST, NO_DIGEST);
    StateSample sample;
    try {
      warnings.checkLive(type, state.get());
      sample = type.sample(state.get());
    } catch (RuntimeException e) {
      return () -> failed(e, none);
    }
    StateSums.Sample summed = isSmall ? null : sums.begin();
    return () -> {
      Digest digest = none;
      try {
        digest = new Digest(slot, sample.digest(), sample.orderDigest());
        if (summed != null) {
          summed.finish(digest, sums.of(() -> sample, digest.content()));
        }
        warnings.onReadBack(sample.readBack());
        return digest;
      } catch (RuntimeException e) {
        return failed(e, digest); // replicas can still compare a state that no restore accepts
      }
    };
  }

  private Digest failed(Throwable cause, Digest known) {
    warnings.onUnrestorable(cause);
    return known;
  }

  @Override
  public Digest digest() {
    long own = ownDigest.getAsLong();
    isSampled = own == LARGE;
    ofSmall =
        isSmall && !isSampled && own != NO_DIGEST
            ? sums.of(() -> type.sample(state.get()), own)
            : List.of();
    if (isSampled) {
      return finished;
    }
    long order = isSmall ? orNone(() -> type.sample(state.get()).orderDigest()) : NO_DIGEST;
    return new Digest(PRESENT, own, order);
  }

  /** An application's own digest may leave out what rightly differs, so its state has no sums. */
  @Override
  public void keepSums(Function<String, Optional<ComponentSums>> ofTable) {
    sums =
        new StateSums(
            isOfTheLibrary() ? ofTable.apply(TableValues.WHOLE_STATE).orElse(null) : null);
  }

  @Override
  public List<TableValues> values() {
    return sums.of(() -> type.sample(state.get()), NO_DIGEST);
  }

  @Override
  public Values digested(long slot, long commands) {
    Values sampled = sums.inSample(finished, slot, commands);
    return isSampled ? sampled : new Values(slot, commands, ofSmall);
  }

  private boolean isOfTheLibrary() {
    return ownDigest.getAsLong() == digestIfSmall(type, state.get());
  }
}
