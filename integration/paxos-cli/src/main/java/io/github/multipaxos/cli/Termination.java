package io.github.multipaxos.cli;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the JVM alive after a signal to end, until a command has cleaned up. */
final class Termination implements AutoCloseable {

  /** What a command returns that the signal has ended; the JVM then chooses the exit code. */
  static final int SIGNALLED = 143;

  private static volatile @Nullable Consumer<String> diversion;

  private final CompletableFuture<Void> requested = new CompletableFuture<>();
  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
  private final Thread hook = new Thread(this::onShutdown, "paxos-termination");

  Termination() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Hands signals to a running command of the user; null ends that. */
  static void divertSignals(@Nullable Consumer<String> receiver) {
    diversion = receiver;
  }

  /** Takes a signal. Without a command, one that asks for a reload must not end a candidate. */
  static void onSignal(String name) {
    Consumer<String> receiver = diversion;
    if (receiver != null) {
      receiver.accept(name);
    } else if (name.equals("TSTP")) {
      Shell.signal("STOP", List.of(ProcessHandle.current()));
    } else if (number(name) != 0 && !name.equals("QUIT")) {
      Runtime.getRuntime().exit(128 + number(name));
    }
  }

  /** Returns the number of a signal that asks a process to end, and otherwise 0. */
  static int number(String name) {
    return switch (name) {
      case "HUP" -> 1;
      case "INT" -> 2;
      case "QUIT" -> 3;
      case "ALRM" -> 14;
      case "TERM" -> 15;
      default -> 0;
    };
  }

  /** Asks the command to end, as a signal does. */
  void request() {
    requested.complete(null);
  }

  private void onShutdown() {
    request();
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
