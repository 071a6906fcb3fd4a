package io.github.multipaxos.node.state;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.node.base.Activity;
import io.github.multipaxos.node.base.StartProgress;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/** The stream that a state machine restores from. Reports progress, and records a failure. */
public final class RestoreInput extends FilterInputStream {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** Spares a state machine that reads single bytes a look at the clock for each. */
  private static final int REPORT_BYTES = 4096;

  private final Progress progress;
  private final Activity activity;
  private final StartProgress start;
  private final BooleanSupplier isCancelled;
  private final StreamFailure failure = new StreamFailure();
  private long unreported;

  /**
   * Begins to measure a restore.
   *
   * @param bytes how many are left in the stream; 0 if that is unknown
   */
  public RestoreInput(
      InputStream in,
      long slot,
      long bytes,
      Activity activity,
      StartProgress start,
      BooleanSupplier isCancelled) {
    super(in);
    this.progress =
        Progress.ofBytes("read", bytes, it -> LOG.info("restores snapshot slot={}: {}", slot, it));
    this.activity = activity;
    this.start = start;
    this.isCancelled = isCancelled;
    start.onRestore(slot, bytes);
  }

  @Override
  public int read() throws IOException {
    int next = (int) failure.call(in::read);
    onRead(next < 0 ? 0 : 1);
    return next;
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    int count = (int) failure.call(() -> in.read(to, offset, length));
    onRead(Math.max(0, count));
    return count;
  }

  @Override
  public long skip(long bytes) throws IOException {
    long count = failure.call(() -> in.skip(bytes));
    onRead(count);
    return count;
  }

  @Override
  public int available() throws IOException {
    return (int) failure.call(in::available);
  }

  /** Throws what this stream has thrown, whatever the state machine has made of it. */
  void rethrowFailure() throws IOException {
    failure.rethrow();
  }

  private void onRead(long count) throws IOException {
    unreported += count;
    if (unreported >= REPORT_BYTES) {
      failure.run(this::requireRunning);
      progress.add(unreported);
      start.onRead(unreported);
      activity.progress();
      unreported = 0;
    }
  }

  private void requireRunning() throws IOException {
    if (isCancelled.getAsBoolean()) {
      throw new IOException("the node has stopped");
    }
  }
}
