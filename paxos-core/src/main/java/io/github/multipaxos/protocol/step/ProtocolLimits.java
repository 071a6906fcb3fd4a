package io.github.multipaxos.protocol.step;

/**
 * The limits on what a protocol core proposes, sends and queues at a time. When a leader reaches a
 * limit, new commands wait (back-pressure).
 *
 * @param windowSlots how many slots above the commit index a leader may use
 * @param windowBytes how many bytes of decrees a leader may have in flight
 * @param batchBytes the maximum total size of the commands in one slot or message, in bytes; a
 *     single command may exceed it
 * @param backlogBytes how many bytes of forwarded commands may wait for a slot at the leader
 * @param transferBytesPerTick the approximate rate limit for snapshot downloads, in bytes per tick
 */
public record ProtocolLimits(
    int windowSlots,
    long windowBytes,
    int batchBytes,
    long backlogBytes,
    long transferBytesPerTick) {

  /**
   * The upper limit on the total size of the votes in one promise message, in bytes. It equals the
   * largest command size that can be configured.
   */
  private static final long MAX_PAGE_BYTES = 8L << 20;

  /** Checks that every limit is positive. */
  public ProtocolLimits {
    ProtocolConfig.require(windowSlots >= 1, "windowSlots must be at least 1, was " + windowSlots);
    ProtocolConfig.require(windowBytes >= 1, "windowBytes must be positive, was " + windowBytes);
    ProtocolConfig.require(batchBytes >= 1, "batchBytes must be positive, was " + batchBytes);
    ProtocolConfig.require(backlogBytes >= 1, "backlogBytes must be positive, was " + backlogBytes);
    ProtocolConfig.require(
        transferBytesPerTick >= 1,
        "transferBytesPerTick must be positive, was " + transferBytesPerTick);
  }

  /**
   * Returns the maximum total size of the votes in one promise message, in bytes. This is four
   * times {@code batchBytes}, capped at {@link #MAX_PAGE_BYTES} so that the message fits the
   * transport's frame limit.
   */
  public long pageBytes() {
    return Math.min(4L * batchBytes, MAX_PAGE_BYTES);
  }

  /**
   * Returns how many slots a member may lag and still count as up to date: four times {@code
   * windowSlots}. The margin is needed because, under full load, even a healthy follower reports a
   * lag of a few times {@code windowSlots}.
   */
  public long maxSlotsBehind() {
    return 4L * windowSlots;
  }
}
