package io.github.multipaxos.system.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * Reads the values that the pages of the baseline show, and those that try the other values of the
 * chart. {@code NAME.yaml} has values, and {@code NAME.effects} what they must give the release kv
 * in the namespace shop.
 */
final class FrozenValues {

  static final String ADVICE =
      "Change the chart. Change the values only by an upgrade step of the changelog.";

  /** Stands in an effect for a field or a resource that must not be rendered. */
  static final String ABSENT = "(absent)";

  private static final Path ROOT = Path.of("src/test/resources").toAbsolutePath();

  private FrozenValues() {}

  static List<Path> files() throws IOException {
    try (Stream<Path> frozen = Files.list(ROOT.resolve("compatibility/6a99f207/chart"));
        Stream<Path> others = Files.list(ROOT.resolve("kubernetes/values"))) {
      return Stream.concat(frozen, others)
          .filter(it -> it.toString().endsWith(".yaml"))
          .sorted()
          .toList();
    }
  }

  /** Reads a file of YAML or JSON. */
  static Map<?, ?> read(Path file) throws IOException {
    return new Yaml().load(Files.readString(file));
  }

  /** Returns the lines {@code PATH = VALUE} that belong to a file of values. */
  static Map<String, String> effectsOf(Path values) throws IOException {
    String name = values.getFileName().toString().replace(".yaml", ".effects");
    Map<String, String> effects = new TreeMap<>();
    for (String line : Files.readAllLines(values.resolveSibling(name))) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String[] sides = line.split(" = ", 2);
        effects.put(sides[0], sides[1]);
      }
    }
    return effects;
  }

  /**
   * Returns every field of the resources by its path, which begins with {@code KIND/NAME}, or with
   * {@code pod} for the spec of the pods. An element of a list goes by its name or its topology key
   * if it has one, so that the chart may add others.
   */
  static Map<String, String> rendered(String manifest) {
    Map<String, String> fields = new TreeMap<>();
    for (Object document : new Yaml().loadAll(manifest)) {
      if (document instanceof Map<?, ?> resource) {
        Object name = ((Map<?, ?>) resource.get("metadata")).get("name");
        add(resource.get("kind") + "/" + name, resource, fields);
      }
    }
    return fields;
  }

  /** Returns the fields as a pod in that namespace sees them, which may refer to its namespace. */
  static Map<String, String> seenIn(String namespace, Map<String, String> fields) {
    Map<String, String> seen = new TreeMap<>(fields);
    fields.forEach(
        (path, value) -> {
          if (path.endsWith(".fieldRef.fieldPath") && value.equals("metadata.namespace")) {
            String reference = "$(" + path.replaceFirst(".*env\\[(\\w+)].*", "$1") + ")";
            seen.replaceAll((key, text) -> text.replace(reference, namespace));
          }
        });
    return seen;
  }

  private static void add(String path, Object value, Map<String, String> fields) {
    fields.put(path.replace("StatefulSet/kv.spec.template.spec", "pod"), String.valueOf(value));
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, field) -> add(path + "." + key, field, fields));
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        Object label = i;
        if (list.get(i) instanceof Map<?, ?> element) {
          String key = element.containsKey("name") ? "name" : "topologyKey";
          label = element.containsKey(key) ? element.get(key) : label;
        }
        add(path + "[" + label + "]", list.get(i), fields);
      }
    }
  }
}
