package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.failure.UnknownNameException;
import io.github.multipaxos.node.state.names.TypeGraph;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A sealed interface, stored as an array of the name of the record or enum that the value belongs
 * to, and the value. The class of a codec is stored in this way even if it is a record, so it can
 * become a sealed interface later.
 */
final class VariantType implements StoredType {

  private static final int ELEMENTS = 2;

  /** Up to this number, comparing with each variant is faster than a lookup. */
  private static final int FEW = 12;

  private final Class<?> type;
  private final Variant[] few;
  private final boolean isImmutable;
  private final Set<String> removed;
  private final Map<Class<?>, Variant> variantByClass = new HashMap<>();
  private final Map<String, StoredType> typeByName = new HashMap<>();
  private final Map<String, String> presentNames = new HashMap<>();

  /** A record or enum, and its stored name in CBOR. */
  private record Variant(Class<?> owner, EncodedName encodedName, String use, StoredType type) {}

  /**
   * Creates the stored form of a sealed interface.
   *
   * @param type the interface
   * @param classByName all records and enums that implement it, by their stored names
   * @param removed the names of records and enums that were given up
   * @param resolver returns the stored forms of these classes
   */
  VariantType(
      Class<?> type,
      Map<String, Declared> classByName,
      Set<String> removed,
      TypeResolver resolver) {
    this.removed = removed;
    this.type = type;
    classByName.forEach(
        (name, each) -> {
          StoredType stored = resolver.resolve(each, each.raw().getSimpleName());
          variantByClass.put(
              each.raw(),
              new Variant(
                  each.raw(),
                  new EncodedName(name),
                  TypeGraph.use(type.getSimpleName(), name),
                  stored));
          typeByName.put(name, stored);
          presentNames.put(name, each.raw().getSimpleName());
        });
    isImmutable = typeByName.values().stream().allMatch(StoredType::isImmutable);
    few =
        classByName.size() > FEW
            ? new Variant[0]
            : classByName.values().stream()
                .map(it -> variantByClass.get(it.raw()))
                .toArray(Variant[]::new);
  }

  /** Creates the form of a single record, whose values are given as arrays of components. */
  VariantType(VariantType single, StoredType ofArrays) {
    Variant only = single.few[0];
    removed = single.removed;
    type = single.type;
    isImmutable = false;
    few = new Variant[] {new Variant(Object[].class, only.encodedName(), only.use(), ofArrays)};
    single.typeByName.keySet().forEach(name -> typeByName.put(name, ofArrays));
  }

  /** Returns the variant, followed by its captured value. */
  @Override
  public Object capture(Object value, ValuePath path) {
    Variant variant = requireVariant(value, path);
    path.use(variant.use());
    String outer = path.usePart(variant.use()); // a converter may make it a scalar
    Object captured = variant.type().capture(value, path);
    path.usePart(outer);
    return new Object[] {variant, captured};
  }

  @Override
  public void write(Object captured, CborWriter out) {
    Variant variant = (Variant) ((Object[]) captured)[0];
    out.startArray(ELEMENTS);
    out.writeName(variant.encodedName());
    variant.type().write(((Object[]) captured)[1], out);
    out.end();
  }

  @Override
  public Object readBack(Object captured, ValuePath path) {
    return ((Variant) ((Object[]) captured)[0]).type().readBack(((Object[]) captured)[1], path);
  }

  @Override
  public Object adopt(Object value, @Nullable Object previous) {
    Variant variant = isImmutable ? null : variantOf(value);
    boolean isSameClass = previous != null && previous.getClass() == value.getClass();
    return variant == null ? value : variant.type().adopt(value, isSameClass ? previous : null);
  }

  @Override
  public void encode(Object value, CborWriter out) {
    Variant variant = requireVariant(value, out.path());
    out.startArray(ELEMENTS);
    out.writeName(variant.encodedName());
    variant.type().encode(value, out);
    out.end();
  }

  private Variant requireVariant(Object value, ValuePath path) {
    Variant variant = variantOf(value);
    if (variant == null) {
      throw path.error(value.getClass().getName() + " is not a " + type.getSimpleName());
    }
    return variant;
  }

  @Override
  public Object read(CborReader in) {
    int count = in.startArray();
    if (count != ELEMENTS) {
      throw in.path()
          .error("expected a type name and a value; the bytes were not written by CborCodec");
    }
    Object value = readName(in).read(in);
    in.end();
    return value;
  }

  private StoredType readName(CborReader in) {
    for (Variant variant : few) {
      if (in.skipIf(variant.encodedName())) {
        return variant.type();
      }
    }
    String name = in.readText();
    StoredType stored = typeByName.get(name);
    if (stored == null) {
      throw in.path().error(unknown(name), new UnknownNameException(name));
    }
    return stored;
  }

  private String unknown(String name) {
    return type.getSimpleName()
        + " has no type '"
        + name
        + "', only "
        + new TreeSet<>(typeByName.keySet())
        + "; if a newer release added it, upgrade this node; if the class was renamed or removed,"
        + " restore it or put @StoredName on the new class";
  }

  @Override
  public String describe(TypeNames names) {
    return names.declare(
        this,
        "sealed",
        type.getSimpleName(),
        label -> {
          new TreeMap<>(typeByName)
              .forEach((name, it) -> names.add("variant", label, it.describe(names), name));
          // Records in different classes may share a name, and then only the stored one is exact.
          presentNames.forEach(
              (stored, present) -> {
                if (Collections.frequency(presentNames.values(), present) == 1) {
                  names.addPresentName(label, present, stored);
                }
              });
          removed.forEach(it -> names.add("removed", label, TypeNames.ANY, it));
        });
  }

  @Override
  public boolean visitParts(Object value, Parts parts) {
    Variant variant = variantOf(value);
    return variant == null || parts.visit(null, variant.type(), value);
  }

  private @Nullable Variant variantOf(Object value) {
    for (Variant variant : few) {
      if (variant.owner() == value.getClass()) {
        return variant;
      }
    }
    // A constant of an enum may have a class of its own.
    return variantByClass.get(
        value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
  }

  @Override
  public boolean isImmutable() {
    return isImmutable;
  }

  @Override
  public JsonShape json(JsonShapes shapes) {
    Map<Class<?>, StoredType> classes = new HashMap<>();
    variantByClass.forEach((each, variant) -> classes.put(each, variant.type()));
    return JsonVariants.of(this, type, classes, shapes);
  }
}
