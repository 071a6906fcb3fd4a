package io.github.multipaxos.codec.cbor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;

/**
 * Recognizes a {@link LinkedHashMap} that works as a cache. No method tells that, and a restored
 * one is a plain map.
 */
final class CacheMaps {

  private static final ClassValue<Boolean> EVICTS =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return type != LinkedHashMap.class
              && (Arrays.stream(type.getDeclaredMethods())
                      .anyMatch(it -> it.getName().equals("removeEldestEntry"))
                  || get(type.getSuperclass()));
        }
      };

  private CacheMaps() {}

  /** A set that needs neither eviction nor access order would be a {@code LinkedHashSet}. */
  static boolean isSetOfOne(Set<?> set) {
    return set.getClass().getName().equals("java.util.Collections$SetFromMap")
        && set.spliterator().hasCharacteristics(Spliterator.ORDERED);
  }

  static boolean evicts(Object map) {
    return map instanceof LinkedHashMap && EVICTS.get(map.getClass());
  }

  /**
   * Returns whether a read moves a key, also through a view. It takes two keys to tell. The map has
   * its order again afterwards, and the answer no takes constant time.
   */
  private static boolean movesKeys(Map<?, ?> map) {
    if (map.size() < 2
        || !(map instanceof LinkedHashMap || map.getClass().getClassLoader() == null)) {
      return false; // a read of another class may load or count
    }
    Object first = map.keySet().iterator().next();
    var _ = map.get(first);
    if (Objects.equals(first, map.keySet().iterator().next())) {
      return false;
    }
    new ArrayList<>(map.keySet()).subList(0, map.size() - 1).forEach(map::get);
    return true;
  }

  /** Works like {@link #movesKeys}, and also for a smaller map, whose clone has the same order. */
  @SuppressWarnings("unchecked") // the clone is empty, and takes any keys
  static boolean willMoveKeys(Map<?, ?> map) {
    if (map.size() >= 2 || !(map instanceof LinkedHashMap<?, ?> linked)) {
      return movesKeys(map);
    }
    try {
      Map<Integer, Integer> probe = (Map<Integer, Integer>) linked.clone();
      probe.clear();
      probe.putAll(Map.of(1, 1, 2, 2));
      return movesKeys(probe);
    } catch (RuntimeException e) {
      return false; // a subclass that takes no such keys
    }
  }
}
