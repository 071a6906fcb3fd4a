package io.github.multipaxos.operations.command;

import io.github.multipaxos.log.tool.Progress;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;

/**
 * Reports every few seconds how much of a download has arrived. Ends a download of which nothing
 * arrives any more: the connection stays open if the machine at the other end is gone.
 */
final class DownloadProgress extends FilterInputStream {

  private final Progress progress;
  private final Duration readTimeout;
  private final Timer watch = new Timer("paxos-download", true);
  private volatile long waitingNanos; // since when a read waits
  private volatile boolean isWaiting;
  private volatile boolean isStalled;

  /**
   * Creates a stream with the content of another one.
   *
   * @param total the length of the content
   * @param out receives a line from time to time; none if the download is fast
   * @param readTimeout how long a read may wait
   */
  DownloadProgress(InputStream in, long total, Consumer<String> out, Duration readTimeout) {
    super(in);
    this.progress = new Progress("received", total, out);
    this.readTimeout = readTimeout;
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

  /** Closes the stream under a read that has waited for too long, which then fails. */
  private void endIfStalled() {
    if (isWaiting && System.nanoTime() - waitingNanos > readTimeout.toNanos()) {
      isStalled = true;
      try {
        close();
      } catch (IOException e) {
        watch.cancel(); // the read fails all the same
      }
    }
  }

  @Override
  public void close() throws IOException {
    watch.cancel();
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
      int count = super.read(into, offset, length);
      progress.add(Math.max(0, count));
      return count;
    } catch (IOException e) {
      throw isStalled
          ? new IOException(
              "the node has sent nothing for "
                  + readTimeout.toSeconds()
                  + " s; check that it runs, and the network, then take the backup again",
              e)
          : e;
    } finally {
      isWaiting = false;
    }
  }
}
