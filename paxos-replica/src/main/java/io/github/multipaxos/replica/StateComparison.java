package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.codec.CborState;
import io.github.multipaxos.logging.AsyncLogger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Gives the node a digest of the state at a bounded cost, and warns of a state that replicas cannot
 * keep alike. Called by the thread that applies commands.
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
  static final long LARGE = StateMachine.NO_DIGEST + 1;

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final int SMALL_ENTRIES = 256;

  /** Copying and hashing so many entries takes about a hundredth of a second. */
  private static final int ENTRIES_PER_SECOND = 8192;

  /** A replay passes many periods in a second, and must not spend its time on copies. */
  private static final int REST_PER_COPY = 10;

  /** Spreads slots over all versions, so that none looks like the next version of a release. */
  private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

  private final CborState<S> type;
  private final Executor hasher;
  private long period = -1;
  private int periodShift;
  private long sampledSlot;
  private CompletableFuture<Long> sample =
      CompletableFuture.completedFuture(StateMachine.NO_DIGEST);
  private long restedNanos = System.nanoTime();
  private boolean isLarge;
  private volatile List<NodeWarning> warnings = List.of();

  StateComparison(CborState<S> type, Executor hasher) {
    this.type = type;
    this.hasher = hasher;
  }

  static <S> long digestIfSmall(CborState<S> type, S state) {
    try {
      return type.size(state, SMALL_ENTRIES + 1) > SMALL_ENTRIES ? LARGE : type.digest(state);
    } catch (IllegalArgumentException e) {
      return StateMachine.NO_DIGEST; // the snapshot fails too, and says why; the node can go on
    }
  }

  /**
   * Returns the digest for the node.
   *
   * @param own the digest of the state machine
   * @param at the moment of the last command
   */
  long digest(long own, S state, Moment at) {
    isLarge = own == LARGE;
    long second = at.timeMillis() / 1000;
    if (second >> periodShift != period
        && sample.isDone()
        && System.nanoTime() - restedNanos >= 0) {
      try {
        examine(state, at);
      } catch (IllegalArgumentException e) {
        LOG.debug("the state cannot be hashed", e); // as in digestIfSmall
      }
      period = second >> periodShift;
    }
    return isLarge ? sample.getNow(StateMachine.NO_DIGEST) : own;
  }

  /** Returns the digest of a state that no command has changed since its start or restore. */
  long unsampled(long own) {
    isLarge = own == LARGE;
    return isLarge ? StateMachine.NO_DIGEST : own;
  }

  private void examine(S state, Moment at) {
    long began = System.nanoTime();
    periodShift = 0;
    if (isLarge) {
      long seconds = type.size(state, Long.MAX_VALUE) / ENTRIES_PER_SECOND;
      periodShift = Long.SIZE - Long.numberOfLeadingZeros(seconds);
      LongSupplier hash = type.digestLater(state);
      sampledSlot = at.slot();
      sample =
          CompletableFuture.supplyAsync(hash::getAsLong, hasher)
              .exceptionally(failure -> StateMachine.NO_DIGEST);
    }
    warn(
        type.unordered(state, ENTRIES_PER_SECOND).map(StateComparison::unordered).stream()
            .toList());
    if (isLarge) {
      long ended = System.nanoTime();
      restedNanos = ended + REST_PER_COPY * (ended - began);
    }
  }

  private void warn(List<NodeWarning> found) {
    if (warnings.isEmpty()) {
      found.forEach(it -> LOG.warn("{}", it.message()));
    }
    warnings = found;
  }

  private static NodeWarning unordered(String path) {
    return NodeWarning.of(
        NodeWarning.UNORDERED_STATE,
        path
            + " has an order that a restarted replica does not share, so replicas differ if apply()"
            + " iterates over it. Create it as a LinkedHashMap or LinkedHashSet, or declare it as"
            + " sorted");
  }

  /** Returns what identifies the last {@link #digest}, given the version of the state machine. */
  int version(int own) {
    return isLarge ? own + Long.hashCode((sampledSlot + 1) * GOLDEN_RATIO) : own;
  }

  /** Called by any thread. */
  List<NodeWarning> warnings() {
    return warnings;
  }
}
