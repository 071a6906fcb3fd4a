package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.Masked;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.failure.UnstorableTypeException;
import io.github.multipaxos.failure.UnstorableTypeException.Remedy;
import io.github.multipaxos.watch.Feed;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out how the values of a class are stored, and rejects classes that the codec does not
 * support. Used once, when a codec is created.
 */
final class TypeResolver {

  private static final String NO_VARIANT =
      "it is not a record, an enum or a sealed interface of these; ";

  /** Only a type whose arguments grow with each level of itself reaches this. */
  private static final int MAX_ARGUMENT_DEPTH = 12;

  private final Map<Class<?>, Conversion<?>> converters = new HashMap<>();
  private final Map<Declared, StoredType> resolved = new HashMap<>();
  private final Set<Declared> unfinished = new HashSet<>();
  private final boolean isReadOnly;

  /** The further rules for the state of a TableMachine; null for any other type. */
  private final @Nullable TableTypes tables;

  /** A class that contains itself. It is looked up at the first use, when it is finished. */
  private final class RecursiveType implements StoredType {

    private final Declared type;

    RecursiveType(Declared type) {
      this.type = type;
    }

    private StoredType target() {
      return resolved.get(type);
    }

    @Override
    public Object capture(Object value, ValuePath path) {
      return target().capture(value, path);
    }

    @Override
    public void write(Object value, CborWriter out) {
      target().write(value, out);
    }

    @Override
    public Object read(CborReader in) {
      return target().read(in);
    }

    @Override
    public boolean visitParts(Object value, Parts parts) {
      return parts.visit(null, target(), value);
    }

    @Override
    public String describe(TypeNames names) {
      return target().describe(names);
    }

    @Override
    public JsonShape json(JsonShapes shapes) {
      return shapes.of(target());
    }
  }

  private TypeResolver(boolean isReadOnly, @Nullable TableTypes tables, Converter<?>[] given) {
    this.isReadOnly = isReadOnly;
    this.tables = tables;
    for (Converter<?> each : given) {
      Conversion<?> converter = Conversion.from(each);
      if (converters.put(converter.type(), converter) != null) {
        throw rejected(converter.type().getName(), "it has two converters; pass only one");
      }
    }
    converters.values().forEach(this::requireNoCycle);
  }

  /** Returns the stored form of a command, whose List, Set and Map are read as unmodifiable. */
  static StoredType command(Type type, Converter<?>[] converters) {
    return ofCommands(converters).root(type);
  }

  /** Returns the stored form of a state, whose collections are read as mutable. */
  static StoredType state(Type type, Converter<?>[] converters) {
    return new TypeResolver(/* isReadOnly= */ false, null, converters).root(type);
  }

  /** Returns a resolver for a state of tables, whose rows are read like commands. */
  static TypeResolver ofTables(TableTypes tables, Converter<?>[] converters) {
    return new TypeResolver(/* isReadOnly= */ true, tables, converters);
  }

  /** Returns a resolver for commands and results. */
  static TypeResolver ofCommands(Converter<?>[] converters) {
    return new TypeResolver(/* isReadOnly= */ true, null, converters);
  }

  /** Returns the records, enums and sealed interfaces that were found so far. */
  Map<Declared, StoredType> resolved() {
    return resolved;
  }

  /** Returns whether a List, Set or Map is read as unmodifiable. */
  boolean isReadOnly() {
    return isReadOnly;
  }

  /** Returns how a sorted set or map is stored. */
  KeyOrder sortedOrder() {
    return tables == null ? KeyOrder.NATURAL : KeyOrder.NATURAL_IN_ROW;
  }

  /** Returns the stored form of a whole value. */
  StoredType root(Type type) {
    Declared root = Declared.of(type);
    return isSealed(root.raw()) || isVariant(root.raw())
        ? variants(root)
        : new BareType(variants(new Declared(BareType.Value.class, List.of(root), false, null)));
  }

  private void requireNoCycle(Conversion<?> first) {
    Set<Class<?>> seen = new HashSet<>();
    for (Conversion<?> next = first;
        next != null;
        next = converters.get(innermost(next.storedType()))) {
      if (!seen.add(next.type())) {
        throw rejected(
            next.type().getName(), "its converter leads back to it; convert to another type");
      }
    }
  }

  /** Returns the class of the elements of an array without a converter, or else the class. */
  private Class<?> innermost(Class<?> type) {
    return type.isArray() && !converters.containsKey(type)
        ? innermost(type.getComponentType())
        : type;
  }

