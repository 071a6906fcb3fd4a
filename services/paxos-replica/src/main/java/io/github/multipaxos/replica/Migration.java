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
   * <p>It must read a row before it replaces it, if a command, a timer or {@code onSessionEnd} has
   * written that row since the version became active. Otherwise the {@code put} throws an {@link
   * IllegalStateException}, unless it changes nothing. A lookup of the key counts as a read, and so
   * does any scan of its table, but not the result of the {@code put}. A removal is always allowed,
   * and a row that a command has removed is not protected, so the function may bring it back. The
   * rule exempts a command that got false from {@code hasMigrated}, and wrote a row that the
   * migration had yet to reach.
   *
   * <p>The leader also calls it in a trial, which it undoes, to learn how many rows fit into a
   * step. So a function that never returns hangs only the leader, which names the key in a warning
   * and hands over. The other members serve, and let the migration wait while that member hangs.
   * Only if the row changes between the trial and its step can the function hang all members, as a
   * command can.
   *
   * <p>If it throws, its changes are undone, and the migration waits at this row. A warning names
   * the key. The row is tried again after pauses that grow to half a minute, so a command can
   * repair or remove it. A release that repairs the function needs a new command version, and must
   * go on throwing while an earlier one is active, because members run old steps again.
   */
  void migrate(K key, V value, Moment at);
}
