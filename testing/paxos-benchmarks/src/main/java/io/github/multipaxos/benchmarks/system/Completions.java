package io.github.multipaxos.benchmarks.system;

/** Receives the results of operations. Implementations are thread-safe. */
public interface Completions {

  /**
   * Reports successful operations with the same start time. A command is complete when it has been
   * applied at the replica where it was proposed, and a read when it has a result. This method may
   * start new operations before it returns.
   */
  void completed(long startNanos, int operations);

  /** Reports operations that failed or whose outcome is unknown. */
  void failed(int operations, Throwable cause);
}
