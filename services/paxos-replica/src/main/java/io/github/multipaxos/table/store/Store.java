package io.github.multipaxos.table.store;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.StateStatistics.TableSize;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.codec.cbor.StateExaminer;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.IndexRule;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.wrapper.MigrationName;
import io.github.multipaxos.wrapper.TableKeys;
import io.github.multipaxos.wrapper.TableValues;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The live state of a {@code TableMachine}. One thread at a time makes calls on it, each of which
 * is kept or undone as a whole.
 *
 * @param <S> the record whose components are views of this store
 */
public final class Store<S> {

  /** The timer that fires next. */
  public record Timer(Deadlines<Object> deadlines, Object key, long atMillis) {}

  /** The size of a component or of an index. The place of a hidden one is its stored name. */
  public record Size(String place, int rows, int parked, long heapBytes) {}

  private final Schema<S> schema;
  private final S state;

  /**
   * For each component of the record, and then for each hidden one, its {@link Slot} or its {@link
   * TokenSource}.
   */
  private final Object[] owners;

  /** In the order of their stored names, in which timers with the same deadline fire. */
  private final List<Slot> slots = new ArrayList<>();

  private final List<TokenSource> tokens = new ArrayList<>();
  private final List<Slot> hidden = new ArrayList<>();
  private final List<Slot> uncompared = new ArrayList<>();
  private final List<Slot> indexed = new ArrayList<>();
  private final List<Slot> deadlines;
  private final List<Slot> ofMigrations;
  private final Slot[] sized;
  private final MigrationCursors migrations;
  private final @Nullable KeyRows keyRows;
  private final Access access = new Access();
  private final Journal journal = new Journal(() -> slots.forEach(Slot::beforeChange));
  private final Backing backing = new Backing(slots, access, journal);
  private CborState<Object[]> snapshots;
  private volatile Duration lastRestore = Duration.ZERO;

  /**
   * Examines the type of a state whose rows are in the heap; see {@link StateExaminer#schemaOf}.
   */
  public static <S> Schema<S> schemaOf(Type type, Converter<?>... converters) {
    return schemaOf(type, List.of(), converters);
  }

  /**
   * Examines it likewise, with further records, of each of which only the first table is hashed.
   */
  public static <S> Schema<S> schemaOf(
      Type type, List<Class<?>> hidden, Converter<?>[] converters) {
    Rehearsal.ensure();
    List<Class<?>> all = new ArrayList<>(hidden);
    all.add(MigrationCursors.Tables.class);
    return StateExaminer.schemaOf(type, all, Rows::empty, converters);
  }

  /** Creates an empty state. */
  public Store(Schema<S> schema) {
    this.schema = schema;
    snapshots = schema.snapshots();
    List<Schema.Part> parts =
        Stream.concat(schema.parts().stream(), schema.hidden().stream().flatMap(List::stream))
            .toList();
    owners = new Object[parts.size()];
    Object[] views = new Object[owners.length];
    for (int i = 0; i < owners.length; i++) {
      Schema.Part part = parts.get(i);
      Rows empty = (Rows) part.empty();
      if (empty == null) {
        TokenSource source = new TokenSource(part.name(), part.place());
        tokens.add(source);
        owners[i] = source;
        views[i] = source.live();
      } else {
        Slot slot = new Slot(part, empty.format(), access, journal, backing);
        slots.add(slot);
        if (i >= schema.parts().size()) {
          hidden.add(slot);
          if (schema.hidden().stream().noneMatch(it -> it.get(0).name().equals(part.name()))) {
            uncompared.add(slot);
          }
        }
        owners[i] = slot;
        views[i] = slot.view();
      }
    }
    slots.sort(Comparator.comparing(it -> it.part().name()));
    deadlines = slots.stream().filter(it -> it.view() instanceof Deadlines).toList();
    ofMigrations = hidden.subList(hidden.size() - 3, hidden.size());
    sized = slots.stream().filter(it -> !ofMigrations.contains(it)).toArray(Slot[]::new);
    List<Slot> own = slots.stream().filter(it -> !hidden.contains(it)).toList();
    NewerRows newer = new NewerRows(ofMigrations.get(2), own, access, journal);
    migrations = new MigrationCursors(ofMigrations.get(0), ofMigrations.get(1), newer);
    state = schema.create().apply(Arrays.copyOf(views, schema.parts().size()));
    keyRows = hidden.stream().anyMatch(Store::hasKeys) ? new KeyRows(this) : null;
  }

