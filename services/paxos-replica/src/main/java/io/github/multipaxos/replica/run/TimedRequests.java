package io.github.multipaxos.replica.run;

import static io.github.multipaxos.client.timing.RequestType.NO_CODE;

import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.timing.ApplyTimer;
import io.github.multipaxos.client.timing.QueryTimer;
import io.github.multipaxos.client.timing.RequestOutcome;
import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.client.timing.RequestType;
import io.github.multipaxos.request.Query;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the {@link RequestTimes} of a replica the type and the outcome of each request. The names
 * are those of the declared classes, and a few of the library's own. Only {@link #timerOf} is for
 * any thread; the other methods are for the one that applies.
 */
final class TimedRequests {

  private static final String MIGRATION = "paxos:migration";

  private final RequestTimes times = new RequestTimes();
  private final ApplyTimer timer = times.apply();
  private final RequestType reads = times.applied("paxos:read");
  private final RequestType timers = times.applied("paxos:timers");
  private final Map<Class<?>, String> names = new LinkedHashMap<>();
  private final Map<Class<?>, RequestType> applied = new ConcurrentHashMap<>();
  private final Map<Class<?>, RequestType> pooled = new ConcurrentHashMap<>();

  /**
   * Creates the types at once, so that their metrics begin at zero.
   *
   * @param requests the machine's class of requests
   * @param hasPool whether its typed queries run in the pool
   */
  TimedRequests(Class<?> requests, boolean hasPool) {
    names.put(MigrationStep.class, MIGRATION);
    names.put(Removal.class, "paxos:outbox");
    var unused = times.applied(ApplyTimer.SESSIONS);
    List<Class<?>> variants = variantsOf(requests).distinct().toList();
    for (Class<?> variant : variants) {
      String name = variant.getSimpleName();
      boolean isUnique =
          variants.stream().filter(it -> it.getSimpleName().equals(name)).count() == 1;
      names.put(variant, isUnique ? name : variant.getName());
      unused =
          hasPool && Query.class.isAssignableFrom(variant) ? pooled(variant) : applied(variant);
    }
  }

  private static Stream<Class<?>> variantsOf(Class<?> type) {
    return type.isInterface() && type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(TimedRequests::variantsOf)
        : Stream.of(type);
  }

  RequestTimes times() {
    return times;
  }

  void expectMigrations() {
    var _ = times.applied(MIGRATION);
  }

  private RequestType applied(Class<?> request) {
    RequestType known = applied.get(request);
    return known != null
        ? known
        : applied.computeIfAbsent(request, it -> times.applied(nameOf(it)));
  }

  private RequestType pooled(Class<?> query) {
    return pooled.computeIfAbsent(query, it -> times.pooled(nameOf(it)));
  }

  /** The class of a request may extend the declared one, as that of a list does. */
  private String nameOf(Class<?> request) {
    return names.entrySet().stream()
        .filter(it -> it.getKey().isAssignableFrom(request))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("paxos:other");
  }

  /** Notes a command, and what {@link Runner#run} has returned for it. */
  void onCommand(Object command, @Nullable Object reply) {
    Object failure = reply instanceof ApplyFailure undone ? undone.cause() : null;
    if (reply instanceof RefusedException) {
      failure = reply;
    }
    timer.onCommand(applied(Keyed.inner(command).getClass()), outcomeOf(failure), codeOf(failure));
  }

  /** Ends the handler of a timer, which has returned if {@code failure} is null. */
  void endTimer(@Nullable Throwable failure) {
    timer.endCall(timers, outcomeOf(failure), codeOf(failure));
  }

  /** Ends the call of {@code onSessionEnd} likewise. */
  void endSession(@Nullable Throwable failure) {
    timer.endCall(times.applied("paxos:session-end"), outcomeOf(failure), codeOf(failure));
  }

  /** Runs the function of a {@code Replica.read}. */
  <T> T read(Supplier<T> function) {
    return run(reads, function);
  }

  /** Runs a query on the thread that applies. */
  <T> T query(Object query, Supplier<T> handler) {
    return run(applied(query.getClass()), handler);
  }

  private <T> T run(RequestType type, Supplier<T> read) {
    timer.beginRead(type);
    try {
      return read.get();
    } catch (Throwable e) { // Kotlin throws checked ones too.
      timer.onOutcome(outcomeOf(e), codeOf(e));
      throw e;
    }
  }

  /** Begins to time a query of the pool. */
  QueryTimer timerOf(Query<?, ?> query) {
    return new QueryTimer(times, pooled(query.getClass()));
  }

  private static RequestOutcome outcomeOf(@Nullable Object failure) {
    if (failure == null) {
      return RequestOutcome.SUCCESS;
    }
    return failure instanceof RefusedException ? RequestOutcome.REFUSED : RequestOutcome.FAILED;
  }

  private static String codeOf(@Nullable Object failure) {
    return failure instanceof RefusedException refusal ? refusal.code() : NO_CODE;
  }
}
