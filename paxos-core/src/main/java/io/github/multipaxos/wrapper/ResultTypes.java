package io.github.multipaxos.wrapper;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The part of a state machine whose requests declare their own results (rule RL5). */
public interface ResultTypes {

  /** Returns the result type of each request that declares one. */
  Map<Class<?>, Type> byRequest();

  /** Returns the names of the codec for one of these types. */
  Set<String> namesOf(Type result);

  /**
   * Returns the class of the application's request within a command of the log; null if the command
   * is one of the library.
   */
  @Nullable Class<?> requestIn(Object logged);
}
