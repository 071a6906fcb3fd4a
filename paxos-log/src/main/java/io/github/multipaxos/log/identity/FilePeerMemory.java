package io.github.multipaxos.log.identity;

import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Records the identity of each known peer's data directory in a {@link PeersFile}. Thread-safe. The
 * log's own thread writes the file between two batches of log records, so that no caller waits for
 * the disk.
 */
public final class FilePeerMemory implements PeerMemory {

  private final PeersFile file;
  private final Consumer<Runnable> logThread;
  private PeersCopy latest;

  /**
   * Creates a store that is initialized from the file.
   *
   * @param logThread runs tasks on the log's thread, in order. If a task throws an exception, the
   *     log stops
   */
  public FilePeerMemory(PeersFile file, Consumer<Runnable> logThread) {
    this.file = file;
    this.logThread = logThread;
    this.latest = file.newest();
  }

  @Override
  public synchronized Optional<KnownPeer> of(NodeId peer) {
    return Optional.ofNullable(latest.knownPeers().get(peer));
  }

  @Override
  public synchronized void put(KnownPeer recorded, Runnable whenDurable) {
    KnownPeer before = latest.knownPeers().get(recorded.node());
    if (recorded.equals(before)) {
      write(latest, whenDurable);
      return;
    }
    latest = latest.with(recorded);
    if (before != null && before.isSameProcess(recorded)) {
      writeUnsynced(latest, whenDurable);
    } else {
      write(latest, whenDurable);
    }
  }

  @Override
  public synchronized void evict(Predicate<NodeId> isEvictable) {
    latest = latest.evicting(isEvictable); // written with the next update
  }

  @Override
  public synchronized boolean isAdmitted() {
    return latest.isAdmitted();
  }

  @Override
  public synchronized void admit(Runnable whenDurable) {
    if (!latest.isAdmitted()) {
      latest = latest.admitted();
    }
    write(latest, whenDurable);
  }

  @Override
  public synchronized boolean isRejected() {
    return latest.isRejected();
  }

  @Override
  public synchronized void reject() {
    latest = latest.rejected();
    write(latest, () -> {});
  }

  /**
   * Writes {@code copy} on the log's thread. The write is skipped if this update or a newer one is
   * already durable.
   */
  private void write(PeersCopy copy, Runnable whenDurable) {
    logThread.accept(
        () -> {
          if (copy.generation() > file.newest().generation()) {
            persist(copy);
          }
          whenDurable.run();
        });
  }

  /**
   * Writes {@code copy} without a sync (rule N8). Used when only a peer's reported {@linkplain
   * io.github.multipaxos.model.LogPosition log position} has changed. Losing that update only makes
   * the detection of outdated data directories less precise, which does not justify delaying
   * appends with a sync.
   */
  private void writeUnsynced(PeersCopy copy, Runnable whenWritten) {
    logThread.accept(
        () -> {
          try {
            file.writeUnsynced(copy);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          whenWritten.run();
        });
  }

  private void persist(PeersCopy copy) {
    try {
      file.write(copy);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
