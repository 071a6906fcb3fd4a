package io.github.multipaxos.codec.cbor;

import static io.github.multipaxos.codec.cbor.TypeResolver.rejected;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.table.format.IndexRule;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.PlainType;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.StoredRows;
import java.lang.reflect.Constructor;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Examines states for paxos-replica. */
public final class StateExaminer {

  private StateExaminer() {}

  /**
   * Returns the plain JSON of a type. Examines all classes that belong to it, so keep the result.
   *
   * @throws IllegalArgumentException if the codec does not support the type
   */
  public static PlainType plainTypeOf(Type type, Converter<?>... converters) {
    return JsonType.of(type, converters);
  }

  /**
   * Returns a codec for commands and queries that keeps the order of their plain sets and maps.
   *
   * @throws IllegalArgumentException if the codec does not support the type
   */
  public static <C> Codec<C> requestsOf(Type type, Converter<?>... converters) {
    return CborValues.inOrder(ValuePath.Order.MARKED, type, converters);
  }

  /** Returns an encoded request without that order, so that equal ones have equal bytes. */
  public static byte[] withoutOrder(byte[] request) {
    return OrderMarks.sorted(request);
  }

  /** Returns the path of an array or the like that an earlier part of a state has too. */
  public static <S> Optional<String> sharedArrayIn(CborState<S> type, S state) {
    return StateWalk.sharedArray(type.stored(), state).map(path -> type.name() + path);
  }

  /**
   * Examines the type of a state.
   *
   * @param hidden the records with the components that the library adds
   * @param empty creates the empty rows of a component, and thereby chooses the store
   * @throws IllegalArgumentException if it breaks one of the rules TB1 to TB3
   */
  @SuppressWarnings("unchecked") // the caller knows that S is this type
  public static <S> Schema<S> schemaOf(
      Type type,
      List<Class<?>> hidden,
      Function<RowFormat, StoredRows> empty,
      Converter<?>... converters) {
    Class<?> raw = Declared.erased(type);
    if (!raw.isRecord()
        || Arrays.stream(converters).anyMatch(it -> Conversion.from(it).type() == raw)) {
      throw rejected(
          raw.getSimpleName(),
          "the state of a TableMachine is a record without a converter; declare one such as record"
              + " State(Table<String, Long> balances) {}");
    }
    TableTypes rules = new TableTypes(raw, empty);
    TypeResolver resolver = TypeResolver.ofTables(rules, converters);
    StoredType stored = resolver.root(type);
    rules.onResolved();
    RecordType record = (RecordType) resolver.resolve(Declared.of(type), raw.getSimpleName());
    List<RecordField> fields = record.components();
    List<List<RecordField>> further = hidden.stream().map(it -> componentsOf(it, empty)).toList();
    StoredType whole =
        new VariantType(
            (VariantType) stored,
            record.asArrayWith(further.stream().flatMap(List::stream).toList()));
    Map<Class<?>, Keys> indexed = new ConcurrentHashMap<>();
    Constructor<?> constructor = TypeResolver.constructor(raw);
    return new Schema<>(
        CborState.ofTables(raw, stored, converters),
        fields.stream().map(StateExaminer::partFor).toList(),
        components -> (S) create(constructor, fields, components),
        (key, place) ->
            indexed.computeIfAbsent(
                key,
                any ->
                    TableTypes.keys(
                        Declared.of(key),
                        place,
                        TypeResolver.ofTables(new TableTypes(raw, empty), converters),
                        List.of(),
                        /* isIndexed= */ true)),
        further.stream().map(it -> it.stream().map(StateExaminer::partFor).toList()).toList(),
        CborState.ofTables(raw, whole, converters),
        new Schema.FurtherNames() {
          @Override
          public CborState<Object[]> add(
              CborState<Object[]> snapshots, String table, IndexRule index) {
            TypeResolver own = TypeResolver.ofTables(new TableTypes(raw, empty), converters);
            Keys order =
                TableTypes.keys(
                    Declared.of(index.type()), index.name(), own, List.of(), /* isIndexed= */ true);
            StoredType value = own.resolve(index.type(), index.name());
            return add(snapshots, TypeNames.ofIndex(table, index.name(), value, order));
          }

          @Override
          public CborState<Object[]> add(CborState<Object[]> snapshots, Set<String> facts) {
            return new CborState<>(snapshots, facts);
          }
        });
  }

  private static List<RecordField> componentsOf(
      Class<?> hidden, Function<RowFormat, StoredRows> empty) {
    TypeResolver resolver =
        TypeResolver.ofTables(new TableTypes(hidden, empty), new Converter<?>[0]);
    return ((RecordType) resolver.resolve(hidden, hidden.getSimpleName())).components();
  }

  private static Schema.Part partFor(RecordField field) {
    StoredRows rows = field.type() instanceof RowsType type ? type.emptyRows() : null;
    return new Schema.Part(
        field.name(), field.place(), rows, it -> field.valueIn(it, null), field.isSecret());
  }

  private static Object create(
      Constructor<?> constructor, List<RecordField> fields, Object[] components) {
    String name = constructor.getDeclaringClass().getSimpleName();
    String wayOut = "; the library creates its components, so leave them as they are";
    Object created;
    try {
      created = constructor.newInstance(components);
    } catch (ReflectiveOperationException e) {
      throw rejected(name, "its constructor throws " + e.getCause() + wayOut);
    }
    for (RecordField field : fields) {
      if (!Copies.isSame(field.valueIn(created, null), components[field.index()])) {
        throw rejected(field.place(), "its constructor or its accessor replaces it" + wayOut);
      }
    }
    return created;
  }
}
