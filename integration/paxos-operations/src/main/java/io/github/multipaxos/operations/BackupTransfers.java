package io.github.multipaxos.operations;

import io.github.multipaxos.Backup;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends backups to clients, each on a thread of its own. Gives up on a client that takes nothing
 * for a minute.
 */
final class BackupTransfers implements AutoCloseable {

  private static final long MAX_WAIT_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int BUFFER_BYTES = 1 << 16;

  private final Set<BackupThread> running = ConcurrentHashMap.newKeySet();

  /** Starts to send a backup. Closes the backup, and ends the exchange. */
  void send(InputStream backup, Exchange exchange) {
    BackupThread transfer = new BackupThread(backup, exchange);
    running.add(transfer);
    transfer.start();
  }

  /** Ends the transfers that no longer make progress. Called from time to time. */
  void abortStalled() {
    long now = System.nanoTime();
    running.stream()
        .filter(it -> now - it.lastNanos > MAX_WAIT_NANOS)
        .forEach(BackupThread::interrupt); // closes the connection
  }

  @Override
  public void close() {
    running.forEach(BackupThread::interrupt);
  }

  private final class BackupThread extends Thread {
    private final InputStream backup;
    private final Exchange exchange;
    private volatile long lastNanos = System.nanoTime();

    BackupThread(InputStream backup, Exchange exchange) {
      super("paxos-operations-backup");
      this.backup = backup;
      this.exchange = exchange;
      setDaemon(true);
    }

    @Override
    public void run() {
      boolean isWhole = false;
      try (backup) {
        Backup header = Backup.readHeader(backup);
        byte[] first = header.header();
        exchange.beginStream("application/octet-stream", first.length + header.bytes());
        exchange.stream(first, first.length);
        isWhole = copy() == header.bytes();
      } catch (IOException e) {
        // The client notices that the backup is incomplete.
      } finally {
        running.remove(this);
        if (isWhole) {
          exchange.endStream();
        } else {
          exchange.abort();
        }
      }
    }

    private long copy() throws IOException {
      long copied = 0;
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int count = backup.read(buffer); count > 0; count = backup.read(buffer)) {
        exchange.stream(buffer, count);
        copied += count;
        lastNanos = System.nanoTime();
      }
      return copied;
    }
  }
}
