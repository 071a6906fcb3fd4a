package io.github.multipaxos.codec;

import io.github.multipaxos.Tokens;
import io.github.multipaxos.watch.Feed;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out how the values of a class are stored, and rejects classes that the codec does not
 * support. Used once, when a codec is created.
 */
final class TypeResolver {

  private static final String SUPPORTED =
      "; use one that the Javadoc of CborCodec lists, or pass a Converter for it";

  private final Map<Class<?>, Converter<?>> converters = new HashMap<>();
  private final Map<Class<?>, StoredType> resolved = new HashMap<>();
  private final Set<Class<?>> unfinished = new HashSet<>();
  private final boolean isReadOnly;

  /** A class that contains itself. It is looked up at the first use, when it is finished. */
  private record RecursiveType(Class<?> type, Map<Class<?>, StoredType> resolved)
      implements StoredType {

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
    public String describe(TypeNames names) {
      return target().describe(names);
    }
  }

  private TypeResolver(boolean isReadOnly) {
    this.isReadOnly = isReadOnly;
  }

  /** Returns the stored form of a command, whose List, Set and Map are read as unmodifiable. */
  static StoredType command(Class<?> type, Converter<?>[] converters) {
    return root(type, converters, /* isReadOnly= */ true);
  }

  /** Returns the stored form of a state, whose collections are read as mutable. */
  static StoredType state(Class<?> type, Converter<?>[] converters) {
    return root(type, converters, /* isReadOnly= */ false);
  }

  /** Returns whether a List, Set or Map is read as unmodifiable. */
  boolean isReadOnly() {
    return isReadOnly;
  }

  private static StoredType root(Class<?> type, Converter<?>[] converters, boolean isReadOnly) {
    TypeResolver resolver = new TypeResolver(isReadOnly);
    for (Converter<?> converter : converters) {
      if (resolver.converters.put(converter.type(), converter) != null) {
        throw rejected(converter.type().getName(), "it has two converters; pass only one");
      }
    }
    resolver.converters.values().forEach(resolver::requireNoCycle);
    return resolver.variants(type);
  }

