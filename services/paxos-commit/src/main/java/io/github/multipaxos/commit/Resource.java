package io.github.multipaxos.commit;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** A named resource manager. Thread-safe. */
interface Resource {

  String name();

  /** Returns a link that nobody else uses; it may have broken while it was idle. */
  Link take() throws SQLException;

  /** Returns a link on which a branch is started next. */
  default Link takeForBranch() throws SQLException {
    return take();
  }

  /** Returns a link for a resolver, which asks twice a second. */
  default Link takeForScan() throws SQLException {
    return take();
  }

  /** Notes that the resource has committed a branch. */
  default void onCommitted(BranchId branch, Receipt receipt) {}

  /** Returns, once, the last branch that was committed on each former timeline of a database. */
  default Map<BranchId, Receipt> lastCommitsBefore(String database, String timeline) {
    return Map.of();
  }

  /** Closes the links that have been idle for a time, and returns whether there were any. */
  default boolean closeIdle(Duration time) {
    return false;
  }

  default void close() {}
}
