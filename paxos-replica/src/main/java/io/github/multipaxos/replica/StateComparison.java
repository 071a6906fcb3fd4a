package io.github.multipaxos.replica;

import static io.github.multipaxos.StateMachine.NO_DIGEST;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.CborState;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.state.AwaitedDigest;
import io.github.multipaxos.task.Daemons;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Gives the node a digest of the state at a bounded cost, and warns of a state that replicas cannot
 * keep alike (rule L10). Called by the thread that applies commands.
 *
 * <p>A small state is hashed whenever the node asks. A larger one is copied after the first slot of
 * each period of the replicated clock, and hashed on another thread. The period grows with the
 * state. A replica may lack that sample, after a restore or while it replays its log. So {@link
 * #version} names the sample, and only equal samples are compared.
 *
 * @param <S> the type of the state
 */
final class StateComparison<S> {

  /** The digest of a state that is too large to hash at once. */
  static final long LARGE = NO_DIGEST + 1;

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final int SMALL_ENTRIES = 256;

  /** Copying and hashing so many entries takes about a hundredth of a second. */
  private static final int ENTRIES_PER_SECOND = 8192;

  /** A replay passes many periods in a second, and must not spend its time on copies. */
  private static final int REST_PER_COPY = 10;

  /** A replica that applies older slots is taken to replay its log, or to catch up. */
  private static final long BEHIND_MILLIS = 10_000;

  /** Spreads slots over all versions, so that none looks like the next version of a release. */
  private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

  private static final Moment UNKNOWN = new Moment(0, 0);

  /** The digest of the state after a slot. */
  private record Sample(long slot, long digest) {}

  private final CborState<S> type;
  private final IntSupplier ownVersion;
  private Moment last = UNKNOWN;
  private long period = -1;
  private int periodShift;
  private Sample finished = new Sample(0, NO_DIGEST);
  private CompletableFuture<Sample> newest = CompletableFuture.completedFuture(finished);
  private long restedNanos = System.nanoTime();
  private boolean isLarge;
  private boolean isChanged;
  private long finishedSecond;
  private long comparedSecond;
  private volatile List<NodeWarning> warnings = List.of();

  StateComparison(CborState<S> type, IntSupplier ownVersion) {
    this.type = type;
    this.ownVersion = ownVersion;
  }

  static <S> long digestIfSmall(CborState<S> type, S state) {
    try {
      return type.size(state, SMALL_ENTRIES + 1) > SMALL_ENTRIES ? LARGE : type.digest(state);
    } catch (IllegalArgumentException e) {
      return NO_DIGEST; // the snapshot fails too, and says why; the node can go on
    }
  }

  /** Called before each request, so the state is always that of this slot. */
  void onTime(Moment at) {
    last = at;
  }

  /** Notes that the state should be compared once more, even if the cluster is idle from now on. */
  void onChange() {
    isChanged = true;
  }

  void onRestore() {
    last = UNKNOWN;
  }

  /** Returns when an idle cluster needs a slot: one to take the sample, and one to compare it. */
  long nextDeadlineMillis() {
    long second = last.timeMillis() / 1000;
    if (!isLarge || last.slot() == 0) {
      return Timers.NONE;
    } else if (isChanged) {
      return (((second >> periodShift) + 1) << periodShift) * 1000;
    }
    return second < comparedSecond ? comparedSecond * 1000 : Timers.NONE;
  }

  /** Returns the digest for the node, given that of the state machine. */
  long digest(long own, S state) {
    isLarge = own == LARGE;
    AwaitedDigest.declarePortable(() -> own == digestIfSmall(type, state));
    // What a replica that keeps up reports follows from the log alone, even if it must wait for it.
    boolean isBehind = System.currentTimeMillis() - last.timeMillis() > BEHIND_MILLIS;
    boolean isIdle =
        last.timeMillis() / 1000 >= finishedSecond
            && (!isBehind || (newest.isDone() && System.nanoTime() - restedNanos >= 0));
    if (isIdle) {
      finished = newest.join();
    }
    try {
      if (last.slot() != 0 && !isAwaited(finished.slot)) {
        if (isAwaited(last.slot())) {
          finished = new Sample(last.slot(), type.digest(state));
          newest = CompletableFuture.completedFuture(finished);
        } else if (isIdle && (last.timeMillis() / 1000) >> periodShift != period) {
          examine(state);
        }
      }
    } catch (IllegalArgumentException e) {
      isChanged = false;
      warn(List.of(NodeWarning.of(NodeWarning.SNAPSHOT_FAILED, String.valueOf(e.getMessage()))));
    }
    return isLarge ? finished.digest : own;
  }

  private boolean isAwaited(long slot) {
    return isLarge && AwaitedDigest.has(versionAt(slot));
  }

  private void examine(S state) {
    long began = System.nanoTime();
    long second = last.timeMillis() / 1000;
    List<String> hazards = new ArrayList<>();
    long seconds =
        isLarge ? type.size(state, it -> hazards.add(unordered(it))) / ENTRIES_PER_SECOND : 0;
    periodShift = Long.SIZE - Long.numberOfLeadingZeros(seconds);
    period = second >> periodShift;
    hazard(type, state, ENTRIES_PER_SECOND).ifPresent(hazards::add);
    warn(hazards.stream().limit(1).map(StateComparison::unsafe).toList());
    if (isLarge) {
      LongSupplier hash = type.digestLater(state);
      long slot = last.slot();
      newest =
          CompletableFuture.supplyAsync(hash::getAsLong, Daemons.POOL)
              .handle((digest, failure) -> new Sample(slot, failure == null ? digest : NO_DIGEST));
      finishedSecond = second + 1 + seconds / 16;
      if (isChanged) {
        comparedSecond = finishedSecond;
        isChanged = false;
      }
      long ended = System.nanoTime();
      restedNanos = ended + REST_PER_COPY * (ended - began);
    }
  }

  /** Describes a part of the state that a restored replica would have in another way. */
  static <S> Optional<String> hazard(CborState<S> type, S state, long limit) {
    return type.unordered(state, limit)
        .map(StateComparison::unordered)
        .or(
            () ->
                type.shared(state, limit)
                    .map(
                        path ->
                            path
                                + " is the same object as another part of the state, but a restarted"
                                + " replica has two, so replicas differ if apply() changes it. Store"
                                + " it once and refer to it by a key, or store copies"));
  }

  private static String unordered(String path) {
    return path
        + " has an order that a restarted replica does not share, so replicas differ if apply()"
        + " iterates over it. Create it as a plain LinkedHashMap or LinkedHashSet, or declare it as sorted."
        + " A restart also makes a cache, or a queue that is bounded or LIFO, a plain collection:"
        + " do their work in apply()";
  }

  private static NodeWarning unsafe(String hazard) {
    return NodeWarning.of(NodeWarning.UNSAFE_STATE, hazard);
  }

  private void warn(List<NodeWarning> found) {
    if (warnings.isEmpty()) {
      found.forEach(it -> LOG.warn("{}", it.message()));
    }
    warnings = found;
  }

  /** Returns what identifies the last {@link #digest}. */
  int version() {
    return isLarge ? versionAt(finished.slot) : ownVersion.getAsInt();
  }

  private int versionAt(long slot) {
    return ownVersion.getAsInt() + (int) ((slot + 1) * GOLDEN_RATIO); // odd, so near slots differ
  }

  /** Called by any thread. */
  List<NodeWarning> warnings() {
    return warnings;
  }
}
