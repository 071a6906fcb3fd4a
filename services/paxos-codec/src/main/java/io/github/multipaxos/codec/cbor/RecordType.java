package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.failure.LargeStack;
import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.failure.UnknownNameException;
import io.github.multipaxos.node.state.names.RemovedTables;
import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.wrapper.LossyCodec;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A record, stored as a map from the names of its components to their values. Components can
 * therefore be added, removed and reordered.
 */
final class RecordType implements StoredType {

  /** The position of a component that the record had in an earlier release. */
  private static final int REMOVED = -1;

  /**
   * The hidden tables that are empty below level 15. If the names of a state had them, a member
   * with 6a99f207 could refuse to come back, because it cannot read them (rule C7).
   */
  private static final Set<String> UNNAMED = Set.of("paxos:ended", "paxos:newer");

  private final Class<?> type;
  private final MethodHandle constructor;
  private final RecordField[] fields;
  private final Map<String, Integer> positionByName = new HashMap<>();
  private final boolean isImmutable;
  private final @Nullable FlatRecord flat;
  private final String use;
  private final String[] usesWith;
  private final String[] usesWithout;

  /**
   * The removed tables whose rows may be dropped; null unless this is the state with the tables.
   */
  private @Nullable List<String> discarded;

  /**
   * Creates the stored form of a record.
   *
   * @param constructor takes the components, and returns the value
   * @param components the components, with different names
   * @param removed the names of components that are ignored
   */
  RecordType(
      Class<?> type,
      MethodHandle constructor,
      List<RecordField> components,
      Collection<String> removed) {
    this.type = type;
    this.constructor =
        constructor
            .asType(constructor.type().generic())
            .asSpreader(Object[].class, components.size());
    fields = components.toArray(new RecordField[0]);
    // The order of the bytes, so that it does not depend on the order in the class.
    Arrays.sort(
        fields, Comparator.comparing(it -> it.encodedName().bytes(), Arrays::compareUnsigned));
    isImmutable = components.stream().allMatch(it -> it.type().isImmutable());
    boolean isFlat =
        isImmutable
            && fields.length < MajorType.ONE_BYTE
            && components.stream()
                .allMatch(it -> it.optional() == null && RowCodec.isPlain(it.type()));
    flat = isFlat ? new FlatRecord(constructor, fields) : null;
    use = TypeGraph.use(typeName(), "");
    usesWith = new String[fields.length];
    usesWithout = new String[fields.length];
    for (int i = 0; i < fields.length; i++) {
      positionByName.put(fields[i].name(), i);
      usesWith[i] = TypeGraph.use(typeName(), fields[i].name());
      usesWithout[i] = TypeGraph.useWithout(typeName(), fields[i].name());
    }
    removed.forEach(name -> positionByName.put(name, REMOVED));
    if (Kotlin.hasCompiled(type)) { // earlier releases of the library did not see its StoredNames
      for (int i = 0; i < fields.length; i++) {
        if (fields[i].accessor().getDeclaringClass() == type) {
          positionByName.putIfAbsent(fields[i].accessor().getName(), i);
        }
      }
    }
  }

  /**
   * Returns the form of a state with tables and further ones. Its values are arrays of them all.
   */
  RecordType asArrayWith(List<RecordField> further) {
    List<RecordField> all = new ArrayList<>();
    Stream.concat(components().stream(), further.stream())
        .forEach(it -> all.add(it.inArrayAt(all.size())));
    List<String> removed =
        positionByName.keySet().stream()
            .filter(it -> Objects.equals(positionByName.get(it), REMOVED))
            .toList();
    RecordType state =
        new RecordType(
            type,
            MethodHandles.identity(Object[].class).asCollector(Object[].class, all.size()),
            all,
            removed);
    RemovedComponents declared = type.getAnnotation(RemovedComponents.class);
    state.discarded = declared == null ? List.of() : List.of(declared.discard());
    return state;
  }

  /** Returns the components in the order of their declaration. */
  List<RecordField> components() {
    return Arrays.stream(fields).sorted(Comparator.comparingInt(RecordField::index)).toList();
  }

  @Override
  public Object capture(Object value, ValuePath path) {
    Object[] values = new Object[fields.length];
    path.enter();
    path.use(use);
    for (int i = 0; i < fields.length; i++) {
      String outer = path.usePart(usesWith[i]);
      values[i] = fields[i].capture(storedIn(value, fields[i], path), path);
      path.usePart(outer);
      path.use(values[i] == null ? usesWithout[i] : usesWith[i]);
    }
    path.leave();
    return values;
  }

