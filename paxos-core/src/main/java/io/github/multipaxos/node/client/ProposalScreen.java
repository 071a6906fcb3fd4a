package io.github.multipaxos.node.client;

import io.github.multipaxos.PaxosException;
import io.github.multipaxos.retry.WaitingLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands before the {@link ProposalQueue} unless all members are known to have the same codec:
 * holds commands back while this node does not know what the members can read, and then rejects
 * those that one of them cannot (rule C7). It shares the lock of the queue, so no command is
 * numbered after a check that has become outdated.
 *
 * @param <R> the result type
 */
public final class ProposalScreen<R> {

  /** Decides on encoded commands. */
  public interface Check {
    /** Returns why a command is rejected, or null if it is not. */
    @Nullable PaxosException rejection(byte[] payload);
  }

  private final ProposalQueue<R> queue;
  private final PendingOperations<PendingOperation<R>> proposals;
  private final Supplier<PaxosException> timedOut;
  private final WaitingLine<Held> held = new WaitingLine<>(Held::deadlineTick); // guarded by queue
  private @Nullable Check check; // guarded by the queue; null while commands are held
  private volatile boolean hasHeld;

  /** A command that is pending under a number, so that it fails when the node stops. */
  @SuppressWarnings("ArrayRecordComponent") // instances are never compared
  private record Held(long number, byte[] payload, long deadlineTick) {}

  ProposalScreen(
      ProposalQueue<R> queue,
      PendingOperations<PendingOperation<R>> proposals,
      Supplier<PaxosException> timedOut) {
    this.queue = queue;
    this.proposals = proposals;
    this.timedOut = timedOut;
  }

  /** Holds the command back and returns true, or not. Called by the queue, with its lock. */
  boolean holds(PendingOperation<R> operation, byte[] payload, long deadlineTick) {
    if (check == null) {
      keep(proposals.add(operation), payload, deadlineTick);
    }
    return check == null;
  }

  /** Returns why a command that is not held is rejected, or null. Called as {@link #holds} is. */
  @Nullable PaxosException rejection(byte[] payload) {
    return check == null ? null : check.rejection(payload);
  }

  /** Keeps a pending command until the next call of {@link #release}. Called by any thread. */
  void keep(long number, byte[] payload, long deadlineTick) {
    synchronized (queue) {
      held.add(new Held(number, payload, deadlineTick));
      hasHeld = true;
    }
  }

  /** Returns whether commands wait for {@link #release}. */
  public boolean hasHeld() {
    return hasHeld;
  }

  /** Holds back all further commands, and returns a number that no earlier one exceeds. */
  public long hold() {
    synchronized (queue) {
      check = null;
      queue.screenWith(this);
      return proposals.lastNumber();
    }
  }

  /**
   * Proposes the held commands in their order and under new numbers, and lets later ones pass.
   *
   * @param next decides on all of them; null if every command may be proposed
   */
  public void release(@Nullable Check next) {
    List<Runnable> rejections = new ArrayList<>();
    synchronized (queue) {
      queue.screenWith(null);
      List<Held> all = new ArrayList<>(held.removeAll());
      all.sort(Comparator.comparingLong(Held::number)); // Dropped commands have come back late.
      for (Held one : all) {
        PaxosException rejection = next == null ? null : next.rejection(one.payload);
        if (rejection != null) {
          rejections.add(() -> proposals.fail(one.number, () -> rejection));
        } else {
          PendingOperation<R> operation = proposals.detach(one.number);
          if (operation != null) {
            queue.add(operation, one.payload, one.deadlineTick);
          }
        }
      }
      hasHeld = false;
      check = next;
      queue.screenWith(next == null ? null : this);
    }
    rejections.forEach(Runnable::run); // outside the lock, because callbacks run
  }

  /** Rejects the held commands whose time is over. */
  public void expire(long tick) {
    reject(line -> line.removeDueBy(tick), timedOut);
  }

  void rejectAll(Supplier<PaxosException> why) {
    reject(WaitingLine::removeAll, why);
  }

  private void reject(Function<WaitingLine<Held>, List<Held>> which, Supplier<PaxosException> why) {
    if (!hasHeld) {
      return;
    }
    List<Held> rejected;
    synchronized (queue) {
      rejected = which.apply(held);
    }
    rejected.forEach(one -> proposals.fail(one.number, why));
  }
}
