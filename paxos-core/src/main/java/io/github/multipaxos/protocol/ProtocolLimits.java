package io.github.multipaxos.protocol;

/**
 * The limits on what a replica proposes, sends and queues at a time. When a leader reaches a limit,
 * new commands wait (back-pressure).
 *
 * @param windowSlots how many slots above the chosen prefix a leader may use
 * @param windowBytes how many bytes of decrees a leader may have in flight
 * @param batchBytes the maximum size of the commands that share a slot or a message, in bytes,
 *     unless a single command is larger
 * @param backlogBytes how many bytes of forwarded commands may wait for a slot at the leader
 * @param transferBytesPerTick about how many bytes of snapshots are fetched per tick
 */
public record ProtocolLimits(
    int windowSlots,
    long windowBytes,
    int batchBytes,
    long backlogBytes,
    long transferBytesPerTick) {

  /**
   * The cap on a promise page: the size of the largest command that any configuration allows, in
   * bytes.
   */
  private static final long MAX_PAGE_BYTES = 8L << 20;

  /** Checks that all values are valid. */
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
   * Returns the maximum size of one page of a promise, in bytes: enough for the votes of a few full
   * slots, but no more than the largest command, so that a page is never the largest message of a
   * transport.
   */
  long pageBytes() {
    return Math.min(4L * batchBytes, MAX_PAGE_BYTES);
  }

  /**
   * Returns how many slots a member may lag and still count as up to date: four windows. Under full
   * load, a healthy follower's answer to a heartbeat lags the leader by a few windows.
   */
  long maxSlotsBehind() {
    return 4L * windowSlots;
  }
}
