package io.github.multipaxos.log.engine;

import io.github.multipaxos.files.OwnerOnly;
import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.file.FileErrors;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.KeptFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.frame.BatchEncoder;
import io.github.multipaxos.log.identity.FactFiles;
import io.github.multipaxos.log.identity.FilePeerMemory;
import io.github.multipaxos.log.identity.IdentityFile;
import io.github.multipaxos.log.identity.PeersFile;
import io.github.multipaxos.log.recovery.LogRecovery;
import io.github.multipaxos.log.recovery.RecoveredLog;
import io.github.multipaxos.log.segment.SegmentAllocator;
import io.github.multipaxos.log.snapshot.LinkingSnapshotStore;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog.FailureListener;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Opens a log in several steps. If a step fails, the resources opened by earlier steps are closed.
 * {@code docs/internals/storage.md} explains the order.
 */
final class LogOpening {

  private static final Logger LOG = AsyncLogger.of(LogOpening.class);

  /** Eight blocks of the largest size. */
  private static final long MIN_FIRST_BYTES = 512 << 10;

  private final StorageDirectory directory;
  private final FileLogOptions options;
  private final OpenLog.Setup setup;
  private final FailureListener listener;
  private final Deque<Closeable> resources = new ArrayDeque<>(); // the last one is closed first

  LogOpening(OpenLog.Setup setup, FailureListener listener) {
    this.directory = setup.directory();
    this.options = setup.options();
    this.setup = setup;
    this.listener = listener;
  }

  /** The part of an opening that depends on where the records are. */
  interface Records<T> {
    /** Opens the records. What it pushes onto {@code resources} is closed before the files. */
    T open(
        IdentityFile identity,
        PeersFile peers,
        LinkingSnapshotStore snapshots,
        Deque<Closeable> resources)
        throws IOException;
  }

  OpenLog open(ClusterId cluster, NodeId node, Set<NodeId> voters, Consumer<LogRecord> replay)
      throws IOException {
    return openWith(
        cluster,
        node,
        voters,
        (identity, peers, snapshots, _) -> openSegments(identity, peers, snapshots, replay));
  }

  <T> T openWith(ClusterId cluster, NodeId node, Set<NodeId> voters, Records<T> records)
      throws IOException {
    try {
      List<String> names = acquireDirectory();
      if (!names.contains(LogFormat.IDENTITY)) {
        DataDirectoryFiles.refuseRemains(directory, names);
        IdentityFile.create(directory, cluster, node, voters, setup.randomNumbers());
      }
      IdentityFile identity = IdentityFile.open(directory, cluster, node, voters);
      resources.push(identity);
      directory.path().ifPresent(it -> restrict(it, names));
      PeersFile peers = openPeers(identity);
      resources.push(peers);
      LinkingSnapshotStore snapshots =
          LinkingSnapshotStore.in(directory, identity.owner().cluster(), directory.list());
      resources.push(snapshots::dropReserve);
      return records.open(identity, peers, snapshots, resources);
    } catch (FileSystemException e) { // its message may be nothing but the path
      OpenLog.closeAll(resources, e);
      throw new IOException(
          "cannot open the log in " + directory + ": " + e.getFile() + ": " + FileErrors.reason(e),
          e);
    } catch (IOException | RuntimeException | Error e) {
      OpenLog.closeAll(resources, e);
      throw e;
    }
  }

  /**
   * Locks the directory, deletes leftover temporary files, and returns the names of all files that
   * the directory contained before the deletion.
   */
  private List<String> acquireDirectory() throws IOException {
    directory.create();
    DataDirectoryFiles.refuseForeignFiles(directory); // before creating the lock file in it
    resources.push(directory.lock(LogFormat.LOCK));
    List<String> names = directory.list();
    for (String name : names) {
      if (DataDirectoryFiles.isUnfinished(name)) {
        directory.delete(name);
      }
    }
    if (names.contains(LogFormat.IDENTITY)) { // otherwise its creation syncs the directory
      directory.force(); // the existing directory entries may not be durable yet either
    }
    return names;
  }

  /**
   * Closes the library's files to other users. Earlier releases, a copy and a mount with {@code
   * fsGroup} leave them open. The directory keeps its mode, because it may have other uses.
   */
  private static void restrict(Path directory, List<String> names) {
    boolean isPrivate = true;
    for (String name : names) {
      if (DataDirectoryFiles.isOwn(name) || KeptFiles.isKept(name)) {
        isPrivate &= OwnerOnly.restrictAll(directory.resolve(name));
      }
    }
    if (!isPrivate) {
      LOG.warn(
          "cannot change the mode of files that all users may read; give them to the user of this"
              + " process, or restrict their mount directory={}",
          directory);
    }
  }

