package io.github.multipaxos.table.store;

import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.RowHash;
import io.github.multipaxos.table.store.MigrationCursors.PaxosMigration;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Notes in a hidden table which rows commands write while migrations run, and keeps their functions
 * from replacing such a row unread (rule RL8). The threads of a parallel stream may report reads,
 * and only the thread of a call does all else.
 */
final class NewerRows {

  /** The key of a note, whose value lists the migrations for which the row is too new. */
  record PaxosRow(String table, long keyHash) {}

  /** A row that the present command has put. It is forgotten if that is undone. */
  private final class Put extends Journal.Step {
    private final int position = puts.size();
    private final Slot table;
    private final Object key;

    Put(Slot table, Object key) {
      this.table = table;
      this.key = key;
    }

    @Override
    void undo() {
      puts.subList(Math.min(position, puts.size()), puts.size()).clear();
    }
  }

  private final Slot hidden;
  private final Table<PaxosRow, List<PaxosMigration>> notes;
  private final List<Slot> tables;
  private final Access access;
  private final Journal journal;
  private List<MigrationName> running = List.of();
  private boolean isWatching;

  // What the present command has done.
  private List<Put> puts = new ArrayList<>();
  private final Set<MigrationName> answeredPending = ConcurrentHashMap.newKeySet();
  private final Set<MigrationName> wrotePending = new HashSet<>();

  /** The migration whose function is running. */
  private volatile @Nullable MigrationName migrating;

  /** What that function has read for its present row: single rows, and the slots of scans. */
  private final Set<Object> read = ConcurrentHashMap.newKeySet();

  /** Takes the slot of the notes, and those of the application. */
  @SuppressWarnings("unchecked") // the slot is that of the component of MigrationCursors.Tables
  NewerRows(Slot hidden, List<Slot> tables, Access access, Journal journal) {
    this.hidden = hidden;
    this.notes = (Table<PaxosRow, List<PaxosMigration>>) hidden.view();
    this.tables = tables;
    this.access = access;
    this.journal = journal;
  }

  /** Sets the unfinished migrations whose version is active. Without any, no table reports here. */
  void watch(List<MigrationName> running) {
    this.running = running;
    isWatching = !running.isEmpty() || hasNotes(); // A restore does not know the version.
    tables.forEach(it -> it.reportTo(isWatching ? this : null));
  }

  /** Says whose function gets a row now, or null once it has returned. */
  void setMigrating(@Nullable MigrationName name) {
    if (!read.isEmpty()) {
      read.clear();
    }
    migrating = name;
  }

  private static PaxosRow noteOf(Slot table, Object key) {
    return new PaxosRow(table.part().name(), RowHash.add(0, table.format().encodeKey(key)));
  }

  private static PaxosMigration stored(MigrationName name) {
    return new PaxosMigration(name.version(), name.table());
  }

  private boolean hasNotes() {
    return hidden.live().size() > 0;
  }

  /** Learns of a read of one row, or for null of one that may have met any row. */
  void onRead(Slot table, @Nullable Object key) {
    if (migrating != null && hasNotes()) {
      read.add(key == null ? table : noteOf(table, key));
    }
  }

  void onPendingAnswer(MigrationName name) {
    if (access.isInWritingCall()) {
      answeredPending.add(name);
    }
  }

  /** Throws if the function of a migration would replace a newer row that it has not read. */
  void beforeWrite(Slot table, Tree.Position at, byte @Nullable [] value) {
    MigrationName name = migrating;
    if (name == null || value == null || at.found() == null || !hasNotes()) {
      return;
    }
    PaxosRow note = noteOf(table, at.key());
    if (!read.contains(note)
        && !read.contains(table)
        && !Arrays.equals(table.format().hashed(at.found()), table.format().hashed(value))
        && Objects.requireNonNullElse(notes.get(note), List.of()).contains(stored(name))) {
      boolean isCell = table.format().kind() == RowFormat.Kind.CELL;
      throw new NewerRowException(
          (isCell ? "the value" : KeyText.rowOf(table.part().shown(at.key())))
              + " of "
              + table.part().place());
    }
  }

  void afterWrite(Slot table, Object key, boolean isRemoval) {
    if (isRemoval && hasNotes()) {
      notes.remove(noteOf(table, key));
    }
    if (migrating != null || !access.isLossless()) {
      return;
    }
    for (MigrationName name : running) {
      PendingKeys pending = isOf(name, table) ? table.pending(name.version()) : null;
      if (pending != null && pending.contains(key, table.keys())) {
        wrotePending.add(name);
      }
    }
    if (!isRemoval) {
      Put put = new Put(table, key);
      journal.add(put);
      puts.add(put);
    }
  }

  void afterClear(Slot table) {
    if (hasNotes()) {
      notes.startingWith(table.part().name()).clear();
    }
  }

  private static boolean isOf(MigrationName name, Slot table) {
    return name.table().equals(table.part().name());
  }

  /**
   * Notes the rows that a command has put. One that has learned of a pending key and has written a
   * pending row keeps the old form, from which that migration is meant to derive the other rows.
   */
  void beforeCommit() {
    for (int i = 0; i < puts.size(); i++) {
      Put put = puts.get(i);
      List<PaxosMigration> threats = new ArrayList<>();
      for (MigrationName name : running) {
        boolean keepsOldForm = answeredPending.contains(name) && wrotePending.contains(name);
        if (!keepsOldForm && !isOf(name, put.table)) {
          threats.add(stored(name));
        }
      }
      if (!threats.isEmpty() && put.table.bytesOf(put.key) != null) {
        hidden.put(noteOf(put.table, put.key), threats);
      } else if (hasNotes()) {
        hidden.replace(noteOf(put.table, put.key), null);
      }
    }
  }

  /** Drops all notes with the last step of the last migration. */
  void onFinished(MigrationName name) {
    if (hasNotes() && running.stream().allMatch(name::equals)) {
      hidden.clear();
    }
  }

  /** Called when a call has been kept or undone. */
  void afterCall() {
    if (isWatching) {
      puts = new ArrayList<>();
      answeredPending.clear();
      wrotePending.clear();
    }
  }
}
