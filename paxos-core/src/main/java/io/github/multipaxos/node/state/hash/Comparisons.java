package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.retry.StoredResults;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.Wrapper;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides at which slots a replica hashes its state or samples it, so that the replicas can compare
 * their states (rule L10). Used by the thread that applies, unless a method says otherwise.
 */
public final class Comparisons {

  private final StateMachine<?, ?> machine;
  private final Function<Supplier<Sampler.Digest>, Sampler.Digest> watched;
  private final StateHashes hashes;
  private final @Nullable Sampler sampler;
  private final ObjLongConsumer<StateHash> listener;
  private long notedSlot = -1; // hashed, so that an erasure need not wait for a comparison
  private volatile long demandedSlot;
  private volatile Sample sample = new Sample(0, StateHash.NONE);
  private StateHash awaited = StateHash.NONE;
  private Sampler.Values digested = Sampler.Values.NONE;
  private long secondBefore;
  private boolean isNewSecond;

  /** The slot of the latest sample of a large state, and a hash that has it. */
  private record Sample(long slot, StateHash in) {}

  /**
   * Creates the comparisons of a state machine.
   *
   * @param watched makes a call that leads into the state machine
   * @param listener receives each hash, with the slot of its sample
   */
  public Comparisons(
      StateMachine<?, ?> machine,
      Function<Supplier<Sampler.Digest>, Sampler.Digest> watched,
      StateHashes hashes,
      ObjLongConsumer<StateHash> listener) {
    this.machine = machine;
    this.watched = watched;
    this.hashes = hashes;
    this.sampler = Sampler.inside(machine).orElse(null);
    this.listener = listener;
  }

  /** Hashes from now on as these versions demand. */
  public void use(Versions versions) {
    hashes.use(versions);
  }

  /** Notes the replicated time before a slot. */
  public void beginSlot(long timeMillis) {
    secondBefore = timeMillis / 1000;
  }

  /** Notes the replicated time after a slot. */
  public void endSlot(long timeMillis) {
    isNewSecond = timeMillis / 1000 != secondBefore;
  }

  /** Has a slot hashed, because it has a note of an erasure. */
  public void onErasureNote(long slot) {
    notedSlot = slot;
  }

  /** Returns the last slot with a note of an erasure. */
  public long notedSlot() {
    return notedSlot;
  }

  /** Asks for a sample of a slot. A replay needs only the sample that it is checked against. */
  public void demandSample(long at) {
    if (at > awaited.slot() || hashes.namesSample(awaited, at)) {
      demandedSlot = at;
    }
  }

  /** Sets the hash that the replay of the log is checked against. */
  public void awaitHash(StateHash agreed) {
    awaited = agreed;
  }

  /** Returns whether the state is hashed after the slot that has just ended. */
  public boolean isDue(long slot, Versions used, boolean isWanted) {
    return slot % StateHash.EVERY_SLOTS == 0
        || ((isWanted || isNewSecond || slot == notedSlot) && LevelRules.of(used).hasStateChecks());
  }

  /** Takes the sample for a hash that is due. Returns false if that takes time, and must not. */
  public boolean prepare(long slot, boolean isWanted, boolean mayTakeTime) {
    return sampler == null
        || sampler.prepare(
            new Sampler.Request(
                mayTakeTime,
                isWanted,
                it -> slot <= awaited.slot() && hashes.namesSample(awaited, it),
                demandedSlot == slot ? slot : 0));
  }

  /** Reports that the state has passed a comparison at a slot. Called by the protocol thread. */
  public void onConfirmed(long confirmedSlot) {
    if (sampler != null) {
      sampler.onConfirmed(confirmedSlot);
    }
  }

  private Sampler.Digest digest(DigestScope scope, long slot, long commands) {
    if (sampler == null) {
      return watched.apply(
          () -> new Sampler.Digest(Sampler.PRESENT, machine.digest(), StateMachine.NO_DIGEST));
    }
    Sampler.Digest inner = watched.apply(sampler::digest);
    Wrapper sessions = Wrapper.of(machine).orElseThrow();
    digested = sampler.digested(slot, commands);
    boolean isWhole = scope.leftOut().isEmpty() || digested.tables().isEmpty();
    long content = isWhole ? inner.content() : scope.adapt(inner.content(), digested.tables());
    return new Sampler.Digest(
        inner.slot(),
        sessions.digestAround().applyAsLong(content),
        isWhole ? inner.order() : StateMachine.NO_DIGEST); // The order covers every component.
  }

  /** Returns the values that the digest of the last hash covers. */
  public Sampler.Values digested() {
    return digested;
  }

  /** Returns the slot of the last sample that an erasure has asked for. Called by any thread. */
  public long demandedSlot() {
    return demandedSlot;
  }

  /** Returns whether no hash has had that sample yet, or a later one. Called by any thread. */
  public boolean isSampling() {
    return sample.slot < demandedSlot;
  }

  /**
   * Returns the slot of the sample in a hash, if that is this node's latest; otherwise 0. Called by
   * any thread.
   */
  public long sampleSlotIn(StateHash other) {
    Sample own = sample;
    return HashPart.DIGEST.isComparable(other, new StateHash(other.slot(), own.in.basis(), 0))
        ? own.slot
        : 0;
  }

  /** Returns whether replicas often lack each other's digests. Called by any thread. */
  public boolean isDigestSampled() {
    return hashes.isSampled();
  }

  /** Returns the hash of the state, given those of the decrees and of the skipped commands. */
  public StateHash hash(long slot, long decrees, long skips, DigestScope scope)
      throws StateMachineFailure {
    try {
      Sampler.Digest digest =
          hashes.results().isSparse()
              ? StoredResults.current().uncounted(() -> digest(scope, slot, decrees ^ skips))
              : digest(scope, slot, decrees ^ skips);
      if (sampler != null) {
        sampler.onHashed(slot);
      }
      int shift = digested.tables().isEmpty() ? 0 : scope.versionShift();
      StateHash own = hashes.of(slot, decrees, skips, digest, shift);
      if (digest.slot() != Sampler.PRESENT) {
        sample = new Sample(digest.slot(), own);
      }
      listener.accept(own, digest.slot());
      return own;
    } catch (RuntimeException | Error e) {
      rethrowFatal(e);
      throw new StateMachineFailure(
          "the state machine's digest threw after slot "
              + slot
              + "; fix digest(), then restart the node: "
              + e,
          e);
    }
  }

  /** Rethrows an error that affects the whole process, such as an {@link OutOfMemoryError}. */
  private static void rethrowFatal(Throwable thrown) {
    if (thrown instanceof Error error && FailStop.isFatal(error)) {
      throw error;
    }
  }
}
