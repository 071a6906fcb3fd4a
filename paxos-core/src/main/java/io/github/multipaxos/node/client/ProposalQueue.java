package io.github.multipaxos.node.client;

import io.github.multipaxos.PaxosException;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.node.base.Inbox;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.GrantMark;
import io.github.multipaxos.task.Wakeups;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the proposals of all threads, and passes them to the protocol thread in runs. A run is
 * one event of the inbox, which further proposals join until the protocol thread takes it. It then
 * becomes a {@link CommandList}, which is usually the batch of a slot.
 *
 * @param <R> the result type
 */
final class ProposalQueue<R> {
  private final Identity self;
  private final long batchBytes;
  private final PendingOperations<PendingOperation<R>> proposals;
  private final Inbox inbox;
  private final Runnable wake;

  private @Nullable OpenRun open; // guarded by this
  private @Nullable ProposalScreen<R> screen; // guarded by this

  ProposalQueue(
      Identity self,
      long batchBytes,
      PendingOperations<PendingOperation<R>> proposals,
      Inbox inbox) {
    this.self = self;
    this.batchBytes = batchBytes;
    this.proposals = proposals;
    this.inbox = inbox;
    this.wake = inbox::wake;
  }

  private final class OpenRun implements Supplier<Event> {
    private final long firstSequence;
    private final long deadlineTick;
    private final boolean isUrgent;
    private final @Nullable GrantMark mark;
    private final List<byte[]> payloads = new ArrayList<>();
    private long bytes;

    private OpenRun(long firstSequence, long deadlineTick, PendingOperation<R> first) {
      this.firstSequence = firstSequence;
      this.deadlineTick = deadlineTick;
      this.isUrgent = first.isUrgent();
      this.mark = first.mark();
    }

    private boolean isContinuedBy(@Nullable GrantMark next) {
      return mark == null ? next == null : mark.plus(payloads.size()).equals(next);
    }

    @Override
    public Event get() {
      close(this);
      CommandId first = new CommandId(self.node(), self.boot(), firstSequence);
      return new Event.Proposed(
          CommandList.numbered(first, payloads), deadlineTick, isUrgent, mark);
    }
  }

  /** Sets what decides on each further command; null if all are queued. */
  synchronized void screenWith(@Nullable ProposalScreen<R> next) {
    screen = next;
  }

  /** Makes an operation pending, and queues its command. Called by any thread. */
  void add(PendingOperation<R> operation, byte[] payload, long deadlineTick) {
    PaxosException rejection;
    boolean isNew = false;
    synchronized (this) {
      if (screen != null && screen.holds(operation, payload, deadlineTick)) {
        return;
      }
      rejection = screen == null ? null : screen.rejection(payload);
      if (rejection == null) {
        isNew = addToRun(operation, payload, deadlineTick);
      }
    }
    if (rejection != null) { // outside the lock, because callbacks run
      proposals.fail(proposals.add(operation), () -> rejection);
    } else if (isNew) {
      Wakeups.FOR_REQUESTS.wake(wake); // outside the lock, which the protocol thread needs at once
    }
  }

  /**
   * Returns whether the command begins a run. One lock covers numbering and queuing, so that the
   * sequence numbers of a run are consecutive, and runs are in the order of their numbers.
   */
  private boolean addToRun(PendingOperation<R> operation, byte[] payload, long deadlineTick) {
    long sequence = proposals.add(operation);
    long bytes = Command.bytes(1, payload.length);
    OpenRun run = open;
    boolean isNew = false;
    if (run == null
        || run.deadlineTick != deadlineTick
        || run.isUrgent != operation.isUrgent()
        || !run.isContinuedBy(operation.mark())
        || run.bytes + bytes > batchBytes
        || run.firstSequence + run.payloads.size() != sequence) { // after an OutOfMemoryError
      run = new OpenRun(sequence, deadlineTick, operation);
      isNew = true;
    }
    run.payloads.add(payload);
    run.bytes += bytes;
    if (isNew) {
      inbox.putWithoutWaking(run);
      open = run;
    }
    return isNew;
  }

  /**
   * Empties the inbox, and fails the proposals in it. Builds no list, because the node may be
   * stopping for lack of memory.
   */
  void rejectWaiting(Supplier<PaxosException> why) {
    for (Supplier<Event> next = inbox.discard(); next != null; next = inbox.discard()) {
      if (next instanceof ProposalQueue<?>.OpenRun run) {
        close(run);
        for (int index = 0; index < run.payloads.size(); index++) {
          proposals.fail(run.firstSequence + index, why);
        }
      }
    }
  }

  private synchronized void close(Supplier<Event> run) {
    if (open == run) {
      open = null;
    }
  }
}
