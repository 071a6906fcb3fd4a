package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.requests.PendingRuns.Pending;
import io.github.multipaxos.protocol.step.GrantMark;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.Outcome.Rejected;
import io.github.multipaxos.protocol.step.Outcome.RejectedCode;
import io.github.multipaxos.protocol.step.Outcome.Unknown;
import io.github.multipaxos.protocol.step.Outcome.UnknownCode;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the commands that this node's own clients have proposed, until they are chosen or fail.
 *
 * <p>A command waits here until it is submitted to a leader. If that leader is replaced, the
 * command is resubmitted to the next leader under the same id. If the command is then chosen twice,
 * it is applied only once (rule C6). A command's outcome is certain only if this node has learnt
 * that the command is chosen, or if no leader can have proposed it (rules C1 and C3).
 */
public final class Proposals {

  private static final long NOTHING_LOST = -1;
  private static final long NO_PROBE = Long.MIN_VALUE;

  private final Outbox outbox;
  private final NodeId self;
  private final long boot;
  private final int retransmitTicks;
  private final ProtocolTiming timing;
  private final PendingRuns runs = new PendingRuns();

  private long earliestDeadline = Long.MAX_VALUE;

  /** Whether commands with a grant may be waiting. */
  private boolean mayHaveMarks;

  /** The earliest tick in which a command in flight may be due for retransmission. */
  private long overdueTick = Long.MAX_VALUE;

  /**
   * The sequence number of the newest retransmitted command, used to detect message loss: once it
   * is committed, older commands that are still pending count as lost.
   */
  private long probe = NO_PROBE;

  /** The tick in which {@link #probe} was last sent before its retransmission. */
  private long probeTick;

  /** No probe is sent before this tick, so that large ones take a small share of a slow line. */
  private long nextProbeTick;

  /** {@link #overdueUrgent} looks for no commands before this tick. */
  private long nextUrgentTick;

  /** The tick of the latest call of {@link #expire}, which is called in every tick. */
  private long currentTick;

  /**
   * Pending commands that were forwarded in or before this tick are considered lost, because a
   * command that was forwarded later has been committed.
   */
  private long lostThroughTick = NOTHING_LOST;

  public Proposals(Outbox outbox, ProtocolConfig config) {
    this.outbox = outbox;
    this.self = config.self();
    this.boot = config.boot();
    this.timing = config.timing();
    this.retransmitTicks = config.timing().retransmitTicks();
  }

  public void onProposed(CommandList commands, long deadlineTick) {
    onProposed(commands, deadlineTick, false, null);
  }

  void onProposed(
      CommandList commands, long deadlineTick, boolean isUrgent, @Nullable GrantMark mark) {
    for (CommandRun run : commands.runs()) {
      runs.add(run, deadlineTick, isUrgent, mark);
      mark = mark == null ? null : mark.plus(run.size());
    }
    mayHaveMarks |= mark != null;
    earliestDeadline = Math.min(earliestDeadline, deadlineTick);
  }

  /** Returns the next commands to submit, or null. Retries come first, because they are older. */
  @Nullable CommandRun peekWaiting() {
    Pending next = runs.firstWaiting();
    return next == null ? null : next.run();
  }

  /** Returns the mark of the first command of {@link #peekWaiting}, if it has a grant. */
  @Nullable GrantMark peekMark() {
    Pending next = mayHaveMarks ? runs.firstWaiting() : null;
    return next == null ? null : next.mark;
  }

  /** Rejects the waiting commands that have a grant, because another node leads (rule C12). */
  void rejectMarked() {
    if (mayHaveMarks) {
      mayHaveMarks = false;
      for (Pending pending : runs.all()) {
        if (pending.mark != null && pending.isWaiting()) {
          fail(pending, RejectedCode.GRANT_ENDED, UnknownCode.LEADER_CHANGED);
        }
      }
    }
  }

  /**
   * Marks the first {@code count} commands of {@link #peekWaiting} as submitted to the leader of
   * {@code ballot}, and returns them.
   */
  public CommandRun submit(int count, Ballot ballot, long tick) {
    return submit(Objects.requireNonNull(runs.firstWaiting()), count, ballot, tick);
  }

  private CommandRun submit(Pending pending, int count, Ballot ballot, long tick) {
    runs.keepFirst(pending, count);
    runs.submit(pending, ballot);
    pending.sentTick = tick;
    overdueTick = Math.min(overdueTick, tick + retransmitTicks);
    return pending.run();
  }

  /** Returns the next urgent commands to submit, wherever they wait; or null. */
  @Nullable CommandRun peekUrgent() {
    Pending next = runs.firstWaitingUrgent();
    return next == null ? null : next.run();
  }

