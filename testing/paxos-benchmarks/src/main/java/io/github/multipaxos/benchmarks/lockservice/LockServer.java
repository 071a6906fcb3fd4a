package io.github.multipaxos.benchmarks.lockservice;

/** A running server of a {@link LockService}. */
public interface LockServer {

  /** Returns whether this server is the leader. */
  boolean leads();
}
