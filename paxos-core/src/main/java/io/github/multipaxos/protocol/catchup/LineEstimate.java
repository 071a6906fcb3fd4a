package io.github.multipaxos.protocol.catchup;

import io.github.multipaxos.protocol.step.ProtocolTiming;

/**
 * Measures the delivery rate and the round trip of the line from one peer, and derives how many
 * bytes may be requested but not yet received (rule L15): what the line holds, and a short queue.
 */
final class LineEstimate {

  /** More than a line of 1 Gbit/s holds at a round trip of 300 ms. */
  private static final long MAX_WINDOW_BYTES = 48L << 20;

  /** How much may wait at the sender: less than half of a default send queue. */
  private static final long MAX_QUEUE_BYTES = 6L << 20;

  /** While no queue forms, each byte received allows this many more. */
  private static final int GROWTH = 3;

  private static final long UNKNOWN = Long.MAX_VALUE;

  private final int queueTicks;
  private final int burstTicks;
  private long windowBytes;
  private long roundTripTicks = UNKNOWN;

  // The highest rates of this period and of the one before, in bytes per tick.
  private long rate;
  private long earlierRate;
  private long periodTick;
  private long peakRate;

  // The tick of the latest answer, and the bytes that followed the first answer of that tick.
  private long arrivalTick = UNKNOWN;
  private long arrivedBytes;

  // How much of what was requested the sender has probably not put on the line yet.
  private long backlogBytes;
  private long backlogTick;

  LineEstimate(ProtocolTiming timing) {
    this.queueTicks = timing.heartbeatTicks();
    this.burstTicks = Math.max(1, timing.electionTicks() / 4);
  }

  /** Returns whether an answer has been measured. */
  boolean isKnown() {
    return roundTripTicks != UNKNOWN;
  }

  /** Returns the highest recent delivery rate, in bytes per tick; at least 1. */
  long rate() {
    return Math.max(1, Math.max(rate, earlierRate));
  }

  /** Returns how many bytes may be outstanding. */
  long windowBytes() {
    return windowBytes;
  }

  /**
   * Returns whether another request keeps the sender's backlog short. Answers to requests that
   * arrive together are sent without a heartbeat between them.
   */
  boolean allowsRequest(long tick) {
    return backlog(tick) < Math.min(MAX_QUEUE_BYTES, rate() * burstTicks);
  }

  private long backlog(long tick) {
    long drainRate = rate() + rate() / 4 + 1; // faster, or a higher rate would never be found
    return Math.max(0, backlogBytes - Math.min(tick - backlogTick, backlogBytes) * drainRate);
  }

  void onRequest(long bytes, long tick) {
    backlogBytes = backlog(tick) + bytes;
    backlogTick = tick;
  }

  /**
   * Measures an answer.
   *
   * @param latencyTicks the time since its request
   * @param isCertain false if it may answer an earlier request, and so seem quicker than it was
   * @param isAlone whether at most one other request is outstanding
   */
  void onAnswer(long bytes, long latencyTicks, boolean isCertain, boolean isAlone, long tick) {
    if (isCertain || !isKnown()) {
      roundTripTicks = Math.min(roundTripTicks, latencyTicks);
    }
    measureRate(bytes, latencyTicks, tick);
    peakRate = Math.max(peakRate, rate());
    if (isAlone && rate() < peakRate / 4) { // not a queue of its own making: the path has changed
      roundTripTicks = latencyTicks;
      peakRate = rate();
    }
    long queuedTicks = latencyTicks - roundTripTicks - bytes / rate();
    if (queuedTicks <= (queueTicks + 1) / 2) {
      windowBytes += GROWTH * bytes;
    }
    long useful = rate() * (roundTripTicks + 1) + Math.min(MAX_QUEUE_BYTES, rate() * queueTicks);
    windowBytes = Math.min(windowBytes, Math.min(useful, MAX_WINDOW_BYTES));
  }

  /** Answers that follow each other closely show the rate of the line before it is full. */
  private void measureRate(long bytes, long latencyTicks, long tick) {
    if (tick - periodTick > 2 * (roundTripTicks + queueTicks)) {
      earlierRate = rate;
      rate = 0;
      periodTick = tick;
    }
    long sample;
    if (arrivalTick == tick) {
      arrivedBytes += bytes;
      sample = arrivedBytes;
    } else {
      long ticks = arrivalTick == UNKNOWN ? Math.max(1, latencyTicks) : tick - arrivalTick;
      sample = (arrivedBytes + bytes) / ticks;
      arrivalTick = tick;
      arrivedBytes = 0;
    }
    rate = Math.max(rate, sample);
  }
}
