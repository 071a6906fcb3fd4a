package io.github.multipaxos.replica.types;

import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;

/**
 * The superclass of the state machines that a replica runs, as the packages below the API see them.
 */
public abstract class MachineBase<S, C, R> implements ServiceMachine<C, R, Object> {

  /** Creates a state machine. */
  protected MachineBase() {}

  /** Returns what only the library may use. A proxy passes this call on to its target. */
  protected abstract MachineAccess<S, C, R> libraryAccess();

  /** Returns the name of the application. */
  public abstract String name();

  /** Returns what a remote client needs. */
  public abstract Service<C, R, Object> service();

  /** Returns the service with the type of its events. */
  public abstract <E> Service<C, R, E> service(Class<E> events);
}
