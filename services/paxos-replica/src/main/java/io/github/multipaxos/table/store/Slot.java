package io.github.multipaxos.table.store;

import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.index.Indexed;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The live rows of one component. They change in place, so only the thread of the present call
 * reads them directly, and every other thread reads a version (rule ST13).
 */
final class Slot implements Place {

  private static final IndexRows.Move[] NO_MOVES = {};

  /** A write leaves at most one stale entry in an index, and examines so many (rule IX7). */
  private static final int SWEPT_PER_WRITE = 8;

  private final Schema.Part part;
  private final RowFormat format;
  private final Access access;
  private final Journal journal;
  private final Backing backing;
  private final Component view;
  private final List<IndexFunction> declared = new ArrayList<>();
  private volatile Rows rows;

  /** The version that other threads have taken since the last write. */
  private volatile @Nullable Rows shared;

  /** For an outbox, the source of its keys. */
  private volatile @Nullable TokenSource outboxKeys;

  /** While the function of a migration runs, the only key that it may write. */
  private @Nullable Object migratingKey;

  /** Learns of reads and writes while any migration runs. */
  private @Nullable NewerRows newer;

  private boolean hasRemoved;

  /** Whether the rows were read in another way than by one key. It serves only as a hint. */
  private boolean wasScanned;

  /** Whether the present call has changed the rows. It is set with the lock. */
  private boolean hasChanged;

  private final RecentRows recent;

  Slot(Schema.Part part, RowFormat format, Access access, Journal journal, Backing backing) {
    this.part = part;
    this.format = format;
    this.backing = backing;
    this.access = access;
    this.journal = journal;
    this.recent = new RecentRows(format);
    this.view = Component.at(this, format.kind());
    this.rows = backing.empty(format, declared);
  }

  Schema.Part part() {
    return part;
  }

  RecentRows recent() {
    return recent;
  }

  Component view() {
    return view;
  }

  @Override
  public RowFormat format() {
    return format;
  }

  @Override
  public Keys keys() {
    return format.keys();
  }

  /** Returns the rows without a check. Without the lock, other threads may read only totals. */
  Rows live() {
    return rows;
  }

  /** Replaces the rows between two calls; null stands for none. */
  void restore(@Nullable Rows restored) {
    Rows next =
        restored == null || restored.size() == 0
            ? backing.empty(format, declared)
            : restored.fork();
    synchronized (journal) {
      beforeChange();
      rows = next.with(rows.pending());
    }
  }

  /** Says which keys the migration of a command version has yet to reach. */
  void setPending(int version, PendingKeys keys) {
    Map<Integer, PendingKeys> all = new HashMap<>(rows.pending());
    all.put(version, keys);
    synchronized (journal) {
      beforeChange();
      var _ = rows.with(all);
    }
  }

  void reportTo(@Nullable NewerRows newer) {
    this.newer = newer;
  }

  /** Refuses every write but that of one key; null ends this. */
  void allowOnly(@Nullable Object key) {
    migratingKey = key;
  }

  /** Returns whether the present call may have removed a row. */
  boolean hasRemoved() {
    return hasRemoved;
  }

  private IllegalStateException outsideOfMigratingRow() {
    return new IllegalStateException(
        "a migration of "
            + part.place()
            + " may change only the row that it gets; to change keys, move the rows to another table");
  }

  @Override
  public boolean isInEarlierCall() {
    return access.isInEarlierCall();
  }

  @Override
  public @Nullable PendingKeys pending(int version) {
    return readable().pending().get(version);
  }

  @Override
  public void onPendingAnswer(int version) {
    NewerRows guard = newer;
    if (guard != null) {
      guard.onPendingAnswer(new MigrationName(version, part.name()));
    }
  }

  @Override
  public Rows rows() {
    Rows present = readable();
    onRead(null);
    wasScanned = true;
    return present;
  }

  /** Returns whether the rows have been scanned since the last call of this method. */
  boolean takeWasScanned() {
    boolean was = wasScanned;
    wasScanned = false;
    return was;
  }

  private Rows readable() {
    if (access.checkRead(part.place())) {
      journal.repair();
      return rows;
    }
    boolean isStray = access.isStray();
    Rows version = shared;
    if (version == null || isStray) {
      synchronized (journal) {
        if (isStray && hasChanged) {
          access.onStrayRead(part.place());
        }
        version = Objects.requireNonNullElseGet(shared, rows::fork);
        shared = version;
      }
    }
    return version;
  }

  @Override
  public byte @Nullable [] bytesOf(Object key) {
    Tree.Position at = access.checkRead(part.place()) ? find(key) : readable().find(key);
    onRead(at.key());
    return at.found();
  }

  private void onRead(@Nullable Object key) {
    NewerRows guard = newer;
    if (guard != null) {
      guard.onRead(this, key);
    }
  }

  private Tree.Position find(Object key) {
    journal.repair();
    return recent.find(rows.tree(), key);
  }

  /** Always decodes, because an application may compare two rows with {@code ==}. */
  @Override
  public @Nullable Object get(Object key) {
    byte[] bytes = bytesOf(key);
    return bytes != null && access.isCaller()
        ? recent.decodeAnew(bytes)
        : Place.super.decode(bytes);
  }

  @Override
  public @Nullable Object decode(byte @Nullable [] bytes) {
    return bytes != null && access.isCaller() ? recent.decode(bytes) : Place.super.decode(bytes);
  }

  @Override
  public byte[] encode(Object value) {
    return value != null && access.isCaller() ? recent.encode(value) : Place.super.encode(value);
  }