  /**
   * Opens the peers file, and creates it if it is missing. A directory created by an earlier
   * release has no peers file. If the file had to be created, the node does not vote until every
   * other member has confirmed the identity of the node's data directory (rule N4).
   */
  private PeersFile openPeers(IdentityFile identity) throws IOException {
    if (!directory.list().contains(LogFormat.PEERS)) {
      if (identity.identity().boot() > 0) {
        LOG.warn(
            "peers file is missing, creates a new one file={}", directory.pathOf(LogFormat.PEERS));
      }
      return PeersFile.create(directory, identity.owner());
    }
    return PeersFile.open(directory, identity.owner());
  }

  private OpenLog openSegments(
      IdentityFile identity,
      PeersFile peers,
      LinkingSnapshotStore snapshots,
      Consumer<LogRecord> replay)
      throws IOException {
    if (identity.lastSegment() >= LogFormat.NO_RECORDS) {
      throw new IOException(
          directory + " has its records in a RecordStore; pass that store to FileLog.in");
    }
    LogCompactor.deleteLeftovers(identity.firstSegment(), directory);
    SegmentAllocator allocator =
        new SegmentAllocator(directory, options.segmentBytes(), setup.scheduler(), listener);
    allocator.makeRoomWith(snapshots::dropReserve);
    resources.push(setup.scheduler()::stop);
    resources.push(allocator::close);

    RecoveredLog found =
        new LogRecovery(directory, options, identity, allocator, replay).recover(shortBytes());
    if (found.maxima().isFirstEpoch()) {
      identity.requireVoters();
    }
    AppendPath appends = openAppends(identity, allocator, found);
    LogCompactor compactor = new LogCompactor(directory, identity, found.index(), allocator);
    StoredSlots slots = new StoredSlots(directory, identity.owner(), found.index(), compactor);
    Consumer<Runnable> logThread = task -> appends.append(List.of(), task);
    FilePeerMemory memory = new FilePeerMemory(peers, logThread);
    FactFiles facts = new FactFiles(directory, identity.owner().incarnation(), logThread);
    start(identity.identity(), appends, found);
    SharedMemory shared = setup.shared();
    SharedMemory.Backlog backlog =
        shared == null ? null : shared.new Backlog(options.unwrittenBytes());
    if (backlog != null) {
      resources.push(backlog::close);
    }
    FileEraser eraser =
        new FileEraser(directory, identity, allocator, appends, snapshots, shortBytes());
    resources.push(eraser::close);
    return new OpenLog(
        resources, identity, appends, slots, compactor, snapshots, memory, facts, eraser, backlog);
  }

  /**
   * Returns the length of a segment that is quick to prepare. A new log and an erasure wait for the
   * zeros of such a segment.
   */
  private long shortBytes() {
    long usual = options.segmentBytes();
    long eighth = usual / 8 / options.blockBytes() * options.blockBytes();
    return Math.min(usual, Math.max(MIN_FIRST_BYTES, eighth));
  }

  /**
   * Increments the boot count, writes a fence (a marker that all recovered records are durable),
   * and returns the component that handles appends.
   */
  private AppendPath openAppends(
      IdentityFile identity, SegmentAllocator allocator, RecoveredLog found) throws IOException {
    FileWatch files = new FileWatch(directory);
    SegmentWriter writer =
        new SegmentWriter(
            identity,
            allocator,
            files,
            options,
            found,
            () -> setup.scheduler().runInBackground(allocator::fillReserve));
    resources.push(writer);
    files.follow(found.segment().number());
    identity.increaseBoot(setup.randomNumbers().getAsLong(), found.segment().number());

    SharedMemory shared = setup.shared(); // then a backlog limits the queue, without blocking
    AppendQueue queue = new AppendQueue(shared == null ? options.unwrittenBytes() : Long.MAX_VALUE);
    BatchEncoder encoder =
        new BatchEncoder(
            identity.owner(),
            options.blockBytes(),
            found.maxima(),
            shared == null ? null : shared.buffers());
    GroupCommit commit = new GroupCommit(queue, encoder, writer, found.index(), options, listener);
    commit.writeFence();
    return new AppendPath(queue, commit, setup.scheduler());
  }

  private void start(Identity identity, AppendPath appends, RecoveredLog found) {
    if (options.durability() == Durability.UNSAFE_NO_SYNC) {
      LOG.warn(
          "runs without syncs (UNSAFE_NO_SYNC): after a power cut this node may break its promises"
              + " file={}",
          found.segment().path());
    }
    LOG.info(
        "opens log cluster={} node={} boot={} file={} offset={}",
        identity.cluster(),
        identity.node(),
        identity.boot(),
        found.segment().path(),
        found.end());
    appends.start("paxos-" + identity.cluster() + "-" + identity.node() + "-log");
  }
}
