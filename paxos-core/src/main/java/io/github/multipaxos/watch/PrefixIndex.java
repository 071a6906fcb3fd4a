package io.github.multipaxos.watch;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the values whose prefix begins a key, with one lookup for each length of prefix in use.
 *
 * @param <V> the value type
 */
final class PrefixIndex<V> {

  private final TreeMap<Integer, Map<String, Set<V>>> byLength = new TreeMap<>();

  void add(String prefix, V value) {
    byLength
        .computeIfAbsent(prefix.length(), length -> new HashMap<>())
        .computeIfAbsent(prefix, any -> new LinkedHashSet<>())
        .add(value);
  }

  boolean contains(String prefix, V value) {
    return byLength
        .getOrDefault(prefix.length(), Map.of())
        .getOrDefault(prefix, Set.of())
        .contains(value);
  }

  void remove(String prefix, V value) {
    byLength.computeIfPresent(
        prefix.length(),
        (length, prefixes) -> {
          prefixes.computeIfPresent(
              prefix, (any, values) -> values.remove(value) && values.isEmpty() ? null : values);
          return prefixes.isEmpty() ? null : prefixes;
        });
  }

  /** Removes the values whose prefix begins {@code key}, and adds them to {@code target}. */
  void moveMatching(String key, List<V> target) {
    var lengths = byLength.headMap(key.length(), true).entrySet().iterator();
    while (lengths.hasNext()) {
      var length = lengths.next();
      Set<V> values = length.getValue().remove(key.substring(0, length.getKey()));
      if (values != null) {
        target.addAll(values);
      }
      if (length.getValue().isEmpty()) {
        lengths.remove();
      }
    }
  }

  /** Removes all values, and adds them to {@code target}. */
  void moveAll(List<V> target) {
    byLength.values().forEach(prefixes -> prefixes.values().forEach(target::addAll));
    byLength.clear();
  }
}
