package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.table.tree.TreeStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * The lock that the users of a native object share, so that nobody frees it under them (rule ST5).
 * A stack overflow can leave a {@code Lock} held, and can even happen when a monitor is entered. So
 * a user leaves by setting a field, which needs no stack.
 */
final class Gate {
  /** Uses the native object. */
  interface Call<T extends @Nullable Object> {
    T run() throws RocksDBException, IOException;
  }

  private static final class User {
    volatile boolean hasLeft;
  }

  private final Tuning tuning;
  private final TreeStore.Failures failures;
  private @Nullable User[] users = new User[1];
  private boolean isClosed;

  Gate(Tuning tuning, TreeStore.Failures failures) {
    this.tuning = tuning;
    this.failures = failures;
  }

  /** Makes a call. All that it throws, except an overflow, is a failure of the store (rule ST7). */
  <T extends @Nullable Object> T pass(Call<T> call) {
    User user = new User();
    synchronized (this) {
      if (isClosed) {
        throw failures.ended();
      }
      int place = freePlace();
      users[place] = user; // No call may follow before the try.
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
      user.hasLeft = true;
    }
  }

  private int freePlace() {
    int count = users.length;
    for (int place = 0; place < count; place++) {
      if (isFree(place)) {
        return place;
      }
    }
    users = Arrays.copyOf(users, 2 * count);
    return count;
  }

  private boolean isFree(int place) {
    User user = users[place];
    return user == null || user.hasLeft;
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
    while (!IntStream.range(0, users.length).allMatch(this::isFree)) {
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
