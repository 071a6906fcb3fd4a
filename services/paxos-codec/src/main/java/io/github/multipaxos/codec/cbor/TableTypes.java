package io.github.multipaxos.codec.cbor;

import static io.github.multipaxos.codec.cbor.TypeResolver.rejected;

import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.RowFormat.Kind;
import io.github.multipaxos.table.format.StoredRows;
import io.github.multipaxos.wrapper.LossyCodec;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds out how the state of a {@code TableMachine} is stored, and enforces rules TB1 to TB3. */
final class TableTypes {

  private static final Map<Class<?>, Kind> KINDS =
      Map.of(Table.class, Kind.TABLE, Cell.class, Kind.CELL, Deadlines.class, Kind.DEADLINES);

  private static final Set<Class<?>> SCALAR_KEYS =
      Set.of(
          String.class,
          Integer.class,
          Long.class,
          Boolean.class,
          UUID.class,
          Instant.class,
          LocalDate.class,
          LocalDateTime.class,
          YearMonth.class,
          BigDecimal.class);

  private static final Set<Class<?>> READ_ONLY =
      Set.of(
          List.class,
          Set.class,
          SortedSet.class,
          NavigableSet.class,
          Map.class,
          SortedMap.class,
          NavigableMap.class);

  static {
    // Their first use may come on a full stack, where a class could fail for good (rule BD2).
    try {
      for (Class<?> late :
          List.of(Overflows.class, Wtf8.class, KeyOrder.class, Views.class, LossyCodec.class)) {
        MethodHandles.lookup().ensureInitialized(late);
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("these classes are accessible", e);
    }
  }

  private final Class<?> state;
  private final Function<RowFormat, StoredRows> empty;

  /** Whether the state itself is being resolved, so that it can only be met again in a row. */
  private boolean isBegun;

  TableTypes(Class<?> state, Function<RowFormat, StoredRows> empty) {
    this.state = state;
    this.empty = empty;
  }

  /** Notes that the state has been resolved. From now on, it is only looked up. */
  void onResolved() {
    isBegun = false;
  }

  /** Refuses a table, a cell or deadlines in any other place than the state's own record. */
  static void refuseMisplaced(Class<?> type, String place) {
    if (KINDS.containsKey(type)) {
      throw rejected(
          place,
          "a "
              + type.getSimpleName()
              + " must itself be a component of the state of a TableMachine. In a result or an"
              + " event, declare a Map or an Optional. In place of a table within a table, use one"
              + " whose key is a record, with startingWith");
    }
  }

  boolean isState(Class<?> type) {
    return type == state;
  }

  /** Refuses a type in a value whose decoded copy could be changed without changing the row. */
  void refuseInValue(Class<?> type, String place) {
    boolean isCollection =
        Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
    if (isCollection && !READ_ONLY.contains(type)) {
      throw rejected(
          place,
          "a row is read as a copy, so a change of its "
              + type.getSimpleName()
              + " would be lost; declare a List, a Set, a Map, a SortedSet or a SortedMap,"
              + " which are read-only, or make it a"
              + " Table of its own");
    } else if (type == Timers.class || type == Tokens.class) {
      throw rejected(
          place,
          "a row is read as a copy, so a change of it would be lost; give the state itself a"
              + " component of the type "
              + (type == Tokens.class ? "Tokens" : "Deadlines"));
    } else if (type == state && isBegun) {
      throw rejected(place, "a row cannot contain the state; declare another record for it");
    }
    isBegun |= type == state;
  }

  /** Returns the stored form of a component of the state. */
  StoredType component(
      Declared declared, String name, String place, boolean isSecret, TypeResolver resolver) {
    Kind kind = KINDS.get(declared.raw());
    List<Declared> arguments = declared.arguments();
    if (declared.raw() == Tokens.class) {
      return new TokensType();
    } else if (kind == null) {
      throw rejected(
          place,
          "the state of a TableMachine has only Tables, Cells, Deadlines and Tokens; declare it as "
              + replacement(declared.raw()));
    } else if (arguments.isEmpty()) {
      throw rejected(place, "it has no type arguments; add them, as in Table<String, Long>");
    }
    Declared key = kind == Kind.CELL ? Declared.of(Boolean.class) : arguments.get(0);
    Keys keys = keys(key, place, resolver, List.of(), /* isIndexed= */ false);
    if (Secrets.areIn(resolver.resolve(key, place))) {
      throw rejected(
          place,
          "its key "
              + key.raw().getSimpleName()
              + " has a @Masked component, but keys are shown, and their order reveals them;"
              + " keep the secret in the value, and use an id or a hash of it as the key. To hide"
              + " the whole table, move @Masked to "
              + place);
    }
    Declared value =
        kind == Kind.DEADLINES ? Declared.of(Long.class) : arguments.get(arguments.size() - 1);
    if (OptionalKind.of(value.raw()) != null) {
      throw rejected(
          place, "a missing value is a missing row, or an empty cell; leave out the Optional");
    }
    return new RowsType(
        new RowCodec(
            kind,
            name,
            state,
            place,
            keys,
            resolver.resolve(key, place),
            resolver.resolve(value, place)),
        empty,
        isSecret);
  }

  private static String replacement(Class<?> type) {
    if (Map.class.isAssignableFrom(type)) {
      return "a Table";
    } else if (Set.class.isAssignableFrom(type)) {
      return "a Table whose values are Booleans, or as a Cell if it stays small";
    } else if (Collection.class.isAssignableFrom(type)) {
      return "a Table whose keys come from Tokens, or as a Cell if it stays small";
    }
    return type == Timers.class ? "Deadlines" : "a Cell";
  }

  /**
   * Returns the order of a key.
   *
   * @param outer the records of which this key is a component
   * @param isIndexed whether it is the value of an index, whose components may be null
   */
  static Keys keys(
      Declared key, String place, TypeResolver resolver, List<Class<?>> outer, boolean isIndexed) {
    Class<?> type = MethodType.methodType(key.raw()).wrap().returnType();
    if (SCALAR_KEYS.contains(type) || type.isEnum()) {
      return new Keys(type);
    }
    RecordType record =
        type.isRecord() && !outer.contains(type) ? recordOf(key, place, resolver) : null;
    if (record == null) {
      throw rejected(
          place,
          type.getSimpleName()
              + " cannot be a key, or a part of one; use a String, an int, a long, a boolean, a"
              + " UUID, an Instant, a LocalDate, a LocalDateTime, a YearMonth, a BigDecimal, an enum,"
              + " or a record of these without a converter");
    }
    if (type.isAnnotationPresent(RemovedComponents.class)) {
      throw rejected(
          place,
          "a key cannot lose a component, because two rows could become one; keep the components of "
              + type.getSimpleName()
              + ", or move the rows to a new table with declareMigration(…) (docs/use/migrations.md)");
    }
    List<Class<?>> within = new ArrayList<>(outer);
    within.add(type);
    List<Keys.Part> parts = new ArrayList<>();
    for (RecordField field : record.components()) {
      if (field.element().isDeclared() && !isIndexed) {
        throw rejected(
            field.place(),
            "a part of a key cannot be null; use a value such as \"\" or 0 for none");
      }
      Declared part = Declared.of(field.accessor().getGenericReturnType(), null, key.variables());
      Keys order = keys(part, field.place(), resolver, within, isIndexed);
      parts.add(new Keys.Part(it -> partOf(field, it), order, it -> field.valueIn(it, null)));
    }
    return new Keys(
        type, parts, values -> record.create(values, new ValuePath("use a key of", type)));
  }

  private static @Nullable RecordType recordOf(Declared key, String place, TypeResolver resolver) {
    return resolver.resolve(key, place) instanceof RecordType record ? record : null;
  }

  private static Object partOf(RecordField field, Object key) {
    Object part = field.valueIn(key, null);
    if (part == null) {
      throw new NullPointerException(field.place() + " is null; a key has no nulls");
    }
    return part;
  }
}
