package io.github.multipaxos.protocol;

import io.github.multipaxos.collection.SortedMaps;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.model.Ballot;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Holds the reads of this node's own clients until they may run. One instance handles the reads
 * that may use a lease, and a second one handles the rest.
 *
 * <p>All waiting reads request a read index from the leader in one message, and run when the chosen
 * prefix has reached it. A read changes nothing, so an unanswered request is simply retried, with
 * the same leader or the next one.
 */
final class Reads {

  private final Outbox outbox;
  private final long boot;
  private final int retransmitTicks;
  private final boolean mayLease;
  private final Freshness freshness = new Freshness();
  private List<Read> waiting = new ArrayList<>();
  private final TreeMap<Long, List<Read>> askedBy = new TreeMap<>();
  private final TreeMap<Long, List<Read>> byIndex = new TreeMap<>();
  private Ballot askedIn = Ballot.NONE;
  private long askedTick;
  private long asks;
  private long earliestDeadline = Long.MAX_VALUE;

  private record Read(long id, long deadlineTick) {}

  Reads(Outbox outbox, ReplicaConfig config, boolean mayLease) {
    this.outbox = outbox;
    this.boot = config.boot();
    this.retransmitTicks = config.timing().retransmitTicks();
    this.mayLease = mayLease;
  }

  void onReadAsked(long read, long deadlineTick) {
    waiting.add(new Read(read, deadlineTick));
    earliestDeadline = Math.min(earliestDeadline, deadlineTick);
  }

  /**
   * Handles a read that may be stale. It needs no request if the prefix is known to be fresh enough
   * (rule R9).
   */
  void onReadAsked(Event.StaleReadAsked asked, long tick) {
    if (freshness.isWithin(asked.staleTicks(), tick)) {
      Read read = new Read(asked.read(), asked.deadlineTick());
      byIndex.computeIfAbsent(freshness.slot(), slot -> new ArrayList<>()).add(read);
      earliestDeadline = Math.min(earliestDeadline, asked.deadlineTick());
    } else {
      onReadAsked(asked.read(), asked.deadlineTick());
    }
  }

  /**
   * Runs the reads for which no index has been requested yet, because this node holds the lease
   * (rule R8).
   */
  void release(Lease lease) {
    for (Read read : waiting) {
      outbox.ready(new Effects.LeasedRead(read.id, lease.endTick()));
    }
    waiting.clear();
  }

  /**
   * Requests an index from the leader of that ballot, if any read needs one. A repeated request
   * does not invalidate the answer to an earlier one: otherwise no read would ever run on a network
   * that is slower than the retransmission interval.
   */
  void ask(Ballot leader, long tick) {
    boolean isOverdue = !leader.equals(askedIn) || tick - askedTick >= retransmitTicks;
    boolean isAgain = !askedBy.isEmpty() && isOverdue;
    if (leader.equals(Ballot.NONE) || (waiting.isEmpty() && !isAgain)) {
      return;
    }
    asks++;
    askedIn = leader;
    askedTick = tick;
    if (!waiting.isEmpty()) {
      askedBy.put(asks, waiting);
      waiting = new ArrayList<>();
    }
    freshness.onAsked(asks, tick);
    outbox.send(leader.node(), new ReadIndexRequest(boot, asks, mayLease));
  }

  /**
   * Handles a read index. It serves every read that arrived before the answered request was sent
   * (rule R2).
   */
  void onReadIndexResponse(ReadIndexResponse index) {
    if (index.boot() != boot || index.mayLease() != mayLease) {
      return;
    }
    freshness.onReadIndexResponse(index.ask(), index.slot());
    var answered = askedBy.headMap(index.ask(), true);
    for (List<Read> reads : answered.values()) {
      byIndex.computeIfAbsent(index.slot(), slot -> new ArrayList<>()).addAll(reads);
    }
    SortedMaps.removeThrough(askedBy, index.ask());
  }

  /** Runs the reads whose index the chosen prefix has reached (rule R3). */
  void release(long chosenThrough) {
    var reached = byIndex.headMap(chosenThrough, true);
    if (reached.isEmpty()) {
      return;
    }
    for (List<Read> reads : reached.values()) {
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
    askedBy.values().forEach(reads -> expire(reads, tick));
    byIndex.values().forEach(reads -> expire(reads, tick));
    askedBy.values().removeIf(List::isEmpty);
    byIndex.values().removeIf(List::isEmpty);
  }

  /** Fails all reads, because the node is closing. */
  void close() {
    expire(Long.MAX_VALUE);
  }

  private void expire(List<Read> reads, long tick) {
    List<Read> kept = new ArrayList<>();
    for (Read read : reads) {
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
