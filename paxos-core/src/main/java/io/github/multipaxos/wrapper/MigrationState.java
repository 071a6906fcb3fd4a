package io.github.multipaxos.wrapper;

import java.util.List;
import java.util.SortedMap;

/**
 * The {@linkplain MachineParts part} of a state machine that knows the migrations of its tables.
 */
public interface MigrationState {

  /**
   * Returns the highest command version at which a request has found the state empty, so that the
   * migrations up to it have nothing to do. Called by any thread.
   */
  int emptyVersion();

  /** Returns whether the application has no rows. Called by any thread. */
  boolean isEmpty();

  /** Returns the migrations that the release declares. Called by any thread. */
  List<MigrationName> declared();

  /**
   * Returns for each migration that has begun the slot in which it has finished, or 0. Called by
   * any thread.
   */
  SortedMap<MigrationName, Long> begun();
}
