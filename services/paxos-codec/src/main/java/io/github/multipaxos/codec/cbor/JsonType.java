package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.table.format.PlainSchemas;
import io.github.multipaxos.table.format.PlainType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The plain JSON of a whole value.
 *
 * @param slot the place of the value; of an optional, that of its content
 * @param optional the kind of optional that the value is, or null
 */
record JsonType(JsonSlot slot, @Nullable OptionalKind optional) implements PlainType {

  /** Returns the plain JSON of a type of commands or results. */
  static PlainType of(Type type, Converter<?>[] converters) {
    TypeResolver resolver = TypeResolver.ofCommands(converters);
    // As a component, the value may also be an optional.
    Declared holder = new Declared(BareType.Value.class, List.of(Declared.of(type)), false, null);
    RecordField value = ((RecordType) resolver.resolve(holder, "value")).components().get(0);
    JsonShapes shapes = new JsonShapes(resolver.resolved());
    return new JsonType(JsonRecord.slotOf(value, shapes), value.optional());
  }

  @Override
  public @Nullable Object toPlain(@Nullable Object value) {
    return write(value, JsonPath.ROOT);
  }

  @Override
  public @Nullable Object toLazyPlain(@Nullable Object value) {
    return write(value, JsonPath.LAZY_ROOT);
  }

  private @Nullable Object write(@Nullable Object value, JsonPath root) {
    if (optional == null || value == null) {
      return slot.write(value, root);
    }
    return value.equals(optional.empty()) ? null : slot.write(optional.unwrap(value), root);
  }

  @Override
  public @Nullable Object fromPlain(@Nullable Object tree) {
    Object value = slot.read(tree, JsonPath.ROOT);
    if (optional == null) {
      return value;
    }
    return value == null ? optional.empty() : optional.wrap(value);
  }

  @Override
  public Map<String, Object> schema(PlainSchemas named) {
    return slot.schema(named);
  }

  @Override
  public Map<String, Object> schemaOfResult(PlainSchemas named) {
    return new JsonSlot(slot.shape(), /* takesNull= */ true).schema(named);
  }

  @Override
  public @Nullable Object example() {
    return slot.shape().example(new JsonExample());
  }
}
