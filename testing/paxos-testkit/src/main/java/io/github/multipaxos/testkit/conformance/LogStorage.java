package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.spi.DurableLog;
import java.util.Optional;

/**
 * Represents the place where a log stores its records, such as a directory, a table or a memory
 * region. It survives the log, and one log at a time can have it open. Methods are called by any
 * thread, including the log's own thread in a callback.
 */
public interface LogStorage {

  /** Returns a log on this storage that is not open yet. */
  DurableLog newLog() throws Exception;

  /**
   * Returns a new storage with the state that this one would have if the process were killed now.
   * The operating system keeps running, so all written data is there, synced or not. For a log in a
   * directory, a copy of the directory is sufficient. The open log must not be disturbed.
   */
  LogStorage afterKill() throws Exception;

  /** Returns the fault injection of the simulated disk, or empty if the disk is a real one. */
  default Optional<StorageFaults> faults() {
    return Optional.empty();
  }
}