  @Override
  public void write(Object captured, CborWriter out) {
    Object[] values = (Object[]) captured;
    int count = 0;
    for (int i = 0; i < fields.length; i++) {
      count += fields[i].isWritten(values[i], out.path()) ? 1 : 0;
    }
    out.startMap(count);
    for (int i = 0; i < fields.length; i++) {
      if (fields[i].isWritten(values[i], out.path())) {
        fields[i].write(values[i], out);
      }
    }
    out.end();
  }

  @Override
  public void encode(Object value, CborWriter out) {
    if (fields.length >= MajorType.ONE_BYTE) {
      StoredType.super.encode(value, out);
    } else if (flat == null || !flat.write(value, out)) {
      int start = out.startSmallMap();
      for (RecordField field : fields) {
        if (field.encode(storedIn(value, field, out.path()), out)) {
          out.countEntry(start);
        }
      }
      out.end();
    }
  }

  /** Returns what an accessor returns, and tells the path if that loses the field. */
  private @Nullable Object storedIn(Object record, RecordField field, ValuePath path) {
    Object shown = field.valueIn(record, path);
    if (path.checksAccessors() && isMasked(record, field, shown)) {
      path.onMasked(field.place());
    }
    return shown;
  }

  /** An accessor that only undoes what the constructor has done loses nothing. */
  private boolean isMasked(Object record, RecordField field, @Nullable Object shown) {
    if (!field.differsFromField(record, shown)) {
      return false;
    }
    try {
      @Nullable Object[] values = new Object[fields.length];
      for (RecordField each : fields) {
        values[each.index()] = each.valueIn(record, null);
      }
      Object restored = create(values, new ValuePath("examine", type).forState());
      return field.differsFromField(record, field.fieldIn(restored));
    } catch (IllegalArgumentException e) {
      Overflows.passOn(e);
      return true;
    }
  }

  @Override
  public Object read(CborReader in) {
    Object usual = flat == null ? null : flat.read(in);
    return usual != null ? usual : readAny(in);
  }

  private Object readAny(CborReader in) {
    Object[] values = new Object[fields.length];
    int left = in.startMap();
    int found = 0;
    // Usually the names are known and in this order, and then no text has to be decoded.
    for (RecordField field : fields) {
      if (left > 0 && in.skipIf(field.encodedName())) {
        Object value = field.read(in);
        values[field.index()] = value;
        found += RecordField.isNull(value) ? 0 : 1;
        left--;
      }
    }
    for (; left > 0; left--) {
      readByName(in, values);
    }
    in.end();
    if (found < fields.length) {
      addMissing(values, in.path());
    }
    return create(values, in.path());
  }

  /** Also notes a component that the constructor, or a converter below it, may have changed. */
  @Override
  public Object readBack(Object captured, ValuePath path) {
    Object[] stored = (Object[]) captured;
    Object[] values = new Object[fields.length];
    for (int i = 0; i < fields.length; i++) {
      if (stored[i] != null) {
        values[fields[i].index()] = fields[i].readBack(stored[i], path);
      }
    }
    addMissing(values, path);
    Object value = create(values, path);
    for (int i = 0; i < fields.length; i++) {
      if (!Objects.deepEquals(stored[i], fields[i].captureIn(value, path))) {
        path.onChange(fields[i].place());
      }
    }
    return value;
  }

  @Override
  public Object adopt(Object value, @Nullable Object previous) {
    if (isImmutable) {
      return value;
    }
    @Nullable Object[] values = new Object[fields.length];
    boolean isSame = true;
    for (RecordField field : fields) {
      Object part = field.valueIn(value, null);
      Object before = previous == null ? null : field.valueIn(previous, null);
      boolean isNew = part != null && field.optional() == null && !Copies.isSame(part, before);
      values[field.index()] = part != null && isNew ? field.type().adopt(part, before) : part;
      isSame &= Copies.isSame(values[field.index()], part);
    }
    if (isSame) {
      return value;
    }
    @Nullable Object[] arguments = values.clone();
    for (RecordField field : fields) {
      if (field.type().isImmutable()
          && isMasked(value, field, values[field.index()])
          && !LossyCodec.isOn()) {
        arguments[field.index()] = field.fieldIn(value);
      }
    }
    Object adopted = create(arguments, new ValuePath("copy", type).forState());
    return hasExactly(adopted, values) ? adopted : value;
  }

  /** Returns null, or what {@link FlatRecord#copyOf} does for a record of texts and numbers. */
  @Nullable Object flatCopyOf(Object value) {
    return flat == null ? null : flat.copyOf(value);
  }

