package io.github.multipaxos.operations;

import io.github.multipaxos.NodeTimings;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Records the durations of a node in timers, each with a histogram from 0.1 ms to 1 s. */
final class DurationMetrics implements NodeTimings {

  private static final Duration[] BUCKETS =
      LongStream.of(
              100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000,
              1_000_000)
          .mapToObj(micros -> Duration.ofNanos(micros * 1000))
          .toArray(Duration[]::new);

  private final MeterRegistry registry;
  private final Tags tags;
  private final OutcomeTimers proposals;
  private final OutcomeTimers reads;
  private final Timer waits;
  private final Timer syncs;
  private final Counter written;
  private final Timer applyWaits;
  private final Timer apply;

  DurationMetrics(MeterRegistry registry, Tags tags) {
    this.registry = registry;
    this.tags = tags;
    this.proposals =
        new OutcomeTimers(
            "paxos.proposals",
            "the time from proposing a command to its result. The outcome is success, rejected or unknown. A command that a TableMachine refuses or undoes counts as a success, and one that is rejected with STATE_FULL as a rejected read");
    this.reads =
        new OutcomeTimers(
            "paxos.reads",
            "the time that a read takes. The outcome is success, rejected, or failed if the query has thrown. A typed Query runs after the read, and is not included");
    this.waits =
        timer(
            "paxos.log.wait", "how long records wait for the log to write those before them", tags);
    this.syncs =
        timer("paxos.log.sync", "the time to write records to the log and sync them", tags);
    this.written =
        Counter.builder("paxos.log.written")
            .description("what was written to the log, with padding")
            .baseUnit("bytes")
            .tags(tags)
            .register(registry);
    this.applyWaits =
        timer(
            "paxos.apply.wait",
            "how long a chosen slot waits for the state machine; a sample of one slot at a time",
            tags);
    this.apply =
        timer(
            "paxos.apply",
            "the time to apply one slot, or several while the node catches up",
            tags);
  }

  private Timer timer(String name, String description, Tags with) {
    return Timer.builder(name)
        .description(description)
        .serviceLevelObjectives(BUCKETS)
        .tags(with)
        .register(registry);
  }

  @Override
  public void proposed(long nanos, @Nullable Throwable failure) {
    proposals.of(failure).record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void read(long nanos, @Nullable Throwable failure) {
    reads.of(failure).record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void waitedForLog(long nanos) {
    waits.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void synced(long nanos, long bytes) {
    syncs.record(nanos, TimeUnit.NANOSECONDS);
    written.increment(bytes);
  }

  @Override
  public void waitedForApply(long nanos) {
    applyWaits.record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void applied(long nanos) {
    apply.record(nanos, TimeUnit.NANOSECONDS);
  }

  /** Returns all meters so far. */
  List<Meter> meters() {
    List<Meter> all = new ArrayList<>(List.of(waits, syncs, written, applyWaits, apply));
    all.addAll(proposals.all());
    all.addAll(reads.all());
    return all;
  }

  /** The timers of one kind of operation: one for success, and one for each kind of failure. */
  private final class OutcomeTimers {
    private final String name;
    private final String description;
    private final Timer success;
    private final Map<String, Timer> failures = new ConcurrentHashMap<>();

    OutcomeTimers(String name, String description) {
      this.name = name;
      this.description = description;
      this.success = with("success", "none");
    }

    Timer of(@Nullable Throwable failure) {
      if (failure == null) {
        return success;
      } else if (failure instanceof RejectedException rejected) {
        return failed("rejected", rejected.code());
      } else if (failure instanceof OutcomeUnknownException unknown) {
        return failed("unknown", unknown.code());
      }
      return failures.computeIfAbsent("failed", it -> with("failed", "exception"));
    }

    private Timer failed(String outcome, String code) {
      String tag = code.toLowerCase(Locale.ROOT);
      return failures.computeIfAbsent(outcome + " " + tag, it -> with(outcome, tag));
    }

    private Timer with(String outcome, String reason) {
      return timer(name, description, tags.and("outcome", outcome, "reason", reason));
    }

    List<Timer> all() {
      List<Timer> all = new ArrayList<>(failures.values());
      all.add(success);
      return all;
    }
  }
}
