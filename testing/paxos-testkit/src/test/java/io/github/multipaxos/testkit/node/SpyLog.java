package io.github.multipaxos.testkit.node;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.DurableLog.FailureListener;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A log that records reads, and runs the hooks of a test before its own operations. */
final class SpyLog extends Decorator<DurableLog> {

  /** Decrees read back, and by which thread. */
  record ReadBack(String thread, long firstSlot, List<Decree> decrees) {
    long bytes() {
      return decrees.stream().mapToLong(Decree::bytes).sum();
    }
  }

  private final Observations<ReadBack> readBacks;
  private final Observations<String> failures;
  private final Observations<Long> compactions;
  private volatile Runnable beforeAppends = () -> {};
  private volatile Runnable beforeClose = () -> {};
  private final FailingSnapshots snapshots;
  private volatile long maxReadBytes = Long.MAX_VALUE;
  private volatile boolean failsReads;
  private volatile boolean hasAppendedNow;

  /** For a node on threads, or a test that waits for nothing here. */
  SpyLog(DurableLog log) {
    this(log, Waiter.POLLING);
  }

  SpyLog(DurableLog log, Waiter waiter) {
    super(log);
    this.readBacks = new Observations<>(waiter);
    this.failures = new Observations<>(waiter);
    this.compactions = new Observations<>(waiter);
    this.snapshots = new FailingSnapshots(target.snapshots(), waiter);
  }

  void beforeAppends(Runnable before) {
    beforeAppends = before;
  }

  void beforeClose(Runnable before) {
    beforeClose = before;
  }

  void maxReadBytes(long bytes) {
    maxReadBytes = bytes;
  }

  /** From now on nothing can be read back, or can again. */
  void failReads(boolean fails) {
    failsReads = fails;
  }

  Observations<ReadBack> readBacks() {
    return readBacks;
  }

  /** The failures that were reported to the node. */
  Observations<String> failures() {
    return failures;
  }

  /** The slots through which compaction was requested. */
  Observations<Long> compactions() {
    return compactions;
  }

  public Identity open(
      ClusterId cluster,
      NodeId node,
      Set<NodeId> voters,
      Consumer<LogRecord> replay,
      FailureListener listener)
      throws IOException {
    return target.open(
        cluster,
        node,
        voters,
        replay,
        (reason, cause) -> {
          listener.failed(reason, cause);
          failures.add(reason);
        });
  }

  public void append(List<LogRecord> records, Runnable whenDurable) {
    beforeAppends.run();
    target.append(records, whenDurable);
  }

  public void appendNow(List<LogRecord> records, Runnable whenDurable) {
    beforeAppends.run();
    hasAppendedNow = true;
    target.appendNow(records, whenDurable);
  }

  boolean hasAppendedNow() {
    return hasAppendedNow;
  }

  public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    if (failsReads) {
      throw new IOException("segment is damaged at offset 4096");
    }
    List<Decree> decrees = target.read(firstSlot, throughSlot, Math.min(maxBytes, maxReadBytes));
    readBacks.add(new ReadBack(Thread.currentThread().getName(), firstSlot, decrees));
    return decrees;
  }

  public void compact(long throughSlot, long expectedBytes) throws IOException {
    target.compact(throughSlot, expectedBytes);
    compactions.add(throughSlot);
  }

  public SnapshotStore snapshots() {
    return snapshots.proxy();
  }

  FailingSnapshots failingSnapshots() {
    return snapshots;
  }

  public void close() throws IOException {
    try {
      beforeClose.run();
    } finally {
      target.close();
    }
  }
}
