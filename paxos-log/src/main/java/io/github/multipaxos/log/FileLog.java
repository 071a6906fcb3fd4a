package io.github.multipaxos.log;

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
import io.github.multipaxos.spi.DurableLog;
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

/**
 * A {@link DurableLog} that stores its data as files in one directory.
 *
 * <p>Records that are appended while a sync is running share the next sync (group commit). If
 * records are damaged after they were reported durable, the log reports the damage instead of
 * silently dropping them. Records that were being written when the power failed are dropped during
 * recovery, and a warning is logged. A directory belongs to one node of one cluster, and only one
 * process can open it at a time.
 *
 * <p>One thread appends; any thread may read. The {@code whenDurable} callbacks run on the log's
 * writer thread, or on the caller's thread within {@link #appendNow}.
 */
public final class FileLog implements DurableLog {

  private final OpenLog.Setup setup;
  private boolean used;
  private volatile @Nullable OpenLog open;
  private volatile boolean closed;

  /** Also called by {@code SimulatedLog}, through reflection. */
  private FileLog(OpenLog.Setup setup) {
    this.setup = setup;
  }

  /**
   * Returns a log in {@code directory} with default settings. Opening it creates the directory if
   * necessary.
   */
  public static FileLog in(Path directory) {
    return in(directory, FileLogOptions.DEFAULT);
  }

  /** Returns a log in {@code directory}. Opening it creates the directory if necessary. */
  public static FileLog in(Path directory, FileLogOptions options) {
    return new FileLog(OpenLog.Setup.onDisk(directory, options));
  }

  /**
   * Returns a log in the directory of the setting {@code data}, with {@linkplain
   * FileLogOptions#with the options of the settings}.
   *
   * @throws IllegalArgumentException if {@code data} is missing, or a value is invalid
   */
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

  /** Returns the file {@code new-cluster} in the directory of this log. */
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
