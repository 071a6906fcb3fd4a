package io.github.multipaxos.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks without Helm that the chart knows the {@link FrozenValues}. {@link ChartCompatibilityIT}
 * checks their effects.
 */
class FrozenValuesTest {

  private static final Map<String, Class<?>> TYPES =
      Map.of(
          "string", String.class,
          "integer", Integer.class,
          "boolean", Boolean.class,
          "array", List.class,
          "object", Map.class);

  static List<Path> files() throws IOException {
    return FrozenValues.files();
  }

  @ParameterizedTest
  @MethodSource("files")
  void fitTheSchema(Path values) throws IOException {
    Map<?, ?> schema = FrozenValues.read(Programs.CHART.resolve("values.schema.json"));

    assertFits("values", FrozenValues.read(values), schema);
  }

  @ParameterizedTest
  @MethodSource("files")
  void haveDefaultsAndAreReadByATemplate(Path values) throws IOException {
    Map<?, ?> defaults = FrozenValues.read(Programs.CHART.resolve("values.yaml"));
    StringBuilder templates = new StringBuilder();
    try (Stream<Path> files = Files.list(Programs.CHART.resolve("templates"))) {
      for (Path file : files.toList()) {
        templates.append(Files.readString(file));
      }
    }
    Map<?, ?> frozen = FrozenValues.read(values);
    frozen.remove("global"); // Helm passes it on from a parent chart.

    for (Object key : frozen.keySet()) {
      assertThat(defaults.containsKey(key))
          .withFailMessage("values.yaml lacks %s. %s", key, FrozenValues.ADVICE)
          .isTrue();
      assertThat(templates)
          .withFailMessage("No template reads %s. %s", key, FrozenValues.ADVICE)
          .containsPattern("\\.Values\\." + key + "\\b");
    }
  }

  /** Knows only those words of JSON Schema that restrict a single value in the chart's schema. */
  static void assertFits(String path, Object value, Map<?, ?> schema) {
    String what = path + ": " + FrozenValues.ADVICE;
    Object type = schema.get("type");
    if (type != null) {
      List<?> types = type instanceof List<?> several ? several : List.of(type);
      assertThat(types)
          .as(what)
          .anyMatch(it -> it.equals("null") ? value == null : isOfType(value, it));
    }
    if (schema.get("enum") instanceof List<?> allowed) {
      assertThat(value).as(what).isIn(allowed);
    }
    if (value instanceof String text && schema.get("pattern") instanceof String pattern) {
      assertThat(text).as(what).containsPattern(pattern);
    }
    if (value instanceof Integer number && schema.get("minimum") instanceof Integer minimum) {
      assertThat(number).as(what).isGreaterThanOrEqualTo(minimum);
    }
    if (value instanceof Integer number && schema.get("maximum") instanceof Integer maximum) {
      assertThat(number).as(what).isLessThanOrEqualTo(maximum);
    }
    if (value instanceof List<?> list && schema.get("items") instanceof Map<?, ?> items) {
      list.forEach(it -> assertFits(path + "[]", it, items));
    }
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, field) -> assertFits(path + "." + key, field, partOf(schema, path, key)));
    }
  }

  private static boolean isOfType(Object value, Object type) {
    return TYPES.getOrDefault(type.toString(), Number.class).isInstance(value);
  }

  /** Returns the schema of a field. */
  private static Map<?, ?> partOf(Map<?, ?> schema, String path, Object key) {
    if (schema.get("properties") instanceof Map<?, ?> known && known.containsKey(key)) {
      return (Map<?, ?>) known.get(key);
    }
    Object others = schema.get("additionalProperties");
    assertThat(others)
        .withFailMessage("The schema lacks %s.%s. %s", path, key, FrozenValues.ADVICE)
        .isNotEqualTo(false);
    return others instanceof Map<?, ?> part ? part : Map.of();
  }
}
