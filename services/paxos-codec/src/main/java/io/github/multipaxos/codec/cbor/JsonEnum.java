package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.table.format.PlainSchemas;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An enum in plain JSON: the present name of the constant. */
final class JsonEnum implements JsonShape {

  private final Class<?> type;
  private final Map<String, Object> byName = new LinkedHashMap<>();

  JsonEnum(Class<?> type) {
    this.type = type;
    for (Object constant : type.getEnumConstants()) {
      byName.put(((Enum<?>) constant).name(), constant);
    }
  }

  @Override
  public Object write(Object value, JsonPath path) {
    return ((Enum<?>) value).name();
  }

  @Override
  public Object read(Object tree, JsonPath path) {
    Object constant = tree instanceof String name ? byName.get(name) : null;
    if (constant != null) {
      return constant;
    }
    String wanted = "one of the strings " + String.join(", ", byName.keySet());
    throw tree instanceof String
        ? path.refusal(type.getSimpleName() + " has no such constant; send " + wanted)
        : path.expected(wanted, tree);
  }

  @Override
  public Map<String, Object> schema(PlainSchemas named) {
    return JsonShapes.refer(
        Declared.of(type),
        named,
        () -> JsonShape.object("type", "string", "enum", List.copyOf(byName.keySet())));
  }

  @Override
  public @Nullable Object example(JsonExample making) {
    return byName.keySet().stream().findFirst().orElse(null);
  }

  @Override
  public AsName asName() {
    return AsName.TEXT;
  }
}
