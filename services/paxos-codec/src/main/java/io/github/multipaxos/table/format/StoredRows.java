package io.github.multipaxos.table.format;

import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the codec needs of the rows of a component, to write a snapshot and to read one. */
public interface StoredRows {

  /** A table, a cell or some deadlines that the library has created. */
  interface Holder {

    /** Returns the present rows, which later changes do not affect. */
    StoredRows storedRows();
  }

  /** Collects the rows of a snapshot. */
  interface Loader {

    /** Adds a row. The rows of a RecordMachine come in any order. */
    void add(Object key, byte[] value);

    /**
     * Returns the added rows.
     *
     * @param twice returns the exception for a key that two rows have
     */
    StoredRows build(Function<Object, RuntimeException> twice);
  }

  /** The key of the only row of a cell. */
  Object CELL_KEY = true;

  int size();

  /** Returns the bytes of a key's value, or null if it has no row. */
  byte @Nullable [] bytesOf(Object key);

  /** Passes the bytes of each key and of its value, in the order of the keys. */
  void forEach(BiConsumer<byte[], byte[]> row);

  /** Returns these rows as a read-only table, cell or deadlines. */
  Object asComponent();

  /** Returns these rows as a read-only table, whatever their kind. */
  Object asTable();

  /** Begins new rows of the same component. */
  Loader loader();
}
