package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.protocol.proposer.Lease;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Holds the reads of this node's own clients until they may run. A node has two instances: one for
 * the reads that may use a lease, and one for all other reads.
 *
 * <p>All waiting reads share one read index request to the leader, and run once the local commit
 * index has reached the returned index. A read changes nothing, so an unanswered request is simply
 * retried, with the same leader or the next one.
 */
final class Reads {

  private final Outbox outbox;
  private final long boot;
  private final int retransmitTicks;
  private final boolean mayLease;
  private final Freshness freshness = new Freshness();
  private List<PendingRead> waiting = new ArrayList<>();
  private final TreeMap<Long, List<PendingRead>> byRequest = new TreeMap<>();
  private final TreeMap<Long, List<PendingRead>> byIndex = new TreeMap<>();
  private Ballot requestBallot = Ballot.NONE;
  private long requestTick;
  private long lastRequestId;
  private long earliestDeadline = Long.MAX_VALUE;

  private record PendingRead(long id, long deadlineTick) {}

  Reads(Outbox outbox, ProtocolConfig config, boolean mayLease) {
    this.outbox = outbox;
    this.boot = config.boot();
    this.retransmitTicks = config.timing().retransmitTicks();
    this.mayLease = mayLease;
  }

  void onReadRequested(long read, long deadlineTick) {
    waiting.add(new PendingRead(read, deadlineTick));
    earliestDeadline = Math.min(earliestDeadline, deadlineTick);
  }

  /**
   * Queues a bounded-staleness read. The read reuses the latest read index, without contacting the
   * leader, if that index is recent enough (rule R9).
   */
  void onReadRequested(Event.StaleReadRequested request, long tick) {
    if (freshness.isWithin(request.staleTicks(), tick)) {
      PendingRead read = new PendingRead(request.read(), request.deadlineTick());
      byIndex.computeIfAbsent(freshness.slot(), slot -> new ArrayList<>()).add(read);
      earliestDeadline = Math.min(earliestDeadline, request.deadlineTick());
    } else {
      onReadRequested(request.read(), request.deadlineTick());
    }
  }

  /**
   * Marks the waiting reads as ready to run. They need no read index request, because this node
   * holds the leader lease (rule R8).
   */
  void release(Lease lease) {
    for (PendingRead read : waiting) {
      outbox.ready(new Effects.LeasedRead(read.id, lease.endTick()));
    }
    waiting.clear();
  }

  /**
   * Requests a read index from the leader, if any read needs one. A late response remains valid
   * after its request has been retried; otherwise no read would ever run if the round-trip time
   * exceeded the retransmission interval.
   */
  void requestReadIndex(Ballot leader, long tick) {
    boolean isOverdue = !leader.equals(requestBallot) || tick - requestTick >= retransmitTicks;
    boolean isRetry = !byRequest.isEmpty() && isOverdue;
    if (leader.equals(Ballot.NONE) || (waiting.isEmpty() && !isRetry)) {
      return;
    }
    lastRequestId++;
    requestBallot = leader;
    requestTick = tick;
    if (!waiting.isEmpty()) {
      byRequest.put(lastRequestId, waiting);
      waiting = new ArrayList<>();
    }
    freshness.onRequestSent(lastRequestId, tick);
    outbox.send(leader.node(), new ReadIndexRequest(boot, lastRequestId, mayLease));
  }

  /**
   * Assigns the received read index to every read that arrived before the corresponding request was
   * sent (rule R2).
   */
  void onReadIndexResponse(ReadIndexResponse index) {
    if (index.boot() != boot || index.mayLease() != mayLease) {
      return;
    }
    freshness.onReadIndexResponse(index.requestId(), index.slot());
    var answered = byRequest.headMap(index.requestId(), true);
    for (List<PendingRead> reads : answered.values()) {
      byIndex.computeIfAbsent(index.slot(), slot -> new ArrayList<>()).addAll(reads);
    }
    SortedMaps.removeThrough(byRequest, index.requestId());
  }

  /** Marks reads as ready to run if their read index is at or below the commit index (rule R3). */
  void release(long chosenThrough) {
    if (byIndex.isEmpty()) {
      return;
    }
    var reached = byIndex.headMap(chosenThrough, true);
    for (List<PendingRead> reads : reached.values()) {
      reads.forEach(read -> outbox.ready(read.id));
    }
    SortedMaps.removeThrough(byIndex, chosenThrough);
  }

  /** Fails the reads whose deadline has passed (rule C5). */
  void expire(long tick) {
    if (tick < earliestDeadline) {
      return;
    }
    earliestDeadline = Long.MAX_VALUE;
    expire(waiting, tick);
    byRequest.values().forEach(reads -> expire(reads, tick));
    byIndex.values().forEach(reads -> expire(reads, tick));
    byRequest.values().removeIf(List::isEmpty);
    byIndex.values().removeIf(List::isEmpty);
  }

  /** Fails all reads, because the node is closing. */
  void close() {
    expire(Long.MAX_VALUE);
  }

  private void expire(List<PendingRead> reads, long tick) {
    List<PendingRead> kept = new ArrayList<>();
    for (PendingRead read : reads) {
      if (read.deadlineTick <= tick) {
        outbox.failed(read.id);
      } else {
        kept.add(read);
        earliestDeadline = Math.min(earliestDeadline, read.deadlineTick);
      }
    }
    reads.clear();
    reads.addAll(kept);
  }
}
