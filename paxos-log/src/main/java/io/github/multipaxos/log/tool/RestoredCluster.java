package io.github.multipaxos.log.tool;

import io.github.multipaxos.Backup;
import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.BackupContent;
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
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Writes the state in a backup to the log of a new cluster, as its first snapshot.
 *
 * <p>The slots of the new cluster continue at the present time, in microseconds since 1970. This is
 * above every slot of the old cluster, even if that cluster continued after the backup, and above
 * every slot of an earlier attempt to restore the backup, because no cluster chooses a million
 * slots per second for long. Values that clients derive from slots are therefore never used twice:
 * the id of a session in the old cluster never becomes that of another client's session, and
 * fencing tokens only increase. If the clock is behind the slots in the backup, the clock of one of
 * the machines is wrong. The slots then continue so far above the backup that the old cluster
 * cannot have reached them.
 *
 * @param file the backup, which was verified
 * @param slot the slot of the first snapshot
 * @param progress receives a line from time to time
 */
record RestoredCluster(Path file, long slot, Consumer<String> progress)
    implements NewCluster.History {

  /**
   * The distance to the slots of the backup if the clock is wrong: more slots than a cluster uses
   * between a backup and its restoration.
   */
  private static final long LEAP = 1L << 40;

  /** Returns the slot at which a cluster continues that is restored now. */
  static long slotAfter(Backup backup, Instant now) {
    long present = ChronoUnit.MICROS.between(Instant.EPOCH, now);
    return present > backup.slot() ? present : Math.addExact(backup.slot(), LEAP);
  }

  /** Returns the id of the first member. No node has had it before. */
  NodeId firstMember() throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      Backup.readHeader(in);
      return NodeId.of(BackupContent.readFrom(in).highestId() + 1);
    }
  }

  /**
   * Writes the state, and verifies the backup again, because the disk may return other data than
   * when the backup was first verified.
   */
  @Override
  public NewCluster.End writeTo(OpenLog log) throws IOException {
    ClusterConfiguration members;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file));
        SnapshotStore.Draft draft = log.snapshots().begin(slot)) {
      Backup backup = Backup.readHeader(in);
      CheckedInputStream checked = new CheckedInputStream(in, new CRC32C());
      BackupContent content = BackupContent.readFrom(checked);
      Progress written = new Progress("written", backup.bytes(), progress);
      OutputStream out = new BufferedOutputStream(written.count(draft.stream()));
      content.writeTo(slot, out);
      if ((int) checked.getChecksum().getValue() != backup.checksum()) {
        throw new IOException(file + " is damaged; check its disk, or use another backup");
      }
      draft.finish();
      members = content.members();
    }
    log.append(List.of(new LogRecord.Installed(slot)), () -> {});
    return new NewCluster.End(slot, members, members.epoch() + 1);
  }
}
