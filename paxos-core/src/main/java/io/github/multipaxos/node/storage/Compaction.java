package io.github.multipaxos.node.storage;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.ShortageException;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/** Compacts the log in the background by deleting entries that a snapshot covers (rule L8). */
public final class Compaction {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final DurableLog log;
  private final LongSupplier expectedGrowth;
  private final FailStop failStop;
  private final Executor reader;

  public Compaction(
      DurableLog log, LongSupplier expectedGrowth, FailStop failStop, Executor reader) {
    this.log = log;
    this.expectedGrowth = expectedGrowth;
    this.failStop = failStop;
    this.reader = reader;
  }

  public void compact(long throughSlot) {
    try {
      reader.execute(() -> compactNow(throughSlot));
    } catch (RejectedExecutionException e) {
      // The node is closing. The next compaction also covers these slots.
    }
  }

  private void compactNow(long throughSlot) {
    try {
      log.compact(throughSlot, expectedGrowth.getAsLong());
    } catch (ShortageException e) {
      LOG.warn(
          "cannot delete old log files, the next compaction retries through_slot={} cause={}",
          throughSlot,
          e.getMessage());
    } catch (IOException e) {
      failStop.fail(
          "cannot compact the log through slot " + throughSlot + ": " + e.getMessage(), e);
    }
  }
}
