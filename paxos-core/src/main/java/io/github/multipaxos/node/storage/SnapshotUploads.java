package io.github.multipaxos.node.storage;

import static java.util.stream.Collectors.toSet;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/** Sends parts of snapshots to peers, and knows which snapshots they still need. */
final class SnapshotUploads {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /**
   * The minimum time for which a snapshot is kept for a peer that has stopped requesting parts. The
   * peer may be restarting, and will then resume its download. If the peer had been downloading for
   * longer than this minimum, the snapshot is kept for as long as the download had run.
   */
  private static final long MIN_PIN_NANOS = 10_000_000_000L;

  private final SnapshotStore store;
  private final Listing readable;
  private final Transport transport;
  private final int partBytes;
  private final Ticks ticks;
  private final Map<NodeId, Pin> pins = new ConcurrentHashMap<>();

  /** Lists the snapshots that can be sent, newest first. */
  interface Listing {
    List<SnapshotId> list() throws IOException;
  }

  /**
   * A snapshot that a peer is fetching.
   *
   * @param firstNanos when the peer first requested a part of it
   * @param lastNanos when the peer last requested a part of it
   */
  private record Pin(SnapshotId snapshot, long firstNanos, long lastNanos) {

    /**
     * Returns whether the peer's download has timed out, so that it no longer protects the snapshot
     * from deletion.
     */
    boolean isExpired(long nanos) {
      return nanos - lastNanos >= Math.max(MIN_PIN_NANOS, lastNanos - firstNanos);
    }
  }

  SnapshotUploads(
      SnapshotStore store, Listing readable, Transport transport, int partBytes, Ticks ticks) {
    this.store = store;
    this.readable = readable;
    this.transport = transport;
    this.partBytes = Math.min(partBytes, ReadBacks.RESPONSE_BYTES);
    this.ticks = ticks;
  }

  /** Returns the snapshots that peers are fetching. */
  Set<SnapshotId> pinned() {
    pins.values().removeIf(pin -> pin.isExpired(ticks.nanos()));
    return pins.values().stream().map(Pin::snapshot).collect(toSet());
  }

  /**
   * Sends a part of a snapshot to a peer (rule L9). If the snapshot cannot be read, responds that
   * no snapshot is available; the node continues, because its log is not affected.
   */
  void sendPart(StorageTask.SendPart request) {
    try {
      SnapshotPart part = partFor(request);
      pin(part.snapshot(), request.to());
      transport.send(request.to(), part);
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot send a snapshot to={} slot={} cause={}", request.to(), request.slot(), e, e);
      transport.send(request.to(), new SnapshotPart(SnapshotId.NONE, 0, Bytes.EMPTY));
    }
    transport.flush();
  }

  /** Keeps a snapshot for a peer for a while. */
  void pin(SnapshotId snapshot, NodeId peer) {
    long now = ticks.nanos();
    Pin pin = pins.get(peer);
    long first = pin != null && pin.snapshot().equals(snapshot) ? pin.firstNanos() : now;
    pins.put(peer, new Pin(snapshot, first, now));
  }

  private SnapshotPart partFor(StorageTask.SendPart request) throws IOException {
    List<SnapshotId> all = readable.list();
    for (SnapshotId snapshot : all) {
      if (snapshot.slot() == request.slot() && request.offset() < snapshot.bytes()) {
        Optional<Bytes> part = store.read(snapshot, request.offset(), partBytes);
        if (part.isPresent()) {
          return new SnapshotPart(snapshot, request.offset(), part.get());
        }
      }
    }
    SnapshotId first = all.isEmpty() ? SnapshotId.NONE : all.get(0);
    Optional<Bytes> part = first.isNone() ? Optional.empty() : store.read(first, 0, partBytes);
    return part.isPresent()
        ? new SnapshotPart(first, 0, part.get())
        : new SnapshotPart(SnapshotId.NONE, 0, Bytes.EMPTY);
  }
}
