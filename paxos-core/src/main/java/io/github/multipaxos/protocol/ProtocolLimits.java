package io.github.multipaxos.protocol;

/**
 * The limits on what a protocol core proposes, sends and queues at a time. When a leader reaches a
 * limit, new commands wait (back-pressure).
 *
 * @param windowSlots how many slots above the commit index a leader may use
 * @param windowBytes how many bytes of decrees a leader may have in flight
 * @param batchBytes the maximum size of the commands that share a slot or a message, in bytes,
 *     unless a single command is larger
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
   * The upper limit for the votes in one promise message, in bytes. It equals the largest command
   * size that can be configured.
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
   * Returns the maximum size of the votes in one promise message, in bytes: four full batches, but
   * no more than the largest possible command, so that the message fits the transport's frame
   * limit.
   */
  long pageBytes() {
    return Math.min(4L * batchBytes, MAX_PAGE_BYTES);
  }

  /**
   * Returns how many slots a member may lag and still count as up to date: four times the leader's
   * in-flight limit. Under full load, the commit index that a healthy follower reports trails the
   * leader's by a few times that limit.
   */
  long maxSlotsBehind() {
    return 4L * windowSlots;
  }
}