  /** Creates what shows the components of the application to people. */
  public Catalog newCatalog() {
    return new Catalog(schema.parts(), owners, journal, access);
  }

  /** Returns the idempotency keys, if the schema has {@link KeyRows.Tables}. */
  public KeyRows keyRows() {
    return Objects.requireNonNull(keyRows);
  }

  private static boolean hasKeys(Slot slot) {
    return slot.part().name().equals(KeyRows.USED);
  }

  private Totals loggedKeys() {
    return keyRows == null ? Totals.NONE : keyRows.totals();
  }

  private Totals totalsOf(Slot slot) {
    return (hasKeys(slot) ? loggedKeys() : Totals.NONE).plus(slot.live());
  }

  /** Creates what fetches the rows that commands are likely to need. */
  public LikelyKeys newLikelyKeys() {
    return new LikelyKeys(
        slots.stream().filter(it -> !hidden.contains(it) && it.keys().isNatural()).toList());
  }

  public Backing backing() {
    return backing;
  }

  /** Throws if the store has failed, whoever has caught that (rule ST7). */
  public void checkIntact() {
    access.checkIntact();
  }

  /** Returns whether this thread is between {@link #begin} and the end of that call. */
  public boolean isCaller() {
    return access.isCaller();
  }

  /** Returns the likely mistakes that have been noticed. Called by any thread. */
  public List<Finding> findings() {
    List<Finding> all = new ArrayList<>(Stream.ofNullable(access.strayRead()).toList());
    slots.forEach(slot -> slot.live().indexes().forEach(it -> it.addFindings(all)));
    return all;
  }

  /** Returns the live state, which is always the same object. */
  public S state() {
    return state;
  }

  /** Lets a table of the live state take only keys that its call has drawn (rule TB12). */
  @SuppressWarnings("ReferenceEquality") // unused tokens are equal
  public void declareOutbox(Object table, Tokens keys) {
    Slot slot = slotOf(table);
    TokenSource source = tokens.stream().filter(it -> it.live() == keys).findAny().orElse(null);
    if (slot == null || source == null || slot.isOutbox()) {
      throw new IllegalArgumentException(
          "declareOutbox() takes a whole table of the state, once, and Tokens of the state; pass"
              + " their accessors, as in declareOutbox(State::mails, State::tokens)");
    }
    slot.declareOutbox(source);
  }

  /** Gives a table of the live state an index (rule IX1). */
  public void declareIndex(Object table, Index<?, ?> index, IntSupplier commandVersion) {
    Slot slot = slotOf(table);
    if (slot == null) {
      throw new IllegalArgumentException(
          "declareIndex() takes a whole table of the state; pass its accessor, as in declareIndex(State::users, MAIL)");
    }
    IndexRule rule = IndexRule.of(index);
    String description = "the index '" + rule.name() + "' of " + slot.part().place();
    slot.declareIndex(
        new IndexFunction(
            rule,
            description,
            schema.keys().apply(rule.type(), description),
            slot.format().plain(),
            slot.part(),
            access,
            commandVersion));
    if (!indexed.contains(slot)) {
      indexed.add(slot);
    }
    snapshots = schema.names().add(snapshots, slot.part().name(), rule);
  }

  /** Gives a table of the live state a migration, and returns the name of that (rule RL8). */
  public MigrationName declareMigration(int version, Object table) {
    Slot slot = slotOf(table);
    if (slot == null) {
      throw new IllegalArgumentException(
          "declareMigration() takes a whole table of the state; pass its accessor, as in declareMigration(2, State::jobs, …)");
    }
    MigrationName name = new MigrationName(version, slot.part().name());
    migrations.declare(name, slot);
    addName(name.fact());
    return name;
  }

  /** Adds a fact to the names of the state. */
  public void addName(String fact) {
    snapshots = schema.names().add(snapshots, Set.of(fact));
  }

  /** Returns whether no component of the application had a row just now. Called by any thread. */
  public boolean isEmpty() {
    for (int i = 0; i < schema.parts().size(); i++) {
      if (owners[i] instanceof Slot slot && slot.live().size() > 0) {
        return false;
      }
    }
    return true;
  }

