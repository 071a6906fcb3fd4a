package io.github.multipaxos.node.state;

import io.github.multipaxos.Backup;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.Manifest;
import io.github.multipaxos.files.SourceFiles;
import io.github.multipaxos.files.UnfinishedFile;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.skip.Skips;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a backup of a state that no cluster has had. The backup is that of an imagined cluster
 * whose only member has a plain state machine, and has applied no command.
 *
 * @param store the directory with the files of a store on disk; null if there is none
 * @param state what the state machine reads in {@code restore}
 */
public record Adoption(@Nullable Path store, Snapshot state, int commandVersion) {

  private static final ClusterId CLUSTER = new ClusterId("adopted");
  private static final NodeId NODE = NodeId.of(1);
  private static final long SLOT = 1;

  /** Any hash of the log serves but 0, which members take for an unknown one. */
  private static final long HASH = 1;

  /** Checks the command version. */
  public Adoption {
    if (commandVersion < 1 || commandVersion == Versions.ANY_COMMANDS) {
      throw new IllegalArgumentException(
          "there is no command version "
              + commandVersion
              + "; give 1 unless the state machine overrides newestCommandVersion()");
    }
  }

  /** Writes the backup, and logs the progress. */
  public Backup writeTo(Path file) throws IOException {
    return writeTo(
        file, it -> AsyncLogger.of("io.github.multipaxos.node").info("adopts a store: {}", it));
  }

  /** Writes the backup to a new file, which appears only when it is complete. */
  public Backup writeTo(Path file, Consumer<String> progress) throws IOException {
    Path target = file.toAbsolutePath();
    UnfinishedFile.requireNew(target);
    SourceFiles files = store == null ? null : SourceFiles.in(store, target);
    try (UnfinishedFile unfinished = UnfinishedFile.create(target)) {
      Backup written = write(files, unfinished.channel(), progress);
      unfinished.finish();
      FileTrees.syncNames(Objects.requireNonNull(target.getParent()));
      return written;
    }
  }

  /** Reads everything once. The header and the manifest have checksums, so they come last. */
  private Backup write(@Nullable SourceFiles files, FileChannel channel, Consumer<String> progress)
      throws IOException {
    OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16);
    int headerBytes = header(new SnapshotId(SLOT, 0, 0)).header().length;
    channel.position(headerBytes);
    CRC32C crc = new CRC32C();
    Manifest manifest = null;
    if (files != null) {
      Manifest planned = files.plan();
      channel.position((long) headerBytes + planned.length());
      List<FileEntry> copied =
          files.copyTo(Progress.ofBytes("copied", planned.contentBytes(), progress).count(out));
      manifest = Manifest.of(copied);
      crc.update(manifest.encode(Manifest.Form.LINKED));
    }

    StateOutput rest = new StateOutput(new CheckedOutputStream(out, crc));
    checkpoint().writeTo(new DataOutputStream(rest));
    long libraryBytes = rest.bytes;
    state.writeTo(rest);
    rest.failure.rethrow(); // whatever the application has made of it
    if (files != null) {
      files.requireUnchanged();
    } else if (rest.bytes == libraryBytes) {
      throw new IOException(
          "there is nothing to adopt: the snapshot has no bytes. Give the directory of the store,"
              + " or flush the stream to which the snapshot is written");
    }
    out.flush();

    long bytes = rest.bytes + (manifest == null ? 0 : manifest.length());
    SnapshotId id = new SnapshotId(SLOT, bytes, (int) crc.getValue());
    Backup backup = header(manifest == null ? id : manifest.convert(id, Manifest.Form.WHOLE));
    channel.position(0);
    out.write(backup.header());
    if (manifest != null) {
      out.write(manifest.encode(Manifest.Form.WHOLE));
    }
    out.flush();
    return backup;
  }

  private static Backup header(SnapshotId content) {
    Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
    return new Backup(CLUSTER, NODE, SLOT, now, content.bytes(), content.checksum());
  }

  /**
   * Returns the library's part. Its level and its clock are those of a new cluster, so a wrong
   * clock of this machine does not reach the replicated one.
   */
  private Checkpoint checkpoint() {
    Versions versions = new Versions(Versions.NEWEST_LEVEL, commandVersion);
    PrefixHashes prefixes = new PrefixHashes();
    prefixes.add(SLOT, HASH);
    return new Checkpoint(
            ClusterConfiguration.first(List.of(NODE)).upgraded(versions),
            SLOT,
            /* timeMillis= */ 0,
            HASH,
            prefixes,
            new AppliedResults.Mark(0, /* isComplete= */ false, 0),
            new AppliedCommands(),
            Skips.NONE,
            MemberNames.NONE,
            Snapshot.NONE)
        .with(MemberNames.NONE, Checkpoint.Written.UNKNOWN.by(MachineKind.BARE, ""), Snapshot.NONE);
  }

  /** Counts the bytes, and records a failure. The application cannot close the file through it. */
  private static final class StateOutput extends FilterOutputStream {
    private final StreamFailure failure = new StreamFailure();
    private long bytes;

    StateOutput(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int value) throws IOException {
      failure.run(() -> out.write(value));
      bytes++;
    }

    @Override
    public void write(byte[] from, int offset, int count) throws IOException {
      failure.run(() -> out.write(from, offset, count));
      bytes += count;
    }

    @Override
    public void flush() throws IOException {
      failure.run(out::flush);
    }

    @Override
    public void close() {}
  }
}
