package io.github.multipaxos.protocol.catchup;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a gap of the log from the peer that {@link CatchUp} has selected (rule L15). The first
 * request names the whole gap. Its answer shows how large the decrees are, and the rest is
 * requested in ranges that each fit into one answer.
 */
final class DecreeFetch {

  private static final long MIN_ANSWER_BYTES = 64L << 10;

  /** The answer for a gap of more slots is expected to be large. */
  private static final int FEW_SLOTS = 16;

  /** A window is divided into at least this many requests, if the peer takes them. */
  private static final int REQUESTS_PER_WINDOW = 4;

  private final Outbox outbox;
  private final RequestWindow<Decrees> window;
  private final int longestAnswerTicks;

  /** The recent size of a decree; 0 before the first answer. */
  private long slotBytes;

  private long largestAnswerBytes;

  /** The last slot that the peer is known to have. */
  private long offeredThrough;

  DecreeFetch(Outbox outbox, ProtocolTiming timing) {
    this.outbox = outbox;
    this.window = new RequestWindow<>(timing);
    this.longestAnswerTicks = timing.electionTicks() / 2;
  }

  /** Forgets the transfer. */
  void reset() {
    window.reset();
    largestAnswerBytes = 0;
    offeredThrough = 0;
    slotBytes = 0;
  }

  /** Gives up the outstanding requests. */
  void giveUp() {
    window.giveUp();
  }

  /** Returns the peer that was asked last. */
  NodeId peer() {
    return window.peer();
  }

  boolean isWaiting() {
    return window.isWaiting();
  }

  /** Gives up the outstanding requests and returns true, if they have timed out. */
  boolean expire(long tick) {
    return window.expire(tick);
  }

  /** Sends the first request to a peer, or the next ones when none is outstanding. */
  void request(NodeId peer, long chosenThrough, long gapThrough, long tick) {
    if (!peer.equals(window.peer())) {
      window.turnTo(peer);
      largestAnswerBytes = 0;
      offeredThrough = 0;
    }
    if (largestAnswerBytes < RequestWindow.TELLING_BYTES
        && gapThrough - chosenThrough > FEW_SLOTS) {
      slotBytes = 0; // a small answer, such as a leader's no-op, says nothing about the rest
      window.expectLargeAnswer();
    }
    window.dropThrough(chosenThrough + 1);
    window.giveUp();
    send(chosenThrough + 1, gapThrough, tick);
    requestMore(chosenThrough, gapThrough, tick);
  }

  /** Fills the window. */
  void requestMore(long chosenThrough, long gapThrough, long tick) {
    long through = Math.min(gapThrough, offeredThrough);
    while (window.hasRoom(tick)) {
      long first = window.firstMissing(chosenThrough + 1);
      if (first > through) {
        return;
      }
      send(first, through, tick);
    }
  }

  private void send(long first, long through, long tick) {
    long last = Math.min(through, window.endOfMissing(first) - 1);
    if (slotBytes > 0) {
      last = Math.min(last, first + Math.max(1, answerBytes() / slotBytes) - 1);
    }
    window.onRequest(first, last + 1, (last + 1 - first) * slotBytes, tick);
    outbox.send(window.peer(), new Fetch(first, last));
  }

  /** Returns the size to aim at: one that the peer does not cut, and that delays no heartbeat. */
  private long answerBytes() {
    LineEstimate line = window.line();
    long share = line.windowBytes() / Math.min(REQUESTS_PER_WINDOW, window.allowedRequests());
    long most = Math.min(largestAnswerBytes * 3 / 4, line.rate() * longestAnswerTicks);
    return Math.max(MIN_ANSWER_BYTES, Math.min(share, most));
  }

  /**
   * Records an answer with decrees, and holds it if decrees before it are missing. Returns whether
   * it answers an outstanding request.
   */
  boolean onDecrees(NodeId from, Decrees answer, long chosenThrough, long tick) {
    if (!from.equals(window.peer())) {
      window.onOtherAnswer(answer.bytes(), tick);
      return false;
    }
    long first = answer.firstSlot();
    long end = first + answer.decrees().size();
    long bytes = answer.bytes();
    boolean isRequested = window.onAnswer(first, end, bytes, tick);
    if (isRequested) {
      long latest = bytes / answer.decrees().size();
      slotBytes = Math.max(latest, (slotBytes + latest) / 2);
      largestAnswerBytes = Math.max(largestAnswerBytes, bytes);
      offeredThrough = answer.chosenThrough();
    }
    // Until the peer has answered at the prefix, the histories were not compared (rule L13).
    if (first > chosenThrough + 1 && end <= offeredThrough + 1) {
      window.hold(first, end, bytes, answer);
    }
    return isRequested;
  }

  /**
   * Records an answer without decrees. Returns whether the transfer goes on, because the answer
   * does not concern the next slot at this peer.
   */
  boolean continuesAfterEmpty(NodeId from, long firstSlot, long chosenThrough) {
    boolean isAsked = from.equals(window.peer());
    if (isAsked && firstSlot > chosenThrough + 1 && window.cancel(firstSlot)) {
      offeredThrough = Math.min(offeredThrough, firstSlot - 1);
      return true;
    }
    return !isAsked && window.isWaiting() && window.line().isKnown();
  }

  /** Removes and returns a held answer whose turn has come, or returns null. */
  @Nullable Decrees takeNext(long chosenThrough) {
    return window.take(chosenThrough + 1);
  }
}
