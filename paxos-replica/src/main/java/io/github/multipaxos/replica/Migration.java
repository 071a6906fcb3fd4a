package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;

/**
 * Brings one row of a table into its new form; see {@link TableMachine#declareMigration}.
 *
 * @param <K> the type of the table's keys
 * @param <V> the type of its values
 */
@FunctionalInterface
public interface Migration<K, V> {

  /**
   * Migrates a row, on every replica. It must be as deterministic as {@code apply}. It may change
   * or remove its row, change other tables and timers, and publish events. Any other change of its
   * own table throws an {@link IllegalStateException}. {@link
   * io.github.multipaxos.table.Table#hasMigrated} is already true for its key.
   *
   * <p>The leader also calls it in a trial, which it undoes, to learn how many rows fit into a
   * step. So a function that never returns can hang one leader after the other before any step has
   * reached that row. Restart those members with a release that repairs it.
   *
   * <p>If it throws, its changes are undone, and the migration waits at this row. A warning names
   * the key. The row is tried again after pauses that grow to half a minute, so a command can
   * repair or remove it. A release that repairs the function needs a new command version, and must
   * go on throwing while an earlier one is active, because members run old steps again.
   */
  void migrate(K key, V value, Moment at);
}
