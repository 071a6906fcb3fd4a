package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.PaxosConfig;

/**
 * Makes commands and snapshots larger than those of the application, so that messages and transfers
 * take long, and limits in bytes are reached.
 *
 * @param commandBytes the maximum size that is added to a command
 * @param snapshotBytes the size that is added to every snapshot
 */
record Padding(int commandBytes, int snapshotBytes) {

  /** Leaves the sizes unchanged. */
  static final Padding NONE = new Padding(0, 0);

  /** The part of {@link PaxosConfig#maxCommandBytes} reserved for the application's commands. */
  private static final int APPLICATION_BYTES = 512;

  private static final int MOST_COMMAND_BYTES = 64 << 10;
  private static final int MOST_SNAPSHOT_BYTES = 1 << 20;

  /** The maximum number of messages for a snapshot, so that runs stay quick. */
  private static final int MOST_PARTS = 64;

  /** The maximum duration of a transfer at the configured rate. */
  private static final int MOST_SECONDS = 10;

  /** A snapshot is written whenever that many bytes of commands have been applied. */
  private static final int MOST_PER_LOGGED_BYTE = 40;

  /** Returns the sizes for a run with {@link Fault#LARGE_DATA}, or {@link #NONE}. */
  static Padding of(Faults faults, PaxosConfig config) {
    double degree = faults.degree(Fault.LARGE_DATA);
    long command = Math.min(MOST_COMMAND_BYTES, config.maxCommandBytes() - APPLICATION_BYTES);
    long snapshot = Math.min(MOST_SNAPSHOT_BYTES, (long) MOST_PARTS * config.batchBytes());
    snapshot = Math.min(snapshot, MOST_SECONDS * config.transferBytesPerSecond());
    if (config.snapshotBytes() > 0) {
      snapshot = Math.min(snapshot, MOST_PER_LOGGED_BYTE * config.snapshotBytes());
    }
    return new Padding((int) (degree * Math.max(0, command)), (int) (degree * snapshot));
  }

  /**
   * Returns the padding of a command, in bytes. It depends only on the number, is usually small,
   * and is sometimes close to the maximum.
   */
  int bytesOf(long number) {
    double fraction = new RandomSource(number).fraction();
    return (int) (commandBytes * Math.pow(fraction, 8));
  }
}
