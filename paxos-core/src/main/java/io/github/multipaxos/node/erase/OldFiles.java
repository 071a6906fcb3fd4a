package io.github.multipaxos.node.erase;

import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.state.erase.ErasureNote;
import io.github.multipaxos.node.storage.SnapshotSchedule;
import io.github.multipaxos.node.storage.Snapshots;
import io.github.multipaxos.node.storage.TableUpkeep;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.LogEraser;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The steps of an erasure that use the disk. They run in the lane of the snapshots, so no snapshot
 * is written and no log is compacted during one of them.
 */
public final class OldFiles {

  private final @Nullable LogEraser eraser;
  private final Snapshots snapshots;
  private final SnapshotSchedule schedule;
  private final Scheduler scheduler;
  private final @Nullable TableUpkeep tables;

  private interface Step<T> {
    T run() throws IOException;
  }

  public OldFiles(
      DurableLog log,
      Snapshots snapshots,
      SnapshotSchedule schedule,
      Scheduler scheduler,
      @Nullable TableUpkeep tables) {
    this.tables = tables;
    this.eraser = log.eraser().orElse(null);
    this.snapshots = snapshots;
    this.schedule = schedule;
    this.scheduler = scheduler;
  }

  /** Separates the log so far from what follows, and returns its highest slot, or 0. */
  CompletableFuture<Long> seal() {
    return tables == null ? sealLog() : tables.beginPurge().thenCompose(begun -> sealLog());
  }

  /** Erases the old rows of tables on disk; null if there are no such tables (rule ST10). */
  @Nullable CompletableFuture<Boolean> purgeTables() {
    return tables == null ? null : tables.purge();
  }

  private CompletableFuture<Long> sealLog() {
    LogEraser its = eraser;
    return its == null ? CompletableFuture.completedFuture(0L) : beginInLane(its::seal);
  }

  long newestSnapshotSlot() {
    return snapshots.newest().slot();
  }

  /**
   * Takes a snapshot, or fetches one on a witness.
   *
   * @param keepsOlder whether the older snapshots and their log stay
   */
  CompletableFuture<Long> takeSnapshot(boolean keepsOlder) {
    Runnable release = keepsOlder ? snapshots.keepOlder() : () -> {};
    CompletableFuture<Long> written = schedule.request();
    scheduler.applyReady();
    return written.whenComplete((slot, failure) -> release.run());
  }

  /** Reads the two newest snapshots above a slot back. Returns none if there are fewer. */
  CompletableFuture<List<SnapshotId>> readBack(long aboveSlot) {
    return inLane(() -> snapshots.readBackTwoAbove(aboveSlot));
  }

  /**
   * Deletes all that precedes a snapshot. Returns the flags of what remains; empty if the log has
   * yet to be compacted, and the call must be repeated.
   */
  CompletableFuture<OptionalInt> deleteBefore(long snapshotSlot, boolean deletesSetAside) {
    return inLane(
        () -> {
          snapshots.retainFrom(snapshotSlot);
          if (eraser == null) {
            return OptionalInt.of(ErasureNote.CUSTOM_LOG);
          } else if (!eraser.eraseSealed(snapshotSlot)) {
            return OptionalInt.empty();
          } else if (deletesSetAside) {
            eraser.deleteSetAside();
          }
          return OptionalInt.of(eraser.hasSetAside() ? ErasureNote.SET_ASIDE : 0);
        });
  }

  private <T> CompletableFuture<T> inLane(Step<T> step) {
    return beginInLane(() -> CompletableFuture.completedFuture(step.run()));
  }

  private <T> CompletableFuture<T> beginInLane(Step<CompletableFuture<T>> step) {
    CompletableFuture<T> result = new CompletableFuture<>();
    try {
      scheduler
          .background(Scheduler.Lane.SNAPSHOTS)
          .execute(
              () -> {
                try {
                  var _ =
                      step.run().whenComplete((value, failure) -> complete(result, value, failure));
                } catch (IOException | RuntimeException e) {
                  result.completeExceptionally(e);
                }
              });
    } catch (RejectedExecutionException e) {
      // The node is closing, and begins again at its next start.
    }
    return result;
  }

  private static <T> void complete(
      CompletableFuture<T> result, T value, @Nullable Throwable failure) {
    if (failure == null) {
      result.complete(value);
    } else {
      result.completeExceptionally(failure);
    }
  }
}
