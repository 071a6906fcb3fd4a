package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.Outcome;
import io.github.multipaxos.protocol.step.Outcome.Rejected;
import io.github.multipaxos.protocol.step.Outcome.RejectedCode;
import io.github.multipaxos.protocol.step.Outcome.Unknown;
import io.github.multipaxos.protocol.step.Outcome.UnknownCode;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import io.github.multipaxos.protocol.step.ProtocolTiming;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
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

  private final Outbox outbox;
  private final NodeId self;
  private final long boot;
  private final int retransmitTicks;
  private final ProtocolTiming timing;
  private final SequenceMap<Pending> bySequence = new SequenceMap<>();
  private final Deque<Pending> waiting = new ArrayDeque<>();

  /**
   * Commands to resubmit after a leader change, by sequence number. They are sent before the new
   * commands in {@link #waiting}.
   */
  private final SortedMap<Long, Pending> retries = new TreeMap<>();

  private long earliestDeadline = Long.MAX_VALUE;

  /** The earliest tick in which a command in flight may be due for retransmission. */
  private long overdueTick = Long.MAX_VALUE;

  /**
   * The newest retransmitted command, used to detect message loss: once it is committed, older
   * commands that are still pending count as lost.
   */
  private @Nullable Pending probe;

  /** The tick in which {@link #probe} was last sent before its retransmission. */
  private long probeTick;

  /** No probe is sent before this tick, so that large ones take a small share of a slow line. */
  private long nextProbeTick;

  /**
   * Pending commands that were forwarded in or before this tick are considered lost, because a
   * command that was forwarded later has been committed.
   */
  private long lostThroughTick = NOTHING_LOST;

  private long inFlightBytes;

  private static final class Pending {
    private final Command command;
    private final long deadlineTick;
    private Ballot submittedIn = Ballot.NONE;
    private long sentTick;
    private boolean mayBeProposed;
    private boolean isDone;

    private Pending(Command command, long deadlineTick) {
      this.command = command;
      this.deadlineTick = deadlineTick;
    }

    private boolean isWaiting() {
      return submittedIn.equals(Ballot.NONE);
    }

    private long sequence() {
      return command.id().sequence();
    }
  }

  public Proposals(Outbox outbox, ProtocolConfig config) {
    this.outbox = outbox;
    this.self = config.self();
    this.boot = config.boot();
    this.timing = config.timing();
    this.retransmitTicks = config.timing().retransmitTicks();
  }

  public void onProposed(Command command, long deadlineTick) {
    Pending pending = new Pending(command, deadlineTick);
    bySequence.add(pending.sequence(), pending);
    waiting.add(pending);
    earliestDeadline = Math.min(earliestDeadline, deadlineTick);
  }

  /** Returns the next command to submit, or null: retries first, then new commands in order. */
  @Nullable Command peekWaiting() {
    if (!retries.isEmpty()) {
      return retries.get(retries.firstKey()).command;
    }
    while (!waiting.isEmpty() && waiting.peek().isDone) {
      waiting.remove();
    }
    Pending next = waiting.peek();
    return next == null ? null : next.command;
  }

  /**
   * Dequeues the next waiting command, marks it as submitted to the leader of {@code ballot}, and
   * returns it. Call only after {@link #peekWaiting} has returned a command.
   */
  public Command submit(Ballot ballot, long tick) {
    Pending pending = retries.isEmpty() ? waiting.remove() : retries.remove(retries.firstKey());
    pending.submittedIn = ballot;
    pending.sentTick = tick;
    overdueTick = Math.min(overdueTick, tick + retransmitTicks);
    inFlightBytes += pending.command.bytes();
    return pending.command;
  }

  /**
   * Returns the size of the commands that were submitted to a leader and are not known to be
   * chosen, in bytes.
   */
  long inFlightBytes() {
    return inFlightBytes;
  }

  /** Stops counting the command in {@link #inFlightBytes}. */
  private void releaseBytes(Pending pending) {
    if (!pending.isWaiting()) {
      inFlightBytes -= pending.command.bytes();
    }
  }

  /**
   * Stops tracking the locally proposed commands in a chosen decree. Their futures complete later,
   * when the commands are applied.
   */
  void onChosen(Decree decree) {
    if (decree instanceof Decree.CommandBatch batch) {
      for (Command command : batch.commands()) {
        CommandId id = command.id();
        if (id.origin().equals(self) && id.boot() == boot) {
          onApplied(id.sequence());
        }
      }
    }
  }

  /** Stops tracking a command that has been chosen or applied. */
  void onApplied(long sequence) {
    Pending pending = bySequence.remove(sequence);
    if (pending != null) {
      if (pending == probe) {
        probe = null;
        lostThroughTick = probeTick;
      }
      releaseBytes(pending);
      pending.isDone = true;
      retries.remove(sequence);
    }
  }

  /**
   * Handles a leader's refusal of forwarded commands: fails them if the leader is overloaded, and
   * otherwise queues them for a retry (rule C3).
   */
  void onRefused(Refused refused) {
    for (CommandId id : refused.ids()) {
      Pending pending = id.boot() == boot ? bySequence.get(id.sequence()) : null;
      if (pending != null && pending.submittedIn.equals(refused.ballot())) {
        switch (refused.reason()) {
          case OVERLOADED -> fail(pending, RejectedCode.OVERLOADED, UnknownCode.LEADER_CHANGED);
          case NOT_LEADING -> requeue(pending);
          case UNKNOWN_BALLOT -> {
            pending.mayBeProposed = true;
            requeue(pending);
          }
        }
      }
    }
  }

  private void requeue(Pending pending) {
    releaseBytes(pending);
    pending.submittedIn = Ballot.NONE;
    retries.put(pending.sequence(), pending);
  }

  /**
   * Reports the failure of a command that is not known to be chosen. The command is rejected only
   * if no leader can have proposed it; otherwise its outcome is unknown (rules C1 and C3).
   */
  private void fail(Pending pending, RejectedCode ifCertain, UnknownCode otherwise) {
    boolean isOverloaded = ifCertain == RejectedCode.OVERLOADED;
    boolean isCertain = (pending.isWaiting() || isOverloaded) && !pending.mayBeProposed;
    fail(
        pending,
        isCertain
            ? new Rejected(pending.sequence(), ifCertain)
            : new Unknown(pending.sequence(), otherwise));
  }

  private void fail(Pending pending, Outcome outcome) {
    releaseBytes(pending);
    pending.isDone = true;
    bySequence.remove(pending.sequence());
    retries.remove(pending.sequence());
    outbox.outcome(outcome);
  }

  /**
   * Requeues the commands submitted to earlier leaders, to retry them with the leader of {@code
   * ballot} (rule C4). Called once this node has committed the log up to the new leader's barrier
   * no-op. Commands that the new leader recovered in phase 1 precede the barrier, so they are
   * already committed and are not retried.
   */
  void onRecovered(Ballot ballot) {
    for (Pending pending : bySequence.values()) {
      if (!pending.isWaiting() && pending.submittedIn.isBelow(ballot)) {
        pending.mayBeProposed = true;
        requeue(pending);
      }
    }
  }

  /** Fails the commands whose deadline has passed (rule C5). */
  void expire(long tick) {
    if (tick < earliestDeadline) {
      return;
    }
    failAll(pending -> pending.deadlineTick <= tick, RejectedCode.DEADLINE, UnknownCode.DEADLINE);
    waiting.removeIf(pending -> pending.isDone); // only drained while there is a leader
    earliestDeadline = Long.MAX_VALUE;
    for (Pending pending : bySequence.values()) {
      earliestDeadline = Math.min(earliestDeadline, pending.deadlineTick);
    }
  }

  /** Fails all commands, because the node is closing. */
  void close() {
    failAll(pending -> true, RejectedCode.STOPPED, UnknownCode.STOPPED);
    waiting.clear();
  }

  private void failAll(Predicate<Pending> which, RejectedCode ifCertain, UnknownCode otherwise) {
    for (Pending pending : bySequence.values()) {
      if (which.test(pending)) {
        fail(pending, ifCertain, otherwise);
      }
    }
  }

  /**
   * Returns commands to be forwarded again to the leader of {@code ballot}, in batches of about
   * {@code batchBytes}. The leader ignores duplicates (rule C2).
   *
   * <p>A command is overdue if it is not chosen one retransmission interval after it was sent. It
   * may still be queued at the leader, or may have been lost. To avoid needless traffic, only the
   * newest batch of overdue commands is forwarded again at first. Once that batch is chosen, any
   * older pending command is considered lost, because the leader handles commands in arrival order.
   * The lost commands are then forwarded again at once.
   */
  public List<List<Command>> overdue(Ballot ballot, long tick, long batchBytes) {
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
      probe = newest.get(newest.size() - 1);
      probeTick = probe.sentTick;
      overdueTick = tick + retransmitTicks; // the older ones wait for its answer
      long bytes = newest.stream().mapToLong(pending -> pending.command.bytes()).sum();
      nextProbeTick =
          tick + Math.min(timing.slowLineTicks(10 * bytes), 4L * timing.electionTicks());
    }
    batches.forEach(batch -> batch.forEach(pending -> pending.sentTick = tick));
    return batches.stream()
        .map(batch -> batch.stream().map(pending -> pending.command).toList())
        .toList();
  }

  /**
   * Returns the commands last sent to the leader of {@code ballot} in or before {@code
   * throughTick}, in batches. Updates {@link #overdueTick} for the commands that were submitted
   * later.
   */
  private List<List<Pending>> sentThrough(long throughTick, Ballot ballot, long batchBytes) {
    List<List<Pending>> batches = new ArrayList<>();
    long bytes = batchBytes;
    for (Pending pending : bySequence.values()) {
      if (!pending.submittedIn.equals(ballot)) {
        continue;
      }
      if (pending.sentTick > throughTick) {
        overdueTick = Math.min(overdueTick, pending.sentTick + retransmitTicks);
        continue;
      }
      if (bytes >= batchBytes) {
        batches.add(new ArrayList<>());
        bytes = 0;
      }
      batches.get(batches.size() - 1).add(pending);
      bytes += pending.command.bytes();
    }
    return batches;
  }
}
