package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.files.DiskErrors;
import io.github.multipaxos.logging.AsyncLogger;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;

/**
 * Lets the calls of one database wait, and adds up for how long (rules ST14 and ST15). Thread-safe.
 *
 * <p>RocksDB has no code for a lack of file descriptors, so this reads its text. A failure to open
 * a file is a shortage only if {@link DiskErrors#isShortageOfProcess} says so.
 */
final class Stalls {
  private static final long MAX_PAUSE_MILLIS = 50;
  private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

  /** Ends a wait, because the store is closing. */
  static final class ClosedException extends IOException {
    private static final long serialVersionUID = 1;
  }

  private final Logger log = AsyncLogger.of(Stalls.class);
  private final boolean isPatient;
  private final AtomicLong nanos = new AtomicLong();
  private volatile long warnedNanos = System.nanoTime() - BETWEEN_WARNINGS.toNanos();
  private volatile boolean isClosed;

  /** Creates the stalls of a database. Unless it is patient, a shortage is a failure. */
  Stalls(boolean isPatient) {
    this.isPatient = isPatient;
  }

  /**
   * Repeats a call while a shortage keeps it from opening a file. A call that has failed must have
   * no effect.
   */
  <T extends @Nullable Object> T outlast(Gate.Call<T> call) throws RocksDBException, IOException {
    for (int round = 0; ; round++) {
      try {
        return call.run();
      } catch (RocksDBException e) {
        if (!isFailedOpening(e) || !accepts(e.toString())) {
          throw e;
        }
      } catch (FileSystemException e) {
        // A missing file and a denied access have subclasses.
        if (e.getClass() != FileSystemException.class || !accepts(e.toString())) {
          throw e;
        }
      }
      stall(round);
    }
  }

  private static boolean isFailedOpening(RocksDBException e) {
    Status status = e.getStatus();
    return status != null
        && status.getCode() == Status.Code.IOError
        && status.getSubCode() == Status.SubCode.None
        && e.toString().toLowerCase(Locale.ROOT).contains("while open");
  }

  /** Returns whether an error in RocksDB's log is a shortage, which is worth waiting for. */
  boolean isShortage(String logged) {
    // A missing file and a full disk are named between these two parts.
    return logged.toLowerCase(Locale.ROOT).contains("io error: while open") && accepts(logged);
  }

  private boolean accepts(String cause) {
    if (!isPatient || !DiskErrors.isShortageOfProcess(cause)) {
      return false;
    }
    long now = System.nanoTime();
    if (now - warnedNanos >= BETWEEN_WARNINGS.toNanos()) {
      warnedNanos = now;
      log.warn(
          "the tables on disk wait until they can open a file; if file descriptors are short, raise the limit on open files cause=\"{}\"",
          cause);
    }
    return true;
  }

  /** Pauses, and counts that as a stall. */
  void stall(int round) throws ClosedException {
    long began = System.nanoTime();
    pause(round);
    addSince(began);
  }

  /** Sleeps the longer, the more rounds have passed. As in a native call, an interrupt is kept. */
  void pause(int round) throws ClosedException {
    if (isClosed) {
      throw new ClosedException();
    }
    boolean isInterrupted = Thread.interrupted();
    try {
      Thread.sleep(Math.min(1 + round / 4, MAX_PAUSE_MILLIS));
    } catch (InterruptedException e) {
      isInterrupted = true;
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  void addSince(long beganNanos) {
    nanos.addAndGet(System.nanoTime() - beganNanos);
  }

  Duration total() {
    return Duration.ofNanos(nanos.get());
  }

  /** Ends all waits, also future ones. */
  void close() {
    isClosed = true;
  }
}
