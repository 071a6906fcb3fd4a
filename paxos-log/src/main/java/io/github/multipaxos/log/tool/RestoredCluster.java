package io.github.multipaxos.log.tool;

import io.github.multipaxos.Backup;
import io.github.multipaxos.files.OpenedSnapshot;
import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.BackupContent;
import io.github.multipaxos.node.state.SlotJump;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Writes the state in a backup to the log of a new cluster, as its first snapshot. {@link SlotJump}
 * says at which slot.
 *
 * @param file the backup, which was verified
 * @param slot the slot of the first snapshot
 * @param progress receives periodic progress lines
 */
public record RestoredCluster(Path file, long slot, Consumer<String> progress)
    implements NewCluster.HistorySource {

  /** Returns the slot of the first snapshot of a cluster that is restored at {@code now}. */
  public static long slotAfter(Backup backup, Instant now) {
    return SlotJump.after(backup.slot(), now).to();
  }

  /**
   * Returns the latest time that a backup has seen. The clock of the member that took it may have
   * been behind, and the replicated clock stands still in an idle cluster.
   */
  public static Instant written(Path file, Backup backup) throws IOException {
    Instant replicated = Instant.ofEpochMilli(contentOf(file, BackupContent::timeMillis));
    return replicated.isAfter(backup.taken()) ? replicated : backup.taken();
  }

  /** Refuses a clock that is behind the data of a restore or a recovery (rule L20). */
  public static void requireClock(Instant written, Instant now) throws IOException {
    if (now.plusSeconds(5).isBefore(written)) { // Members tolerate as much (rule T3).
      throw new IOException(
          "the clock of this machine shows %s, but the data was written at %s."
                  .formatted(now, written)
              + " With a clock that is behind, the new cluster can repeat ids, fencing tokens and"
              + " the keys of outboxes, whose receivers then drop new rows. Correct the clock, and"
              + " repeat the command. If it is right, and that of the old cluster was ahead, add"
              + " --trust-clock");
    }
  }

  /**
   * Returns the id of the new cluster's first member. It is higher than every node id in the
   * backup.
   */
  public NodeId firstMember() throws IOException {
    return NodeId.of(contentOf(file, BackupContent::highestId) + 1);
  }

  private static <T> T contentOf(Path file, Function<BackupContent, T> part) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      Backup.readHeader(in);
      return part.apply(BackupContent.readFrom(in));
    }
  }

  /**
   * Writes the backup's state to {@code log} as a snapshot. Verifies the backup's checksum again
   * while copying, because a faulty disk may return different data on a second read.
   */
  @Override
  public NewCluster.HistoryEnd writeTo(OpenLog log) throws IOException {
    ClusterConfiguration members;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file));
        SnapshotStore.Draft draft = log.snapshots().begin(slot)) {
      Backup backup = Backup.readHeader(in);
      CheckedInputStream checked = new CheckedInputStream(in, new CRC32C());

      Progress written = Progress.ofBytes("written", backup.bytes(), progress);
      OutputStream out = new BufferedOutputStream(written.count(draft.stream()));
      BackupContent content = BackupContent.readFrom(OpenedSnapshot.of(checked).copyFiles(out));
      content.writeTo(slot, out);
      if ((int) checked.getChecksum().getValue() != backup.checksum()) {
        throw new IOException(file + " is damaged; check its disk, or use another backup");
      }
      draft.finish();
      members = content.members();
    }
    log.append(List.of(new LogRecord.Installed(slot)), () -> {});
    return new NewCluster.HistoryEnd(slot, members, members.epoch() + 1);
  }
}