  public MigrationCursors migrations() {
    return migrations;
  }

  /**
   * Describes an index that differs in another store with the same rows. Called between two calls.
   */
  public Optional<String> indexUnlike(Store<S> other) {
    for (int i = 0; i < slots.size(); i++) {
      Rows rows = slots.get(i).live();
      Rows its = other.slots.get(i).live();
      for (IndexRows own : rows.indexes()) {
        String name = own.function().rule().name();
        if (its.indexes().stream()
            .anyMatch(
                it -> it.function().rule().name().equals(name) && !it.isLike(its, own, rows))) {
          return Optional.of(own.function().toString());
        }
      }
    }
    return Optional.empty();
  }

  /** Lets each update look for its entries in the indexes, as a test should (rule IX7). */
  public void checkEveryUpdate() {
    indexFunctions().forEach(IndexFunction::checkEveryUpdate);
  }

  /** Describes an index whose function has given two results for a row. Called by any thread. */
  public Optional<String> unreliableIndex() {
    return indexFunctions()
        .filter(IndexFunction::isUnreliable)
        .findFirst()
        .map(IndexFunction::describeTwoResults);
  }

  private Stream<IndexFunction> indexFunctions() {
    return slots.stream().flatMap(it -> it.live().indexes().stream()).map(IndexRows::function);
  }

  /** Returns for each stored name of a component the indexes that are unique in a version. */
  public Map<String, List<String>> uniqueIndexes(int commandVersion) {
    Map<String, List<String>> names = new TreeMap<>();
    for (Slot slot : slots) {
      names.put(
          slot.part().name(),
          slot.live().indexes().stream()
              .map(it -> it.function().rule())
              .filter(it -> it.uniqueness() != null && it.uniqueness().test(commandVersion))
              .map(IndexRule::name)
              .toList());
    }
    return names;
  }

  /** Returns the first encoded rows of a table with this stored name. Called between two calls. */
  public List<byte[]> firstRows(String table, int most) {
    List<byte[]> rows = new ArrayList<>();
    Tree.Cursor row = slotNamed(table).live().tree().scan(KeyRange.ALL, false);
    while (rows.size() < most && row.advance()) {
      rows.add(row.value());
    }
    return rows;
  }

  /** Returns what the function of an index gives for an encoded row, and passes on its failure. */
  public @Nullable Object indexedValue(String table, String index, byte[] row) {
    Slot slot = slotNamed(table);
    return slot.live().indexes().stream()
        .map(it -> it.function().rule())
        .filter(it -> it.name().equals(index))
        .findFirst()
        .orElseThrow()
        .function()
        .apply(slot.format().decodeValue(row));
  }

  Slot slotNamed(String name) {
    return slots.stream().filter(it -> it.part().name().equals(name)).findFirst().orElseThrow();
  }

  /** Returns the stored name of a component of the live state; empty for anything else. */
  public Optional<String> nameOf(Object component) {
    return Optional.ofNullable(slotOf(component)).map(it -> it.part().name());
  }

  /** Returns whether a table of the live state is declared as an outbox. Called by any thread. */
  public boolean isOutbox(Object table) {
    Slot slot = slotOf(table);
    return slot != null && slot.isOutbox();
  }

  /**
   * Runs work that is undone, and returns what tells any thread how many rows the tables that it
   * has scanned have lost since. Outboxes do not count, because they shrink all the time.
   */
  public LongSupplier lossesOfTablesScannedBy(Runnable work) {
    slots.forEach(Slot::takeWasScanned);
    work.run();
    Map<Slot, Integer> sizes = new HashMap<>();
    for (Slot slot : slots) {
      if (slot.takeWasScanned() && slot.view() instanceof Table<?, ?> && !slot.isOutbox()) {
        sizes.put(slot, slot.live().size());
      }
    }
    return () ->
        sizes.entrySet().stream()
            .mapToLong(it -> Math.max(0, it.getValue() - it.getKey().live().size()))
            .sum();
  }

  /** Returns the places of the declared outboxes that had rows just now. Called by any thread. */
  public List<String> outboxesWithRows() {
    return slots.stream()
        .filter(it -> it.isOutbox() && it.live().size() > 0)
        .map(it -> it.part().place())
        .toList();
  }

