package io.github.multipaxos.client.tracing;

import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.logic.CallTracer;
import io.github.multipaxos.client.logic.TraceHeaders;
import io.github.multipaxos.logging.RareWarning;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes an observation of each request, and keeps the failures of handlers from the caller. */
final class ObservingTracer implements CallTracer {

  private static final String PARENT = "traceparent";
  private static final String STATE = "tracestate";

  /**
   * The lock service sends requests of its own accord, and one reply can complete the futures of
   * several callers. Their callbacks would run in the wrong trace.
   */
  private static final String LOCK_SERVICE = "io.github.multipaxos.coordination.";

  private final ObservationRegistry registry;
  private final Outcomes outcomes = new Outcomes();
  private final RareWarning warning = new RareWarning(PaxosTracing.class);

  ObservingTracer(ObservationRegistry registry) {
    this.registry = registry;
  }

  @Override
  public @Nullable Span beginCall(Object request, boolean isRemote) {
    if (!isObserved(request)) {
      return null;
    } else if (!isRemote) {
      return begin("paxos.call", request, new Observation.Context(), Map.of());
    }
    Map<String, String> headers = new HashMap<>();
    SenderContext<Map<String, String>> context =
        new SenderContext<>((carrier, key, value) -> headers.put(key, value), Kind.CLIENT);
    context.setCarrier(headers);
    return begin("paxos.call", request, context, headers);
  }

  @Override
  public @Nullable Span beginServing(Object request, @Nullable TraceHeaders caller) {
    if (!isObserved(request)) {
      return null;
    }
    Map<String, String> headers = new HashMap<>();
    if (caller != null) {
      headers.put(PARENT, caller.parent());
      if (!caller.state().isEmpty()) {
        headers.put(STATE, caller.state());
      }
    }
    ReceiverContext<Map<String, String>> context = new ReceiverContext<>(Map::get, Kind.SERVER);
    context.setCarrier(headers);
    return begin("paxos.serve", request, context, Map.of());
  }

  private boolean isObserved(Object request) {
    return !registry.isNoop() && !request.getClass().getName().startsWith(LOCK_SERVICE);
  }

  /**
   * Starts an observation.
   *
   * @param sent the headers that the handlers write at the start
   */
  private @Nullable Span begin(
      String name, Object request, Observation.Context context, Map<String, String> sent) {
    try {
      String type = typeOf(Keyed.inner(request));
      Observation caller = registry.getCurrentObservation();
      Observation own =
          Observation.createNotStarted(name, () -> context, registry)
              .contextualName(type)
              .lowCardinalityKeyValue("type", type);
      guarded(own::start); // the handlers before one that throws have started, and must stop
      return new Observed(
          own,
          Objects.requireNonNullElse(caller, own),
          TraceHeaders.of(sent.get(PARENT), sent.get(STATE)));
    } catch (Throwable e) {
      warn(e);
      return null;
    }
  }

  private static String typeOf(Object request) {
    Class<?> type = request.getClass();
    // Such as an enum constant with a body.
    return (type.isAnonymousClass() ? type.getSuperclass() : type).getSimpleName();
  }

  private void guarded(Runnable handlers) {
    try {
      handlers.run();
    } catch (Throwable e) { // Kotlin throws checked ones too.
      warn(e);
    }
  }

  private void warn(Throwable cause) {
    warning.log(
        "a handler of the ObservationRegistry has thrown, so spans may be missing; repair the"
            + " handler. Requests are not affected",
        cause);
  }

  private final class Observed implements Span {
    private final Observation own;
    private final Observation ofCallbacks;
    private final @Nullable TraceHeaders headers;

    Observed(Observation own, Observation ofCallbacks, @Nullable TraceHeaders headers) {
      this.own = own;
      this.ofCallbacks = ofCallbacks;
      this.headers = headers;
    }

    @Override
    public @Nullable TraceHeaders headers() {
      return headers;
    }

    @Override
    public void end(@Nullable Throwable failure) {
      guarded(
          () -> {
            String outcome = Outcomes.outcomeOf(failure);
            String code = outcomes.codeOf(failure);
            own.lowCardinalityKeyValue("outcome", outcome).lowCardinalityKeyValue("code", code);
            if (failure != null) {
              own.error(new RequestFailedException(outcome + " code=" + code));
            }
          });
      guarded(own::stop);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Only the same object is that of the callbacks.
    public void runInTrace(Runnable task) {
      Observation.Scope before = registry.getCurrentObservationScope();
      if (before != null && before.getCurrentObservation() == ofCallbacks) {
        task.run();
        return;
      }
      guarded(ofCallbacks::openScope);
      // If a handler throws, the scope is open although it was not returned.
      Observation.Scope opened = registry.getCurrentObservationScope();
      try {
        task.run();
      } finally {
        if (opened != null && opened != before) {
          guarded(opened::close);
        }
        registry.setCurrentObservationScope(before);
      }
    }
  }

  /** Takes the place of a failure, whose message and causes may quote users' data. */
  private static final class RequestFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RequestFailedException(String message) {
      super(message, null, false, false);
    }
  }
}
