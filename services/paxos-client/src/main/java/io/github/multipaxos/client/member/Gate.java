package io.github.multipaxos.client.member;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.failure.LargeStack;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionRequest;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Stands between the network and an endpoint: only what is well-formed, valid and allowed gets
 * through. Thread-safe.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 */
final class Gate<C, R, E> {

  private static final Logger LOG = AsyncLogger.of(ClientServer.class);

  private final Endpoint<C, R, E> endpoint;
  private final Authorizer<? super C> authorizer;
  private final Rate warnings = new Rate(1, System.nanoTime());
  private final RareWarning unsent = new RareWarning(ClientServer.class);

  Gate(Endpoint<C, R, E> endpoint, Authorizer<? super C> authorizer) {
    this.endpoint = endpoint;
    this.authorizer = authorizer;
  }

  Endpoint<C, R, E> endpoint() {
    return endpoint;
  }

  /**
   * Returns a request of a session as it may be proposed. Throws if it may not.
   *
   * @param onSize is told the size that a command will have in the log, and may throw
   */
  SessionRequest<C> admit(
      String principal,
      long key,
      Wire.Request request,
      IntConsumer onSize,
      @Nullable ServedSpan span) {
    if (request.hasExec()) {
      return exec(principal, key, request.getExec(), onSize, span);
    }
    SessionCommand<C> command =
        switch (request.getKindCase()) {
          case OPEN -> new SessionCommand.Open<>(request.getOpen().getTtlMillis());
          case KEEP_ALIVE ->
              new SessionCommand.KeepAlive<>(Messages.fromWire(request.getKeepAlive()));
          case CLOSE -> new SessionCommand.Close<>(Messages.fromWire(request.getClose()));
          case EXEC, QUERY, PROBE, KIND_NOT_SET ->
              throw RefusedException.invalid(
                  "the server does not know this kind of request; upgrade the members first");
        };
    return SessionRequest.of(key, command);
  }

  /**
   * The log gets the bytes that the codec writes, not those that the client sent. So what counts is
   * the command that those bytes decode to.
   */
  private SessionRequest<C> exec(
      String principal, long key, Wire.Exec exec, IntConsumer onSize, @Nullable ServedSpan span) {
    Codec<C> codec = endpoint.service().requests();
    C sent = decode(exec.getCommand());
    if (span != null) {
      span.begin(sent);
    }
    byte[] bytes = codec.encode(sent).clone(); // the codec may fill its array again
    ByteString logged = UnsafeByteOperations.unsafeWrap(bytes);
    onSize.accept(logged.size());
    boolean isCanonical = logged.equals(exec.getCommand());
    C applied = isCanonical ? sent : decode(logged);
    require(
        () ->
            !(applied instanceof Removal || applied instanceof MigrationStep)
                && authorizer.mayExec(principal, Keyed.inner(applied)),
        principal,
        "send this command");
    endpoint.service().check(applied, endpoint.node().commandVersion());
    if (!isCanonical) {
      endpoint.service().check(sent, endpoint.node().commandVersion());
    }
    SessionCommand.Exec<C> command =
        new SessionCommand.Exec<>(
            Messages.fromWire(exec.getSession()),
            exec.getSequence(),
            exec.getAcknowledgedThrough(),
            sent);
    return (exec.getIsWide() ? SessionRequest.wide(key, command) : SessionRequest.of(key, command))
        .withEncoded(Bytes.wrap(bytes));
  }

  /** Runs a query. Throws if it is not run. */
  <T> CompletableFuture<Answer<T>> query(
      String principal,
      Wire.Request request,
      Function<Supplier<R>, T> runner,
      BooleanSupplier isAbandoned,
      @Nullable ServedSpan span) {
    Wire.Query query = request.getQuery();
    Consistency level = level(query);
    C decoded = decode(query.getQuery());
    if (span != null) {
      span.begin(decoded);
    }
    require(
        () ->
            !(decoded instanceof Removal
                    || decoded instanceof MigrationStep
                    || decoded instanceof Keyed)
                && authorizer.mayQuery(principal, decoded),
        principal,
        "run this query");
    return endpoint.query(level, decoded, timeout(request), runner, isAbandoned);
  }

  /** Takes the way of a query, but runs no code of the application, not even its authorizer. */
  CompletableFuture<Answer<ByteString>> probe(Wire.Request request) {
    return endpoint
        .node()
        .read(
            level(request.getProbe()),
            at -> new Answer<>(ByteString.EMPTY, at.slot()),
            timeout(request));
  }

