package io.github.multipaxos.node.group;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.protocol.ProtocolCore;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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
  private final Consumer<Ballot> sendNote;
  private final Supplier<CompletableFuture<?>> read;
  private final Runnable wake;

  private Ballot askedOf = Ballot.NONE;
  private long askedSlot;
  private long askedTick;
  private long askedNanos;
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
      Consumer<Ballot> sendNote,
      Supplier<CompletableFuture<?>> read,
      Runnable wake) {
    this.ticks = ticks;
    this.electionTicks = electionTicks;
    this.hashNanos = hashNanos;
    this.sendNote = sendNote;
    this.read = read;
    this.wake = wake;
    this.askedNanos = ticks.nanos();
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
        var unused = lastRead.thenRun(wake);
      }
    } else if (ticks.nanos() - askedNanos >= REST_PER_HASH * hashNanos.getAsLong()) {
      askedOf = leader;
      askedSlot = awaitedSlot;
      askedTick = tick;
      askedNanos = ticks.nanos();
      reads = 0;
      sendNote.accept(leader);
    }
  }
}
