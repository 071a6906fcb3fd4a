package io.github.multipaxos.node.base;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * How far the start of a node is, for those who look before the start returns the node (rule E15).
 * It later follows each restore of a fetched snapshot in the same way. Thread-safe.
 */
public final class StartProgress {

  /** How long a restore may read nothing before it counts as hung. */
  private static final Duration MIN_SILENCE = Duration.ofMinutes(20);

  /** A large state may need long for what follows its reading, such as a new index. */
  private static final int SILENCE_PER_READING = 4;

  /** The limit of a step that cannot be measured, such as the restore of a store on disk. */
  private static final Duration MAX_SILENCE = Duration.ofDays(1);

  private enum Step {
    OPENING,
    WAITING,
    UNPACKING,
    READING,
    ENDED
  }

  private final LongSupplier nanos;
  private volatile Runnable beforeRestore = () -> {};
  private String cluster = "";
  private int node;
  private Step step = Step.OPENING;
  private boolean hasStore;
  private boolean hasEnded;
  private boolean isReplacing;
  private long stepNanos;
  private long progressNanos;
  private long slot;
  private long totalBytes;
  private long readBytes;

  public StartProgress(LongSupplier nanos) {
    this.nanos = nanos;
    stepNanos = nanos.getAsLong();
    progressNanos = stepNanos;
  }

  /** Has the starting thread run a task when the node votes, and has yet to restore its state. */
  public void setBeforeRestore(Runnable task) {
    beforeRestore = task;
  }

  /** Notes the beginning of a start. */
  public synchronized void begin(String clusterName, int id) {
    cluster = clusterName;
    node = id;
    hasEnded = false;
    enter(Step.OPENING);
  }

  /** Notes that the node has a store on disk, on which its restore may work without reading. */
  public synchronized void expectStore() {
    hasStore = true;
  }

  /** Notes that the node votes, and runs the task that precedes its restore. */
  public void onOpened() {
    enter(Step.WAITING);
    Runnable task = beforeRestore;
    beforeRestore = () -> {};
    task.run();
  }

  /** Notes that the state machine begins to read so many bytes; 0 if that is unknown. */
  public synchronized void onRestore(long snapshotSlot, long bytes) {
    slot = snapshotSlot;
    totalBytes = bytes;
    readBytes = 0;
    enter(Step.READING);
  }

  /** Notes that the state machine has read more bytes. */
  public synchronized void onRead(long bytes) {
    if (step == Step.READING) {
      readBytes += bytes;
      progressNanos = nanos.getAsLong();
    }
  }

  /** Notes that the start has returned the node. */
  public synchronized void end() {
    hasEnded = true;
    if (!isReplacing) {
      enter(Step.ENDED);
    }
  }

  /** Notes that a snapshot begins to replace the whole state, including a store on disk. */
  public synchronized void beginReplacing() {
    isReplacing = true;
    if (hasEnded) {
      enter(Step.UNPACKING);
    }
  }

  /** Notes that the work of {@link #beginReplacing} has succeeded or failed. */
  public synchronized void endReplacing() {
    isReplacing = false;
    if (hasEnded) {
      enter(Step.ENDED);
    }
  }

  /** Returns a sentence about a restore that replaces the state and hangs; empty if none does. */
  public synchronized Optional<String> hungReplacement() {
    return isReplacing && isHung() ? Optional.of(describe()) : Optional.empty();
  }

  private synchronized void enter(Step next) {
    step = next;
    stepNanos = nanos.getAsLong();
    progressNanos = stepNanos;
  }

  public synchronized String cluster() {
    return cluster;
  }

  public synchronized int node() {
    return node;
  }

  /** Returns whether the start has a snapshot to restore. */
  public synchronized boolean isRestoring() {
    return step == Step.WAITING || step == Step.READING;
  }

  /** Returns whether the start has shown no progress for so long that it should be repeated. */
  public synchronized boolean isHung() {
    long limit = MAX_SILENCE.toNanos();
    if (step == Step.READING && !hasStore) {
      long earned = SILENCE_PER_READING * (progressNanos - stepNanos);
      limit = Math.min(limit, Math.max(MIN_SILENCE.toNanos(), earned));
    }
    return nanos.getAsLong() - progressNanos > limit;
  }

  /** Returns a sentence about what the start is doing. */
  public synchronized String describe() {
    String doing =
        switch (step) {
          case OPENING -> "this node is starting, and opens its log and its snapshot";
          case WAITING -> "this node waits for its turn to restore its snapshot";
          case UNPACKING -> "this node restores the files of a snapshot";
          case READING -> "this node restores its snapshot of slot " + slot + ": " + share();
          case ENDED -> "this node has started, and waits for the rest of its application";
        };
    long minutes = Duration.ofNanos(nanos.getAsLong() - progressNanos).toMinutes();
    return doing
        + (minutes > 0 ? "; no progress for " + minutes + " min" : "")
        + (isHung() ? ", so it hangs. Take a thread dump, and restart the process" : "");
  }

  private String share() {
    return totalBytes == 0
        ? String.format(Locale.ROOT, "%,d bytes read", readBytes)
        : String.format(
            Locale.ROOT,
            "%d %% of %,d bytes read",
            Math.min(100, 100 * readBytes / totalBytes),
            totalBytes);
  }
}
