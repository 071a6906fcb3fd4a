package io.github.multipaxos.node.erase;

import io.github.multipaxos.node.state.erase.ErasureNote;
import io.github.multipaxos.node.state.erase.Erasures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Takes the snapshot that an erasing witness waits for, because a witness has no state and can only
 * fetch the leader's. Called by the protocol thread of the leader.
 */
final class WitnessSnapshots {

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);

  private final OwnErasure.Parts parts;

  private CompletableFuture<Long> last = CompletableFuture.completedFuture(0L);
  private long retryTick;

  WitnessSnapshots(OwnErasure.Parts parts) {
    this.parts = parts;
  }

  /**
   * Takes a snapshot if a report asks for one.
   *
   * @param isErasing whether this member is at work on an erasure of its own
   */
  void onTick(Erasures known, boolean isErasing, long tick) {
    long above = 0;
    for (ErasureNote report : known.reports().values()) {
      above = Math.max(above, report.needsAbove());
    }
    boolean isNeeded =
        above > 0 && above < parts.state().slot() && parts.files().newestSnapshotSlot() <= above;
    if (isNeeded && last.isDone() && (!last.isCompletedExceptionally() || tick >= retryTick)) {
      last = parts.files().takeSnapshot(isErasing);
      retryTick = tick + parts.ticks().of(PAUSE_AFTER_FAILURE);
    }
  }
}
