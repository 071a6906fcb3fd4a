package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;

/**
 * Brings one row of a table into its new form; see {@link TableMachine#declareMigration}.
 *
 * <h2>Changing a component of a row</h2>
 *
 * <p>To change the type of one component, fill a new component from it. To split a record, let the
 * function copy the component into a new table. In both cases, keep the old component until you
 * have deleted the old code, and list it in {@code RemovedComponents} only in a later release.
 * Members cannot compare the values of a table while its rows lose a component, so only the build
 * would then notice that the release has kept the wrong branch.
 *
 * <h2>Deleting the old code</h2>
 *
 * <p>{@link TestCluster#checkReleases} replays a saved rehearsal from the end of its migrations,
 * and refuses a release that has kept the wrong branch. It also names the saved files of earlier
 * versions, which you can then delete. To restore a backup from before the end of the migrations,
 * you need a release that still has them.
 *
 * <p>The release that deletes a migration, and no later one, may require a component that was an
 * {@code Optional} or nullable, and that the migration has filled. These conditions apply:
 *
 * <ul>
 *   <li>Every row must have the component. Otherwise the member does not start, names the row, and
 *       keeps its data.
 *   <li>A collection stays as it is declared. So does a record that a command contains, so give
 *       such a command a record of its own.
 *   <li>An idempotency key whose stored result lacks the component answers {@code RESULT_LOST}.
 * </ul>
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
