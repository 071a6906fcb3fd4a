package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.identity.FactFiles;
import io.github.multipaxos.log.identity.PeersCopy;
import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogFormats;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogInspection;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.inspect.NoHistoryException;
import io.github.multipaxos.log.inspect.SnapshotFileInfo;
import io.github.multipaxos.log.legacy.LegacyCheckpoint;
import io.github.multipaxos.log.legacy.LegacyFormats;
import io.github.multipaxos.log.snapshot.LinkedSnapshot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.node.identity.VoterDirectories;
import io.github.multipaxos.node.state.BackupContent;
import io.github.multipaxos.node.state.SnapshotPreamble;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a surviving member of a cluster that is recovered or migrated. The
 * directory is replayed as at node startup, but never modified. It may be damaged: whatever is
 * intact is used.
 */
public final class Survivor implements LogVisitor {

  private static final Path LOCKS = Path.of("/proc/locks");

  private final Path directory;
  private final StorageDirectory files;
  private final boolean isLegacy;
  private final SurvivingLog log = new SurvivingLog();
  private final RecoveredState state = log.state();
  private final SortedMap<NodeId, KnownPeer> peers = new TreeMap<>();
  private final List<SnapshotFileInfo> snapshots = new ArrayList<>();
  private final List<LogFinding> damage = new ArrayList<>();
  private SortedMap<Long, Vote> latestVotes = new TreeMap<>();
  private @Nullable PeersCopy peersFile;
  private boolean wasStoppedAsFounder;
  private long writtenMillis;
  private @Nullable Identity identity;
  private @Nullable Epoch first;
  private @Nullable SnapshotFileInfo snapshot;
  private @Nullable LogFinding unreadable;

  private Survivor(Path directory, StorageDirectory files, boolean isLegacy) {
    this.files = files;
    this.directory = directory;
    this.isLegacy = isLegacy;
  }

