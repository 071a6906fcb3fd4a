package io.github.multipaxos.log.open;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.spi.LogEraser;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A {@link FileLog}, which opens its directory when the node starts. */
public final class DirectoryLog implements FileLog {

  private final OpenLog.Setup setup;
  private boolean used;
  private volatile @Nullable OpenLog open;
  private volatile boolean closed;

  /** Creates a log on a disk, or on a simulated one. */
  public DirectoryLog(OpenLog.Setup setup) {
    this.setup = setup;
  }

  public static FileLog in(Path directory) {
    return in(directory, FileLogOptions.DEFAULT);
  }

  public static FileLog in(Path directory, FileLogOptions options) {
    return new DirectoryLog(OpenLog.Setup.onDisk(directory, options));
  }

  public static FileLog from(Settings settings) {
    Path directory =
        settings
            .path("data")
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "the setting "
                            + settings.nameOf("data")
                            + " is missing; set it to the data directory of this node"));
    return in(directory, FileLogOptions.DEFAULT.with(settings));
  }

  @Override
  public synchronized Identity open(
      ClusterId cluster,
      NodeId node,
      Set<NodeId> voters,
      Consumer<LogRecord> replay,
      FailureListener listener)
      throws IOException {
    if (used) {
      throw new IllegalStateException(
          "a FileLog can be opened only once; create another one to open "
              + setup.directory()
              + " again");
    }
    used = true;
    OpenLog opened = setup.open(cluster, node, voters, replay, listener);
    open = opened;
    return opened.identity();
  }

  @Override
  public Optional<String> absence() throws IOException {
    return DataDirectoryFiles.containsLog(setup.directory())
        ? Optional.empty()
        : Optional.of(setup.directory() + " contains no log");
  }

  @Override
  public Optional<Path> foundingFile() {
    return setup.directory().path().map(it -> it.resolve(LogFormat.NEW_CLUSTER));
  }

  @Override
  public Optional<Epoch> peekFirstEpoch() {
    try {
      return absence().isPresent()
          ? Optional.empty()
          : Optional.of(IdentityFile.firstEpochIn(setup.directory()));
    } catch (IOException e) {
      return Optional.empty(); // open reports it, with the next step
    }
  }

  @Override
  public void append(List<LogRecord> records, Runnable whenDurable) {
    opened().append(records, whenDurable);
  }

  @Override
  public void appendNow(List<LogRecord> records, Runnable whenDurable) {
    opened().appendNow(records, whenDurable);
  }

  @Override
  public void reportSyncs(SyncListener listener) {
    opened().reportSyncs(listener);
  }

  @Override
  public boolean isStalled() {
    return opened().isStalled();
  }

  @Override
  public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return readable().read(firstSlot, throughSlot, maxBytes);
  }

  @Override
  public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return readable().readVotes(firstSlot, throughSlot, maxBytes);
  }

  private OpenLog readable() throws IOException {
    OpenLog log = opened();
    if (closed) {
      throw new IOException("the log in " + setup.directory() + " is closed");
    }
    return log;
  }

  @Override
  public long storedBytes(long firstSlot, long throughSlot) {
    return opened().storedBytes(firstSlot, throughSlot);
  }

  @Override
  public void compact(long throughSlot) throws IOException {
    compact(throughSlot, 0);
  }

  @Override
  public void compact(long throughSlot, long expectedBytes) throws IOException {
    OpenLog log = opened();
    if (!closed) {
      log.compact(throughSlot, expectedBytes);
    }
  }

  @Override
  public SnapshotStore snapshots() {
    return opened().snapshots();
  }

  @Override
  public Epoch firstEpoch() {
    return opened().firstEpoch();
  }

  @Override
  public PeerMemory peers() {
    return opened().peers();
  }

  @Override
  public Optional<LocalFacts> facts() {
    return Optional.of(opened().facts());
  }

  @Override
  public Optional<LogEraser> eraser() {
    return Optional.of(opened().eraser());
  }

  private OpenLog opened() {
    OpenLog log = open;
    if (log == null) {
      throw new IllegalStateException(
          "the log in " + setup.directory() + " is not open; call open first");
    }
    return log;
  }

  @Override
  public synchronized void close() throws IOException {
    used = true;
    OpenLog log = open;
    if (log != null && !closed) {
      closed = true;
      log.close();
    }
  }
}
