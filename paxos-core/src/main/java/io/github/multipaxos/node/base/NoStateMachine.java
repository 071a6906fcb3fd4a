package io.github.multipaxos.node.base;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Versions;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Marks a node as a witness. A placeholder for the application's state machine and codec, neither
 * of which a witness uses.
 *
 * @param <C> the command type of the cluster
 * @param <R> the result type of the cluster
 */
public final class NoStateMachine<C, R> implements StateMachine<C, R>, Codec<C> {

  private static IllegalStateException unused() {
    return new IllegalStateException("a witness has no state machine");
  }

  @Override
  public R apply(C command, Moment at) {
    throw unused();
  }

  @Override
  public Snapshot snapshot() {
    throw unused();
  }

  @Override
  public int newestCommandVersion() {
    return Versions.ANY_COMMANDS;
  }

  /**
   * Does nothing: a witness stores the snapshots of its peers, but does not use the application's
   * state in them.
   */
  @Override
  public void restore(InputStream in) {}

  @Override
  public byte[] encode(C command) {
    throw unused();
  }

  @Override
  public C decode(ByteBuffer encoded) {
    throw unused();
  }
}
