package io.github.multipaxos.wrapper;

/**
 * Interrupts a request, one of whose {@link Calls} has overflowed the stack and is undone (rule
 * BD2). Before anything else uses the state, the node decodes the request anew and applies it
 * again, on a thread that may take time. The sessions and the tables then continue at that call. It
 * never passes through code of the application.
 */
public final class Rerun extends Error {

  private static final long serialVersionUID = 1L;

  public Rerun() {
    super("the request must be applied again", null, false, false);
  }
}
