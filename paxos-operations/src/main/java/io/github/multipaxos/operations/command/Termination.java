package io.github.multipaxos.operations.command;

import java.util.concurrent.CompletableFuture;

/** Keeps the JVM alive after a signal to end, until a command has cleaned up. */
final class Termination implements AutoCloseable {

  /** What a command returns that the signal has ended; the JVM then chooses the exit code. */
  static final int SIGNALLED = 143;

  private final CompletableFuture<Void> requested = new CompletableFuture<>();
  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
  private final Thread hook = new Thread(this::onSignal, "paxos-termination");

  Termination() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private void onSignal() {
    requested.complete(null);
    int code = exitCode.join();
    if (code != SIGNALLED) {
      Runtime.getRuntime().halt(code);
    }
  }

  boolean isRequested() {
    return requested.isDone();
  }

  /** Waits until a future completes or a signal arrives, and returns false after a signal. */
  boolean await(CompletableFuture<?> future) {
    CompletableFuture.anyOf(requested, future).handle((value, failure) -> true).join();
    return !isRequested();
  }

  /** Lets the JVM end with an exit code if a signal has arrived, and returns the code. */
  int exit(int code) {
    exitCode.complete(code);
    return code;
  }

  @Override
  public void close() {
    exitCode.complete(SIGNALLED);
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // the hook runs already
    }
  }
}
