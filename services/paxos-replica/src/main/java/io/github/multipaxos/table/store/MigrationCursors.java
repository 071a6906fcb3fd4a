package io.github.multipaxos.table.store;

import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.StoredRows;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps how far each migration is, in a hidden table, and tells the migrated tables which of their
 * keys are pending (rule RL8). Only the thread of a call changes it.
 */
public final class MigrationCursors {

  /**
   * The hidden components, whose names and types are stored. Only the first counts in the digest,
   * because a release without migrations does not write the others.
   */
  record Tables(
      @StoredName(MigrationName.TABLE) Table<PaxosMigration, PaxosCursor> migrations,
      @StoredName("paxos:empty") Cell<PaxosEmpty> empty,
      @StoredName("paxos:newer") Table<NewerRows.PaxosRow, List<PaxosMigration>> newer) {}

  /**
   * The highest command version at which a request has found the state empty, and the slot of that
   * request. The migrations up to this version have nothing to do.
   */
  record PaxosEmpty(int version, long slot) {}

  record PaxosMigration(int version, String table) {}

  /**
   * A migration that has begun.
   *
   * @param rows how many rows it has migrated
   * @param total how many rows the table had at the first step
   * @param next the encoded first key that is pending; empty if there is none
   * @param end the encoded last key that is pending; empty if there is none
   * @param finishedSlot the slot in which it has finished, or 0
   */
  public record PaxosCursor(long rows, long total, Bytes next, Bytes end, long finishedSlot) {

    public boolean isFinished() {
      return finishedSlot > 0;
    }
  }

  private final Slot hidden;
  private final Cell<PaxosEmpty> empty;
  private final Slot emptyRow;
  private volatile int emptyVersion = 1;
  private final Map<MigrationName, Slot> declared = new LinkedHashMap<>();
  private volatile SortedMap<MigrationName, PaxosCursor> begun = Collections.emptySortedMap();
  private final NewerRows newer;
  private int commandVersion;
  private boolean isChanged;

  @SuppressWarnings("unchecked") // the slots are those of the components of Tables
  MigrationCursors(Slot hidden, Slot emptyRow, NewerRows newer) {
    this.newer = newer;
    this.hidden = hidden;
    this.emptyRow = emptyRow;
    this.empty = (Cell<PaxosEmpty>) emptyRow.view();
  }

  /** Returns the version up to which migrations have nothing to do. Called by any thread. */
  public int emptyVersion() {
    return emptyVersion;
  }

  /** Says which command version a call has, before that writes. */
  public void setCommandVersion(int version) {
    if (version != commandVersion) {
      commandVersion = version;
      watchRunning();
    }
  }

  private void watchRunning() {
    newer.watch(
        declared.keySet().stream()
            .filter(it -> it.version() <= commandVersion)
            .filter(it -> !begun.containsKey(it) || !begun.get(it).isFinished())
            .sorted()
            .toList());
  }

  /** Notes that the state is empty at a command version. Called within a call that may write. */
  public void onEmpty(int version, long slot) {
    isChanged = true;
    empty.set(new PaxosEmpty(version, slot));
  }

  void declare(MigrationName name, Slot table) {
    if (declared.putIfAbsent(name, table) != null) {
      throw new IllegalArgumentException(
          "%s has two migrations in command version %d; do both changes in one function, or give the second the next version"
              .formatted(table.part().place(), name.version()));
    }
    reload();
  }

  /**
   * Returns the migrations that have begun, and the declared ones that have nothing to do, as of
   * the end of a call. Called by any thread.
   */
  public SortedMap<MigrationName, PaxosCursor> begun() {
    return begun;
  }

  /** Returns the number of rows in the table of a declared migration. Called by any thread. */
  public int rowsOf(MigrationName name) {
    return Objects.requireNonNull(declared.get(name)).live().size();
  }

  /**
   * Passes the next pending rows of an unfinished migration to a function, within a call that may
   * write. Returns how many of them it has migrated.
   *
   * @param mayGoOn is asked before each row, with the number of rows done
   * @param migrate gets a key and what decodes its value. It returns false if it has failed and has
   *     undone its changes, which ends the step
   */
  public int step(
      MigrationName name,
      IntPredicate mayGoOn,
      long slot,
      BiPredicate<Object, Supplier<Object>> migrate) {
    Slot table = Objects.requireNonNull(declared.get(name));
    PaxosCursor before = begun.get(name);
    PendingKeys pending = pendingOf(before, table);
    KeyRange range = pending.range(table.keys());
    isChanged = true;
    long earlier = before == null ? 0 : before.rows;
    long total = before == null ? table.rows().size() : before.total;
    if (range == null) { // Commands have removed the last pending rows.
      put(name, table, earlier, total, null, null, slot);
      return 0;
    }
    Object end = pending.hasBegun() ? pending.end() : firstKey(table, range, true);
    // The function changes only its own row, so the rows that follow it stay as in this version.
    Tree.Cursor rows = table.rows().tree().fork(KeyRange.ALL).scan(range, false);
    Object next = rows.advance() ? rows.key() : null;
    int done = 0;
    for (; next != null && mayGoOn.test(done); done++) {
      Object key = next;
      byte[] value = rows.value();
      next = rows.advance() ? rows.key() : null;
      table.setPending(name.version(), new PendingKeys(true, next, end));
      table.allowOnly(key);
      newer.setMigrating(name);
      try {
        if (!migrate.test(key, () -> table.format().decodeValue(value))) {
          next = key;
          break;
        }
      } finally {
        table.allowOnly(null);
        newer.setMigrating(null);
      }
    }
    put(name, table, earlier + done, total, next, end, slot);
    return done;
  }

