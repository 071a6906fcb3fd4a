package io.github.multipaxos.log.tool;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports every two seconds how much of a long task is done. Not thread-safe. */
public final class Progress {

  private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final String done;
  private final long totalBytes;
  private final Consumer<String> out;
  private final LongSupplier nanos;
  private long bytes;
  private long lastNanos;

  /**
   * Starts tracking a task.
   *
   * @param done the verb that ends each progress line, such as {@code received}
   * @param totalBytes the size of the task; 0 if it is unknown, in which case nothing is reported
   * @param out receives the progress lines; nothing is reported if the task takes less than two
   *     seconds
   */
  public Progress(String done, long totalBytes, Consumer<String> out) {
    this(done, totalBytes, out, System::nanoTime);
  }

  Progress(String done, long totalBytes, Consumer<String> out, LongSupplier nanos) {
    this.done = done;
    this.totalBytes = totalBytes;
    this.out = out;
    this.nanos = nanos;
    this.lastNanos = nanos.getAsLong();
  }

  /** Adds {@code count} completed bytes, and reports progress if a report is due. */
  public void add(long count) {
    bytes += count;
    long now = nanos.getAsLong();
    if (now - lastNanos >= PERIOD_NANOS && totalBytes > 0) {
      lastNanos = now;
      long percent = Math.min(100, (long) (100.0 * bytes / totalBytes));
      out.accept(String.format(Locale.ROOT, "%d %% of %d MiB %s", percent, totalBytes >> 20, done));
    }
  }

  /** Wraps a stream so that the bytes read from it count as progress. */
  public InputStream count(InputStream from) {
    return new FilterInputStream(from) {
      @Override
      public int read() throws IOException {
        int next = in.read();
        add(next < 0 ? 0 : 1);
        return next;
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        int count = in.read(into, offset, length);
        add(Math.max(0, count));
        return count;
      }
    };
  }

  /** Wraps a stream so that the bytes written to it count as progress. */
  OutputStream count(OutputStream to) {
    return new FilterOutputStream(to) {
      @Override
      public void write(int next) throws IOException {
        out.write(next);
        add(1);
      }

      @Override
      public void write(byte[] from, int offset, int length) throws IOException {
        out.write(from, offset, length);
        add(length);
      }
    };
  }
}
