package io.github.multipaxos.spring;

import io.github.multipaxos.PaxosNode;

/**
 * A bean that sets what properties cannot, such as a listener, a feed or a wake-up command. It is
 * called after the properties have been applied, and before the node starts. Among several groups
 * it changes the main one, unless its command type or a {@link PaxosGroup} says otherwise.
 *
 * @param <C> the command type of a plain state machine. Declare {@code NodeCustomizer<?>} for a
 *     service or for coordination, whose commands are wrapped in sessions
 */
@FunctionalInterface
public interface NodeCustomizer<C> {

  /** Changes the builder, without starting it. */
  void customize(PaxosNode.Builder<C, ?> node);
}