  @SuppressWarnings("ReferenceEquality") // empty tables are equal
  private @Nullable Slot slotOf(Object component) {
    return slots.stream().filter(it -> it.view() == component).findAny().orElse(null);
  }

  /** Sets what says whether the present slot has the rules of level 15. */
  public void followLevel(BooleanSupplier isLossless) {
    access.followLevel(isLossless);
  }

  public boolean isLossless() {
    return access.isLossless();
  }

  /** Says whether a replica runs the machine, so that only its calls may use the state. */
  public void setGuarded(boolean isGuarded) {
    acceptTokens();
    access.setGuarded(isGuarded);
  }

  /** Tokens that were drawn outside a call count only while no replica runs the machine. */
  private void acceptTokens() {
    if (!access.isGuarded() && !isCaller()) {
      tokens.forEach(TokenSource::commit);
    }
  }

  /** Begins a call on this thread. {@link #commit} or {@link #undo} must follow. */
  public void begin(boolean mayWrite) {
    acceptTokens();
    for (TokenSource source : tokens) {
      source.undo();
    }
    access.begin(mayWrite);
  }

  /** Makes a call that may only read. */
  public <T extends @Nullable Object> T read(Supplier<T> call) {
    begin(/* mayWrite= */ false);
    T result;
    try {
      result = call.get();
    } finally {
      undo();
    }
    fillIndexes();
    return result;
  }

  private void fillIndexes() {
    for (int i = 0; i < indexed.size(); i++) {
      indexed.get(i).fillIndexes();
    }
  }

  /** A moment within a call, to which its rows and tokens can go back (rule SV9). */
  public final class Savepoint {
    private final int mark = journal.mark();
    private final long[] drawn = new long[tokens.size()];

    private Savepoint() {
      for (int i = 0; i < drawn.length; i++) {
        drawn[i] = tokens.get(i).live().last();
      }
    }

    public void rollBack() {
      journal.undoTo(mark);
      for (int i = 0; i < drawn.length; i++) {
        tokens.get(i).undoTo(drawn[i]);
      }
    }
  }

  /** Marks the present moment of a call. */
  public Savepoint savepoint() {
    return new Savepoint();
  }

  /**
   * Keeps the rows that the present call has written so far, so that the heap need not hold what
   * would undo them. The call goes on. An undo still takes back all its tokens, so a second run
   * must begin with a {@link Savepoint#rollBack} to the returned moment.
   */
  public Savepoint keepRows() {
    journal.commit();
    backing.afterCommit();
    migrations.reload();
    return new Savepoint();
  }

  /**
   * Returns a counter of the bytes that calls have written, replaced or removed. Until its end, a
   * call needs at most about as much heap as it has added to this counter.
   */
  public long movedBytes() {
    long sum = 0;
    for (Slot slot : sized) {
      sum += slot.live().movedBytes();
    }
    return sum;
  }

  /** Returns whether neither a replica nor a call uses the state, as in a unit test. */
  public boolean isFree() {
    return access.isFree();
  }

  /** Returns the live table with a stored name, also a hidden one; null if there is none. */
  @SuppressWarnings("unchecked") // the caller knows the types
  public <K, V> @Nullable Table<K, V> table(String name) {
    return slots.stream()
        .filter(it -> it.part().name().equals(name) && it.view() instanceof Table)
        .map(it -> (Table<K, V>) it.view())
        .findAny()
        .orElse(null);
  }

  /** Returns the first key of a live component, or null. It is cached, and needs no call. */
  public @Nullable Object firstKeyOf(Object component) {
    Rows rows = ((Slot) ((Component) component).place()).live();
    if (rows.size() == 0) {
      return null;
    }
    synchronized (journal) {
      return rows.firstKey();
    }
  }

  /** Ends a call, and keeps its changes. */
  public void commit() {
    migrations.beforeCommit();
    for (TokenSource source : tokens) {
      source.commit();
    }
    journal.commit();
    end();
    backing.afterCommit();
    fillIndexes();
  }

  /** Ends a call, and drops its changes. */
  public void undo() {
    for (TokenSource source : tokens) {
      source.undo();
    }
    try {
      journal.undoTo(0);
    } catch (VirtualMachineError e) {
      throw access.fail(
          "a call could not be undone because of " + e + "; give the JVM more memory", e);
    }
    end();
  }

