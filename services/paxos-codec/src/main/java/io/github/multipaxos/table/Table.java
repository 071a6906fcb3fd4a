package io.github.multipaxos.table;

import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.index.Indexed;
import java.util.NavigableMap;

/**
 * A sorted map without nulls, as a component of the state of a {@code TableMachine}.
 *
 * <p><b>Keys</b> are strings, {@code int}s, {@code long}s, booleans, {@code UUID}s, {@code
 * Instant}s, {@code LocalDate}s, {@code LocalDateTime}s, {@code YearMonth}s, {@code BigDecimal}s or
 * enums, in their natural order, or records of keys, which are compared by their components as they
 * are declared. A decimal in a key loses its trailing zeros.
 *
 * <p><b>Values</b> are kept as bytes. Every method that returns a value returns a decoded copy,
 * whose lists, sets and maps are read-only. To change a row, put it again. {@code put} throws an
 * {@link IllegalArgumentException} for a value that a restart could not bring back, such as one
 * with an undeclared null.
 *
 * <p><b>Views</b>, the {@code remove} of an iterator and the {@code setValue} of its entries change
 * the table. A range of a range has the keys that are in both. An iterator shows the table as it
 * was when the iterator was created, so a loop may change the table.
 *
 * <p>A table or a view that leaves the state machine, in a result, an event or the answer of a
 * read, is a read-only version of that moment. It costs no copy, and any thread may use it. An
 * event, and an answer to a client, is also encoded.
 *
 * <h2>Decimals in keys</h2>
 *
 * <p>A decimal may have 1,000 digits, so check one that a caller sends. The key 100.0 comes back as
 * 1E+2. To keep the scale of a decimal in a record, call {@code setScale} in its constructor. A
 * constructor that rejects other scales is much slower, and works only with one scale of up to 18
 * for all its decimals.
 *
 * <h2>Values that put rejects</h2>
 *
 * <p>A value can use the same types as a command, but cannot itself be an {@code Optional}. A
 * collection in a value must be declared as {@code List}, {@code Set}, {@code Map}, {@code
 * SortedSet}, {@code SortedMap} or their navigable forms. Arrays in a decoded value can be
 * modified. {@code put} rejects a value with any of these:
 *
 * <ul>
 *   <li>an undeclared null, or invalid text
 *   <li>more than 97 levels of nesting
 *   <li>a {@code SortedSet} or {@code SortedMap} with a comparator of your own
 *   <li>a record whose constructor would not accept its stored components unchanged
 *   <li>an accessor that masks its field, also in a key; a defensive copy is allowed
 * </ul>
 *
 * <h2>The order of a set or map</h2>
 *
 * <p>A set or map in a row keeps the order that its class defines, such as that of a {@code
 * LinkedHashSet}, a {@code TreeMap} or an {@code EnumSet}. A hash collection, including {@code
 * Set.of}, gets an order that is the same on all replicas.
 *
 * <p>A {@code LinkedHashSet} that you fill from a hash collection may have another order on each
 * replica. Replicas do not compare that order, so a command must not depend on it.
 *
 * <h2>Tables on disk</h2>
 *
 * <p>With {@code tables.store=disk}, these things differ. A command that depends on {@code ==} or
 * on side effects of a stream makes the members differ, which stops the minority.
 *
 * <ul>
 *   <li>A version of a table can end, and then throws an {@link IllegalStateException}. That can
 *       happen after ten minutes without a read, a minute after an erasure has begun, and when its
 *       replica closes. A table in the result of {@code propose} or of an embedded client is a
 *       version too. Until a version ends, it keeps its old rows on the disk. Nothing needs a
 *       {@code close()}.
 *   <li>{@code size()} of a range reads the whole range, and so does a command that returns the
 *       range. {@code size()} of a whole table, {@code isEmpty()}, {@code firstEntry()} and a
 *       stream with a {@code limit} are fast.
 *   <li>{@code clear()} of a range must fit the heap, but that of a whole table needs no room.
 *   <li>Keys are copies, so compare them with {@code equals}, and never with {@code ==}.
 *   <li>{@code count()} runs the side effects of a range's stream, such as those of {@code peek}.
 *       In the heap, Java may skip them.
 *   <li>The function of an index also runs when the index is read, on the thread that reads.
 *   <li>A row that is in no cache costs a read from the disk, and commands run one at a time.
 *   <li>Each idempotency key still takes 16 bytes of heap until it expires.
 * </ul>
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public interface Table<K, V> extends NavigableMap<K, V> {

  /**
   * Returns the view of the keys that begin with a prefix. It takes the place of a nested
   * collection: with the keys {@code record Entry(String account, long number)}, {@code
   * startingWith("ann")} has the entries of exactly that account.
   *
   * @param prefix the first components of a key that is a record, or the beginning of a key that is
   *     a string
   * @throws IllegalArgumentException if the keys cannot begin in this way
   */
  Table<K, V> startingWith(Object... prefix);

  /**
   * Returns a read-only view of the rows that have a value in an index. Call it on a whole table,
   * or on a version of one.
   *
   * @param prefix the indexed value, which must match exactly, also if it is a string; or the first
   *     components of one that is a record; or nothing, for all rows of the index
   * @throws IllegalArgumentException if the state machine has not declared the index for this
   *     table, or if its values cannot begin in this way
   * @throws IllegalStateException from each read of the view, while a row is {@link #unindexed}
   * @throws UnsupportedOperationException if this is a range or another view
   */
  default <I> Table<Indexed<I, K>, V> by(Index<? super V, I> index, Object... prefix) {
    throw withoutIndexes();
  }

  /**
   * Returns a view like {@link #by}, of the rows whose indexed value is at least {@code from} and
   * below {@code to}.
   *
   * @throws IllegalArgumentException if {@code from} comes after {@code to}
   */
  default <I> Table<Indexed<I, K>, V> between(Index<? super V, I> index, I from, I to) {
    throw withoutIndexes();
  }

  /**
   * Returns a view like {@link #by}, of the rows that an index lacks because its function has
   * thrown.
   */
  default Table<K, V> unindexed(Index<? super V, ?> index) {
    throw withoutIndexes();
  }

  /**
   * Returns whether a key is in the new form of the migration that the state machine has declared
   * for this table and a command version. A command must write the new form exactly where this is
   * true.
   *
   * <p>It is false for every key until the migration begins. From then on it is true for the keys
   * that the migration has passed, and for those beyond the last key that the table had at that
   * moment, whether or not they have a row. It never becomes false again. A high key thus says
   * nothing about the end of the migration; see {@link #hasMigratedAll}.
   *
   * @throws IllegalArgumentException if no such migration is declared, or this is a view of an
   *     index
   */
  default boolean hasMigrated(int version, K key) {
    throw new UnsupportedOperationException("only a table of the state has migrations");
  }

  /**
   * Returns whether {@link #hasMigrated} is true for every key. Ask this before you rely on what a
   * migration collects from all rows, such as a count. A range answers for its whole table.
   *
   * @throws IllegalArgumentException if no such migration is declared, or this is a view of an
   *     index
   */
  default boolean hasMigratedAll(int version) {
    throw new UnsupportedOperationException("only a table of the state has migrations");
  }

  private static UnsupportedOperationException withoutIndexes() {
    return new UnsupportedOperationException(
        "only a whole table of the state has indexes; use one index first, and then take a range of its rows or filter them. To search by two values, index a record of both");
  }

  @Override
  Table<K, V> descendingMap();

  @Override
  Table<K, V> subMap(K fromKey, boolean fromInclusive, K toKey, boolean toInclusive);

  @Override
  Table<K, V> subMap(K fromKey, K toKey);

  @Override
  Table<K, V> headMap(K toKey, boolean inclusive);

  @Override
  Table<K, V> headMap(K toKey);

  @Override
  Table<K, V> tailMap(K fromKey, boolean inclusive);

  @Override
  Table<K, V> tailMap(K fromKey);
}
