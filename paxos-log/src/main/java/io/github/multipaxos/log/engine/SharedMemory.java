package io.github.multipaxos.log.engine;

import io.github.multipaxos.log.frame.BatchBuffers;
import io.github.multipaxos.record.LogRecord;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the memory that the logs of a host use together. Thread-safe. */
public final class SharedMemory {

  /** Above this sum of unwritten bytes, each log is limited to {@link #OWN_BYTES}. */
  static final long SHARED_BYTES = 64 << 20;

  /** What a log may always hold, so that the logs of a stalled disk do not stop the others. */
  static final long OWN_BYTES = 256 << 10;

  private final BatchBuffers buffers = new BatchBuffers();
  private final AtomicLong unwritten = new AtomicLong();

  /** Returns the buffers in which the logs encode their batches. */
  public BatchBuffers buffers() {
    return buffers;
  }

  /** The bytes that one log has accepted and not yet made durable. */
  final class Backlog {

    private final long limit;
    private volatile long bytes; // written under this
    private boolean isClosed; // guarded by this

    Backlog(long limit) {
      this.limit = limit;
    }

    /** Counts the records until the returned callback runs. */
    Runnable add(List<LogRecord> records, Runnable whenDurable) {
      long sum = 0;
      for (LogRecord record : records) {
        sum += record.bytes();
      }
      long added = sum;
      change(added);
      return () -> {
        change(-added);
        whenDurable.run();
      };
    }

    private synchronized void change(long by) {
      if (!isClosed) {
        bytes += by;
        unwritten.addAndGet(by);
      }
    }

    boolean isFull() {
      long held = bytes;
      return held > limit || (held > OWN_BYTES && unwritten.get() > SHARED_BYTES);
    }

    /** Stops counting. A log that has failed never runs its callbacks. */
    synchronized void close() {
      change(-bytes);
      isClosed = true;
    }
  }
}