  /** Returns a text in CBOR. */
  static byte[] encoded(String text) {
    CborWriter out = new CborWriter(new ValuePath("encode", String.class));
    out.writeText(text);
    return out.toByteArray();
  }

  /**
   * Returns the stored form of a type.
   *
   * @param place where the type is used, for errors
   */
  StoredType resolve(Declared declared, String place) {
    Class<?> type = declared.raw();
    Conversion<?> converter = converters.get(type);
    if (converter != null) {
      return converter.around(resolve(converter.storedType(), place));
    }
    TableTypes.refuseMisplaced(type, place);
    if (tables != null) {
      tables.refuseInValue(type, place);
    }
    StoredType scalar = ScalarTypes.of(type);
    if (scalar != null) {
      return scalar;
    } else if (type.isArray()) {
      return new ArrayType(type.getComponentType(), element(declared.arguments().get(0), place));
    } else if (OptionalKind.of(type) != null) {
      throw rejected(
          place,
          "an Optional must be a component by itself, not part of another type; declare the element"
              + " as @Nullable, or put the Optional into a record");
    } else if (declared.depth() > MAX_ARGUMENT_DEPTH) {
      throw rejected(place, "its type arguments grow without end; give it a definite type");
    }
    StoredType collection =
        declared.arguments().isEmpty()
            ? null
            : new CollectionTypes(this, declared, place).resolve();
    if (collection != null) {
      return collection;
    }
    // Arguments that only mark a type, as in Id<User>, must not give it further names.
    List<Declared> arguments =
        storesVariable(type, new HashSet<>()) ? declared.arguments() : List.of();
    Declared key = new Declared(type, arguments, false, null);
    StoredType known = resolved.get(key);
    if (known != null) {
      return known;
    }
    if (!unfinished.add(key)) {
      return new RecursiveType(key);
    }
    StoredType created = create(declared, place);
    resolved.put(key, created);
    return created;
  }

  /** Returns the stored form of a class without annotations. */
  StoredType resolve(Class<?> type, String place) {
    return resolve(Declared.of(type), place);
  }

  /** Returns the stored form of the elements, keys or values of a collection. */
  Element element(Declared type, String place) {
    return new Element(resolve(type, place), Element.Nulls.of(type));
  }

  /** Returns whether a type can contain a value whose declared type is a variable. */
  private boolean storesVariable(Type type, Set<Class<?>> seen) {
    Class<?> raw = Declared.erased(type);
    Stream<? extends Type> parts;
    if (type instanceof TypeVariable || type instanceof WildcardType) {
      return true;
    } else if (type instanceof GenericArrayType array) {
      return storesVariable(array.getGenericComponentType(), seen);
    } else if (converters.containsKey(raw)) {
      return false;
    } else if (raw.isRecord()) {
      parts = Arrays.stream(raw.getRecordComponents()).map(RecordComponent::getGenericType);
    } else if (isSealed(raw)) {
      parts = Arrays.stream(raw.getPermittedSubclasses());
    } else {
      return type instanceof ParameterizedType generic
          && Arrays.stream(generic.getActualTypeArguments())
              .anyMatch(it -> storesVariable(it, seen));
    }
    return seen.add(raw) && parts.anyMatch(it -> storesVariable(it, seen));
  }

  private StoredType create(Declared declared, String place) {
    Class<?> type = declared.raw();
    Field instance = Kotlin.instance(type);
    if (type.isRecord()) {
      return recordType(declared);
    } else if (instance != null) {
      return objectType(instance);
    } else if (type.isEnum()) {
      return enumType(type);
    } else if (isSealed(type)) {
      return variants(declared);
    } else if (type == Tokens.class) {
      return new TokensType();
    } else if (type == Feed.class) {
      throw rejected(place, "a Feed is no part of the state; keep it in a field beside the record");
    } else if (declared.indefinite() != null) {
      throw rejected(
          place,
          "the type "
              + declared.indefinite()
              + " is not a definite class; name the type arguments where the generic type is used,"
              + " as in Result<String>, and pass such a type to CborCodec.ofType",
          Remedy.TYPE_ARGUMENTS);
    }
    String problem =
        place.equals(type.getSimpleName())
            ? NO_VARIANT
            : "the type " + type.getTypeName() + " is not supported; ";
    throw WayOut.of(declared, place, problem);
  }

