package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.table.tree.TreeStore;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The lock that the users of a native object share, so that nobody frees it under them (rule ST5).
 * It is made of monitors and a counter, because a stack overflow can leave a {@code Lock} held.
 */
final class Gate {
  /** Uses the native object. */
  interface Call<T extends @Nullable Object> {
    T run() throws RocksDBException, IOException;
  }

  private final Tuning tuning;
  private final TreeStore.Failures failures;
  private int users;
  private boolean isClosed;

  Gate(Tuning tuning, TreeStore.Failures failures) {
    this.tuning = tuning;
    this.failures = failures;
  }

  /** Makes a call. All that it throws, except an overflow, is a failure of the store (rule ST7). */
  <T extends @Nullable Object> T pass(Call<T> call) {
    synchronized (this) {
      if (isClosed) {
        throw failures.ended();
      }
      users++;
    }
    try {
      tuning.beforeCall().run();
      return call.run();
    } catch (StackOverflowError e) {
      throw e;
    } catch (Stalls.ClosedException e) {
      throw failures.ended();
    } catch (RocksDBException | IOException | RuntimeException | Error e) {
      throw failures.fail(
          "the tables on disk have failed with "
              + e
              + (e instanceof OutOfMemoryError
                  ? "; give the JVM more memory"
                  : "; check the disk and its free space"),
          e);
    } finally {
      synchronized (this) {
        users--;
      }
    }
  }

  /** Makes a long call on a new thread. A failure is recorded, so nobody need ask for it. */
  Future<Boolean> passInBackground(Call<Boolean> call) {
    FutureTask<Boolean> task = new FutureTask<>(() -> pass(call));
    Thread thread = new Thread(task, "paxos-tables-compaction");
    thread.setDaemon(true);
    thread.start();
    return task;
  }

  /** Admits nobody else, and waits for the present users. */
  synchronized void close() {
    isClosed = true;
    boolean isInterrupted = false;
    while (users > 0) {
      try {
        wait(1); // A user that leaves may have no stack for a notification.
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
