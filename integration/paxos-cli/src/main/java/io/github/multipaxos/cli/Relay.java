package io.github.multipaxos.cli;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes signals on to a command, and then to what outlives it, unless they have got them too. It
 * has a thread of its own, so that no signal delays the answer to a doubt.
 */
final class Relay implements AutoCloseable {

  /** A supervisor signals one process after the other; timeout(1) its child, and then the group. */
  private static final long SETTLE_MILLIS = 100;

  private static final long ORPHANS_MILLIS = 500;
  private static final List<String> ENDING = List.of("HUP", "INT", "QUIT", "TERM");

  private final ProcessTree tree;
  private final BooleanSupplier isHeld;
  private final Termination termination;
  private final Witness witness = new Witness();
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1,
          task -> {
            Thread created = new Thread(task, "paxos-relay");
            created.setDaemon(true);
            return created;
          });

  // Guarded by this.
  private final Set<String> pending = new LinkedHashSet<>();
  private @Nullable Process command;
  private boolean isTerminated;

  // Used only by the thread.
  private final Set<ProcessHandle> survivors = new HashSet<>();
  private final Set<String> toGroup = new HashSet<>(); // and not yet seen by the JVM's handler
  private @Nullable String lastEnding;
  private boolean wasToGroup;
  private boolean isSuspended;

  /** Collects signals until {@link #begin}. */
  Relay(ProcessTree tree, BooleanSupplier isHeld, Termination termination) {
    this.tree = tree;
    this.isHeld = isHeld;
    this.termination = termination;
    Termination.divertSignals(this::onSignal);
    after(0, () -> {}); // starts the thread, so that begin() takes effect at once
  }

  synchronized void begin(Process started) {
    command = started;
    after(0, witness::takeSignals); // the command may have missed these, so they are repeated
    after(SETTLE_MILLIS, this::passOn);
  }

  /** Passes nothing on from here. */
  synchronized void end() {
    command = null;
  }

  private synchronized void onSignal(String name) {
    switch (name) {
      case "TERM" -> {
        isTerminated = true;
        termination.request(); // a candidate must not stand again
      }
      case "TSTP" -> pending.remove("CONT");
      case "CONT" -> pending.remove("TSTP");
      default -> {}
    }
    pending.add(name);
    after(SETTLE_MILLIS, this::passOn);
  }

  /** Treats a shutdown of the JVM that began without a signal to this relay as SIGTERM. */
  synchronized void noticeShutdown() {
    if (!isTerminated && termination.isRequested()) {
      onSignal("TERM");
    }
  }

  private void after(long millis, Runnable task) {
    try {
      var _ = thread.schedule(task, millis, MILLISECONDS);
    } catch (RejectedExecutionException e) {
      // the job is over
    }
  }

  private void passOn() {
    passOn(false);
  }

  private void passOn(boolean asksAnyway) {
    Process process;
    List<String> names;
    synchronized (this) {
      process = command;
      if (process == null || (pending.isEmpty() && !asksAnyway)) {
        return;
      }
      names = List.copyOf(pending);
      pending.clear();
    }
    toGroup.addAll(witness.takeSignals());
    for (String name : ENDING) {
      if (names.contains(name) || toGroup.contains(name)) {
        lastEnding = name;
        wasToGroup = toGroup.contains(name);
      }
    }
    for (String name : names) {
      if (name.equals("TSTP")) {
        suspend();
      } else if (name.equals("CONT")) {
        resume();
      } else {
        List<ProcessHandle> targets =
            new ArrayList<>(process.isAlive() ? Set.of(process.toHandle()) : survivors);
        targets.removeIf(it -> toGroup.contains(name) && ProcessTree.isInOurGroup(it));
        Shell.signal(name, targets);
      }
    }
    names.forEach(toGroup::remove);
  }

  /** Nobody renews the lock while this process is stopped, so all others stop first. */
  private void suspend() {
    isSuspended = true;
    Shell.signal("STOP", tree.search());
    List<ProcessHandle> all = new ArrayList<>(tree.search()); // with those born meanwhile
    all.add(ProcessHandle.current());
    Shell.signal("STOP", all);
  }

  private void resume() {
    if (isSuspended && isHeld.getAsBoolean()) {
      isSuspended = false;
      Shell.signal("CONT", tree.search());
    }
  }

  /**
   * Asks what has outlived the command to end, if a signal may have ended the command.
   *
   * @return completes with whether that is so
   */
  CompletableFuture<Boolean> endSurvivors(int exitCode) {
    return CompletableFuture.supplyAsync(
        () -> {
          passOn(true); // the command may have been quicker than the JVM's handler
          boolean isSignalled = lastEnding != null || (exitCode > 128 && exitCode <= 128 + 64);
          if (isSignalled) {
            survivors.addAll(tree.search());
            survivors.stream().filter(it -> !hasBeenAsked(it)).forEach(ProcessHandle::destroy);
            after(ORPHANS_MILLIS, this::endOrphans);
          }
          return isSignalled;
        },
        task -> after(SETTLE_MILLIS, task));
  }

  /** A shell lets its background processes ignore Ctrl-C. */
  private boolean hasBeenAsked(ProcessHandle process) {
    return wasToGroup
        && lastEnding != null
        && ProcessTree.isInOurGroup(process)
        && !ProcessTree.ignores(process, Termination.number(lastEnding));
  }

  /** What a survivor starts is its way to clean up, unless it outlives that one too. */
  private void endOrphans() {
    List<ProcessHandle> running = tree.search();
    for (ProcessHandle process : running) {
      if (process.parent().filter(running::contains).isEmpty() && survivors.add(process)) {
        process.destroy();
      }
    }
    after(ORPHANS_MILLIS, this::endOrphans);
  }

  @Override
  public synchronized void close() {
    Termination.divertSignals(null);
    if (pending.contains("INT") || pending.contains("HUP")) { // no command was there to take it
      termination.request();
    }
    thread.shutdownNow();
    witness.close();
  }
}
