package io.github.multipaxos.node.apply;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * The answers that wait until the state from which they come has been compared (rule L21). Their
 * operations stay pending, so they count for the limits, and fail if the node stops. Used by the
 * thread that applies, unless a method says otherwise.
 */
public final class HeldAnswers {
  /** The limit with which no answer waits. */
  public static final long ALL = Long.MAX_VALUE;

  /** The limit with which every answer waits. */
  public static final long NONE = -1;

  /** For local reads, which a member also answers without a quorum. */
  final Line local = new Line();

  /** For the results of commands, and for the other reads. */
  final Line ordered = new Line();

  private final List<Line> lines = List.of(local, ordered);
  private final Runnable wakeProtocol;
  private final Runnable wakeApplier;
  private volatile long awaitedSlot;
  private volatile long hashNanos;
  private volatile boolean isDue;

  private record Held(long slot, BooleanSupplier isPending, Runnable answer) {}

  /** Answers that are given in their order. */
  final class Line {
    private final Queue<Held> held = new ArrayDeque<>();
    private volatile long limit = ALL;

    /** Returns whether an answer from the state after a slot must be {@linkplain #add added}. */
    boolean holds(long slot) {
      return slot > limit || !held.isEmpty();
    }

    void add(long slot, BooleanSupplier isPending, Runnable answer) {
      while (!held.isEmpty() && !held.element().isPending.getAsBoolean()) {
        held.remove(); // Its caller's time is over.
      }
      held.add(new Held(slot, isPending, answer));
      if (slot <= limit) {
        isDue = true;
      }
      await(slot);
    }

    private void release() {
      while (!held.isEmpty() && held.element().slot <= limit) {
        held.remove().answer.run();
      }
    }
  }

  HeldAnswers(Runnable wakeProtocol, Runnable wakeApplier) {
    this.wakeProtocol = wakeProtocol;
    this.wakeApplier = wakeApplier;
  }

  /**
   * Sets the last slots whose states may be shown. Called by the protocol thread.
   *
   * @param localLimit the limit for local reads
   */
  public void allow(long limit, long localLimit) {
    if (limit != ordered.limit || localLimit != local.limit) {
      ordered.limit = limit;
      local.limit = localLimit;
      isDue = true;
      wakeApplier.run();
    }
  }

  /** Returns the last slot whose events may be shown. */
  long limit() {
    return ordered.limit;
  }

  /** Asks for a comparison at or after a slot. */
  void await(long slot) {
    if (slot > awaitedSlot) {
      awaitedSlot = slot;
      wakeProtocol.run();
    }
  }

  /** Returns the last slot for which something has waited. Called by any thread. */
  public long awaitedSlot() {
    return awaitedSlot;
  }

  void onHashed(long nanos) {
    hashNanos = nanos;
  }

  /** Returns how long the last hash of the state has taken. Called by any thread. */
  public long hashNanos() {
    return hashNanos;
  }

  /** Returns whether {@link #release} may have work. Called by any thread. */
  boolean isDue() {
    return isDue;
  }

  void release() {
    isDue = false;
    lines.forEach(Line::release);
  }
}
