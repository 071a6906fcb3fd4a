package io.github.multipaxos.testkit.simulation;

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
import io.github.multipaxos.spi.ShortageException;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Wraps a log. Reports what is written to it, what becomes durable, and what it finds when it is
 * opened.
 */
final class WatchedLog implements DurableLog {

  private final DurableLog log;
  private final NodeId node;
  private final Storage storage;
  private final DurableMemory memory;
  private final World<?, ?> world;
  private final Consumer<Runnable> callbacks;
  private final BooleanSupplier isReadable;

  /**
   * Wraps the log in that storage.
   *
   * @param callbacks runs the callbacks of the log while the process is not paused
   * @param isReadable whether the log can be read at the moment
   */
  WatchedLog(
      NodeId node,
      Storage storage,
      DurableMemory memory,
      World<?, ?> world,
      Consumer<Runnable> callbacks,
      BooleanSupplier isReadable) {
    this.log = storage.log();
    this.node = node;
    this.storage = storage;
    this.memory = memory;
    this.world = world;
    this.callbacks = callbacks;
    this.isReadable = isReadable;
  }

  private void requireReadable() throws ShortageException {
    if (!isReadable.getAsBoolean()) {
      world.coverage().mark("log not readable");
      throw new ShortageException("the simulated process has no file descriptors left", null);
    }
  }

  @Override
  public Identity open(
      ClusterId cluster,
      NodeId node,
      Set<NodeId> voters,
      Consumer<LogRecord> replay,
      FailureListener listener)
      throws IOException {
    List<LogRecord> found = new ArrayList<>();
    Identity identity = log.open(cluster, node, voters, found::add, watched(listener));
    memory.onFound(found);
    storage.tolerateRot(); // even if this process fails to start
    world.votingRights().onOpened(node);
    for (NodeId member : voters) { // notes that are found have been synced again
      log.peers().of(member).ifPresent(knownPeer -> world.votingRights().onNoted(node, knownPeer));
    }
    if (log.peers().isAdmitted()) {
      world.votingRights().onAdmitted(node);
    }
    found.forEach(replay);
    return identity;
  }

  private FailureListener watched(FailureListener listener) {
    return new FailureListener() {
      @Override
      public void failed(String reason, Throwable cause) {
        listener.failed(reason, cause);
      }

      @Override
      public void shortage(String reason) {
        world.coverage().mark("shortage");
        world.trace().add(node, "shortage: " + reason);
        listener.shortage(reason);
      }

      @Override
      public void shortageEnded() {
        world.coverage().mark("shortage ended");
        world.trace().add(node, "shortage ended");
        listener.shortageEnded();
      }
    };
  }

  @Override
  public void append(List<LogRecord> records, Runnable whenDurable) {
    log.append(records, watched(records, whenDurable));
  }

  @Override
  public void appendNow(List<LogRecord> records, Runnable whenDurable) {
    log.appendNow(records, watched(records, whenDurable));
  }

  private Runnable watched(List<LogRecord> records, Runnable whenDurable) {
    for (LogRecord record : records) {
      world.trace().add(node, record);
    }
    memory.onAppended(records);
    return () -> {
      world.guard(() -> memory.onDurable(records.size()));
      callbacks.accept(whenDurable);
    };
  }

  @Override
  public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    requireReadable();
    world.coverage().mark("log read back");
    return log.read(firstSlot, throughSlot, maxBytes);
  }

  @Override
  public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    requireReadable();
    world.coverage().mark("votes read back");
    return log.readVotes(firstSlot, throughSlot, maxBytes);
  }

  @Override
  public void compact(long throughSlot) throws IOException {
    compact(throughSlot, 0);
  }

  @Override
  public void compact(long throughSlot, long expectedBytes) throws IOException {
    world.coverage().mark("log compacted");
    log.compact(throughSlot, expectedBytes);
  }

  @Override
  public SnapshotStore snapshots() {
    return new WatchedSnapshots(log.snapshots(), isReadable, world, node).proxy();
  }

  @Override
  public Optional<LogEraser> eraser() {
    return log.eraser();
  }

  @Override
  public Optional<LocalFacts> facts() {
    return log.facts();
  }

  @Override
  public PeerMemory peers() {
    return new WatchedPeers(node, log.peers(), world, callbacks).proxy();
  }

  @Override
  public void reportSyncs(SyncListener listener) {
    log.reportSyncs(listener);
  }

  @Override
  public boolean isStalled() {
    return log.isStalled();
  }

  @Override
  public long storedBytes(long firstSlot, long throughSlot) {
    return log.storedBytes(firstSlot, throughSlot);
  }

  @Override
  public Optional<String> absence() throws IOException {
    return log.absence();
  }

  @Override
  public Optional<Path> foundingFile() {
    return log.foundingFile();
  }

  @Override
  public Optional<Epoch> peekFirstEpoch() {
    return log.peekFirstEpoch();
  }

  @Override
  public Epoch firstEpoch() {
    return log.firstEpoch();
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
