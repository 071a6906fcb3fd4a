package io.github.multipaxos.wrapper;

import io.github.multipaxos.StateMachine;
import java.util.Optional;

/**
 * A state machine of the library that consists of parts, such as a {@link Sampler}. A node or an
 * endpoint finds each part by the interface that it needs, and then asks that part directly.
 */
public interface Parts {

  /** Returns the part that implements an interface. Called by any thread. */
  <T> Optional<T> part(Class<T> type);

  /** Returns a part of a state machine; empty if it has no such part, or none at all. */
  static <T> Optional<T> of(Object machine, Class<T> type) {
    return machine instanceof Parts parts ? parts.part(type) : Optional.empty();
  }

  /** Returns a part of the state machine inside a wrapper. */
  static <T> Optional<T> inside(StateMachine<?, ?> machine, Class<T> type) {
    return Wrapper.of(machine).flatMap(it -> of(it.wrapped(), type));
  }
}