  private void requireNoCycle(Converter<?> first) {
    Set<Class<?>> seen = new HashSet<>();
    for (Converter<?> next = first;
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
  StoredType resolve(AnnotatedType annotated, String place) {
    Type type = annotated.getType();
    if (!(type instanceof Class || type instanceof ParameterizedType)) {
      throw rejected(place, "the type " + type.getTypeName() + " is not a definite class");
    }
    Class<?> raw = raw(type);
    if (converters.containsKey(raw)) {
      return resolve(raw, place);
    } else if (annotated instanceof AnnotatedArrayType array && raw != byte[].class) {
      return new ArrayType(
          raw.getComponentType(), element(array.getAnnotatedGenericComponentType(), place));
    }
    StoredType collection =
        annotated instanceof AnnotatedParameterizedType generic
            ? new CollectionTypes(this, generic, place).resolve()
            : null;
    return collection == null ? resolve(raw, place) : collection;
  }

  /** Returns the stored form of a class without annotations. */
  StoredType resolve(Class<?> type, String place) {
    Converter<?> converter = converters.get(type);
    if (converter != null) {
      return converter.around(resolve(converter.storedType(), place));
    }
    StoredType scalar = ScalarTypes.of(type);
    if (scalar != null) {
      return scalar;
    }
    if (type.isArray()) {
      Class<?> part = type.getComponentType();
      return new ArrayType(part, new Element(resolve(part, place), Element.Nulls.of(part)));
    }
    if (OptionalKind.of(type) != null) {
      throw rejected(place, "an Optional must be a component by itself, not part of another type");
    }
    StoredType known = resolved.get(type);
    if (known != null) {
      return known;
    }
    if (!unfinished.add(type)) {
      return new RecursiveType(type, resolved);
    }
    StoredType created = create(type, place);
    resolved.put(type, created);
    return created;
  }

  /** Returns the stored form of the elements, keys or values of a collection. */
  Element element(AnnotatedType type, String place) {
    return new Element(resolve(type, place), Element.Nulls.of(raw(type.getType()), type));
  }

  /** Returns the class of a type that is a class, with or without arguments. */
  static Class<?> raw(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }

  private StoredType create(Class<?> type, String place) {
    if (type.isRecord()) {
      return recordType(type);
    } else if (type.isEnum()) {
      return enumType(type);
    } else if (type.isInterface() && type.isSealed()) {
      return variants(type);
    } else if (type == Tokens.class) {
      return new TokensType();
    } else if (type == Feed.class) {
      throw rejected(place, "a Feed is no part of the state; keep it in a field beside the record");
    }
    throw rejected(place, "the type " + type.getTypeName() + " is not supported" + SUPPORTED);
  }

  private VariantType variants(Class<?> type) {
    Map<String, Class<?>> byName = new TreeMap<>();
    Set<String> removed = new HashSet<>();
    addVariants(type, byName, removed);
    List<String> names = new ArrayList<>(removed);
    byName.forEach((name, variant) -> addName(names, name, variant.getName()));
    return new VariantType(type, byName, removed, this);
  }

  private void addVariants(Class<?> type, Map<String, Class<?>> byName, Set<String> removed) {
    if (type.isInterface() && type.isSealed() && !converters.containsKey(type)) {
      removed.addAll(removedFrom(type));
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        addVariants(permitted, byName, removed);
      }
    } else if (type.isRecord() || type.isEnum() || isConvertedVariant(type)) {
      Class<?> other = byName.put(storedName(type, type.getSimpleName()), type);
      if (other != null && other != type) {
        throw rejected(
            type.getName(), "it has the same stored name as " + other.getName() + addStoredName());
      }
    } else {
      throw rejected(type.getName(), "it is not a record, an enum or a sealed interface of these");
    }
  }

  /** A variant is recognized by the exact class of its values, so it must have no subclasses. */
  private boolean isConvertedVariant(Class<?> type) {
    return converters.containsKey(type) && Modifier.isFinal(type.getModifiers());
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
    return annotation == null ? List.of() : List.of(annotation.value());
  }

  private StoredType recordType(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    List<String> removed = removedFrom(type);
    List<String> names = new ArrayList<>(removed);
    List<RecordField> fields = new ArrayList<>();
    Class<?>[] parameters = new Class<?>[components.length];
    for (int i = 0; i < components.length; i++) {
      String place = type.getSimpleName() + "." + components[i].getName();
      String name = storedName(components[i], components[i].getName());
      addName(names, name, place);
      fields.add(field(components[i], i, name, place));
      parameters[i] = components[i].getType();
    }
    return new RecordType(constructor(type, parameters), fields, removed);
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

  private RecordField field(RecordComponent component, int index, String name, String place) {
    if (!component.getAccessor().trySetAccessible()) {
      throw closed(component.getDeclaringRecord());
    }
    OptionalKind optional = OptionalKind.of(component.getType());
    AnnotatedType declared = component.getAnnotatedType();
    StoredType type =
        optional == null ? resolve(declared, place) : optional.valueType(declared, this, place);
    Object whenMissing = optional == null ? type.empty() : optional.empty();
    DefaultValue value = component.getAnnotation(DefaultValue.class);
    return new RecordField(
        place,
        index,
        name,
        encoded(name),
        component.getAccessor(),
        new Element(type, nulls(component)),
        optional,
        value == null ? whenMissing : parse(value.value(), type, whenMissing, place));
  }

  /** The compiler passes an annotation on to those parts of the record that its targets allow. */
  private static Element.Nulls nulls(RecordComponent component) {
    Class<?> owner = component.getDeclaringRecord();
    try {
      return Element.Nulls.of(
          component.getType(),
          component,
          component.getAnnotatedType(),
          component.getAccessor(),
          owner.getDeclaredField(component.getName()));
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

  private static Constructor<?> constructor(Class<?> type, Class<?>[] parameters) {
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
    return new IllegalArgumentException("CborCodec cannot store " + place + ": " + problem);
  }
}
