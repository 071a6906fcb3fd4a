package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.identity.PeersCopy;
import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogInspection;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.inspect.SnapshotFileInfo;
import io.github.multipaxos.log.snapshot.SnapshotInputStream;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.VoterDirectories;
import io.github.multipaxos.node.SnapshotPreamble;
import io.github.multipaxos.protocol.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a surviving member of a cluster that has lost its quorum. The directory is
 * replayed as at node startup, but never modified.
 */
final class Survivor implements LogVisitor {

  private static final Path LOCKS = Path.of("/proc/locks");

  private final Path directory;
  private final RecoveredState state = new RecoveredState();
  private final SortedMap<NodeId, KnownPeer> peers = new TreeMap<>();
  private boolean isRejected;
  private @Nullable Identity identity;
  private @Nullable Epoch first;
  private @Nullable SnapshotFileInfo snapshot;
  private @Nullable LogFinding damage;

  private Survivor(Path directory) {
    this.directory = directory;
  }

  /**
   * Reads a data directory.
   *
   * @throws IOException if it is in use, or if it is so damaged or incomplete that the node's
   *     promises, votes and decrees cannot be reconstructed
   */
  static Survivor in(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException(directory + " is not a directory");
    }
    requireUnused(directory);
    Survivor survivor = new Survivor(directory);
    LogInspection log = survivor.inspect();
    log.walk(survivor);
    log.walkSnapshots(survivor);
    survivor.restore();
    return survivor;
  }

  /**
   * Checks that no process has the data directory open.
   *
   * @throws IOException if the directory is locked; this is detected only on systems with {@code
   *     /proc/locks}
   */
  static void requireUnused(Path directory) throws IOException {
    LockHolder holder = LockHolder.of(directory.resolve("lock"), LOCKS);
    if (holder.process().isPresent()) {
      throw new IOException(
          directory + " is in use by process " + holder.process().get() + "; stop it first");
    }
  }

  /** Returns a read-only {@link LogInspection} for scanning the directory's log and snapshots. */
  LogInspection inspect() {
    return LogInspection.of(new ReadOnlyDirectory(directory), false);
  }

  @Override
  public void identity(Identity found) {
    identity = found;
  }

  @Override
  public void epoch(Epoch found) {
    first = found;
  }

  @Override
  public void peers(PeersCopy recorded) {
    peers.putAll(recorded.knownPeers());
    isRejected = recorded.isRejected();
  }

  @Override
  public void record(LogFrame frame, long offset, LogRecord record) {
    state.add(record);
  }

  @Override
  public void snapshot(SnapshotFileInfo found) {
    boolean isUsable = found.isIntact() && !found.isFetched();
    SnapshotFileInfo newest = snapshot;
    if (isUsable && (newest == null || found.snapshot().slot() > newest.snapshot().slot())) {
      snapshot = found;
    }
  }

  @Override
  public void finding(LogFinding finding) {
    boolean isHarmless =
        finding.kind() == LogFinding.Kind.DAMAGED && !finding.mayLoseRecords()
            || finding.kind() == LogFinding.Kind.TORN_TAIL;
    if (!isHarmless && damage == null) {
      damage = finding;
    }
  }

  private void restore() throws IOException {
    LogFinding lost = damage;
    if (lost != null || identity == null || first == null) {
      throw new IOException(
          directory
              + " is damaged, so it is unknown what its node had promised and learnt"
              + (lost == null ? "" : ": " + TextFormat.finding(lost))
              + "; recover from another directory, or restore the file");
    }
    if (snapshot != null) {
      try (InputStream content = openSnapshot()) {
        ClusterConfiguration members = SnapshotPreamble.read(new DataInputStream(content));
        state.restored(snapshot.snapshot().slot(), members);
      }
    }
    if (state.configuration().isEmpty() && first.voters().isEmpty()) {
      throw new IOException(
          directory + " belongs to a node that has never been a member; name another directory");
    }
    if (state.chosenThrough() < state.settledThrough()) {
      throw new IOException(
          directory
              + " lacks decrees after slot "
              + state.chosenThrough()
              + ", because its node was still catching up or has lost a snapshot; recover from"
              + " another directory");
    }
  }

  /** Opens the content of the newest intact snapshot. Call only if there is one. */
  InputStream openSnapshot() throws IOException {
    SnapshotFileInfo newest = Objects.requireNonNull(snapshot);
    String name = String.valueOf(Path.of(newest.file()).getFileName());
    return new SnapshotInputStream(
        new ReadOnlyDirectory(directory).openFile(name), newest.snapshot().bytes());
  }

  /** Returns the slot of the newest intact snapshot; 0 if there is none. */
  long snapshotSlot() {
    return state.snapshotSlot();
  }

  /** Returns the size of the newest intact snapshot's content; 0 if there is none. */
  long snapshotBytes() {
    return snapshot == null ? 0 : snapshot.snapshot().bytes();
  }

  Path directory() {
    return directory;
  }

  Identity identity() {
    return Objects.requireNonNull(identity);
  }

  /**
   * Returns the protocol state replayed from the directory: the promise, the votes and the commit
   * index.
   */
  RecoveredState state() {
    return state;
  }

  /** Returns the latest configuration that the node knew to be chosen. */
  ClusterConfiguration members() {
    return state
        .configuration()
        .orElseGet(() -> ClusterConfiguration.first(Objects.requireNonNull(first).voters()));
  }

  /**
   * Looks for evidence that the two survivors belong to different clusters (rules N3 and N9).
   * Returns the id of a node whose data directory the two survivors know under different random
   * ids; empty if there is no such evidence.
   */
  Optional<NodeId> conflictWith(Survivor other) {
    SortedMap<NodeId, Long> known = other.incarnations();
    long own = identity().incarnation();
    return known.getOrDefault(identity().node(), own) != own
        ? Optional.of(identity().node())
        : new VoterDirectories(incarnations()).conflictWith(it -> known.getOrDefault(it, 0L));
  }

  private SortedMap<NodeId, Long> incarnations() {
    SortedMap<NodeId, Long> incarnations = new TreeMap<>();
    peers.forEach((node, recorded) -> incarnations.put(node, recorded.incarnation()));
    incarnations.put(identity().node(), identity().incarnation());
    return incarnations;
  }

  /**
   * Returns whether {@code other} would reject this data directory as outdated, or a peer has
   * already rejected it (rule N3).
   */
  boolean isRefusedBy(Survivor other) {
    KnownPeer recorded = other.peers.get(identity().node());
    return isRejected
        || recorded != null
            && recorded.amnesiaOf(identity().openedAt(recorded.reached())).isPresent();
  }

  /** Returns the highest node id among past and present members, known peers and this node. */
  int highestId() {
    int recorded = peers.isEmpty() ? 0 : peers.lastKey().value();
    return Math.max(Math.max(recorded, members().lastId()), identity().node().value());
  }
}
