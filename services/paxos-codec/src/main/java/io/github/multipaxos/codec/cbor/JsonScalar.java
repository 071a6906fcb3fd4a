package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.PlainSchemas;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A type without parts in plain JSON. {@link JsonNumbers} and {@link JsonTexts} have them.
 *
 * @param writer returns the tree of a value
 * @param reader returns the value of a tree, or throws a refusal of the path
 * @param keywords the schema
 * @param sample the tree of an example; null if the type has no values
 * @param asName how a value becomes the name of a field
 */
record JsonScalar(
    Function<Object, Object> writer,
    BiFunction<Object, JsonPath, Object> reader,
    Map<String, Object> keywords,
    @Nullable Object sample,
    AsName asName)
    implements JsonShape {

  private static final JsonShape BOOLEAN =
      new JsonScalar(
          value -> value,
          (tree, path) -> {
            if (tree instanceof Boolean) {
              return tree;
            }
            throw path.expected("true or false", tree);
          },
          Map.of("type", "boolean"),
          true,
          AsName.NEVER);

  private static final JsonShape VOID =
      new JsonScalar(
          value -> value,
          (tree, path) -> {
            throw path.expected("null", tree);
          },
          // The type null by itself makes OpenAPI Generator fail.
          JsonShape.object("type", List.of("object", "null"), "description", "Always null."),
          null,
          AsName.NEVER);

  /** Returns the shape of one of the {@link ScalarTypes}. */
  static JsonShape of(Class<?> type, JsonShapes shapes) {
    if (type == Boolean.class) {
      return BOOLEAN;
    } else if (type == Void.class) {
      return VOID;
    }
    JsonShape number = JsonNumbers.of(type, /* mayQuote= */ !shapes.isForRows());
    return number == null ? JsonTexts.of(type) : number;
  }

  @Override
  public Object write(Object value, JsonPath path) {
    return writer.apply(value);
  }

  @Override
  public Object read(Object tree, JsonPath path) {
    return reader.apply(tree, path);
  }

  @Override
  public Map<String, Object> schema(PlainSchemas named) {
    return new LinkedHashMap<>(keywords);
  }

  @Override
  public @Nullable Object example(JsonExample making) {
    return sample;
  }
}
