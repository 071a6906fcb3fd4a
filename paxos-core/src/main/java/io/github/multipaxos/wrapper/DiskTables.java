package io.github.multipaxos.wrapper;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The tables of one group while they are on disk, as their node sees them (rule ST1). The thread
 * that applies calls it between two slots.
 */
public interface DiskTables extends AutoCloseable {

  /** The {@linkplain MachineParts part} of a state machine that decides where its rows are. */
  interface Place {
    /** Has the tables, which are still empty, keep their rows below a directory (rule ST1). */
    void moveToDisk(Path home, long memoryBytes) throws IOException;

    /** Returns null while the tables are in the heap. */
    @Nullable DiskTables disk();
  }

  /** A search for the entries of indexes that have data of removed or replaced rows (rule IX7). */
  interface Sweep {
    /** Examines a few entries, and removes those. Returns false if none were left to examine. */
    boolean step();
  }

  /**
   * Frees what old versions keep, and throws an error if the store has failed (rules ST5 and ST7).
   */
  void maintain();

  /** Returns the size that the present rows have in a snapshot. */
  long snapshotBytes();

  /** Begins the search that must end before {@link #beginPurge}. */
  Sweep beginSweep();

  /** Begins to erase all rows that have been removed or replaced so far (rule ST10). */
  void beginPurge();

  /** Goes on with that, and returns whether it is done. It never waits. */
  boolean purge();

  /** Ends all versions, and deletes the files. Any thread may call it, at any time. */
  @Override
  void close();
}
