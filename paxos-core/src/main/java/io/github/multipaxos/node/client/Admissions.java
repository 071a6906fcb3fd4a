package io.github.multipaxos.node.client;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.node.base.Inbox;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.protocol.step.Effects;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The {@link Admission} of each kind of operation of a group. The kinds are apart so that a read
 * does not wait behind a burst of commands, nor one that needs no leader behind those that do.
 */
public final class Admissions {

  private static final long MAX_DELAY_NANOS = 2_000_000_000;

  private final Identity self;
  private final Ticks ticks;
  private final RejectedException overloaded;
  private final Admission commands;
  private final Admission leaderReads;
  private final Admission staleReads;
  private final Admission localReads;
  private final List<Admission> all;

  Admissions(
      Identity self,
      PaxosConfig config,
      Ticks ticks,
      Inbox inbox,
      OperationLimiter limiter,
      Supplier<PaxosException> commandTimedOut,
      Supplier<PaxosException> readTimedOut) {
    this.self = self;
    this.ticks = ticks;
    RejectedException shed = // has no stack trace, so one serves all
        new RejectedException(
            ErrorCodes.OVERLOADED,
            "the node is offered more than it can finish in time, and has not sent this operation;"
                + " retry after a pause",
            config.heartbeat());
    long maxDelayNanos = Math.max(MAX_DELAY_NANOS, 2 * config.electionTimeout().toNanos());
    Function<Supplier<PaxosException>, Admission> kind =
        timedOut ->
            new Admission(
                ticks::nanos,
                maxDelayNanos,
                inbox::wake,
                shed,
                timedOut,
                (operation, why) -> {
                  limiter.release(operation.bytes());
                  operation.fail(why);
                });
    overloaded = shed;
    commands = kind.apply(commandTimedOut);
    leaderReads = kind.apply(readTimedOut);
    staleReads = kind.apply(readTimedOut);
    localReads = kind.apply(readTimedOut);
    all = List.of(commands, leaderReads, staleReads, localReads);
  }

  Admission commands() {
    return commands;
  }

  @SuppressWarnings("ReferenceEquality") // LOCAL is a singleton.
  Admission reads(Consistency consistency) {
    if (consistency == Consistency.LOCAL) {
      return localReads;
    }
    return consistency instanceof Consistency.AtMostStale ? staleReads : leaderReads;
  }

  RejectedException overloaded() {
    return overloaded;
  }

  /** Returns whether {@link #admit} has work. */
  public boolean isDue() {
    return commands.isDue() || leaderReads.isDue() || staleReads.isDue() || localReads.isDue();
  }

  /** Sends the waiting operations for which there is room. Called before each step. */
  public void admit() {
    if (isDue()) {
      all.forEach(Admission::admit);
    }
  }

  /** Sends the waiting reads that need no step of the protocol. Called by any thread. */
  public void admitLocalReads() {
    localReads.admit();
  }

  /** Reports that this group has missed a tick on a thread that it shares with others. */
  public void onCrowded() {
    all.forEach(it -> it.window().onCrowded());
  }

  /** Reports that a member paces the writers (rule C11). Called at each tick while it does. */
  public void onPaced() {
    commands.window().onPaced();
  }

  /** Tells the windows which of their probes now wait for the state machine. */
  public void onDue(Effects effects) {
    PendingOperation<?> command = commands.window().delay().probe();
    if (command != null) {
      onChosen(command, effects);
    }
    if (!effects.reads().isEmpty() || !effects.leasedReads().isEmpty()) {
      onReadsDue(leaderReads.window(), effects);
      onReadsDue(staleReads.window(), effects);
    }
  }

  private void onChosen(PendingOperation<?> probe, Effects effects) {
    for (Effects.ChosenDecree chosen : effects.chosen()) {
      if (chosen.decree() instanceof Decree.CommandBatch batch) {
        commands.window().onChosen(batch.commandList().size());
        for (CommandRun run : batch.commandList().runs()) {
          if (run.firstSequence() <= probe.number()
              && probe.number() <= run.lastSequence()
              && run.origin().equals(self.node())
              && run.boot() == self.boot()) {
            commands.window().onDue(probe);
          }
        }
      }
    }
  }

  private static void onReadsDue(Window window, Effects effects) {
    PendingOperation<?> read = window.delay().probe();
    if (read != null
        && (effects.reads().contains(read.number())
            || effects.leasedReads().stream().anyMatch(it -> it.read() == read.number()))) {
      window.onDue(read);
    }
  }

  /** Rejects what has waited too long, and adjusts the windows. Called by any thread. */
  public void onTick(long appliedSlot, long chosenSlot) {
    long now = ticks.nanos();
    for (Admission kind : all) {
      kind.onTick(now, appliedSlot, chosenSlot);
    }
    admitLocalReads(); // the protocol thread may be blocked
  }

  /** Returns whether operations were shed in the last second. */
  public boolean isShedding() {
    long now = ticks.nanos();
    return all.stream().anyMatch(it -> it.isShedding(now));
  }

  boolean isEmpty() {
    return all.stream().allMatch(Admission::isEmpty);
  }

  void close(Supplier<PaxosException> why) {
    for (Admission kind : all) {
      kind.close(why);
    }
  }
}
