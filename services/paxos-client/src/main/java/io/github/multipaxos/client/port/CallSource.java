package io.github.multipaxos.client.port;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the typed requests of a node for its port for calls (rule SV14). A <em>plain</em> value
 * consists of the maps, lists and scalars of JSON. Thread-safe.
 */
public abstract class CallSource {

  /** Returns the name of the group, for the log. */
  public abstract String group();

  /** Returns the types of requests by their names. */
  public abstract SortedMap<String, RequestType> requests();

  /** Returns the JSON Schemas of all requests and results, of which none has a reserved name. */
  public abstract Schemas schemas(Collection<String> reserved);

  /** Returns what a caller is told of a failed call; empty if the failure is a bug. */
  public abstract Optional<Problem> problemOf(Throwable failure);

  /** A typed command or query. */
  public interface RequestType {

    /** Returns the name in its path. */
    String name();

    /** Returns true for a command, and false for a query. */
    boolean isCommand();

    /** Returns a plain value that {@link #call} can read. */
    @Nullable Object example();

    /**
     * Sends a plain request, and returns its result as JSON. Never throws, and never blocks. The
     * result of a query comes on the thread that has run it, so that no further one is made
     * meanwhile.
     *
     * @param authorize gets the typed request before it is sent, and throws if it is not allowed
     * @param reserve gets the encoded size of the result at once, and throws if it has no room
     * @param threads complete a command, since the thread that applies must not wait for that. They
     *     also complete a query that has ended before this method returns
     * @param json writes the plain result, which is converted only as it is read
     */
    CompletableFuture<String> call(
        @Nullable Object request,
        Headers headers,
        Consumer<Object> authorize,
        IntConsumer reserve,
        Executor threads,
        Function<@Nullable Object, String> json);
  }

  /**
   * The JSON Schemas of a service, as plain values.
   *
   * @param named those to which the others refer below {@code #/components/schemas}
   * @param requests that of each request, by its name
   * @param results that of each result, by the name of its request
   */
  public record Schemas(
      Map<String, Object> named, Map<String, Object> requests, Map<String, Object> results) {}

  /**
   * What travels beside a request.
   *
   * @param key the idempotency key of a command; null if it has none
   * @param retention for how long the key is kept
   * @param traceparent the header {@code traceparent}, as it was sent
   * @param tracestate the header {@code tracestate}, as it was sent
   */
  public record Headers(
      @Nullable String key,
      Duration retention,
      @Nullable String traceparent,
      @Nullable String tracestate) {

    /** Leaves out the key, which may be a secret. */
    @Override
    public String toString() {
      return "Headers[retention=" + retention + "]";
    }
  }
}