  private void end() {
    for (Slot slot : slots) {
      slot.afterCall();
    }
    migrations.afterCall();
    access.end();
  }

  /** Says that the present call will be undone and run again if it {@link #needsSecondRun}. */
  public void setFirstRun() {
    access.setFirstRun();
  }

  /** Returns whether an index has overflowed the stack, also if the call has caught that. */
  public boolean needsSecondRun() {
    return access.needsSecondRun();
  }

  /** Returns a read-only state that keeps the present content. Called between two calls. */
  public S version() {
    return schema.create().apply(versions(schema.parts().size(), null));
  }

  /**
   * Returns what runs a query on the present version, whose tables throw once it has ended. Called
   * between two calls.
   */
  public <T> Supplier<T> query(Function<S, T> query, BooleanSupplier hasEnded) {
    fillIndexes();
    Object[] components = versions(schema.parts().size(), hasEnded);
    S version = schema.create().apply(components);
    return () -> {
      long before = sumOfTokens(components);
      T answer;
      try {
        answer = query.apply(version);
      } finally {
        access.checkIntact();
      }
      if (sumOfTokens(components) != before) {
        throw new UnsupportedOperationException(
            "a query has drawn a token, which others would get too; draw it in a command");
      }
      return answer;
    };
  }

  private static long sumOfTokens(Object[] components) {
    long sum = 0;
    for (Object component : components) {
      sum += component instanceof Tokens tokens ? tokens.last() : 0;
    }
    return sum;
  }

  /** Keeps the present content of all components. Called between two calls. */
  public Snapshot snapshot() {
    return snapshots.capture(versions(owners.length, null));
  }

  private Object[] versions(int count, @Nullable BooleanSupplier hasEnded) {
    access.checkIntact();
    acceptTokens();
    Object[] components = new Object[count];
    synchronized (journal) {
      for (int i = 0; i < count; i++) {
        if (owners[i] instanceof Slot slot) {
          Rows rows = slot.live().fork();
          if (keyRows != null && i >= schema.parts().size()) {
            keyRows.complete(slot, rows);
          }
          components[i] =
              Component.at(
                  hasEnded == null ? rows : new EndingPlace(rows, hasEnded), slot.format().kind());
        } else {
          components[i] = ((TokenSource) owners[i]).version();
        }
      }
    }
    return components;
  }

  /** Replaces the content of all components with that of a snapshot. */
  public void restore(InputStream in) throws IOException {
    long began = System.nanoTime();
    for (Slot slot : slots) { // so that the heap need not hold two states
      slot.restore(null);
    }
    reloadKeys();
    backing.write();
    Object[] restored;
    Rows.REPLACED.set(slots.stream().map(Slot::live).toList());
    try {
      restored = snapshots.restore(in);
    } finally {
      Rows.REPLACED.remove();
    }
    for (int i = 0; i < owners.length; i++) {
      Object component = restored[i];
      if (owners[i] instanceof TokenSource source) {
        source.restore(component == null ? 0 : ((Tokens) component).last());
      } else if (component != null) {
        ((Slot) owners[i]).restore(Rows.of(component));
      }
    }
    backing.write();
    migrations.reload();
    reloadKeys();
    lastRestore = Duration.ofNanos(System.nanoTime() - began);
  }

  private void reloadKeys() {
    if (keyRows != null) {
      keyRows.reload();
    }
  }

  /** Returns the sum of the hashes of all rows (rule TB8). Called between two calls. */
  public long digest() {
    access.checkIntact();
    acceptTokens();
    long sum = loggedKeys().hash();
    for (Slot slot : slots) {
      sum += isCompared(slot) ? slot.live().hash() : 0;
    }
    for (TokenSource source : tokens) {
      sum += source.hash();
    }
    return Math.max(sum, StateMachine.NO_DIGEST + 2); // the two lowest values have other meanings
  }

  /**
   * Returns the keys of the tables and deadlines (rule RL4). Called between two calls. It reads
   * only counters, so a member can still close after a query has failed to read the store.
   */
  public List<TableKeys> keys() {
    List<TableKeys> keys = new ArrayList<>();
    for (Slot slot : slots) {
      if (isCompared(slot) && slot.format().kind() != RowFormat.Kind.CELL) {
        Totals totals = totalsOf(slot);
        keys.add(new TableKeys(slot.part().name(), totals.rows(), totals.keySum()));
      }
    }
    return keys;
  }

