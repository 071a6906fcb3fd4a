package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.spi.DurableLog;

/** The disk of one node. It outlives every process that uses it. */
interface Storage {

  /** Returns a log on the content of the disk, for a process that starts. */
  DurableLog log();

  /**
   * Handles the death of the process.
   *
   * @param isPowerLost whether data that was written and not synced may be lost too
   */
  void crash(boolean isPowerLost);

  /** Makes the disk unresponsive until {@code untilNanos}. */
  void stall(long untilNanos);

  /** Makes the next write or sync fail. */
  void failNext();

  /** Flips a bit of the newest snapshot. Returns whether there is a snapshot. */
  boolean rotSnapshot();

  /** Corrupts some durable records of the log. Returns whether there are any. */
  boolean rotLog();

  /**
   * Repairs the corruption since the log was last opened, as a log that refuses to open asks its
   * operator to do. Returns whether there was any.
   */
  boolean repairLog();

  /**
   * Handles the opening of a log despite its corruption, which is therefore not repaired any more.
   */
  void tolerateRot();

  /** Returns whether power has failed, which the process has yet to notice. */
  boolean isPowerLost();

  /**
   * Returns how many bytes are in use beyond those that any log of this kind takes: fixed files,
   * and segments that are partly filled or preallocated.
   */
  long growingBytes();

  /** Ends all faults of the disk permanently. */
  void disableFaults();
}