  /** Returns whether the constructor has neither copied nor altered a component. */
  private boolean hasExactly(Object record, @Nullable Object[] values) {
    for (RecordField field : fields) {
      Object given = values[field.index()];
      Object kept = field.valueIn(record, null);
      if (field.type().isImmutable() ? !Objects.equals(kept, given) : !Copies.isSame(kept, given)) {
        return false;
      }
    }
    return true;
  }

  private void readByName(CborReader in, Object[] values) {
    String name = in.readText();
    int position = positionOf(name, in);
    if (position == REMOVED) {
      int entries = in.skipCounting();
      if (discarded != null && positionByName.containsKey(name) && !discarded.contains(name)) {
        in.path().onRemovedTable(name, entries); // rule RL3
      }
      return;
    }
    RecordField field = fields[position];
    if (values[field.index()] != null) {
      throw in.path().error(field.place() + " is there twice; the bytes are damaged");
    }
    values[field.index()] = field.read(in);
  }

  /** Returns the position of a field in {@link #fields}, or {@link #REMOVED}. */
  private int positionOf(String name, CborReader in) {
    Integer position = positionByName.get(name);
    if (position == null && in.path().drops(TypeGraph.use(typeName(), name))) {
      return REMOVED;
    } else if (position == null) {
      throw in.path()
          .error(
              typeName()
                  + " has no component '"
                  + name
                  + "'; if a newer release added it, upgrade this node; if it was renamed, put"
                  + " @StoredName with this name on the new component; if it was removed, add it to"
                  + " @RemovedComponents",
              new UnknownNameException(name));
    }
    return position;
  }

  private void addMissing(Object[] values, ValuePath path) {
    for (RecordField field : fields) {
      if (values[field.index()] == null) {
        if (!field.isOptional()) {
          path.onMissing(TypeGraph.useWithout(typeName(), field.name()));
          throw path.error(
              "the stored value has no "
                  + field.place()
                  + "; if this node was rolled back, run the newer release; if the component is new, add @DefaultValue or declare it as Optional");
        }
        values[field.index()] = field.missing();
      } else if (RecordField.isNull(values[field.index()])) {
        values[field.index()] = null;
      }
    }
  }

  private String typeName() {
    return type.getSimpleName();
  }

  private Object construct(@Nullable Object[] values) throws Throwable {
    try {
      return (Object) constructor.invokeExact(values);
    } catch (StackOverflowError e) {
      Overflows.passOn(e);
      return LargeStack.repeat(() -> (Object) constructor.invokeExact(values), e);
    }
  }

  Object create(@Nullable Object[] values, ValuePath path) {
    try {
      return construct(values);
    } catch (Throwable e) {
      path.rethrowIfFatal(e);
      throw path.error(
          "the constructor of "
              + typeName()
              + " rejects the stored values: "
              + e
              + "; it must accept everything that it ever accepted",
          e);
    }
  }

  @Override
  public String describe(TypeNames names) {
    return names.declare(
        this,
        "record",
        typeName(),
        label -> {
          for (RecordField field : fields) {
            if (UNNAMED.contains(field.name())) {
              continue;
            }
            String own = field.accessor().getName();
            int at = positionByName.getOrDefault(own, REMOVED);
            boolean hasAlias =
                !own.equals(field.name()) && at != REMOVED && fields[at].index() == field.index();
            String kind = field.isOptional() || hasAlias ? "optional" : "required";
            names.add(kind, label, field.describe(names), field.name());
            if (hasAlias) {
              names.add("optional", label, field.describe(names), own);
              String fact = TypeGraph.ALIAS + (field.isOptional() ? "optional" : "required");
              names.add(fact, label, own, field.name());
            }
            if (!field.meaning().isEmpty()) {
              names.add(TypeGraph.MEANING, label, field.meaning(), field.name());
            }
            names.addForm(label, field);
            names.addPresentName(label, field.presentName(), field.name());
            if (field.whenMissing() != null) {
              names.addNullable(label, field.element(), field.name());
            } else if (field.isOptional()) {
              names.add("omitted", label, field.describe(names), field.name());
            }
          }
          if (discarded != null) {
            discarded.forEach(it -> names.add(RemovedTables.DISCARD, it));
          }
          positionByName.forEach(
              (name, position) -> {
                if (position == REMOVED) {
                  names.add("optional", label, TypeNames.ANY, name);
                  names.onRemoved(name);
                }
              });
        });
  }

  @Override
  public boolean visitParts(Object value, Parts parts) {
    for (RecordField field : fields) {
      if (!parts.visit(field, field.type(), field.contentIn(value))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean isImmutable() {
    return isImmutable;
  }

  @Override
  public JsonShape json(JsonShapes shapes) {
    return JsonRecord.of(this, type, shapes);
  }
}
