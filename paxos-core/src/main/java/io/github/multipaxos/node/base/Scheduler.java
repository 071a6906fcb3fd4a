package io.github.multipaxos.node.base;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Executes the work of a group, which starts no thread and sets no timer. In production the work
 * runs on threads; a simulator decides itself when each piece runs.
 */
public interface Scheduler {

  /** A kind of work that may block. One kind never waits for another. */
  enum Lane {
    /** Reads from the log for peers, and transfers of snapshots; in the order of submission. */
    READER,
    /** Writes snapshots, and deletes what they supersede; in the order of submission. */
    SNAPSHOTS,
    /** Passes backups to their receivers, which may be slow; in any order. */
    BACKUP
  }

  /** Reports that the inbox has a new event. Called by any thread; must not block. */
  void stepReady();

  /** Reports that the applier has new work. Called by any thread; must not block. */
  void applyReady();

  /** Returns the executor of a lane. It may reject tasks once the node is closing. */
  Executor background(Lane lane);

  /**
   * Returns whether the current step may apply the decrees that it has found to be chosen. Called
   * once in each step that has work for the applier.
   */
  boolean appliesInline();

  /**
   * Returns whether the group runs before its state machine is restored (rule E15). Otherwise the
   * restore is a part of opening it, which suits a simulator in which a restore takes no time.
   */
  default boolean defersRestore() {
    return true;
  }

  /** Returns the limits of the groups that share their threads with this one; null if none do. */
  default @Nullable SharedLimits sharedLimits() {
    return null;
  }

  /**
   * Returns whether other groups step on the same thread, which must then never wait for a disk.
   */
  default boolean isShared() {
    return sharedLimits() != null;
  }

  /**
   * Called when the applier has stopped the node for an exception that neither the disk nor the
   * state machine caused. A simulator throws it again, so that it cannot pass for an injected
   * fault.
   */
  void onUnexpected(Throwable thrown);
}
