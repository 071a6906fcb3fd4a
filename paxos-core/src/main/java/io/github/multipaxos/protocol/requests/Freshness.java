package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.collection.SortedMaps;
import java.util.TreeMap;

/**
 * Tracks how stale this node's committed state can be, for bounded-staleness reads (rule R9). A
 * read index covers every write that had completed when this node sent the read index request. Once
 * this node has committed up to that index, its staleness is at most the time since it sent the
 * request. Only the clock of this node is used.
 */
final class Freshness {

  /**
   * The maximum number of outstanding read index requests whose send times are tracked. Beyond this
   * limit the oldest request is evicted, because it is unlikely to be answered.
   */
  private static final int MAX_PENDING_REQUESTS = 1024;

  private final TreeMap<Long, Long> tickByRequest = new TreeMap<>();
  private long requestTick;
  private long slot = -1;

  /** Records the send time of a read index request. */
  void onRequestSent(long requestId, long tick) {
    tickByRequest.put(requestId, tick);
    if (tickByRequest.size() > MAX_PENDING_REQUESTS) {
      tickByRequest.pollFirstEntry();
    }
  }

  /** Records a read index response, and stops tracking its request and all earlier ones. */
  void onReadIndexResponse(long requestId, long index) {
    Long tick = tickByRequest.get(requestId);
    if (tick != null) {
      SortedMaps.removeThrough(tickByRequest, requestId);
      if (slot < 0 || tick >= requestTick) {
        requestTick = tick;
        slot = index;
      }
    }
  }

  /**
   * Returns whether the latest read index is recent enough for a read that arrives in {@code tick}:
   * the index was requested at most {@code staleTicks} ticks earlier. The age is rounded up by one
   * tick, because the read index request may have been sent at the start of its tick, and the read
   * may arrive at the end of the current one.
   */
  boolean isWithin(long staleTicks, long tick) {
    return slot >= 0 && tick + 1 - requestTick <= staleTicks;
  }

  /**
   * Returns the latest read index, or -1 if there is none. The state machine must reach this slot
   * before a bounded-staleness read runs.
   */
  long slot() {
    return slot;
  }
}