  /** Returns what each component adds to the {@link #digest}. It too reads only counters. */
  public List<TableValues> values() {
    acceptTokens();
    List<TableValues> values = new ArrayList<>();
    for (Slot slot : slots) {
      if (isCompared(slot)) {
        values.add(
            new TableValues(slot.part().name(), totalsOf(slot).hash(), slot.live().components()));
      }
    }
    tokens.forEach(it -> values.add(new TableValues(it.name(), it.hash(), null)));
    return values;
  }

  /** Returns whether the table with a stored name is an outbox. */
  public boolean isOutbox(String table) {
    return slots.stream().anyMatch(it -> it.isOutbox() && it.part().name().equals(table));
  }

  /** Of each hidden record, only the first table is the same in every release (rule SV7). */
  private boolean isCompared(Slot slot) {
    return !uncompared.contains(slot);
  }

  /** Returns the timer that fires next, or null if there is none or all are parked. */
  @SuppressWarnings("unchecked") // only deadlines have timers
  public @Nullable Timer nextTimer() {
    Timer next = null;
    for (int i = 0; i < deadlines.size(); i++) { // Each command asks for this.
      Slot slot = deadlines.get(i);
      if (slot.live().size() == 0) {
        continue;
      }
      TimerOrder.Due first;
      synchronized (journal) {
        first = slot.live().firstDue();
      }
      if (first != null && (next == null || first.atMillis() < next.atMillis)) {
        next = new Timer((Deadlines<Object>) slot.view(), first.key(), first.atMillis());
      }
    }
    return next;
  }

  /**
   * Returns the estimated size of all rows and indexes, with the changes of the present call. It
   * leaves out the cursors, so that full tables reject no migration for the sake of those.
   */
  public long heapBytes() {
    long sum = loggedKeys().heapBytes();
    for (Slot slot : sized) { // Each command asks for this.
      Rows rows = slot.live();
      sum += rows.heapBytes();
      for (int i = 0; i < rows.indexes().size(); i++) {
        sum += rows.indexes().get(i).heapBytes();
      }
    }
    return sum;
  }

  /** Returns what is in the heap even if the rows are on disk. Called by any thread. */
  public Size residentSize() {
    Totals keys = loggedKeys();
    return new Size(KeyRows.USED, keys.rows(), 0, keys.heapBytes());
  }

  /** Sets what gives the unused room behind an array of a length, before there is any row. */
  public void followPadding(LongUnaryOperator padding) {
    access.padding = padding;
  }

  /** Returns the room that this process loses to large rows, beyond their {@link #heapBytes}. */
  public long padding() {
    long sum = 0;
    for (Slot slot : sized) {
      sum += slot.live().padding();
    }
    return sum;
  }

  /** Returns the {@link #sizes} under the stored names of the components. */
  public StateStatistics statistics() {
    List<TableSize> tables = new ArrayList<>();
    List<TableSize> indexes = new ArrayList<>();
    for (Slot slot : slots) {
      Rows rows = slot.live();
      Totals totals = totalsOf(slot);
      if (ofMigrations.contains(slot) || (totals.rows() == 0 && hidden.contains(slot))) {
        continue;
      }
      String name = slot.part().name();
      tables.add(TableSize.of(name, totals.rows(), totals.heapBytes()));
      for (IndexRows it : rows.indexes()) {
        indexes.add(
            TableSize.of(
                name + "." + it.function().rule().name(), it.entries().size(), it.heapBytes()));
      }
    }
    return backing.statistics(lastRestore).withTables(tables).withIndexes(indexes);
  }

  /** Returns the sizes of a recent moment, with their padding. Called by any thread. */
  public List<Size> sizes() {
    List<Size> sizes = new ArrayList<>();
    for (Slot slot : slots) {
      Rows rows = slot.live();
      String place = hidden.contains(slot) ? slot.part().name() : slot.part().place();
      Totals totals = totalsOf(slot);
      long bytes = totals.heapBytes() + rows.padding();
      sizes.add(new Size(place, totals.rows(), rows.parkedCount(), bytes));
      rows.indexes()
          .forEach(
              it ->
                  sizes.add(
                      new Size(it.function().toString(), it.entries().size(), 0, it.heapBytes())));
    }
    return sizes;
  }
}
