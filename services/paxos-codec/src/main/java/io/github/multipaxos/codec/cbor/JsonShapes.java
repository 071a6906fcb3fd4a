package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.Masked;
import io.github.multipaxos.table.format.PlainSchemas;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the shapes of one type and of its parts. Used once. */
final class JsonShapes {

  private final IdentityHashMap<StoredType, JsonShape> known = new IdentityHashMap<>();
  private final IdentityHashMap<StoredType, Declared> declared = new IdentityHashMap<>();
  private boolean isForRows;

  /**
   * Creates a finder.
   *
   * @param resolved the records and sealed interfaces with their type arguments, which only schemas
   *     need
   */
  JsonShapes(Map<Declared, StoredType> resolved) {
    resolved.forEach((type, stored) -> declared.put(stored, type));
  }

  /**
   * Returns a finder for rows. Its shapes hide what is {@link Masked}, and put no number in quotes,
   * so that a filter or a spreadsheet can calculate with it.
   */
  static JsonShapes forRows() {
    JsonShapes shapes = new JsonShapes(Map.of());
    shapes.isForRows = true;
    return shapes;
  }

  boolean isForRows() {
    return isForRows;
  }

  JsonShape of(StoredType type) {
    JsonShape shape = known.get(type);
    if (shape != null) {
      return shape;
    }
    return isForRows ? JsonMasked.inShownOrder(type, type.json(this)) : type.json(this);
  }

  JsonSlot of(Element element) {
    return new JsonSlot(of(element.type()), element.isDeclared());
  }

  /** Notes a shape before its parts are found, because they may contain it. */
  void begin(StoredType type, JsonShape shape) {
    known.put(type, shape);
  }

  /** Returns the class of a stored type with its arguments. */
  Declared declared(StoredType type, Class<?> raw) {
    return declared.getOrDefault(type, Declared.of(raw));
  }

  /** Returns a schema that refers to the named one of a type. */
  static Map<String, Object> refer(
      Declared type, PlainSchemas named, Supplier<Map<String, Object>> schema) {
    Class<?> outer = type.raw().getEnclosingClass();
    String name = nameOf(type);
    List<String> wanted = List.of(name, outer == null ? name : outer.getSimpleName() + name);
    return JsonShape.object("$ref", named.refer(type, wanted, schema));
  }

  /** Returns a name such as {@code PageOfString}. */
  static String nameOf(Declared type) {
    String own = type.raw().isArray() ? "Array" : type.raw().getSimpleName();
    return type.arguments().isEmpty()
        ? own
        : type.arguments().stream()
            .map(JsonShapes::nameOf)
            .collect(Collectors.joining("And", own + "Of", ""));
  }
}
