package io.github.multipaxos.node.group;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.state.erase.ErasureNote;
import io.github.multipaxos.node.state.hash.Comparisons;
import io.github.multipaxos.protocol.ProtocolCore;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Brings the next comparison of the states forward while answers wait for it (rule L21). A note has
 * all replicas hash one slot. Reads then make the leader send the heartbeats that collect those
 * hashes, and pass on that of the majority. Called by the protocol thread.
 */
final class HashRequests {
  /** If these do not suffice, the regular heartbeats finish the comparison. */
  private static final int MAX_READS = 16;

  /** A slow digest takes no more than a tenth of the time of the other replicas. */
  private static final int REST_PER_HASH = 10;

  private final Ticks ticks;
  private final int electionTicks;
  private final LongSupplier hashNanos;
  private final Comparisons comparisons;
  private final BiConsumer<ErasureNote, Ballot> sendNote;
  private final Supplier<CompletableFuture<?>> read;
  private final Runnable wake;

  private Ballot askedOf = Ballot.NONE;
  private long askedSlot;
  private long askedTick;
  private long askedNanos;
  private long nextSampleTick;
  private int reads;
  private CompletableFuture<?> lastRead = CompletableFuture.completedFuture(0);

  /**
   * Creates an instance without a request.
   *
   * @param read makes a linearizable read
   * @param wake has the node take a step
   */
  HashRequests(
      Ticks ticks,
      int electionTicks,
      LongSupplier hashNanos,
      Comparisons comparisons,
      BiConsumer<ErasureNote, Ballot> sendNote,
      Supplier<CompletableFuture<?>> read,
      Runnable wake) {
    this.ticks = ticks;
    this.electionTicks = electionTicks;
    this.hashNanos = hashNanos;
    this.comparisons = comparisons;
    this.sendNote = sendNote;
    this.read = read;
    this.wake = wake;
    this.askedNanos = ticks.nanos();
  }

  /**
   * Returns whether this node's hashes show a state after a slot. The digest of a large state is an
   * older sample, so this asks for a new one, and then for the slots in which that comes into use.
   */
  boolean hasSampleAfter(ProtocolCore core, long slot, long tick) {
    boolean isSampled = comparisons.isDigestSampled();
    boolean isTaken = comparisons.demandedSlot() > slot;
    if (core.hashedSlot() > 0 && (!isSampled || (isTaken && !comparisons.isSampling()))) {
      return true;
    }

    Ballot leader = core.servingLeader();
    if (tick >= nextSampleTick && !leader.equals(Ballot.NONE)) {
      nextSampleTick = tick + Math.max(1, electionTicks / 4);
      ErasureNote sample = new ErasureNote(ErasureNote.Kind.SAMPLE, slot, 0, 0);
      sendNote.accept(isSampled && !isTaken ? sample : ErasureNote.HASH, leader);
    }
    return false;
  }

  /** Takes the next step towards a comparison at or after the awaited slot. */
  void proceed(ProtocolCore core, long awaitedSlot, long comparedSlot, long tick) {
    Ballot leader = core.servingLeader();
    if (awaitedSlot <= comparedSlot || leader.equals(Ballot.NONE)) {
      return;
    }

    if (comparedSlot < askedSlot && leader.equals(askedOf) && tick - askedTick < electionTicks) {
      if (core.hashedSlot() >= askedSlot && lastRead.isDone() && reads++ < MAX_READS) {
        lastRead = read.get();
        var _ = lastRead.thenRun(wake);
      }
    } else if (ticks.nanos() - askedNanos >= REST_PER_HASH * hashNanos.getAsLong()) {
      askedOf = leader;
      askedSlot = awaitedSlot;
      askedTick = tick;
      askedNanos = ticks.nanos();
      reads = 0;
      sendNote.accept(ErasureNote.HASH, leader);
    }
  }
}
