package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.testkit.process.FailedRunException;
import java.io.IOException;

/** A process that a {@link Bank} has started, and can kill or freeze. */
public interface Server {

  /** Sends SIGKILL. */
  void kill() throws IOException, InterruptedException;

  /** Starts it again with its files, after {@link #kill}. */
  void start() throws IOException, InterruptedException, FailedRunException;

  /** Sends SIGSTOP. */
  void freeze() throws IOException;

  /** Sends SIGCONT. */
  void thaw() throws IOException;
}
