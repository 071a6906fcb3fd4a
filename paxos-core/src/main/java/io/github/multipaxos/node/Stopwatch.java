package io.github.multipaxos.node;

import io.github.multipaxos.NodeTimings;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.spi.DurableLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures durations for {@link NodeTimings}, and records slow steps in the JDK Flight Recorder.
 * Reads no clock while neither is used.
 */
final class Stopwatch implements DurableLog.SyncListener {

  /** A sentinel start time: the duration is not being measured. */
  private static final long OFF = Long.MIN_VALUE;

  private final TimeSource time;
  private final FlightRecording recording;
  private final List<NodeTimings> receivers = new CopyOnWriteArrayList<>();

  // Used by the one thread that syncs the log.
  private long syncBegan = OFF;
  private FlightEvents.@Nullable LogSync sync;

  // Used by the one thread that applies decrees.
  private long applyBegan = OFF;
  private FlightEvents.@Nullable Apply apply;

  Stopwatch(TimeSource time, FlightRecording recording) {
    this.time = time;
    this.recording = recording;
  }

  void add(NodeTimings receiver) {
    receivers.add(receiver);
  }

  FlightRecording recording() {
    return recording;
  }

  /** Returns the current time, or {@link #OFF} if there is no receiver. */
  private long began() {
    return receivers.isEmpty() ? OFF : time.nanos();
  }

  /** Makes a proposal, and measures the time until its result. */
  <T> CompletableFuture<T> propose(Supplier<CompletableFuture<T>> proposal) {
    FlightEvents.Operation event = recording.proposal();
    long began = began();
    CompletableFuture<T> future = proposal.get();
    if (event != null) {
      event.endWith(future);
    }
    if (began != OFF) {
      future.whenComplete(
          (result, failure) -> {
            long nanos = time.nanos() - began;
            receivers.forEach(it -> it.proposed(nanos, failure));
          });
    }
    return future;
  }

  /** Runs a read, and measures the time until its result. */
  <T> CompletableFuture<T> read(Supplier<CompletableFuture<T>> read) {
    FlightEvents.Operation event = recording.read();
    long began = began();
    CompletableFuture<T> future = read.get();
    if (event != null) {
      event.endWith(future);
    }
    if (began != OFF) {
      future.whenComplete(
          (result, failure) -> {
            long nanos = time.nanos() - began;
            receivers.forEach(it -> it.read(nanos, failure));
          });
    }
    return future;
  }

  /** Appends to the log, and measures how long the records wait until the log writes them. */
  void append(LogWrite write, DurableLog log) {
    long began = began();
    if (began == OFF || write.records().isEmpty()) {
      log.appendNow(write.records(), write);
    } else {
      log.appendNow(
          write.records(),
          () -> { // on the thread that has just synced them
            if (syncBegan != OFF) {
              long nanos = Math.max(0, syncBegan - began);
              receivers.forEach(it -> it.waited(nanos));
            }
            write.run();
          });
    }
  }

  @Override
  public void syncBegins() {
    sync = recording.logSync();
    syncBegan = began();
  }

  @Override
  public void syncEnds(long bytes) {
    if (sync != null) {
      sync.end(bytes);
      sync = null;
    }
    if (syncBegan != OFF) {
      long nanos = time.nanos() - syncBegan;
      receivers.forEach(it -> it.synced(nanos, bytes));
    }
  }

  /** Begins to measure the work of the state machine. */
  void applyBegins() {
    apply = recording.apply();
    applyBegan = began();
  }

  /** Ends the measurement. Nothing is reported if no slot was applied. */
  void applyEnds(long slotBefore, long appliedThrough) {
    if (appliedThrough <= slotBefore) {
      return;
    }
    if (apply != null) {
      apply.end(slotBefore, appliedThrough);
    }
    if (applyBegan != OFF) {
      long nanos = time.nanos() - applyBegan;
      receivers.forEach(it -> it.applied(nanos));
    }
  }
}
