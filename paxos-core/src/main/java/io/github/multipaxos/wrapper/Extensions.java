package io.github.multipaxos.wrapper;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Holds objects of other modules that live as long as a node or a host. The core never reads them.
 * Thread-safe.
 */
public final class Extensions {

  private final Map<Class<?>, Object> byType = new ConcurrentHashMap<>();

  /** Returns the object of a class, and creates it at the first call. */
  public <T> T get(Class<T> type, Supplier<T> create) {
    return type.cast(byType.computeIfAbsent(type, any -> create.get()));
  }
}
