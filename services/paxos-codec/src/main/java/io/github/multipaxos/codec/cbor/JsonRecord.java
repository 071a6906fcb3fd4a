package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.table.format.PlainSchemas;
import io.github.multipaxos.table.format.PlainType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A record in plain JSON: an object with the present names of its components, in their order.
 *
 * <p>A field may be left out only if the record says what that means: by an optional, a nullable
 * type or a {@link DefaultValue}. Unlike in stored commands, a missing collection is not empty,
 * because a forgotten field would then erase what it was meant to replace.
 */
final class JsonRecord implements JsonShape {

  private record Part(String name, RecordField field, JsonSlot slot, @Nullable Object byDefault) {
    boolean isRequired() {
      return !slot.takesNull() && byDefault == null;
    }
  }

  private final RecordType stored;
  private final Declared type;
  private final String constructor;
  private final List<Part> parts = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final List<String> namesInVariant = new ArrayList<>(List.of(PlainType.TYPE_FIELD));

  private JsonRecord(RecordType stored, Declared type) {
    this.stored = stored;
    this.type = type;
    constructor = "the constructor of " + type.raw().getSimpleName();
  }

  static JsonShape of(RecordType stored, Class<?> raw, JsonShapes shapes) {
    JsonRecord record = new JsonRecord(stored, shapes.declared(stored, raw));
    shapes.begin(stored, record);
    for (RecordField field : stored.components()) {
      boolean hasDefault = field.optional() == null && field.type().empty() == null;
      String name = field.presentName();
      record.parts.add(
          new Part(name, field, slotOf(field, shapes), hasDefault ? field.whenMissing() : null));
      record.names.add(name);
      record.namesInVariant.add(name);
    }
    return record;
  }

  static JsonSlot slotOf(RecordField field, JsonShapes shapes) {
    return new JsonSlot(
        field.isSecret() && shapes.isForRows() ? JsonMasked.SECRET : shapes.of(field.type()),
        field.optional() != null || field.element().isDeclared());
  }

  @Override
  public Map<String, @Nullable Object> write(Object value, JsonPath path) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    for (Part part : parts) {
      // Not even the absence of a secret is shown.
      boolean isHidden = part.field().isSecret() && part.slot().shape() instanceof JsonMasked;
      Object content = isHidden ? Secrets.MASK : part.field().contentIn(value);
      object.put(part.name(), part.slot().write(content, path.field(part.name())));
    }
    return object;
  }

  @Override
  public List<Map.Entry<String, JsonShape>> fields() {
    return parts.stream().map(it -> Map.entry(it.name(), it.slot().shape())).toList();
  }

  @Override
  public Object read(Object tree, JsonPath path) {
    return read(path.asObject(tree), names, path);
  }

  private Object read(Map<?, ?> object, List<String> allowed, JsonPath path) {
    path.requireOnly(object, allowed);
    @Nullable Object[] values = new Object[parts.size()];
    for (Part part : parts) {
      JsonPath at = path.field(part.name());
      Object value = part.byDefault();
      if (object.containsKey(part.name())) {
        value = part.slot().read(object.get(part.name()), at);
      } else if (part.isRequired()) {
        throw at.refusal("the field is missing; add it");
      }
      OptionalKind optional = part.field().optional();
      if (optional != null) {
        value = value == null ? optional.empty() : optional.wrap(value);
      }
      values[part.field().index()] = value;
    }
    return path.calling(constructor, it -> stored.create(values, it));
  }

  /** Reads an object that also has the field with the name of its type. */
  Object readVariant(Map<?, ?> object, JsonPath path) {
    return read(object, namesInVariant, path);
  }

  @Override
  public Map<String, Object> schema(PlainSchemas named) {
    return JsonShapes.refer(type, named, () -> schemaAfter(Map.of(), named));
  }

  /** Returns the schema of an object that has these required fields before the components. */
  Map<String, Object> schemaAfter(Map<String, Object> first, PlainSchemas named) {
    Map<String, Object> properties = new LinkedHashMap<>(first);
    List<String> required = new ArrayList<>(first.keySet());
    for (Part part : parts) {
      Map<String, Object> schema = part.slot().schema(named);
      if (part.byDefault() != null) {
        Object tree = part.slot().shape().write(part.byDefault(), JsonPath.ROOT);
        // The text of NaN would not fit the schema of a number.
        if (!(tree instanceof String
            && "number".equals(part.slot().shape().schema(named).get("type")))) {
          schema.put("default", tree);
        }
      } else if (part.isRequired()) {
        required.add(part.name());
      }
      properties.put(part.name(), schema);
    }
    return schemaOf(properties, required, named);
  }

  /**
   * Returns the schema of an object with these fields. That of a result is silent on further ones.
   * If it allowed them expressly, a generated client in TypeScript would send fields of its own.
   */
  static Map<String, Object> schemaOf(
      Map<String, Object> properties, List<String> required, PlainSchemas named) {
    Map<String, Object> schema = JsonShape.object("type", "object", "properties", properties);
    if (!required.isEmpty()) {
      schema.put("required", required);
    }
    if (!named.allowsAdditions()) {
      schema.put("additionalProperties", false);
    }
    return schema;
  }

  @Override
  public @Nullable Object example(JsonExample making) {
    return making.of(this, () -> exampleOfParts(making));
  }

  private @Nullable Object exampleOfParts(JsonExample making) {
    Map<String, @Nullable Object> object = new LinkedHashMap<>();
    for (Part part : parts) {
      JsonShape shape = part.slot().shape();
      Object example;
      if (part.byDefault() != null) {
        example = shape.write(part.byDefault(), JsonPath.ROOT);
      } else {
        example = part.isRequired() ? shape.example(making) : making.ofOptional(shape);
      }
      if (example == null && part.isRequired()) {
        return null;
      }
      object.put(part.name(), example);
    }
    return object;
  }
}
