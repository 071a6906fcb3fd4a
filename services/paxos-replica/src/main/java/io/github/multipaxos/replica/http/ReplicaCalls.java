package io.github.multipaxos.replica.http;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.client.logic.Serial;
import io.github.multipaxos.client.logic.TraceHeaders;
import io.github.multipaxos.client.port.CallSource;
import io.github.multipaxos.client.port.Problem;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.cbor.StateExaminer;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.replica.types.Results;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.format.PlainSchemas;
import io.github.multipaxos.table.format.PlainType;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends calls over HTTP through the client of the replica (rule SV14). */
public final class ReplicaCalls extends CallSource {

  private final String group;
  private final Map<Class<?>, Type> results;
  private final Converter<?>[] converters;
  private final Supplier<? extends PaxosClient<?, ?, ?>> client;
  private final Problems problems = new Problems(AsyncLogger.of(ReplicaCalls.class)::warn);
  private @Nullable SortedMap<String, RequestType> requests;

  /**
   * Creates the source, which costs nothing until it is used.
   *
   * @param results the result type of each typed request
   * @param client throws an {@link IllegalStateException} once the replica is closed
   */
  public ReplicaCalls(
      String group,
      Map<Class<?>, Type> results,
      List<Converter<?>> converters,
      Supplier<? extends PaxosClient<?, ?, ?>> client) {
    this.group = group;
    this.results = results;
    this.converters = converters.toArray(Converter<?>[]::new);
    this.client = client;
  }

  /**
   * Returns a source that only describes the requests of a class of {@code TableMachine}.
   *
   * @throws IllegalArgumentException if a member could not serve them
   */
  public static CallSource of(Class<?> machine) {
    return new ReplicaCalls(
        "main",
        MachineTypes.typedResultsOf(machine),
        MachineTypes.convertersOf(machine),
        () -> {
          throw new IllegalStateException("no member runs");
        });
  }

  @Override
  public String group() {
    return group;
  }

  @Override
  public synchronized SortedMap<String, RequestType> requests() {
    if (requests == null) {
      SortedMap<String, RequestType> byName = new TreeMap<>();
      results.forEach(
          (request, result) -> {
            TypedRequest type = new TypedRequest(nameOf(request), request, result);
            byName.put(type.name(), type);
          });
      requests = Collections.unmodifiableSortedMap(byName);
    }
    return requests;
  }

  /** Returns the present name, or the stored one, which is unique, if another request has that. */
  private String nameOf(Class<?> request) {
    String name = request.getSimpleName();
    boolean isShared =
        results.keySet().stream()
            .filter(other -> other != request)
            .anyMatch(
                other ->
                    other.getSimpleName().equals(name)
                        || (MachineTypes.storedNameOf(other).equals(name) && hasNamesake(other)));
    return isShared ? MachineTypes.storedNameOf(request) : name;
  }

  private boolean hasNamesake(Class<?> request) {
    return results.keySet().stream()
        .anyMatch(it -> it != request && it.getSimpleName().equals(request.getSimpleName()));
  }

  @Override
  public Schemas schemas(Collection<String> reserved) {
    PlainSchemas named = new PlainSchemas(reserved);
    Map<String, Object> ofRequests = new HashMap<>();
    Map<String, Object> ofResults = new HashMap<>();
    List<TypedRequest> types = requests().values().stream().map(TypedRequest.class::cast).toList();
    types.forEach(it -> ofResults.put(it.name, it.result.schemaOfResult(named)));
    named.endResults();
    types.forEach(it -> ofRequests.put(it.name, it.request.schema(named)));
    return new Schemas(named.byName(), ofRequests, ofResults);
  }

  @Override
  public Optional<Problem> problemOf(Throwable failure) {
    return problems.of(Futures.unwrapped(failure));
  }

  private PaxosClient<?, ?, ?> openClient() {
    try {
      return client.get().on(Serial.DIRECT);
    } catch (IllegalStateException e) {
      throw new RejectedException(ErrorCodes.STOPPED, "the replica is closed").withCause(e);
    }
  }

