package io.github.multipaxos.client.tracing;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.logic.LinkedClient;
import io.micrometer.observation.ObservationRegistry;
import java.util.Objects;

/**
 * Records commands and queries as observations of Micrometer, which its handlers turn into spans
 * and timers. The starter for Spring Boot does this by itself.
 *
 * <pre>{@code
 * PaxosTracing.bind(bank.client(), registry);
 * }</pre>
 *
 * <h2>Observations</h2>
 *
 * <ul>
 *   <li>{@code paxos.call} lasts from a {@code call}, {@code exec} or {@code query} until its
 *       future completes, with all retries.
 *   <li>{@code paxos.serve} is one attempt of a remote client on a member, and is a child of that
 *       client's span. It begins when the member has decoded the request, so a request that the
 *       port rejects at one of its limits has none.
 * </ul>
 *
 * <p>The span's name and the tag {@code type} are the simple name of the request's class. The tag
 * {@code outcome} is {@code success}, {@code refused}, {@code rejected}, {@code unknown}, {@code
 * cancelled} or {@code failed}. The tag {@code code} is the {@linkplain
 * io.github.multipaxos.PaxosException#code code} of the failure, or {@code none}. After 100
 * different codes of refusals, further ones appear as {@code other}. The error of a span has only
 * these two tags as its message. An observation has no content of a request, no idempotency key and
 * no message of an exception.
 *
 * <p>Watches, the lock service, and {@code propose} and {@code read} of a {@code Replica} are not
 * observed.
 *
 * <h2>Callbacks</h2>
 *
 * <p>The callbacks of a future run in the observation that was current at the call, so their log
 * lines have its trace id. If none was current, they run in that of the call, so a loop of calls
 * and callbacks is one trace. That includes those of methods such as {@code thenApplyAsync}. If you
 * pass such a method an executor, that must carry the context itself.
 *
 * <h2>Remote clients</h2>
 *
 * <p>A remote client sends {@code traceparent} and {@code tracestate} of W3C Trace Context, but no
 * baggage and no other format. A {@code tracestate} above 512 characters is left out. The context
 * never enters the log or the state, so {@code apply} and the code of a query do not run in it.
 *
 * <p>The handlers run on the threads of the client port and of the callbacks, so they must not
 * block. If a handler throws, the library logs a warning, and the request goes on.
 */
public final class PaxosTracing {

  private PaxosTracing() {}

  /**
   * Observes the calls of a client from now on, in place of any earlier registry. If the client is
   * embedded in a member, this also holds for the other clients of its {@code Replica} or {@code
   * Endpoint}, and for the requests that its port serves. Each group of a host needs its own call.
   *
   * @param client a client of this library, and not one that wraps it
   * @param registry {@code ObservationRegistry.NOOP} ends the observing
   * @throws IllegalArgumentException if the client is of another class
   */
  public static void bind(PaxosClient<?, ?, ?> client, ObservationRegistry registry) {
    Objects.requireNonNull(client, "bind(…) needs a client, which is null");
    Objects.requireNonNull(registry, "bind(…) needs a registry, which is null");
    if (!(client instanceof LinkedClient<?, ?, ?> linked)) {
      throw new IllegalArgumentException(
          client.getClass().getName() + " cannot be observed; bind the client that it wraps");
    }
    linked.setTracer(new ObservingTracer(registry));
  }
}
