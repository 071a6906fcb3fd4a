package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.testkit.memory.MemoryLog;

/** Syncs the log of a node, one sync at a time and as slowly as its {@link Delays} say. */
final class TimedLog {

  private final Driver driver;
  private final int id;
  private final MemoryLog log;
  private boolean isSyncing;

  TimedLog(Driver driver, int id, MemoryLog log) {
    this.driver = driver;
    this.id = id;
    this.log = log;
  }

  /** Completes the oldest append, and returns false if there is none or it has to wait. */
  boolean syncNext() {
    if (!isSyncing && driver.delays().hasSyncTime(id) && log.beginSync()) {
      isSyncing = true;
      driver.after(driver.delays().drawSyncNanos(id), () -> isSyncing = false);
    }
    return !isSyncing && log.syncNext();
  }
}
