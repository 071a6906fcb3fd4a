package io.github.multipaxos.coordination;

import java.util.Optional;

/**
 * Follows the entries with a prefix; see {@link Config#watch}. Called on the client's executor, one
 * call at a time. An exception is logged, and the watch goes on.
 *
 * @param <T> the value type
 */
@FunctionalInterface
public interface ConfigListener<T> {

  /**
   * Reports the value of a key.
   *
   * @param value empty if the entry was deleted, has expired or has lost its session
   */
  void onChange(String key, Optional<Versioned<T>> value);

  /** Reports that all values have been delivered: at the start, and after each gap. */
  default void onLoaded() {}

  /**
   * Reports that the values could not be loaded or decoded. The watch goes on, unless its first
   * loading fails with a {@code RefusedException}.
   */
  default void onFailure(Throwable failure) {}
}