  private final class TypedRequest implements RequestType {
    private final String name;
    private final boolean isCommand;
    private final @Nullable ClassLoader loader;
    private final PlainType request;
    private final PlainType result;
    private final Codec<Object> resultCodec;

    TypedRequest(String name, Class<?> request, Type result) {
      this.name = name;
      this.isCommand = Command.class.isAssignableFrom(request);
      this.loader = request.getClassLoader();
      this.request = StateExaminer.plainTypeOf(request, converters);
      this.result = StateExaminer.plainTypeOf(result, converters);
      this.resultCodec = Results.of(result, converters).codec();
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public boolean isCommand() {
      return isCommand;
    }

    @Override
    public @Nullable Object example() {
      return request.example();
    }

    @Override
    public CompletableFuture<String> call(
        @Nullable Object plain,
        Headers headers,
        Consumer<Object> authorize,
        IntConsumer reserve,
        Executor threads,
        Function<@Nullable Object, String> json) {
      try {
        Object read = read(plain);
        authorize.accept(read);
        PaxosClient<?, ?, ?> open = openClient();
        TraceHeaders caller = TraceHeaders.of(headers.traceparent(), headers.tracestate());
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        CompletableFuture<?> kept =
            answer.whenComplete(
                (value, failure) -> reserve.accept(failure == null ? sizeOf(value) : 0));
        CompletableFuture<String> written =
            (isCommand ? kept.whenCompleteAsync((value, failure) -> {}, threads) : kept)
                .thenApply(value -> writing(() -> json.apply(result.toLazyPlain(value))));
        Thread sender = Thread.currentThread();
        var _ =
            LinkedClient.serve(open, read, caller, () -> send(open, read, headers))
                .thenCompose(
                    value -> {
                      // The result of a query that has ended already must not hold up the port.
                      boolean isEarly = !isCommand && sender.equals(Thread.currentThread());
                      return answer.completeAsync(() -> value, isEarly ? threads : Runnable::run);
                    })
                .exceptionally(answer::completeExceptionally);
        return written;
      } catch (RuntimeException e) {
        return CompletableFuture.failedFuture(e);
      }
    }

    private Object read(@Nullable Object plain) {
      Object read;
      try {
        read = plain == null ? null : request.fromPlain(plain);
      } catch (IllegalArgumentException e) {
        throw RefusedException.causedBy(e);
      }
      if (read == null) {
        throw RefusedException.invalid(name + " is null; /requests shows an example");
      }
      return read;
    }

    private CompletableFuture<?> send(PaxosClient<?, ?, ?> open, Object read, Headers headers) {
      String key = headers.key();
      if (read instanceof Command<?, ?> command) {
        return key == null
            ? open.call(command)
            : open.call(command, CallOptions.defaults().withKey(key, headers.retention()));
      } else if (key != null) {
        throw RefusedException.invalid(
            name
                + " is a query, and only a command can have an idempotency key; send it without one");
      }
      return open.call((Query<?, ?>) read);
    }

    /** Gives a result the bound and the failures that it has on its way to a remote client. */
    @SuppressWarnings("NullAway") // The codec takes a null.
    private int sizeOf(@Nullable Object value) {
      byte[] bytes =
          writing(() -> BoundedCodec.tryEncode(resultCodec, value, BoundedCodec.ANSWER_BYTES));
      if (bytes != null) {
        return bytes.length;
      }
      String message = "the result of " + name + " is too large";
      throw isCommand ? lost(message) : new RejectedException(ErrorCodes.TOO_LARGE, message);
    }

    private <T extends @Nullable Object> T writing(Supplier<T> step) {
      try {
        return Daemons.callWith(loader, step);
      } catch (RuntimeException | StackOverflowError e) {
        // The message may quote the result, so nobody learns it.
        String message = "the result of " + name + " cannot be written";
        throw isCommand
            ? new OutcomeUnknownException(ErrorCodes.CODEC_FAILED, message)
            : RefusedException.invalid(message).withCode(ErrorCodes.CODEC_FAILED);
      }
    }

    private static OutcomeUnknownException lost(String message) {
      return new OutcomeUnknownException(ErrorCodes.RESULT_LOST, message);
    }
  }
}