  /**
   * Returns whether commit 21edcbc wrote a data directory.
   *
   * @throws IOException if it is not a data directory
   */
  public static boolean isLegacy(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new IOException(directory + " is not a directory");
    }
    HostDirectory host = new HostDirectory(directory);
    if (host.isOfHost() && !host.hasMain()) {
      throw new IOException(host.describe() + "; use 'paxos recover' with --group or --all");
    }
    ReadOnlyDirectory files = new ReadOnlyDirectory(directory);
    LogInspection.of(files, false).checkIsLog();
    return LegacyFormats.isIn(files);
  }

  /**
   * Reads a data directory.
   *
   * @param progress receives periodic progress lines
   * @throws IOException if it is in use, has an unknown format, or does not tell to which node and
   *     cluster it belongs
   */
  public static Survivor in(Path directory, Consumer<String> progress) throws IOException {
    requireUnused(directory);
    return inLocked(directory, progress);
  }

  /** Reads a data directory whose lock the caller holds. */
  public static Survivor inLocked(Path directory, Consumer<String> progress) throws IOException {
    Survivor survivor =
        new Survivor(directory, new ReadOnlyDirectory(directory), isLegacy(directory));
    survivor.read(ReadProgress.of(directory, "read in " + directory, progress));
    survivor.requireMember();
    return survivor;
  }

  /** Reads a simulated data directory, which has the current format. */
  static Survivor in(StorageDirectory files) throws IOException {
    Survivor survivor = read(files);
    survivor.requireMember();
    return survivor;
  }

  /** Also reads the directory of a node that has never been a member. */
  static Survivor read(StorageDirectory files) throws IOException {
    Survivor survivor = new Survivor(Path.of(files.toString()), files, false);
    survivor.read(new LogVisitor() {});
    return survivor;
  }

  /** Returns a local fact of the directory; empty if it has none of that name. */
  Optional<byte[]> fact(String name) {
    return Optional.ofNullable(identity)
        .flatMap(it -> new FactFiles(files, it.incarnation(), write -> {}).get(name));
  }

  private void read(LogVisitor progress) throws IOException {
    LogVisitor both = new TeeVisitor(progress, this);
    inspect().walk(new TeeVisitor(both, log));
    inspect().walkSnapshots(both);
    restore();
    latestVotes = state.votes();
    peers.values().removeIf(this::isOverruled);
  }

  /** Returns whether the configuration names another directory than this note (rule N10). */
  private boolean isOverruled(KnownPeer note) {
    ConfiguredMember member = members().members().get(note.node());
    return member != null
        && member.incarnation() != 0
        && member.incarnation() != note.incarnation();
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
    return LogInspection.of(files, false, isLegacy ? LegacyFormats.FORMATS : LogFormats.CURRENT);
  }

  @Override
  public void identity(Identity found) {
    identity = found;
    wasStoppedAsFounder = peers.remove(found.node()) != null;
  }

  /** Returns whether a peer has told this first member that it knows another directory of it. */
  boolean wasStoppedAsFounder() {
    return wasStoppedAsFounder;
  }

  @Override
  public void epoch(Epoch found) {
    first = found;
  }

  @Override
  public void peers(PeersCopy recorded) {
    peers.putAll(recorded.knownPeers());
    peers.remove(NodeId.NOBODY); // the id of the cluster
    peersFile = recorded;
  }

  @Override
  public void record(LogFrame frame, long offset, LogRecord record) {
    Decree learnt = record instanceof LogRecord.Learnt it ? it.decree() : null;
    Decree decree = record instanceof LogRecord.Voted it ? it.vote().decree() : learnt;
    if (decree instanceof Decree.CommandBatch batch) {
      writtenMillis = batch.clockMillis();
    }
  }

  /** Returns the time of the log's last command, or else that of the snapshot, or else 1970. */
  Instant written() throws IOException {
    if (writtenMillis > 0 || snapshot == null || isLegacy) {
      return Instant.ofEpochMilli(writtenMillis);
    }
    try (InputStream content = openSnapshot()) {
      return Instant.ofEpochMilli(BackupContent.readFrom(content).timeMillis());
    }
  }

  @Override
  public void snapshot(SnapshotFileInfo found) {
    if (found.isIntact() && !found.isFetched()) {
      snapshots.add(found);
    }
  }

  @Override
  public void finding(LogFinding finding) {
    snapshots.removeIf(it -> it.file().equals(finding.file())); // a snapshot of another cluster
    if (finding.kind() == LogFinding.Kind.DAMAGED) {
      damage.add(finding);
    } else if (finding.kind() == LogFinding.Kind.UNREADABLE && unreadable == null) {
      unreadable = finding;
    }
  }

  private void restore() throws IOException {
    if (unreadable != null) {
      throw new IOException(TextFormat.finding(unreadable) + "; " + unreadable.advice());
    }
    if (identity == null) {
      throw new IOException(
          directory
              + " is damaged, and no intact file says to which node it belongs; name another"
              + " directory, or restore its identity file");
    }
    snapshot =
        snapshots.stream().max(Comparator.comparingLong(it -> it.snapshot().slot())).orElse(null);
    if (snapshot != null) {
      try (InputStream content = openSnapshot()) {
        ClusterConfiguration members =
            isLegacy
                ? LegacyCheckpoint.read(content).members()
                : SnapshotPreamble.read(new DataInputStream(content));
        state.restored(snapshot.snapshot().slot(), members);
        if (first == null && members.epoch() == 0) {
          first = Epoch.first(members.members().keySet());
        }
      } catch (IOException e) {
        throw new IOException(snapshot.file() + ": " + e.getMessage(), e);
      }
    }
  }

  /** Returns false for a node that joins, and knows no members yet. */
  boolean hasBeenMember() {
    return state.configuration().isPresent() || first == null || !first.voters().isEmpty();
  }

  private void requireMember() throws IOException {
    if (!hasBeenMember()) {
      throw new NoHistoryException(
          directory
              + " belongs to a node that has never been a member, or has lost the snapshot with"
              + " which it joined; name another directory");
    }
  }

  private InputStream openSnapshot() throws IOException {
    return LinkedSnapshot.openWhole(files, Objects.requireNonNull(snapshot).snapshot());
  }

  /**
   * Writes the content of the newest intact snapshot in the current format. Call only if there is
   * one. Verifies the checksum again, because a faulty disk may return other data on a second read.
   */
  void copySnapshot(OutputStream to) throws IOException {
    SnapshotFileInfo newest = Objects.requireNonNull(snapshot);
    try (CheckedInputStream content = new CheckedInputStream(openSnapshot(), new CRC32C())) {
      if (isLegacy) {
        LegacyCheckpoint.convert(content, to);
      } else {
        content.transferTo(to);
      }
      if ((int) content.getChecksum().getValue() != newest.snapshot().checksum()) {
        throw changed();
      }
    }
  }

  /**
   * Reads the log once more, and passes it to a visitor.
   *
   * @return the replayed state, which belongs to the caller
   * @throws IOException if the result differs from that of the first reading
   */
  RecoveredState readAgain(LogVisitor visitor) throws IOException {
    SurvivingLog again = new SurvivingLog();
    inspect().walk(new TeeVisitor(again, visitor));
    again.state().restored(snapshotSlot());
    if (again.state().chosenThrough() != state.chosenThrough()
        || again.state().settledThrough() != state.settledThrough()) {
      throw changed();
    }
    return again.state();
  }

  private IOException changed() {
    return new IOException(
        directory
            + " changed while it was read; make sure that its node is stopped, check the disk, and"
            + " repeat the command");
  }

  /**
   * Returns the decrees above {@code slot} that the node knew to be chosen, and that its log still
   * has. The slot is at least the end of the node's own gapless prefix.
   */
  SortedMap<Long, Decree> chosenAfter(long slot) throws IOException {
    SortedMap<Long, Decree> chosen = new TreeMap<>();
    if (state.settledThrough() > slot) { // committed decrees after a gap, which replay has dropped
      RecoveredState again =
          readAgain(
              new LogVisitor() {
                @Override
                public void record(LogFrame frame, long offset, LogRecord record) {
                  if (record instanceof LogRecord.Voted voted && voted.slot() > slot) {
                    chosen.put(voted.slot(), voted.vote().decree());
                  } else if (record instanceof LogRecord.Learnt learnt && learnt.slot() > slot) {
                    chosen.put(learnt.slot(), learnt.decree());
                  }
                }
              });
      chosen.tailMap(state.settledThrough() + 1).clear();
      chosen.keySet().removeIf(it -> !hasChosen(again, it));
    }
    chosen.putAll(state.learnt().tailMap(slot + 1));
    return chosen;
  }

  /** Returns whether a node with a snapshot of the slot before could apply this committed slot. */
  private static boolean hasChosen(RecoveredState replayed, long slot) {
    replayed.restored(slot - 1);
    return replayed.chosenThrough() >= slot;
  }

  /** Returns the node's intact votes in the slots above {@code slot}. */
  SortedMap<Long, Vote> votesAfter(long slot) {
    return log.intactVotes().tailMap(slot + 1);
  }

  /** Returns the damaged places, in the order in which they were found. */
  List<LogFinding> damage() {
    return damage;
  }

  /** Returns whether the end of the log is lost, so that the node does not start. */
  boolean isEndLost() {
    return log.isEndLost();
  }

  /** Returns whether the log lacks committed decrees, or may lack votes. */
  boolean lacksRecords() {
    return state.chosenThrough() < state.settledThrough() || state.faultyThrough() > 0;
  }

  /** Returns whether the log has the node's latest vote in a slot, if it has cast one (rule A8). */
  boolean knowsVoteIn(long slot) {
    return !isEndLost()
        && slot > state.settledThrough()
        && (slot > state.faultyThrough() || latestVotes.containsKey(slot));
  }

  /**
   * Returns whether all other members have confirmed that this is the node's only directory (rule
   * N4). The only member of a cluster needs no confirmation; it is recognized by its own ballot.
   */
  boolean isAdmitted() {
    return peersFile != null
        && (peersFile.isAdmitted()
            || (first != null || peers.isEmpty())
                && members().members().size() == 1
                && state.promised().node().equals(identity().node()));
  }

  /** Returns whether this node has met the directory of {@code other}. */
  boolean hasMet(Survivor other) {
    KnownPeer recorded = peers.get(other.identity().node());
    return recorded != null && recorded.incarnation() == other.identity().incarnation();
  }

  /**
   * Returns whether {@link #members} has all voters. If no file lists them, they are the node and
   * the peers that it has met, and an admitted node has met them all.
   */
  boolean knowsVoters() {
    return first != null || state.configuration().isPresent() || isLegacy && isAdmitted();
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

  public Identity identity() {
    return Objects.requireNonNull(identity);
  }

  /**
   * Returns the protocol state replayed from the directory: the promise, the votes and the commit
   * index.
   */
  public RecoveredState state() {
    return state;
  }

  /** Returns the latest configuration that the node knew to be chosen. */
  ClusterConfiguration members() {
    return state
        .configuration()
        .orElseGet(
            () ->
                ClusterConfiguration.first(
                    first == null ? incarnations().keySet() : first.voters()));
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
   * already rejected it (rules N3 and N8).
   */
  boolean isRefusedBy(Survivor other) {
    KnownPeer recorded = other.peers.get(identity().node());
    return peersFile != null && peersFile.isRejected()
        || recorded != null
            && (recorded.amnesiaOf(identity().openedAt(log.position())).isPresent()
                || log.position().isBehind(recorded.reached()));
  }

  /** Returns the highest node id among past and present members, known peers and this node. */
  int highestId() {
    int recorded = peers.isEmpty() ? 0 : peers.lastKey().value();
    return Math.max(Math.max(recorded, members().lastId()), identity().node().value());
  }
}
