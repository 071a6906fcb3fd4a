package io.github.multipaxos.node.storage;

import io.github.multipaxos.Backup;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/**
 * Creates a backup from a snapshot, and passes it to a receiver. Runs on a dedicated thread,
 * because it reads the whole snapshot, and a receiver that sends the backup over a network may be
 * slow.
 *
 * @param <T> the result type of the receiver
 * @param slot the slot of the snapshot
 * @param receiver receives the backup
 * @param result completes with the result of the receiver
 */
public record BackupTask<T>(
    SnapshotStore store,
    Identity self,
    TimeSource time,
    long slot,
    BackupConsumer<T> receiver,
    CompletableFuture<T> result)
    implements Runnable {

  /** Consumes the stream of a backup, and is responsible for closing it. */
  public interface BackupConsumer<T> {
    T receive(InputStream backup) throws IOException;
  }

  /** Returns a receiver that writes the backup to a file, and returns its slot. */
  public static BackupConsumer<Long> savingTo(Path file) {
    return in -> {
      try (in) {
        return Backup.save(in, file).slot();
      }
    };
  }

  @Override
  public void run() {
    try {
      result.complete(receiver.receive(open()));
    } catch (IOException | RuntimeException | Error e) {
      result.completeExceptionally(e);
      if (e instanceof Error error && FailStop.isFatal(error)) {
        throw error; // ends the thread, which stops the node
      }
    }
  }

  private InputStream open() throws IOException {
    SnapshotId snapshot =
        store.list().stream()
            .filter(it -> it.slot() == slot)
            .findFirst()
            .orElseThrow(this::unavailable);
    InputStream content = store.open(snapshot).orElseThrow(this::unavailable);
    Backup header =
        new Backup(
            self.cluster(),
            self.node(),
            slot,
            Instant.ofEpochMilli(time.wallMillis()),
            snapshot.bytes(),
            snapshot.checksum());
    return new SequenceInputStream(new ByteArrayInputStream(header.header()), content);
  }

  /**
   * Returns the exception for a backup whose snapshot is unavailable: either corrupt, or already
   * deleted because only the two newest snapshots are kept.
   */
  private RejectedException unavailable() {
    return new RejectedException(
        ErrorCodes.SNAPSHOT_FAILED,
        "the snapshot of slot " + slot + " cannot be read any more; take the backup again");
  }
}
