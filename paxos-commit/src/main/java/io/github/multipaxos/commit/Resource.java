package io.github.multipaxos.commit;

import java.sql.SQLException;
import java.time.Duration;

/** A named resource manager. Thread-safe. */
interface Resource {

  String name();

  /** Returns a link that nobody else uses; it may have broken while it was idle. */
  Link take() throws SQLException;

  /** Closes the links that have been idle for a time, and returns whether there were any. */
  default boolean closeIdle(Duration time) {
    return false;
  }

  default void close() {}
}
