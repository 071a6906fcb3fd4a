package io.github.multipaxos.node.group;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.apply.Deadline;
import io.github.multipaxos.node.apply.SlotObservers;
import io.github.multipaxos.node.base.Attachments;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.protocol.ProtocolCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Moves the replicated clock of an idle cluster: while this node leads, it proposes the command of
 * each wake-up whose deadline is due. The state machine decides what has expired, so a command that
 * is early, late or repeated does no harm. Called by the protocol thread.
 *
 * @param <C> the command type
 */
final class WakeUps<C> {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** After so many commands that passed a deadline and left it in place, the operator is told. */
  private static final int SUSPICIOUS_REPEATS = 50;

  private final List<Attachments.WakeUp<C>> wakeUps;
  private final SlotObservers observers;
  private final Ticks ticks;
  private final Function<C, CompletableFuture<?>> proposer;
  private final List<CompletableFuture<?>> proposed = new ArrayList<>();
  private long checkedTick = -1;
  private Deadline overdue = Deadline.NONE;
  private int repeats;

  WakeUps(
      Attachments<C> attachments,
      SlotObservers observers,
      Ticks ticks,
      Function<C, CompletableFuture<?>> proposer) {
    this.wakeUps = attachments.wakeUps();
    this.observers = observers;
    this.ticks = ticks;
    this.proposer = proposer;
    wakeUps.forEach(it -> proposed.add(CompletableFuture.completedFuture(it)));
  }

  /** Checks once per tick, which also paces the retries after a failure. */
  void afterStep(ProtocolCore core, long tick) {
    if (wakeUps.isEmpty() || tick == checkedTick || core.role() != Role.LEADER) {
      return;
    }
    checkedTick = tick;
    for (int i = 0; i < wakeUps.size(); i++) {
      // In this order: the deadline that was read before the future completed would be outdated.
      if (proposed.get(i).isDone()) {
        Deadline deadline = observers.deadline(i);
        if (deadline.exists() && deadline.isDue(ticks.nanos(), core.quorumMillis())) {
          Attachments.WakeUp<C> wakeUp = wakeUps.get(i);
          Optional<C> command = wakeUp.now().apply(wakeUp.command().get());
          if (command.isPresent()) {
            proposed.set(i, proposer.apply(command.get()));
            countIfOverdue(deadline);
          }
        }
      }
    }
  }

  private void countIfOverdue(Deadline deadline) {
    if (deadline.dueMillis() <= deadline.appliedMillis() && !deadline.equals(overdue)) {
      repeats = deadline.dueMillis() == overdue.dueMillis() ? repeats + 1 : 0;
      overdue = deadline;
      if (repeats == SUSPICIOUS_REPEATS) {
        LOG.warn(
            "the state machine leaves a deadline in place that has passed, so it is woken at every tick deadline_ms={} action=poll the timers in apply(), or in onTime() of an OwningStateMachine; a TableMachine with many due timers needs nothing",
            deadline.dueMillis());
      }
    }
  }
}
