package io.github.multipaxos.node.observe;

import io.github.multipaxos.NodeTimings;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.protocol.LogWrite;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.spi.DurableLog;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Measures durations for {@link NodeTimings}, and records slow log syncs and slow state machine
 * calls in the JDK Flight Recorder. Avoids reading the clock if no {@code NodeTimings} is
 * registered and no recording is active.
 */
public final class Stopwatch implements DurableLog.SyncListener {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** A sentinel start time: the duration is not being measured. */
  private static final long OFF = Long.MIN_VALUE;

  /** The maximum number of successful proposals that share one reading of the clock. */
  static final int MAX_UNREPORTED = 32;

  private final TimeSource time;
  private final FlightRecording recording;
  private final List<NodeTimings> receivers = new CopyOnWriteArrayList<>();

  // Used by the one thread that syncs the log.
  private long syncBegan = OFF;
  private FlightEvents.@Nullable LogSync sync;

  // Used by the one thread that applies decrees.
  private final long[] unreportedBegan = new long[MAX_UNREPORTED];
  private int unreported;
  private long applyBegan = OFF;
  private FlightEvents.@Nullable Apply apply;

  private volatile @Nullable WaitingSlot waiting;

  private record WaitingSlot(long slot, long chosenNanos) {}

  public Stopwatch(TimeSource time, FlightRecording recording) {
    this.time = time;
    this.recording = recording;
  }

  public void add(NodeTimings receiver) {
    receivers.add(receiver);
  }

  public FlightRecording recording() {
    return recording;
  }

  /** Returns the current time, or {@link #OFF} if no {@link NodeTimings} is registered. */
  private long began() {
    return receivers.isEmpty() ? OFF : time.nanos();
  }

  /**
   * Passes each registered {@link NodeTimings} to {@code call}. If one throws, it is unregistered
   * and the exception is only logged, so that the node keeps running and the client still gets its
   * result.
   */
  private void report(Consumer<NodeTimings> call) {
    for (NodeTimings receiver : receivers) {
      try {
        call.accept(receiver);
      } catch (Throwable e) { // also an Error, such as a missing class of a metrics library
        receivers.remove(receiver);
        LOG.warn("a NodeTimings receiver threw and was removed; fix it and add it again", e);
      }
    }
  }

  /**
   * Reports the duration of a proposal that ends now; {@code failure} is null for a success.
   * Proposals succeed only between {@link #applyBegins} and {@link #applyEnds}. Successes are
   * reported in groups, because reading the clock for each of them would lower the throughput.
   */
  public void proposalEnds(long beganNanos, @Nullable Throwable failure) {
    if (receivers.isEmpty()) {
      return;
    }
    if (failure != null) {
      long nanos = time.nanos() - beganNanos;
      report(it -> it.proposed(nanos, failure));
      return;
    }
    unreportedBegan[unreported++] = beganNanos;
    if (unreported == MAX_UNREPORTED) {
      reportSuccesses();
    }
  }

  private void reportSuccesses() {
    if (unreported > 0) {
      long now = time.nanos();
      report(
          it -> {
            for (int i = 0; i < unreported; i++) {
              it.proposed(now - unreportedBegan[i], null);
            }
          });
      unreported = 0;
    }
  }

  /** Reports the duration of a read that ends now; {@code failure} is null for a success. */
  public void readEnds(long beganNanos, @Nullable Throwable failure) {
    if (!receivers.isEmpty()) {
      long nanos = time.nanos() - beganNanos;
      report(it -> it.read(nanos, failure));
    }
  }

  /**
   * Returns the callback with which {@code write} must be appended now. It also measures how long
   * the records wait until the log writes them.
   */
  public Runnable timed(LogWrite write) {
    long began = began();
    if (began == OFF || write.records().isEmpty()) {
      return write;
    }
    return () -> { // on the thread that has just synced them
      if (syncBegan != OFF) {
        long nanos = Math.max(0, syncBegan - began);
        report(it -> it.waitedForLog(nanos));
      }
      write.run();
    };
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
      report(it -> it.synced(nanos, bytes));
    }
  }

  /**
   * Begins to measure how long a chosen slot waits for the state machine. Samples one slot at a
   * time, so that the measurement uses constant memory however many slots are waiting. Called by
   * the protocol thread.
   */
  public void onChosen(List<Effects.ChosenDecree> chosen) {
    if (waiting == null && !chosen.isEmpty() && !receivers.isEmpty()) {
      waiting = new WaitingSlot(chosen.get(0).slot(), time.nanos());
    }
  }

  /** Starts measuring how long the state machine takes to apply decrees. */
  public void applyBegins() {
    apply = recording.apply();
    applyBegan = began();
  }

  /** Reports the time since {@link #applyBegins}. Nothing is reported if no slot was applied. */
  public void applyEnds(long slotBefore, long appliedThrough) {
    reportSuccesses();
    if (appliedThrough <= slotBefore) {
      return;
    }
    if (apply != null) {
      apply.end(slotBefore, appliedThrough);
    }
    if (applyBegan != OFF) {
      long nanos = time.nanos() - applyBegan;
      report(it -> it.applied(nanos));
      WaitingSlot sample = waiting;
      if (sample != null && sample.slot <= appliedThrough) {
        waiting = null;
        if (sample.slot > slotBefore) { // otherwise it was applied from the log earlier
          report(it -> it.waitedForApply(Math.max(0, applyBegan - sample.chosenNanos)));
        }
      }
    }
  }
}
