package io.github.multipaxos.cli;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.github.multipaxos.Grant;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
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
  private InstantSource wallClock = InstantSource.system();
  private Runnable afterStart = () -> {};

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

  Job withWallClock(InstantSource clock) {
    wallClock = clock;
    return this;
  }

  /** Sets what is done when the command has inherited the streams. */
  Job afterStart(Runnable action) {
    afterStart = action;
    return this;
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
    ProcessTree tree = new ProcessTree();
    tree.mark(command.environment());
    try (Watchdog watchdog = new Watchdog(tree);
        Relay relay = new Relay(tree, isHeld, termination)) {
      Run run = new Run(tree, watchdog, relay, isHeld);
      if (termination.isRequested()) {
        return OptionalInt.of(Termination.SIGNALLED);
      } else if (!isHeld.getAsBoolean()) {
        return OptionalInt.empty();
      }
      Process process = start();
      tree.add(process.toHandle());
      relay.begin(process);
      afterStart.run();
      if (run.supervise(process)) {
        watchdog.dismiss();
        return OptionalInt.of(process.exitValue());
      }
      run.end();
      watchdog.dismiss();
      return OptionalInt.empty();
    }
  }

  private Process start() throws Failure {
    try {
      return command.start();
    } catch (IOException e) {
      String cause = String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage());
      boolean isMissing = Shell.isMissing(command.command().get(0));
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

  /** One run of the command. */
  private final class Run {
    private final ProcessTree tree;
    private final Watchdog watchdog;
    private final Relay relay;
    private final BooleanSupplier isHeld;
    private List<ProcessHandle> running = List.of();
    private long searched = System.nanoTime() - SEARCH_NANOS * 9 / 10; // scripts fork at once
    private Moment lastHeld = new Moment();

    Run(ProcessTree tree, Watchdog watchdog, Relay relay, BooleanSupplier isHeld) {
      this.tree = tree;
      this.watchdog = watchdog;
      this.relay = relay;
      this.isHeld = isHeld;
    }

    /**
     * Waits for the end of the command, and returns false as soon as the grant is in doubt. After a
     * signal it waits for the descendants too: a shell that is terminated leaves its children.
     */
    boolean supervise(Process process) {
      watch(List.of(process.toHandle()));
      if (!holdUntil(() -> !process.isAlive())) {
        return false;
      } else if (isOver()) {
        return isHeld.getAsBoolean();
      }
      CompletableFuture<Boolean> isSignalled = relay.endSurvivors(process.exitValue());
      if (!holdUntil(isSignalled::isDone)) {
        return false;
      } else if (!isSignalled.join()) {
        return true;
      } else if (!isOver()) {
        // Not on this thread, which must notice a doubt even if nobody reads the stream.
        long pid = running.get(0).pid();
        Thread notice =
            new Thread(
                () -> say("holds the lock until process " + pid + " and any others have ended"),
                "paxos-notice");
        notice.setDaemon(true);
        notice.start();
      }
      return holdUntil(() -> running.stream().noneMatch(ProcessTree::runs) && isOver());
    }

    private boolean isOver() {
      watch(tree.search());
      return running.isEmpty();
    }

    private boolean holdUntil(BooleanSupplier condition) {
      while (true) {
        // In this order, because a command that has ended may have done so after a doubt.
        boolean isMet = condition.getAsBoolean();
        Moment now = new Moment();
        if (!isHeld.getAsBoolean()) {
          return false;
        }
        lastHeld = now;
        if (isMet) {
          return true;
        }
        relay.noticeShutdown();
        if (System.nanoTime() - searched > SEARCH_NANOS) {
          watch(tree.running());
          searched = System.nanoTime();
        }
        pause();
      }
    }

    private void watch(List<ProcessHandle> processes) {
      running = processes;
      watchdog.watch(processes);
    }

    /** The lock delay also passes while this process is stopped, or its machine sleeps. */
    void end() {
      relay.end();
      Moment began = new Moment();
      List<ProcessHandle> first = tree.running();
      first.forEach(ProcessHandle::destroy);
      watch(tree.search());
      running.stream().filter(it -> !first.contains(it)).forEach(ProcessHandle::destroy);
      while (!running.isEmpty()
          && (began.elapsedNanos() < TO_CLEAN_UP.toNanos()
              || lastHeld.elapsedNanos() < cleanUpNanos)) {
        pause();
        List<ProcessHandle> known = tree.running();
        watch(known.isEmpty() ? tree.search() : known);
      }
      long killed = System.nanoTime();
      while (!running.isEmpty() && System.nanoTime() - killed < DYING_NANOS) {
        running.forEach(ProcessHandle::destroyForcibly);
        pause();
        watch(tree.search());
      }
      for (ProcessHandle left : running) {
        say("cannot end process " + left.pid() + ", which runs without the lock");
      }
    }
  }

  /** A time on both clocks, because the monotonic one stands still while the machine sleeps. */
  private final class Moment {
    private final long nanos = System.nanoTime();
    private final long millis = wallClock.millis();

    long elapsedNanos() {
      return Math.max(System.nanoTime() - nanos, MILLISECONDS.toNanos(wallClock.millis() - millis));
    }
  }

  private void say(String message) {
    err.println("paxos: " + message);
    err.flush();
  }

  /** An election interrupts its task, which the grant tells too; the processes must still end. */
  private static void pause() {
    Thread.interrupted();
    LockSupport.parkNanos(POLL_NANOS);
  }
}
