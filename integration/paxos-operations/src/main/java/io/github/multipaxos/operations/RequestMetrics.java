package io.github.multipaxos.operations;

import io.github.multipaxos.client.timing.RequestOutcome;
import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.client.timing.RequestType;
import io.github.multipaxos.client.timing.RequestType.Tally;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * The {@link RequestTimes} of a replica as metrics, which only read its counts. Thread-safe.
 *
 * <p>No request waits for the registry. Instead, each reading of the successes of a type adds the
 * series of its new outcomes.
 */
final class RequestMetrics {

  private final MeterRegistry registry;
  private final Tags tags;
  private final Consumer<Meter> keep;

  /** The types and tallies that have meters. A registry refers to them only weakly. */
  private final Set<Object> known = ConcurrentHashMap.newKeySet();

  /** Passes each meter that it registers to {@code keep}. */
  RequestMetrics(MeterRegistry registry, Tags tags, Consumer<Meter> keep) {
    this.registry = registry;
    this.tags = tags;
    this.keep = keep;
  }

  void addMissing(RequestTimes times) {
    for (RequestType type : times.types()) {
      if (known.add(type)) {
        addTimers(type);
      }
      addOutcomes(type);
    }
  }

  private Tags tagsOf(RequestType type) {
    return tags.and("type", type.name(), "thread", type.thread());
  }

  private void addTimers(RequestType type) {
    keep.accept(
        FunctionTimer.builder(
                "paxos.requests.running",
                type,
                it -> it.total().runs(),
                it -> (double) it.total().runningNanos(),
                TimeUnit.NANOSECONDS)
            .description(
                "how long the requests of a type have kept their thread, which is apply, or pool for a typed Query. A command runs from its decoding to the end of the callbacks of its result, without the timers that fire before it. Every replica runs it, but does not count it when it replays its log. A read or a query runs on one member. Types that begin with paxos: are calls of the library, such as timers and the functions of Replica.read")
            .tags(tagsOf(type))
            .register(registry));
    keep.accept(
        FunctionTimer.builder(
                "paxos.requests.waiting",
                type,
                it -> it.total().waits(),
                it -> (double) it.total().waitingNanos(),
                TimeUnit.NANOSECONDS)
            .description(
                "the time from when this member has accepted a request until the request begins to run, or a typed Query ends without running. It includes the agreement of the members, and the wait behind other requests. Only the member that has taken a request counts it")
            .tags(tagsOf(type))
            .register(registry));
  }

  private void addOutcomes(RequestType type) {
    for (Tally tally : type.tallies()) {
      if (known.add(tally)) {
        ToDoubleFunction<Tally> count =
            it -> {
              if (it.outcome() == RequestOutcome.SUCCESS) {
                addOutcomes(type);
              }
              return (double) it.count();
            };
        keep.accept(
            FunctionCounter.builder("paxos.requests", tally, count)
                .description(
                    "the requests of a type that have ended. The outcome is success, refused with the code of the RefusedException, or failed after another exception. A typed Query can also be rejected with a code, be abandoned by its caller, or end in a timeout; other requests that never run count only in paxos_proposals_seconds or paxos_reads_seconds. After 16 codes of a type, further refusals have the code other. Every replica counts a command. A new outcome may appear one scrape late")
                .tags(tagsOf(type).and("outcome", tally.outcome().label(), "code", tally.code()))
                .register(registry));
      }
    }
  }
}
