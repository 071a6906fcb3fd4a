package io.github.multipaxos.node.apply;

import io.github.multipaxos.retry.LostResults;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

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

  private final Queue<Result> results = new ArrayDeque<>();
  private final HeldReads reads = new HeldReads();
  private final HeldReads localReads = new HeldReads();
  private final Runnable wakeProtocol;
  private final Runnable wakeApplier;
  private volatile long limit = ALL;
  private volatile long localLimit = ALL;
  private volatile long awaitedSlot;
  private volatile long hashNanos;
  private volatile boolean isDue;
  private volatile boolean hasPassed;
  private long largeBytes;

  private record Result(long slot, int largeBytes, BooleanSupplier isPending, Runnable answer) {}

  HeldAnswers(Runnable wakeProtocol, Runnable wakeApplier) {
    this.wakeProtocol = wakeProtocol;
    this.wakeApplier = wakeApplier;
  }

  /**
   * Sets the last slot that has been compared. Called by the protocol thread.
   *
   * @param localLimit the same for local reads, which a member also answers without a quorum
   */
  public void allow(long limit, long localLimit) {
    if (limit != this.limit || localLimit != this.localLimit) {
      this.limit = limit;
      this.localLimit = localLimit;
      isDue = true;
      wakeApplier.run();
    }
  }

  /** Returns the last slot whose results and events may be shown. */
  long limit() {
    return limit;
  }

  /** Returns whether a limit lets a read see the state after a slot. */
  static boolean shows(long limit, long slot) {
    return limit == ALL || limit == slot;
  }

  boolean holdsResult(long slot) {
    return slot > limit || !results.isEmpty();
  }

  /** Notes that a caller gets a result, or the answer to a read that is not local. */
  void notePassed() {
    if (!hasPassed) {
      hasPassed = true;
    }
  }

  /** Returns whether a result has passed, or a read that is not local. Called by any thread. */
  public boolean hasPassed() {
    return hasPassed;
  }

  /** Lets {@link #hasPassed} count from now on. Called by any thread. */
  public void forgetPassed() {
    hasPassed = false;
  }

  /** Adds an answer, or the loss of its result if the bytes of that large result do not fit. */
  void addResult(long slot, int bytes, BooleanSupplier isPending, Runnable answer, Runnable loss) {
    while (!results.isEmpty() && !results.element().isPending.getAsBoolean()) {
      largeBytes -= results.remove().largeBytes; // Its caller's time is over.
    }
    boolean fits = largeBytes + bytes <= LostResults.MAX_WAITING_BYTES;
    largeBytes += fits ? bytes : 0;
    results.add(new Result(slot, fits ? bytes : 0, isPending, fits ? answer : loss));
    await(slot);
  }

  boolean holdsRead(long slot, boolean isLocal) {
    return !shows(isLocal ? localLimit : limit, slot);
  }

  /** Adds a read as in {@link HeldReads#add}, which is due after a slot. */
  void addRead(long slot, boolean isLocal, BooleanSupplier isPending, Supplier<Runnable> query) {
    (isLocal ? localReads : reads).add(isPending, query);
    await(slot);
  }

  /** Returns whether the next hash may run queries. Called by any thread. */
  boolean hasReads() {
    return !reads.isEmpty() || !localReads.isEmpty();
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

  /**
   * Reports a hash of the present state. Before the first comparison, it may be one of a replay.
   */
  void onHashed(long slot, long nanos) {
    hashNanos = nanos;
    if (limit != NONE) {
      reads.onHashed(slot);
      localReads.onHashed(slot);
    }
  }

  /** Returns how long the last hash of the state has taken. Called by any thread. */
  public long hashNanos() {
    return hashNanos;
  }

  /** Returns whether {@link #release} may have work. Called by any thread. */
  boolean isDue() {
    return isDue;
  }

  /**
   * Gives the answers that may be given after a slot, and first passes their limit to the feeds.
   */
  void release(long slot, LongConsumer events) {
    isDue = false; // A limit that is set from now on makes it due again.
    long through = limit;
    if (through == ALL && !(results.isEmpty() && reads.isEmpty())) {
      hasPassed = true;
    }
    events.accept(through);
    while (!results.isEmpty() && results.element().slot <= through) {
      largeBytes -= results.element().largeBytes;
      results.remove().answer.run();
    }

    reads.release(through, slot);
    localReads.release(localLimit, slot);
    if (hasReads()) {
      await(slot);
    }
  }
}
