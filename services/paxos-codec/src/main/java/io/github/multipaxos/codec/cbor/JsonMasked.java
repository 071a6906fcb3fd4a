package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.PlainSchemas;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A part of a row whose plain JSON leaves something out, so that it can only be written. */
record JsonMasked(BiFunction<Object, JsonPath, Object> writer) implements JsonShape {

  static final JsonShape SECRET = new JsonMasked((value, path) -> Secrets.MASK);

  /** Sorts a set or a map by what is shown of it, if its own order may follow a secret. */
  static JsonShape inShownOrder(StoredType type, JsonShape shape) {
    Element key =
        type instanceof SetType set
            ? set.element()
            : type instanceof MapType map ? map.key() : null;
    if (key == null || !Secrets.areIn(key.type())) {
      return shape;
    }
    return new JsonMasked(
        (value, path) -> {
          List<@Nullable Object> entries = new ArrayList<>((List<?>) shape.write(value, path));
          entries.sort(Comparator.comparing(String::valueOf));
          return entries;
        });
  }

  @Override
  public Object write(Object value, JsonPath path) {
    return writer.apply(value, path);
  }

  @Override
  public Object read(Object tree, JsonPath path) {
    throw new UnsupportedOperationException("rows are only shown");
  }

  @Override
  public Map<String, Object> schema(PlainSchemas named) {
    throw new UnsupportedOperationException("rows have no schema");
  }

  @Override
  public @Nullable Object example(JsonExample making) {
    return null;
  }
}