  /** Does for the commands of {@link #peekUrgent} what {@code submit} does for the next ones. */
  CommandRun submitUrgent(int count, Ballot ballot, long tick) {
    return submit(Objects.requireNonNull(runs.firstWaitingUrgent()), count, ballot, tick);
  }

  /** Returns whether a run that was just submitted, or found overdue, is urgent. */
  boolean isUrgent(CommandRun run) {
    return runs.isUrgent(run);
  }

  /** Returns the part of {@link #inFlightBytes} that urgent commands take. */
  long urgentInFlightBytes() {
    return runs.urgentInFlightBytes();
  }

  /**
   * Returns the size of the commands that were submitted to a leader and are not known to be
   * chosen, in bytes.
   */
  long inFlightBytes() {
    return runs.inFlightBytes();
  }

  /**
   * Stops tracking the locally proposed commands in a chosen decree. Their futures complete later,
   * when the commands are applied.
   */
  void onChosen(Decree decree) {
    if (decree instanceof Decree.CommandBatch batch) {
      for (CommandRun run : batch.commandList().runs()) {
        if (run.origin().equals(self) && run.boot() == boot) {
          forget(run.firstSequence(), run.lastSequence());
        }
      }
    }
  }

  /** Stops tracking a command that has been applied. */
  void onApplied(long sequence) {
    forget(sequence, sequence);
  }

  private void forget(long first, long last) {
    for (Pending pending : runs.isolate(first, last)) {
      if (pending.run().firstSequence() <= probe && probe <= pending.run().lastSequence()) {
        probe = NO_PROBE;
        lostThroughTick = probeTick;
      }
      if (runs.isFirst(pending)) { // the later ones are probably right behind it
        nextProbeTick = Math.max(nextProbeTick, currentTick + retransmitTicks);
      }
      runs.remove(pending);
    }
  }

  /**
   * Handles a leader's refusal of forwarded commands: fails them if the leader is overloaded, and
   * otherwise queues them for a retry (rule C3).
   */
  void onRefused(Refused refused) {
    for (CommandId id : refused.ids()) {
      if (id.boot() == boot) {
        runs.isolate(id.sequence(), id.sequence()).forEach(pending -> onRefused(pending, refused));
      }
    }
  }

  private void onRefused(Pending pending, Refused refused) {
    if (pending.submittedIn().equals(refused.ballot())) {
      switch (refused.reason()) {
        case OVERLOADED -> fail(pending, RejectedCode.OVERLOADED, UnknownCode.LEADER_CHANGED);
        case NOT_LEADING -> runs.requeue(pending);
        case UNKNOWN_BALLOT -> {
          pending.mayBeProposed = true;
          runs.requeue(pending);
        }
      }
    }
  }

  /**
   * Reports the failure of commands that are not known to be chosen. They are rejected only if no
   * leader can have proposed them; otherwise their outcome is unknown (rules C1 and C3).
   */
  private void fail(Pending pending, RejectedCode ifCertain, UnknownCode otherwise) {
    boolean isOverloaded = ifCertain == RejectedCode.OVERLOADED;
    boolean isCertain = (pending.isWaiting() || isOverloaded) && !pending.mayBeProposed;
    runs.remove(pending);
    for (int index = 0; index < pending.run().size(); index++) {
      long sequence = pending.run().firstSequence() + index;
      outbox.outcome(
          isCertain ? new Rejected(sequence, ifCertain) : new Unknown(sequence, otherwise));
    }
  }

  /**
   * Requeues the commands submitted to earlier leaders, to retry them with the leader of {@code
   * ballot} (rule C4). Called once this node has committed the log up to the new leader's barrier
   * no-op. Commands that the new leader recovered in phase 1 precede the barrier, so they are
   * already committed and are not retried. Neither is a command with a grant (rule C12).
   */
  void onRecovered(Ballot ballot) {
    for (Pending pending : runs.all()) {
      if (!pending.isWaiting() && pending.submittedIn().isBelow(ballot)) {
        pending.mayBeProposed = true;
        if (pending.mark == null) {
          runs.requeue(pending);
        } else {
          fail(pending, RejectedCode.GRANT_ENDED, UnknownCode.LEADER_CHANGED);
        }
      }
    }
  }

