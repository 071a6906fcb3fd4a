package io.github.multipaxos.operations.command;

import io.github.multipaxos.Grant;
import io.github.multipaxos.log.tool.FileCommands.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A command of the user that may run only while a grant is valid. */
final class Job {

  static final int NOT_EXECUTABLE = 126;
  static final int NOT_FOUND = 127;

  /** Leaves time for SIGKILL within the half second between a doubt and the next holder. */
  private static final Duration TO_CLEAN_UP = Duration.ofMillis(200);

  private static final long POLL_NANOS = 10_000_000;
  private static final long SEARCH_NANOS = 500_000_000;
  private static final long DYING_NANOS = 2_000_000_000;

  private final ProcessBuilder command;
  private final long cleanUpNanos;
  private final Termination termination;
  private final PrintWriter err;

  /**
   * Prepares the command.
   *
   * @param lockDelay for how long the cluster keeps the lock closed if the session expires
   */
  Job(
      List<String> words,
      Map<String, String> variables,
      Duration lockDelay,
      Termination termination,
      PrintWriter err) {
    this.command = new ProcessBuilder(words).inheritIO();
    this.command.environment().putAll(variables);
    this.cleanUpNanos = TO_CLEAN_UP.plus(lockDelay.dividedBy(2)).toNanos();
    this.termination = termination;
    this.err = err;
  }

  /**
   * Runs the command to its end, and returns its exit code. Returns empty if the grant was in doubt
   * before that; the command and its descendants have been ended then.
   *
   * @param doubt completes when the grant is in doubt, even if it is valid again later
   */
  OptionalInt run(Grant grant, Future<?> doubt) throws Failure {
    BooleanSupplier isHeld = () -> grant.isValid() && !doubt.isDone();
    command.environment().put("PAXOS_LOCK_TOKEN", Long.toString(grant.token()));
    try (Watchdog watchdog = new Watchdog()) {
      if (termination.isRequested()) {
        return OptionalInt.of(Termination.SIGNALLED);
      } else if (!isHeld.getAsBoolean()) {
        return OptionalInt.empty();
      }
      Process process = start();
      ProcessTree tree = new ProcessTree(process.toHandle());
      if (supervise(process, tree, watchdog, isHeld)) {
        return OptionalInt.of(process.exitValue());
      }
      end(tree, watchdog);
      return OptionalInt.empty();
    }
  }

  private Process start() throws Failure {
    try {
      return command.start();
    } catch (IOException e) {
      String cause = String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage());
      boolean isMissing = cause.matches("(?s).*error(=|: )2\\b.*");
      throw new Failure(
          isMissing ? NOT_FOUND : NOT_EXECUTABLE,
          "cannot run '"
              + command.command().get(0)
              + "': "
              + (isMissing
                  ? "no such program; check its path, or give a line of the shell to sh -c"
                  : cause.replaceFirst("^error=\\d+, ", "") + "; check that it is executable"));
    }
  }

  /**
   * Waits for the end of the command, and returns false as soon as the grant is in doubt. After a
   * signal it waits for the descendants too: a shell that is terminated leaves its children behind.
   */
  private boolean supervise(
      Process process, ProcessTree tree, Watchdog watchdog, BooleanSupplier isHeld) {
    List<ProcessHandle> running = List.of(process.toHandle());
    watchdog.watch(running);
    long searched = System.nanoTime() - SEARCH_NANOS * 9 / 10; // scripts start children at once
    boolean isTerminated = false;
    while (true) {
      // In this order, because a command that has ended may have done so after a doubt.
      boolean hasEnded =
          !process.isAlive() && (!isTerminated || running.stream().noneMatch(ProcessTree::runs));
      if (!isHeld.getAsBoolean()) {
        return false;
      }
      if (!isTerminated && termination.isRequested()) {
        isTerminated = true;
        running = tree.running();
        running.forEach(ProcessHandle::destroy);
        err.println(
            "paxos: waits for process " + process.pid() + " to end, and holds the lock until then");
        err.flush();
      } else if (hasEnded) {
        return true;
      } else if (System.nanoTime() - searched > SEARCH_NANOS) {
        running = tree.running();
        searched = System.nanoTime();
      }
      watchdog.watch(running);
      pause();
    }
  }

  private void end(ProcessTree tree, Watchdog watchdog) {
    long killAt = System.nanoTime() + cleanUpNanos;
    List<ProcessHandle> running = tree.running();
    running.forEach(ProcessHandle::destroy);
    while (!running.isEmpty() && System.nanoTime() - killAt < DYING_NANOS) {
      watchdog.watch(running);
      pause();
      running = tree.running();
      if (System.nanoTime() - killAt >= 0) {
        running.forEach(ProcessHandle::destroyForcibly);
      }
    }
    for (ProcessHandle left : tree.running()) {
      err.println("paxos: cannot end process " + left.pid() + ", which runs without the lock");
    }
  }

  /** An election interrupts its task, which the grant tells too; the processes must still end. */
  private static void pause() {
    Thread.interrupted();
    LockSupport.parkNanos(POLL_NANOS);
  }
}
