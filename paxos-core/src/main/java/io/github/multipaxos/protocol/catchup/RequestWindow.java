package io.github.multipaxos.protocol.catchup;

import static java.util.Objects.requireNonNull;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The outstanding requests of a transfer from one peer, and the answers that came before their turn
 * (rule L15). Positions are slots or offsets; a range excludes its end.
 *
 * @param <T> the type of the answers
 */
final class RequestWindow<T> {

  private static final int MAX_REQUESTS = 1024;

  /** The limit on the bytes that are requested or held. */
  private static final long MAX_BYTES = 64L << 20;

  /** The timeout doubles up to this multiple. */
  private static final int MAX_BACKOFF = 4;

  /** After a loss, this many answers allow one more outstanding request. */
  private static final int ANSWERS_PER_REQUEST = 8;

  /** The timeout allows for an answer of this size: decrees can be larger than those before. */
  private static final long LARGE_ANSWER_BYTES = 1L << 20;

  /** A smaller answer says too little about the rate of the line. */
  static final long TELLING_BYTES = 32L << 10;

  private static final long NONE = -1;

  private record Request(long first, long end, long bytes, long tick) {}

  private record Held<T>(long end, long bytes, T answer) {}

  private final ProtocolTiming timing;
  private final Deque<Request> inOrder = new ArrayDeque<>();
  private final TreeMap<Long, Request> open = new TreeMap<>();
  private final TreeMap<Long, Held<T>> held = new TreeMap<>();
  private NodeId peer = NodeId.NOBODY;
  private LineEstimate line;
  private long openBytes;
  private long heldBytes;

  /** Everything needed below this position is requested or held. */
  private long cursor;

  private int allowedRequests = MAX_REQUESTS;
  private int answersSinceLoss;
  private long progressTick;
  private long latencyTicks;

  /** The time that an unusually large answer would take. */
  private long marginTicks;

  private int backoff = 1;

  // The first request that timed out, and when it was first sent.
  private long repeated = NONE;
  private long repeatedTick;

  /** How long the answer to a repeated request took, if it answered the first transmission. */
  private long suspectedLatencyTicks;

  /** Answers below this position may belong to requests that were given up. */
  private long doubtfulEnd;

  RequestWindow(ProtocolTiming timing) {
    this.timing = timing;
    this.line = new LineEstimate(timing);
  }

  /** Forgets the transfer. */
  void reset() {
    if (!peer.equals(NodeId.NOBODY)) {
      turnTo(NodeId.NOBODY);
      latencyTicks = 0;
      marginTicks = 0;
      suspectedLatencyTicks = 0;
      backoff = 1;
      repeated = NONE;
    }
  }

  /** Sends further requests to this peer. What was measured or held of another one is dropped. */
  void turnTo(NodeId next) {
    if (!next.equals(peer)) {
      peer = next;
      backoff = Math.min(backoff, 2); // several peers in a row may be down
      line = new LineEstimate(timing);
      allowedRequests = MAX_REQUESTS;
      answersSinceLoss = 0;
      doubtfulEnd = 0;
      giveUp();
      held.clear();
      heldBytes = 0;
    }
  }

  /** Allows the next answer the longest time, because it may be large and the line is unknown. */
  void expectLargeAnswer() {
    backoff = MAX_BACKOFF;
  }

  NodeId peer() {
    return peer;
  }

  LineEstimate line() {
    return line;
  }

  /** Returns how many requests may be outstanding, as far as losses are concerned. */
  int allowedRequests() {
    return allowedRequests;
  }

  /** Returns whether a request is outstanding. */
  boolean isWaiting() {
    return !open.isEmpty();
  }

  /** Returns whether another request may be sent now. */
  boolean hasRoom(long tick) {
    if (open.isEmpty()) {
      return true;
    }
    boolean fits =
        open.size() < allowedRequests && (open.size() < 2 || openBytes < line.windowBytes());
    return line.isKnown()
        && backoff == 1
        && fits
        && openBytes + heldBytes < MAX_BYTES
        && line.allowsRequest(tick);
  }

  /** Returns the first position from {@code needed} on that is neither requested nor held. */
  long firstMissing(long needed) {
    cursor = Math.max(cursor, needed);
    while (true) {
      Long asked = open.floorKey(cursor);
      Long kept = held.floorKey(cursor);
      long end =
          Math.max(
              asked == null ? 0 : requireNonNull(open.get(asked)).end(),
              kept == null ? 0 : requireNonNull(held.get(kept)).end());
      if (end <= cursor) {
        return cursor;
      }
      cursor = end;
    }
  }

  /** Returns the end of the missing range that begins at {@code first}. */
  long endOfMissing(long first) {
    Long asked = open.ceilingKey(first);
    Long kept = held.ceilingKey(first);
    return Math.min(asked == null ? Long.MAX_VALUE : asked, kept == null ? Long.MAX_VALUE : kept);
  }

