package io.github.multipaxos.codec.cbor;

import static io.github.multipaxos.table.format.PlainType.TYPE_FIELD;

import io.github.multipaxos.table.format.PlainSchemas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A sealed interface in plain JSON: an object that names its class in the field {@code @class},
 * which no component of Java can have. The components of a record follow. An enum or a converted
 * class is in the field {@code value}.
 */
final class JsonVariants implements JsonShape {

  private static final String VALUE = "value";
  private static final List<String> WITH_VALUE = List.of(TYPE_FIELD, VALUE);

  private record Variant(String name, JsonShape shape) {}

  private final Declared type;
  private final Map<String, Variant> byName = new TreeMap<>();
  private final Map<Class<?>, Variant> byClass = new HashMap<>();

  private JsonVariants(Declared type) {
    this.type = type;
  }

  static JsonShape of(
      StoredType stored, Class<?> raw, Map<Class<?>, StoredType> classes, JsonShapes shapes) {
    JsonVariants variants = new JsonVariants(shapes.declared(stored, raw));
    shapes.begin(stored, variants);
    classes.forEach(
        (each, type) -> {
          Variant variant = new Variant(nameOf(each, classes.keySet()), shapes.of(type));
          variants.byName.put(variant.name(), variant);
          variants.byClass.put(each, variant);
        });
    return variants;
  }

  /** Returns the simple name, and more of the full one only if another class has the same. */
  private static String nameOf(Class<?> type, Set<Class<?>> all) {
    List<Function<Class<?>, String>> ways =
        List.of(
            Class::getSimpleName,
            it -> it.getName().substring(it.getName().lastIndexOf('.') + 1).replace('$', '.'));
    for (Function<Class<?>, String> way : ways) {
      if (all.stream().map(way).filter(way.apply(type)::equals).count() == 1) {
        return way.apply(type);
      }
    }
    return type.getName();
  }

  @Override
  public Object write(Object value, JsonPath path) {
    Variant variant =
        byClass.get(value instanceof Enum<?> it ? it.getDeclaringClass() : value.getClass());
    if (variant == null) {
      throw path.refusal(value.getClass().getName() + " is not a " + type.raw().getSimpleName());
    }
    JsonPath at = variant.shape() instanceof JsonRecord ? path : path.field(VALUE);
    return tagged(variant, variant.shape().write(value, at));
  }

  private static Object tagged(Variant variant, Object tree) {
    Map<Object, @Nullable Object> object = new LinkedHashMap<>();
    object.put(TYPE_FIELD, variant.name());
    object.putAll(variant.shape() instanceof JsonRecord ? (Map<?, ?>) tree : Map.of(VALUE, tree));
    return object;
  }

  @Override
  public List<Map.Entry<String, JsonShape>> fields() {
    List<Map.Entry<String, JsonShape>> fields = new ArrayList<>();
    fields.add(Map.entry(TYPE_FIELD, JsonTexts.of(String.class)));
    for (Variant variant : byName.values()) {
      JsonShape shape = variant.shape();
      fields.addAll(
          shape instanceof JsonRecord ? shape.fields() : List.of(Map.entry(VALUE, shape)));
    }
    return fields;
  }

  @Override
  public Object read(Object tree, JsonPath path) {
    Map<?, ?> object = path.asObject(tree);
    Variant variant = object.get(TYPE_FIELD) instanceof String name ? byName.get(name) : null;
    if (variant == null) {
      String problem =
          object.containsKey(TYPE_FIELD) ? "there is no such type" : "the field is missing";
      throw path.field(TYPE_FIELD)
          .refusal(problem + "; send one of " + String.join(", ", byName.keySet()));
    } else if (variant.shape() instanceof JsonRecord record) {
      return record.readVariant(object, path);
    }
    path.requireOnly(object, WITH_VALUE);
    Object value = object.get(VALUE);
    if (value == null) {
      throw path.field(VALUE).refusal("the field is missing or null; give it a value");
    }
    return variant.shape().read(value, path.field(VALUE));
  }

  @Override
  public Map<String, Object> schema(PlainSchemas named) {
    return JsonShapes.refer(type, named, () -> choice(named));
  }

  private Map<String, Object> choice(PlainSchemas named) {
    List<Object> choices = new ArrayList<>();
    Map<String, Object> mapping = new LinkedHashMap<>();
    for (Variant variant : byName.values()) {
      // A record has another schema here than by itself, where it has no field for its type.
      String reference =
          named.refer(
              List.of(type, variant.name()),
              List.of(JsonShapes.nameOf(type) + variant.name()),
              () -> schemaOf(variant, named));
      choices.add(Map.of("$ref", reference));
      mapping.put(variant.name(), reference);
    }
    return JsonShape.object(
        "oneOf",
        choices,
        "discriminator",
        JsonShape.object("propertyName", TYPE_FIELD, "mapping", mapping));
  }

  private static Map<String, Object> schemaOf(Variant variant, PlainSchemas named) {
    Map<String, Object> fields =
        JsonShape.object(
            TYPE_FIELD, JsonShape.object("type", "string", "enum", List.of(variant.name())));
    if (variant.shape() instanceof JsonRecord record) {
      return record.schemaAfter(fields, named);
    }
    fields.put(VALUE, variant.shape().schema(named));
    return JsonRecord.schemaOf(fields, WITH_VALUE, named);
  }

  @Override
  public @Nullable Object example(JsonExample making) {
    for (Variant variant : byName.values()) {
      Object example = making.of(this, () -> variant.shape().example(making));
      if (example != null) {
        return tagged(variant, example);
      }
    }
    return null;
  }
}
