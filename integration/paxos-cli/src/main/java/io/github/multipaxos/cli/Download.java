package io.github.multipaxos.cli;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A stream that fails when the process is terminated, so that its reader deletes what it has saved.
 * It also fails when nothing arrives any more: the connection stays open if the machine at the
 * other end is gone.
 */
final class Download extends FilterInputStream {

  private static final long CLEANUP_SECONDS = 20;

  private final Duration readTimeout;
  private final Timer watch = new Timer("paxos-download", true);
  private final Thread onTermination = new Thread(this::terminate, "paxos-discard");
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile long waitingNanos; // since when a read waits
  private volatile boolean isWaiting;
  private volatile @Nullable String failure;

  /**
   * Creates a stream with the content of another one.
   *
   * @param readTimeout how long a read may wait
   */
  Download(InputStream in, Duration readTimeout) throws IOException {
    super(in);
    this.readTimeout = readTimeout;
    try {
      Runtime.getRuntime().addShutdownHook(onTermination);
    } catch (IllegalStateException e) {
      throw new IOException("interrupted", e);
    }
    long millis = Math.max(1, readTimeout.toMillis() / 10);
    watch.schedule(
        new TimerTask() {
          @Override
          public void run() {
            endIfStalled();
          }
        },
        millis,
        millis);
  }

  private void endIfStalled() {
    if (isWaiting && System.nanoTime() - waitingNanos > readTimeout.toNanos()) {
      fail(
          "the node has sent nothing for "
              + readTimeout.toSeconds()
              + " s; check that it runs, and the network, then take the backup again");
    }
  }

  /** Makes the reader fail, and waits until it has cleaned up and closed this stream. */
  void terminate() {
    fail("interrupted");
    try {
      closed.await(CLEANUP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Closes the connection under the reader, whose present or next read then fails. */
  private void fail(String reason) {
    failure = reason;
    try {
      in.close();
    } catch (IOException e) {
      watch.cancel(); // the read fails all the same
    }
  }

  @Override
  public void close() throws IOException {
    watch.cancel();
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(onTermination);
    } catch (IllegalStateException e) {
      // The process is being terminated, and the hook has nothing left to wait for.
    }
    super.close();
  }

  @Override
  public int read() throws IOException {
    byte[] next = new byte[1];
    return read(next, 0, 1) < 0 ? -1 : next[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    waitingNanos = System.nanoTime();
    isWaiting = true;
    try {
      return super.read(into, offset, length);
    } catch (IOException e) {
      throw failure == null ? e : new IOException(failure, e);
    } finally {
      isWaiting = false;
    }
  }
}
