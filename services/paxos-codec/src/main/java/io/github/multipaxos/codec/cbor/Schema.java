package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.IndexRule;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.StoredRows;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The record that is the state of a {@code TableMachine}. Thread-safe.
 *
 * @param type compares and copies a state whose components are read-only versions
 * @param parts the components, in the order of the record's constructor
 * @param create calls that constructor
 * @param keys returns the order of a class, or throws with the given place if it cannot be a key
 * @param hidden the components that the library keeps beside those of the application, for each
 *     hidden record
 * @param snapshots stores the versions of the parts, followed by those of the hidden ones
 * @param names adds indexes and migrations to the names of these snapshots
 */
public record Schema<S>(
    CborState<S> type,
    List<Part> parts,
    Function<Object[], S> create,
    BiFunction<Class<?>, String, Keys> keys,
    List<List<Part>> hidden,
    CborState<Object[]> snapshots,
    FurtherNames names) {

  /** Adds what the constructor declares to the names of the state (rules RL1 and RL10). */
  public interface FurtherNames {
    /** Returns snapshots like the given ones, whose names also describe an index of a table. */
    CborState<Object[]> add(CborState<Object[]> snapshots, String table, IndexRule index);

    /** Returns snapshots like the given ones, whose names have further facts. */
    CborState<Object[]> add(CborState<Object[]> snapshots, Set<String> facts);
  }

  /**
   * A component of the state.
   *
   * @param name its stored name
   * @param place the record and the component, for messages
   * @param empty its rows in a new cluster; null for {@code Tokens}
   * @param getter returns it from a state. Null is possible only in the backup of a RecordMachine
   * @param isSecret whether it is {@code Masked} as a whole
   */
  public record Part(
      String name,
      String place,
      @Nullable StoredRows empty,
      Function<Object, @Nullable Object> getter,
      boolean isSecret) {

    /** Returns what the log and the status may show of one of its keys. */
    public Object shown(Object key) {
      return isSecret ? "***" : key;
    }
  }
}
