package io.github.multipaxos.node.base;

import java.io.IOException;

/** Thrown if a rule forbids a node to start on its data directory. */
public final class StartRefusedException extends IOException {

  private static final long serialVersionUID = 1L;

  private final Stop.Kind kind;

  public StartRefusedException(Stop stop) {
    super(stop.reason());
    this.kind = stop.kind();
  }

  /** Returns why a start has failed with an exception of any type. */
  public static Stop.Kind kindOf(IOException failure) {
    if (failure instanceof StartRefusedException refused) {
      return refused.kind;
    }
    return failure.getCause() instanceof StateMachineFailure cause ? cause.kind() : Stop.Kind.OTHER;
  }
}