  @Override
  public byte @Nullable [] replace(Object key, byte @Nullable [] value) {
    if (access.checkWrite(part.place())) {
      return write(find(key), value);
    }
    synchronized (journal) { // No replica runs the machine, so each write takes effect at once.
      try {
        return write(rows.find(key), value);
      } finally {
        journal.commit();
        backing.afterCommit();
      }
    }
  }

  private byte @Nullable [] write(Tree.Position at, byte @Nullable [] value) {
    if (migratingKey != null && keys().compare(migratingKey, at.key()) != 0) {
      throw outsideOfMigratingRow();
    } else if (value == null && at.found() == null) {
      return null;
    } else if (value == null) {
      hasRemoved = true;
    } else if (migratingKey == null) { // A migration may rewrite its row of an outbox.
      checkPut(at.key());
    }
    boolean isCaller = access.isCaller();
    NewerRows guard = isCaller ? newer : null;
    if (guard != null) {
      guard.beforeWrite(this, at, value);
    }
    List<IndexRows> indexes = rows.indexes();
    IndexRows.Move[] moves = indexes.isEmpty() ? NO_MOVES : new IndexRows.Move[indexes.size()];
    boolean sharesValues = moves.length > 1 && format.isImmutable();
    Object before = sharesValues ? decode(at.found()) : null;
    Object after = sharesValues ? decode(value) : null;
    for (int i = 0; i < moves.length; i++) {
      sweep(indexes.get(i), SWEPT_PER_WRITE);
      moves[i] = indexes.get(i).plan(at, before, value, after, this);
    }
    synchronized (journal) {
      if (at.found() != null && value != null && !rows.tree().isOnDisk()) {
        recent.forgetPosition(at); // An update in the heap moves no other row.
        unshare();
      } else {
        beforeChange();
      }
      hasChanged = isCaller;
      journal.beginWrite(rows);
      rows.set(at, value, journal);
      for (int i = 0; i < moves.length; i++) {
        indexes.get(i).apply(moves[i], at, value, journal);
        indexes.get(i).checkSize(rows.size());
      }
      journal.endWrite();
    }
    if (guard != null) {
      guard.afterWrite(this, at.key(), /* isRemoval= */ value == null);
    }
    return at.found();
  }

  /** Examines some entries of an index whose function is unreliable, and removes the stale ones. */
  private void sweep(IndexRows index, int count) {
    IndexFunction function = index.function();
    if (function.isUnreliable()) {
      KeyRange rest = sweep(index, function.unswept, count);
      function.unswept = rest == null ? KeyRange.ALL : rest;
    }
  }

  /**
   * Removes the stale ones of the first entries of a range. Returns the rest, or null at the end.
   */
  @Nullable KeyRange sweep(IndexRows index, KeyRange range, int count) {
    JoinedIndex.Examined examined = index.examine(rows, range, count);
    for (Indexed<?, ?> entry : examined.stale()) {
      synchronized (journal) {
        unshare();
        journal.beginWrite(rows);
        index.removeStale(entry, journal);
        journal.endWrite();
      }
    }
    return examined.rest();
  }

  /** Goes on to let an index that is mostly scanned share the rows. Called between two calls. */
  void fillIndexes() {
    List<IndexRows> indexes = rows.indexes();
    for (int i = 0; i < indexes.size(); i++) {
      if (indexes.get(i).needsFilling()) {
        synchronized (journal) {
          unshare();
          indexes.get(i).fill(rows);
        }
      }
    }
  }

  @Override
  public void clear() {
    boolean isCaller = access.checkWrite(part.place());
    if (migratingKey != null) {
      throw outsideOfMigratingRow();
    }
    hasRemoved = true;
    synchronized (journal) {
      journal.repair();
      beforeChange();
      hasChanged = isCaller;
      journal.beginWrite(rows);
      for (CountedTree tree : rows.trees()) {
        tree.clear(journal);
      }
      journal.endWrite();
      if (!isCaller) {
        journal.commit();
      }
    }
    if (isCaller && newer != null) {
      newer.afterClear(this);
    }
  }

  /** Forgets what a change of the rows outdates. Called with the lock. */
  void beforeChange() {
    recent.forgetPositions();
    unshare();
  }

  private void unshare() {
    if (shared != null) {
      shared = null;
    }
  }

  /** Forgets what a call has found, so that the heap need not keep what that call has removed. */
  void afterCall() {
    hasRemoved = false;
    hasChanged = false;
    migratingKey = null;
    recent.clear();
  }

  void declareIndex(IndexFunction index) {
    if (declared.stream().anyMatch(it -> it.rule().name().equals(index.rule().name()))) {
      throw new IllegalArgumentException(
          index + " is declared twice; give each index of a table its own name");
    }
    declared.add(index);
    Rows.Loading indexed = backing.empty(format, declared).loader();
    for (Tree.Cursor row = rows.tree().scan(KeyRange.ALL, false); row.advance(); ) {
      indexed.add(row.key(), row.value());
    }
    restore(indexed.build(key -> new IllegalStateException("a key has one row")));
  }

  boolean isOutbox() {
    return outboxKeys != null;
  }

  void declareOutbox(TokenSource keys) {
    outboxKeys = keys;
  }

  private void checkPut(Object key) {
    TokenSource source = outboxKeys;
    if (source != null && !source.isJustDrawn((Long) key)) {
      throw new IllegalArgumentException(
          part.place()
              + " is an outbox, whose earlier rows may be delivered already; put only new rows,"
              + " and draw each key from "
              + source.place()
              + " in the call that puts the row");
    }
  }
}