  /** Returns whether a migration has rows left after the {@link #step} of the present call. */
  public boolean hasPending(MigrationName name) {
    Slot table = Objects.requireNonNull(declared.get(name));
    PendingKeys pending = Objects.requireNonNull(table.live().pending().get(name.version()));
    return pending.range(table.keys()) != null;
  }

  /**
   * Moves the bounds of the pending keys to keys that have rows, so that an erasure leaves no
   * deleted key behind. Called at the end of a call that is kept.
   */
  void beforeCommit() {
    newer.beforeCommit();
    if (isChanged || declared.isEmpty()) { // A step leaves bounds that have rows.
      return;
    }
    declared.forEach(
        (name, table) -> {
          PendingKeys pending = table.live().pending().get(name.version());
          if (pending != null && table.hasRemoved() && pending.lacksBound(table.live())) {
            isChanged = true;
            PaxosCursor cursor = Objects.requireNonNull(begun.get(name));
            KeyRange range = Objects.requireNonNull(pending.range(table.keys()));
            Object next = firstKey(table, range, false);
            put(name, table, cursor.rows, cursor.total, next, firstKey(table, range, true), 0);
          }
        });
  }

  private static @Nullable Object firstKey(Slot table, KeyRange range, boolean isDescending) {
    Tree.Cursor rows = table.live().tree().scan(range, isDescending);
    return rows.advance() ? rows.key() : null;
  }

  private void put(
      MigrationName name,
      Slot table,
      long rows,
      long total,
      @Nullable Object next,
      @Nullable Object end,
      long slot) {
    if ((next == null || end == null) && slot > 0) {
      newer.onFinished(name);
    }
    hidden.put(
        new PaxosMigration(name.version(), name.table()),
        next == null || end == null
            ? new PaxosCursor(rows, total, Bytes.EMPTY, Bytes.EMPTY, slot)
            : new PaxosCursor(
                rows,
                total,
                Bytes.wrap(table.format().encodeKey(next)),
                Bytes.wrap(table.format().encodeKey(end)),
                0));
  }

  private static PendingKeys pendingOf(@Nullable PaxosCursor cursor, Slot table) {
    if (cursor == null) {
      return PendingKeys.ALL;
    }
    return cursor.next.size() == 0
        ? PendingKeys.NONE
        : new PendingKeys(
            true,
            table.format().decodeKey(cursor.next.toArray()),
            table.format().decodeKey(cursor.end.toArray()));
  }

  /** Called when a call has been kept or undone. */
  void afterCall() {
    newer.afterCall();
    if (isChanged) {
      reload();
      isChanged = false;
    }
  }

  /** Derives all from the hidden table. Called while no change can be undone. */
  void reload() {
    SortedMap<MigrationName, PaxosCursor> all = new TreeMap<>();
    if (hidden.live().size() > 0) {
      for (Tree.Cursor row = hidden.live().tree().scan(KeyRange.ALL, false); row.advance(); ) {
        PaxosMigration key = (PaxosMigration) row.key();
        all.put(
            new MigrationName(key.version, key.table),
            (PaxosCursor) hidden.format().decodeValue(row.value()));
      }
    }
    byte[] noted =
        emptyRow.live().size() == 0 ? null : emptyRow.live().bytesOf(StoredRows.CELL_KEY);
    PaxosEmpty last =
        noted == null ? new PaxosEmpty(1, 0) : (PaxosEmpty) emptyRow.format().decodeValue(noted);
    for (MigrationName name : declared.keySet()) {
      if (name.version() <= last.version) {
        all.putIfAbsent(name, new PaxosCursor(0, 0, Bytes.EMPTY, Bytes.EMPTY, last.slot));
      }
    }
    emptyVersion = last.version;
    declared.forEach(
        (name, table) -> table.setPending(name.version(), pendingOf(all.get(name), table)));
    begun = Collections.unmodifiableSortedMap(all);
    watchRunning();
  }
}
