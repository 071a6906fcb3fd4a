package io.github.multipaxos.wrapper;

import io.github.multipaxos.StateMachine;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Lets the simulator run a state machine whose calls are transactions. The module that has such
 * machines depends on the test kit, so it registers their adapter when their class is initialized.
 */
public final class Adapters {

  private static final Map<Class<?>, UnaryOperator<StateMachine<?, ?>>> BY_SUPERCLASS =
      new ConcurrentHashMap<>();

  private Adapters() {}

  /** Says how to adapt the subclasses of a class. The result of a call that has failed is null. */
  public static void register(Class<?> superclass, UnaryOperator<StateMachine<?, ?>> adapt) {
    BY_SUPERCLASS.put(superclass, adapt);
  }

  /** Returns the adapter of a state machine, or the machine itself if it needs none. */
  @SuppressWarnings("unchecked") // an adapter keeps the commands and the results
  public static <C, R> StateMachine<C, R> around(StateMachine<C, R> machine) {
    for (var each : BY_SUPERCLASS.entrySet()) {
      if (each.getKey().isInstance(machine)) {
        return (StateMachine<C, R>) each.getValue().apply(machine);
      }
    }
    return machine;
  }
}