  /** Records a request for a missing range, whose answer should have about {@code bytes}. */
  void onRequest(long first, long end, long bytes, long tick) {
    if (open.isEmpty()) {
      progressTick = tick;
    }
    Request request = new Request(first, end, bytes, tick);
    open.put(first, request);
    inOrder.add(request);
    openBytes += bytes;
    line.onRequest(bytes, tick);
  }

  /**
   * Records data from the peer, and returns whether it answers an outstanding request. A peer
   * answers in order, so the requests before that one are lost, and their ranges missing again.
   */
  boolean onAnswer(long first, long end, long bytes, long tick) {
    progressTick = tick;
    Request request = open.get(first);
    if (request == null) {
      latencyTicks = Math.max(latencyTicks, suspectedLatencyTicks); // both copies were answered
      suspectedLatencyTicks = 0;
      return false;
    }
    if (inOrder.getFirst().first() != first) {
      allowedRequests = Math.max(1, Math.min(allowedRequests, open.size()) / 2);
      answersSinceLoss = 0;
      while (inOrder.getFirst().first() != first) {
        cancel(inOrder.getFirst().first());
      }
    } else if (++answersSinceLoss % ANSWERS_PER_REQUEST == 0) {
      allowedRequests = Math.min(allowedRequests + 1, MAX_REQUESTS);
    }
    remove(request);
    if (end < request.end()) {
      cursor = Math.min(cursor, end);
    }
    measure(request, bytes, tick);
    return true;
  }

  /** Records a late answer of an earlier peer. A large one may have delayed the awaited ones. */
  void onOtherAnswer(long bytes, long tick) {
    if (bytes >= TELLING_BYTES && isWaiting()) {
      progressTick = tick;
      latencyTicks =
          Math.max(latencyTicks, timing.slowLineTicks(Math.min(bytes, LARGE_ANSWER_BYTES)));
    }
  }

  private void measure(Request request, long bytes, long tick) {
    if (request.first() == repeated) { // it is unknown which transmission was answered
      suspectedLatencyTicks = plausible(tick - repeatedTick, bytes);
      latencyTicks =
          Math.max(latencyTicks, Math.min(suspectedLatencyTicks, timing.slowLineTicks(bytes)));
      repeated = NONE;
      return;
    }
    long latency = tick - request.tick();
    latencyTicks = Math.max(plausible(latency, bytes), latencyTicks / 2);
    backoff = 1;
    line.onAnswer(bytes, latency, request.first() >= doubtfulEnd, open.size() <= 1, tick);
    if (bytes >= TELLING_BYTES) {
      marginTicks = Math.min(LARGE_ANSWER_BYTES / line.rate(), 2L * timing.electionTicks());
    }
  }

  /** Limits the time of an answer: a pause of either node must not delay later repetitions. */
  private long plausible(long ticks, long bytes) {
    long most = timing.electionTicks() / 2 + 8 * timing.slowLineTicks(bytes);
    return Math.min(ticks, Math.min(most, 4L * timing.electionTicks()));
  }

  /** Gives up the request that begins at {@code first}, and returns whether there was one. */
  boolean cancel(long first) {
    Request request = open.get(first);
    if (request != null) {
      remove(request);
      cursor = Math.min(cursor, first);
    }
    return request != null;
  }

  private void remove(Request request) {
    open.remove(request.first());
    inOrder.remove(request);
    openBytes -= request.bytes();
  }

  /** Gives up all outstanding requests. */
  void giveUp() {
    open.clear();
    inOrder.clear();
    openBytes = 0;
    cursor = 0;
  }

  /** Gives up all requests and returns true, if the peer has sent no data for too long. */
  boolean expire(long tick) {
    if (open.isEmpty() || tick - progressTick < timeoutTicks()) {
      return false;
    }
    Request lowest = requireNonNull(open.get(open.firstKey()));
    if (lowest.first() != repeated) {
      repeated = lowest.first();
      repeatedTick = lowest.tick();
    }
    doubtfulEnd = Math.max(doubtfulEnd, open.lastKey() + 1);
    backoff = Math.min(2 * backoff, MAX_BACKOFF);
    giveUp();
    return true;
  }

  private long timeoutTicks() {
    return Math.max((long) backoff * timing.retransmitTicks(), 2 * latencyTicks + marginTicks);
  }

  /** Keeps an answer until its turn, if there is space. */
  void hold(long first, long end, long bytes, T answer) {
    if (heldBytes >= MAX_BYTES) {
      cursor = Math.min(cursor, first);
    } else if (!held.containsKey(first)) {
      held.put(first, new Held<>(end, bytes, answer));
      heldBytes += bytes;
    }
  }

  /** Removes and returns the first held answer if it begins at or before {@code needed}. */
  @Nullable T take(long needed) {
    if (held.isEmpty() || held.firstKey() > needed) {
      return null;
    }
    Held<T> first = requireNonNull(held.remove(held.firstKey()));
    heldBytes -= first.bytes();
    return first.answer();
  }

  /** Drops the held answers that begin at or before {@code needed}: their ranges are missing. */
  void dropThrough(long needed) {
    while (take(needed) != null) {
      cursor = 0;
    }
  }

  long heldBytes() {
    return heldBytes;
  }
}
