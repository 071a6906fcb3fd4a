package io.github.multipaxos.protocol;

import io.github.multipaxos.collection.SortedMaps;
import java.util.TreeMap;

/**
 * Tracks an upper bound on the staleness of this node's chosen prefix (rule R9). A read index is
 * determined by the leader after this node has sent the request. It therefore covers every result
 * that any client had received when the request was sent. If the chosen prefix has reached the
 * index, the prefix is at most as old as the request. Only the clock of this node is used.
 */
final class Freshness {

  /**
   * The maximum number of unanswered requests that are stored. Older requests are unlikely to be
   * answered.
   */
  private static final int MAX_PENDING_REQUESTS = 1024;

  private final TreeMap<Long, Long> tickByRequest = new TreeMap<>();
  private long requestTick;
  private long slot = -1;

  /** Records that a request for a read index is sent. */
  void onRequestSent(long requestId, long tick) {
    tickByRequest.put(requestId, tick);
    if (tickByRequest.size() > MAX_PENDING_REQUESTS) {
      tickByRequest.pollFirstEntry();
    }
  }

  /** Records the answer to a request. It also answers all earlier requests. */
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
   * Returns whether a chosen prefix that has reached {@link #slot} is at most {@code staleTicks}
   * old for a read that arrives in this tick. One tick is added to the age: the read may have
   * arrived at the end of this tick, and the request may have been sent at the beginning of an
   * earlier tick.
   */
  boolean isWithin(long staleTicks, long tick) {
    return slot >= 0 && tick + 1 - requestTick <= staleTicks;
  }

  /** Returns the slot that the prefix must reach. */
  long slot() {
    return slot;
  }
}
