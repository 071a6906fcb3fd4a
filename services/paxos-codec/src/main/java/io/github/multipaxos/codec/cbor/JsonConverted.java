package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.PlainSchemas;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A type that looks in plain JSON like the one to which it is converted.
 *
 * @param what names the conversion in a refusal
 * @param shape the shape of the other type
 * @param to converts a value to the other type
 * @param from converts it back
 */
record JsonConverted(
    String what,
    JsonShape shape,
    BiFunction<Object, ValuePath, Object> to,
    BiFunction<Object, ValuePath, Object> from)
    implements JsonShape {

  @Override
  public Object write(Object value, JsonPath path) {
    return shape.write(path.calling(what, it -> to.apply(value, it)), path);
  }

  @Override
  public List<Map.Entry<String, JsonShape>> fields() {
    return shape.fields();
  }

  @Override
  public Object read(Object tree, JsonPath path) {
    Object other = shape.read(tree, path);
    return path.calling(what, it -> from.apply(other, it));
  }

  @Override
  public Map<String, Object> schema(PlainSchemas named) {
    return shape.schema(named);
  }

  @Override
  public @Nullable Object example(JsonExample making) {
    return shape.example(making);
  }

  @Override
  public AsName asName() {
    return shape.asName();
  }
}