  /** Fails the commands whose deadline has passed (rule C5). */
  void expire(long tick) {
    currentTick = tick;
    if (tick < earliestDeadline) {
      return;
    }
    earliestDeadline = Long.MAX_VALUE;
    for (Pending pending : runs.all()) {
      if (pending.deadlineTick() <= tick) {
        fail(pending, RejectedCode.DEADLINE, UnknownCode.DEADLINE);
      } else {
        earliestDeadline = Math.min(earliestDeadline, pending.deadlineTick());
      }
    }
  }

  /** Fails all commands, because the node is closing. */
  void close() {
    runs.all().forEach(pending -> fail(pending, RejectedCode.STOPPED, UnknownCode.STOPPED));
  }

  /**
   * Returns commands to be forwarded again to the leader of {@code ballot}, in batches of at most
   * {@code batchBytes}, or of one command. The leader ignores duplicates (rule C2).
   *
   * <p>A command is overdue if it is not chosen one retransmission interval after it was sent. It
   * may still be queued at the leader, or may have been lost. To avoid needless traffic, only the
   * newest batch of overdue commands is forwarded again at first. Once that batch is chosen, any
   * older pending command is considered lost, because the leader handles commands in arrival order.
   * The lost commands are then forwarded again at once. Nothing is overdue while the commands are
   * being chosen in their order.
   */
  public List<List<CommandRun>> overdue(Ballot ballot, long tick, long batchBytes) {
    boolean areLost = lostThroughTick != NOTHING_LOST;
    if (!areLost && tick < Math.max(overdueTick, nextProbeTick)) {
      return List.of();
    }
    long throughTick = areLost ? lostThroughTick : tick - retransmitTicks;
    lostThroughTick = NOTHING_LOST;
    overdueTick = Long.MAX_VALUE;
    List<List<Pending>> batches = sentThrough(throughTick, ballot, batchBytes);
    if (areLost && !batches.isEmpty()) {
      overdueTick = Math.min(overdueTick, tick + retransmitTicks);
    } else if (!batches.isEmpty()) {
      batches = batches.subList(batches.size() - 1, batches.size());
      List<Pending> newest = batches.get(0);
      Pending last = newest.get(newest.size() - 1);
      probe = last.run().lastSequence();
      probeTick = last.sentTick;
      overdueTick = tick + retransmitTicks; // the older ones wait for its answer
      long bytes = newest.stream().mapToLong(pending -> pending.run().bytes()).sum();
      nextProbeTick = tick + pauseTicks(bytes);
    }
    batches.forEach(batch -> batch.forEach(pending -> pending.sentTick = tick));
    return batches.stream().map(batch -> batch.stream().map(Pending::run).toList()).toList();
  }

  /**
   * Returns the oldest batch of overdue urgent commands, to be forwarded again; or no commands.
   * {@link #overdue} finds a loss only when other commands are chosen, which a pacing member
   * delays.
   */
  List<CommandRun> overdueUrgent(Ballot ballot, long tick, long batchBytes) {
    if (runs.urgentInFlightBytes() == 0 || tick < nextUrgentTick) {
      return List.of();
    }
    List<CommandRun> batch = new ArrayList<>();
    long bytes = 0;
    for (Pending pending : runs.all()) {
      if (pending.submittedIn().equals(ballot)
          && tick - pending.sentTick >= retransmitTicks
          && isUrgent(pending.run())) {
        if (!batch.isEmpty() && bytes + pending.run().bytes() > batchBytes) {
          break;
        }
        batch.add(pending.run());
        bytes += pending.run().bytes();
      }
    }
    nextUrgentTick = tick + Math.max(retransmitTicks, pauseTicks(bytes));
    return batch;
  }

  /** Returns the time after which so many bytes have taken a small share of a slow line. */
  private long pauseTicks(long bytes) {
    return Math.min(timing.slowLineTicks(10 * bytes), 4L * timing.electionTicks());
  }

  /**
   * Returns the commands last sent to the leader of {@code ballot} in or before {@code
   * throughTick}, in batches. Updates {@link #overdueTick} for the commands that were submitted
   * later.
   */
  private List<List<Pending>> sentThrough(long throughTick, Ballot ballot, long batchBytes) {
    List<List<Pending>> batches = new ArrayList<>();
    long bytes = 0;
    for (Pending pending : runs.all()) {
      if (!pending.submittedIn().equals(ballot)) {
        continue;
      }
      if (pending.sentTick > throughTick) {
        overdueTick = Math.min(overdueTick, pending.sentTick + retransmitTicks);
        continue;
      }
      if (batches.isEmpty() || bytes + pending.run().bytes() > batchBytes) {
        batches.add(new ArrayList<>());
        bytes = 0;
      }
      batches.get(batches.size() - 1).add(pending);
      bytes += pending.run().bytes();
    }
    return batches;
  }
}