  private static Consistency level(Wire.Query query) {
    return switch (query.getLevel()) {
      case LINEARIZABLE -> Consistency.LINEARIZABLE;
      case LEASE -> Consistency.LEASE;
      case LOCAL -> Consistency.LOCAL;
      case AT_MOST_STALE -> Consistency.atMostStale(Duration.ofNanos(query.getMaxAgeNanos()));
      case UNRECOGNIZED ->
          throw RefusedException.invalid(
              "the server does not know this level of consistency; upgrade the members first");
    };
  }

  /** Throws if the typed request of a call over HTTP is refused. */
  @SuppressWarnings("unchecked") // A request of another type fails in the authorizer.
  void authorize(String principal, Object request) {
    if (request instanceof Command) {
      require(() -> authorizer.mayExec(principal, (C) request), principal, "send this command");
    } else {
      require(() -> authorizer.mayQuery(principal, (C) request), principal, "run this query");
    }
  }

  /** Throws if a watch is refused. */
  void admit(String principal, Wire.Watch watch) {
    RefusedException tooLong = Protocol.refusalOf(watch.getPrefix());
    if (tooLong != null) {
      throw tooLong;
    }
    require(
        () -> authorizer.mayWatch(principal, watch.getPrefix()), principal, "watch this prefix");
  }

  private C decode(ByteString payload) {
    try {
      return Objects.requireNonNull(
          LargeStack.without(
              () -> endpoint.service().requests().decode(payload.asReadOnlyByteBuffer().slice())));
    } catch (Throwable e) { // a forged length or depth causes an Error
      throw RefusedException.invalid(
          "the server cannot decode the request; if the client is newer, upgrade all servers first."
              + " Otherwise, give the client the records or the codec of the servers ("
              + e
              + ")");
    }
  }

  static Duration timeout(Wire.Request request) {
    if (request.getTimeoutMillis() < 1) {
      throw RefusedException.invalid(
          "timeout_millis must be at least 1, was " + request.getTimeoutMillis());
    }
    return Duration.ofMillis(Math.min(request.getTimeoutMillis(), Protocol.MAX_TIMEOUT_MILLIS));
  }

  /** Names the limit on the time of a request, if that has ended a query before its timeout. */
  static Throwable namingTimeLimit(Wire.Request query, Throwable failure) {
    if (query.getTimeoutMillis() > Protocol.MAX_TIMEOUT_MILLIS
        && failure instanceof RejectedException it
        && it.code().equals(ErrorCodes.DEADLINE)) {
      return new RejectedException(
          ErrorCodes.DEADLINE,
          "the query has not ended within the fixed limit of "
              + Protocol.MAX_TIMEOUT_MILLIS / 1000
              + " s, which no timeout raises; ask for less at once");
    }
    return failure;
  }

  /** Marks the failure of a member that stops in good order, which no query has caused. */
  Throwable markingClose(Throwable failure) {
    return failure instanceof RejectedException it
            && Messages.meansGone(it)
            && NodeHandle.of(endpoint.node()).status().failure().isEmpty()
        ? new RejectedException(Failures.CLOSING, String.valueOf(it.getMessage()))
        : failure;
  }

  private void require(BooleanSupplier rule, String principal, String action) {
    try {
      if (rule.getAsBoolean()) {
        return;
      }
    } catch (Throwable e) {
      if (mayWarn()) {
        LOG.warn(
            "the authorizer failed, which denies the request principal=\"{}\"",
            Messages.harmless(principal),
            e);
      }
    }
    throw RefusedException.denied(
        "'"
            + principal
            + "' may not "
            + action
            + "; use other credentials, or change the authorizer of the servers");
  }

  /** Logs that a result or an event is too large for a client. */
  void onTooLarge(String problem) {
    unsent.log(problem, null);
  }

  /** Logs that the codec has failed on a result or an event, and returns the client's error. */
  RefusedException notEncoded(String problem, Throwable cause) {
    unsent.log(problem, cause);
    return RefusedException.invalid(problem + " (" + cause + ")").withCode(ErrorCodes.CODEC_FAILED);
  }

  /** Returns true once a second at most, so that clients cannot flood the log. */
  synchronized boolean mayWarn() {
    return warnings.take(System.nanoTime());
  }

  /** Returns what a method of this class has thrown, as the client gets it. */
  static RuntimeException refusal(Throwable thrown) {
    if (thrown instanceof PaxosException) {
      return (RuntimeException) thrown;
    }
    return RefusedException.invalid(
        "the request is invalid: "
            + Objects.requireNonNullElse(thrown.getMessage(), thrown.toString()));
  }
}