  private VariantType variants(Declared type) {
    Map<String, Declared> byName = new TreeMap<>();
    Set<String> removed = new HashSet<>();
    addVariants(type, byName, removed);
    List<String> names = new ArrayList<>(removed);
    byName.forEach((name, variant) -> addName(names, name, variant.raw().getName()));
    return new VariantType(type.raw(), byName, removed, this);
  }

  private void addVariants(Declared declared, Map<String, Declared> byName, Set<String> removed) {
    Class<?> type = declared.raw();
    if (isSealed(type)) {
      removed.addAll(removedFrom(type));
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        addVariants(declared.subtype(permitted), byName, removed);
      }
    } else if (isVariant(type)) {
      Declared other = byName.put(storedName(type, type.getSimpleName()), declared);
      if (other != null && other.raw() != type) {
        throw rejected(
            type.getName(),
            "it has the same stored name as " + other.raw().getName() + addStoredName());
      }
    } else {
      throw rejected(
          type.getName(),
          NO_VARIANT
              + WayOut.ofOwn(type)
              + ", or make it a final class and pass a Converter for it",
          Remedy.CONVERTER);
    }
  }

  private boolean isSealed(Class<?> type) {
    return type.isInterface() && type.isSealed() && !converters.containsKey(type);
  }

  /** A variant is recognized by the exact class of its values, so it must have no subclasses. */
  private boolean isVariant(Class<?> type) {
    return type.isRecord()
        || type.isEnum()
        || Kotlin.instance(type) != null
        || (converters.containsKey(type) && Modifier.isFinal(type.getModifiers()));
  }

  private StoredType enumType(Class<?> type) {
    List<String> removed = removedFrom(type);
    List<String> names = new ArrayList<>(removed);
    for (Object constant : type.getEnumConstants()) {
      String javaName = ((Enum<?>) constant).name();
      String place = type.getSimpleName() + "." + javaName;
      try {
        addName(names, storedName(type.getField(javaName), javaName), place);
      } catch (NoSuchFieldException e) {
        throw new IllegalStateException(place + " has no field", e);
      }
    }
    return new EnumType(type, names.subList(removed.size(), names.size()), removed);
  }

  private static List<String> removedFrom(Class<?> type) {
    RemovedComponents annotation = type.getAnnotation(RemovedComponents.class);
    return annotation == null
        ? List.of()
        : Stream.concat(Stream.of(annotation.value()), Stream.of(annotation.discard()))
            .distinct()
            .toList();
  }

  private StoredType recordType(Declared declared) {
    Class<?> type = declared.raw();
    RecordComponent[] components = type.getRecordComponents();
    List<String> removed = removedFrom(type);
    List<String> names = new ArrayList<>(removed);
    List<RecordField> fields = new ArrayList<>();
    for (int i = 0; i < components.length; i++) {
      String place =
          type == BareType.Value.class
              ? declared.arguments().get(0).raw().getSimpleName()
              : type.getSimpleName() + "." + components[i].getName();
      String name = storedName(annotated(components[i], StoredName.class), components[i].getName());
      addName(names, name, place);
      fields.add(field(components[i], declared, i, name, place));
    }
    try {
      MethodHandle constructor = MethodHandles.lookup().unreflectConstructor(constructor(type));
      return new RecordType(type, constructor.asFixedArity(), fields, removed);
    } catch (IllegalAccessException e) {
      throw closed(type);
    }
  }

  /** An object of Kotlin is stored as a record without components. */
  private static StoredType objectType(Field instance) {
    Class<?> type = instance.getType();
    try {
      if (instance.trySetAccessible()) {
        MethodHandle constant = MethodHandles.constant(type, instance.get(null));
        return new RecordType(type, constant, List.of(), removedFrom(type));
      }
      throw closed(type);
    } catch (IllegalAccessException e) {
      throw closed(type);
    }
  }

  private static void addName(List<String> names, String name, String place) {
    if (names.contains(name)) {
      throw rejected(
          place, "the stored name '" + name + "' is in use, or was before" + addStoredName());
    }
    names.add(name);
  }

  private static String addStoredName() {
    return "; put @StoredName with another name on one of them, but not on one that was stored";
  }

  private RecordField field(
      RecordComponent component, Declared owner, int index, String name, String place) {
    Method accessor = accessor(component);
    Declared inJava =
        Declared.of(component.getGenericType(), component.getAnnotatedType(), owner.variables());
    Declared declared = Kotlin.withNulls(owner.raw(), index, inJava);
    // The compiler passes an annotation on to those parts of the record that its targets allow.
    boolean isAnnotated = Declared.saysNullable(component, accessor, fieldOf(component));
    Element.Nulls nulls = Element.Nulls.of(isAnnotated ? inJava.nullable() : inJava);
    if (nulls == Element.Nulls.UNDECLARED && declared.isNullable()) {
      nulls = Element.Nulls.KOTLIN;
    }
    OptionalKind optional = OptionalKind.of(declared.raw());
    boolean isSecret = annotated(component, Masked.class).isAnnotationPresent(Masked.class);
    StoredType type;
    if (tables != null && tables.isState(owner.raw())) {
      type = tables.component(declared, name, place, isSecret, this);
    } else {
      type =
          optional == null ? resolve(declared, place) : optional.valueType(declared, this, place);
    }
    Object whenMissing = optional == null ? type.empty() : optional.empty();
    DefaultValue value = annotated(component, DefaultValue.class).getAnnotation(DefaultValue.class);
    return new RecordField(
        place,
        index,
        name,
        new EncodedName(name),
        accessor,
        getter(accessor),
        reader(fieldOf(component)),
        optional == null && type instanceof ScalarType<?> scalar ? scalar.type() : null,
        new Element(type, nulls),
        optional,
        value == null ? whenMissing : parse(value.value(), type, whenMissing, place),
        isSecret);
  }

  /** Kotlin puts the annotations of a component only on its field. */
  private static AnnotatedElement annotated(
      RecordComponent component, Class<? extends Annotation> annotation) {
    return component.isAnnotationPresent(annotation) ? component : fieldOf(component);
  }

  private static Field fieldOf(RecordComponent component) {
    Class<?> owner = component.getDeclaringRecord();
    try {
      return owner.getDeclaredField(component.getName());
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException(owner + " has no field for a component", e);
    }
  }

  private static Object parse(
      String text, StoredType type, @Nullable Object whenMissing, String place) {
    if (whenMissing != null) {
      throw rejected(place, "it is empty in older commands; remove its @DefaultValue");
    }
    try {
      return type.parse(text);
    } catch (IllegalArgumentException e) {
      throw rejected(place, "@DefaultValue(\"" + text + "\"): " + e.getMessage());
    }
  }

  private static MethodHandle getter(Method accessor) {
    try {
      return MethodHandles.lookup().unreflect(accessor).asType(MethodType.genericMethodType(1));
    } catch (IllegalAccessException e) {
      throw closed(accessor.getDeclaringClass());
    }
  }

  private static @Nullable MethodHandle reader(Field field) {
    try {
      return field.trySetAccessible()
          ? MethodHandles.lookup().unreflectGetter(field).asType(MethodType.genericMethodType(1))
          : null;
    } catch (IllegalAccessException e) {
      throw closed(field.getDeclaringClass());
    }
  }

  static Method accessor(RecordComponent component) {
    Method accessor = component.getAccessor();
    if (!accessor.trySetAccessible()) {
      throw closed(component.getDeclaringRecord());
    }
    return accessor;
  }

  static Constructor<?> constructor(Class<?> type) {
    Class<?>[] parameters =
        Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(parameters);
      if (!constructor.trySetAccessible()) {
        throw closed(type);
      }
      return constructor;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " has no canonical constructor", e);
    }
  }

  private static IllegalArgumentException closed(Class<?> type) {
    if (!TypeResolver.class.getModule().isNamed()) { // then no descriptor can name the codec
      return WayOut.orConverter(
          type.getName(),
          "it is not accessible; start Java with --add-opens %s/%s=ALL-UNNAMED"
              .formatted(type.getModule().getName(), type.getPackageName()));
    }
    return rejected(
        type.getName(),
        "it is not accessible; add 'opens "
            + type.getPackageName()
            + " to io.github.multipaxos.codec;' to the module-info.java of "
            + type.getModule().getName());
  }

  private static String storedName(AnnotatedElement element, String javaName) {
    StoredName stored = element.getAnnotation(StoredName.class);
    if (stored == null) {
      return javaName;
    }
    if (stored.value().isEmpty()) {
      throw rejected(javaName, "its @StoredName is empty; enter the name");
    }
    return stored.value();
  }

  static IllegalArgumentException rejected(String place, String problem) {
    return new IllegalArgumentException(cannotStore(place, problem));
  }

  static IllegalArgumentException rejected(String place, String problem, Remedy remedy) {
    return new UnstorableTypeException(cannotStore(place, problem), remedy);
  }

  private static String cannotStore(String place, String problem) {
    return "CborCodec cannot store " + place + ": " + problem;
  }
}
