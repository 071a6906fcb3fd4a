package io.github.multipaxos.wrapper;

import io.github.multipaxos.StateMachine;

/**
 * Lets the simulator run a state machine whose calls are transactions. The module that has such
 * machines provides this service.
 */
public interface MachineAdapter {

  /**
   * Returns the adapter of a state machine, or the machine itself if it needs none. The result of a
   * call that has failed is null.
   */
  <C, R> StateMachine<C, R> around(StateMachine<C, R> machine);
}
