package io.github.multipaxos.log.tool;

import io.github.multipaxos.Backup;
import io.github.multipaxos.files.OpenedSnapshot;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A backup, which has one snapshot and no log. */
final class StoredBackup implements StoredData {

  private final Path file;
  private final Consumer<String> progress;
  private final Backup header;
  private final boolean hasStore;

  StoredBackup(Path file, Consumer<String> progress) throws IOException {
    this.file = file;
    this.progress = progress;
    if (!Files.exists(file)) {
      throw new IOException(
          file.toAbsolutePath() + " does not exist; name a backup or a data directory");
    }
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      requireHeader(in);
      Progress verified = Progress.ofBytes("verified", Files.size(file), progress);
      header = Backup.verify(file, verified.count(OutputStream.nullOutputStream()));
      hasStore = OpenedSnapshot.of(in).manifest().isPresent();
    }
  }

  private void requireHeader(InputStream in) throws IOException {
    try {
      Backup.readHeader(in);
    } catch (IOException e) {
      throw new IOException(
          "cannot read %s: %s. Name a file of 'paxos backup', unpacked, or a whole data directory"
              .formatted(file, e.getMessage()),
          e);
    }
  }

  @Override
  public Path path() {
    return file;
  }

  @Override
  public ClusterId cluster() {
    return header.cluster();
  }

  @Override
  public NodeId node() {
    return header.node();
  }

  @Override
  public Optional<Backup> backup() {
    return Optional.of(header);
  }

  @Override
  public List<Decree> openVotes() {
    return List.of();
  }

  @Override
  public long newestSnapshot() {
    return header.slot();
  }

  @Override
  public List<Long> starts() {
    return List.of(header.slot());
  }

  @Override
  public long chosenThrough() {
    return header.slot();
  }

  @Override
  public long settledThrough() {
    return header.slot();
  }

  @Override
  public long lastSlot() {
    return header.slot();
  }

  @Override
  public Optional<byte[]> fact(String name) {
    return Optional.empty();
  }

  @Override
  public List<String> damage() {
    return List.of();
  }

  @Override
  public boolean isInUse() {
    return false;
  }

  @Override
  public boolean hasStore() {
    return hasStore;
  }

  @Override
  public <T, E extends Exception> T readSnapshot(long slot, SnapshotReader<T, E> reader)
      throws IOException, E {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      requireHeader(in);
      Progress read = Progress.ofBytes("read", header.bytes(), progress);
      return RereadSnapshot.read(file, read.count(in), header.checksum(), reader);
    }
  }

  @Override
  public void readDecrees(long after, DecreeReader reader) {}
}
