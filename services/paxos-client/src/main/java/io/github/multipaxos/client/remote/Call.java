package io.github.multipaxos.client.remote;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.logic.Encodings;
import io.github.multipaxos.client.logic.TraceHeaders;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a request. Created by any thread, and then used only by the client's event loop.
 *
 * @param <T> the result type
 */
final class Call<T> {
  /** A query that has run for this long is not repeated (rule BD4). */
  private static final long SLOW_MILLIS = 1000;

  final CompletableFuture<T> result = new CompletableFuture<>();
  final int size;
  final long deadlineNanos;

  /** Whether it has reserved capacity, and so waits behind no other. */
  final boolean isUrgent;

  final boolean isOpen;
  final boolean isExec;
  final boolean isWide;

  /** Whether its reply is never behind what was seen before it was sent. */
  final boolean isLinearizable;

  /** Whether a follower has to ask the leader before it can answer. */
  final boolean needsLeader;

  /** The slot below which a reply proves another cluster. */
  long floor;

  /** Its number among the calls of the client that have had to wait. */
  long turn;

  /** Null for a command that was sent at once: its connection watches the deadline. */
  @Nullable Future<?> timer;

  /** Whether it is a query, or the probe of one. */
  final boolean isQuery;

  private final Function<Wire.Reply, T> decoder;
  private final Wire.Request.Builder request;
  private @Nullable Address server;

  /** How long the query has run, as far as the server has reported it. */
  private long ranMillis;

  private Call(
      Wire.Request.Builder request, int size, Duration timeout, Function<Wire.Reply, T> decoder) {
    this.request = request;
    this.size = size;
    this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    this.isQuery = request.hasQuery() || request.hasProbe();
    Wire.Query.Level level =
        (request.hasProbe() ? request.getProbe() : request.getQuery()).getLevel();
    this.isUrgent = request.hasKeepAlive() || request.hasClose();
    this.isLinearizable = !isQuery || level == Wire.Query.Level.LINEARIZABLE;
    this.needsLeader = isLinearizable || level == Wire.Query.Level.LEASE;
    this.isOpen = request.hasOpen();
    this.isExec = request.hasExec();
    this.isWide = request.getExec().getIsWide();
    this.decoder = decoder;
  }

  static <C, R> Call<SessionResponse<R>> of(
      Service<C, R, ?> service, SessionRequest<C> request, Duration timeout) {
    Wire.Request.Builder out = Wire.Request.newBuilder().setKey(request.key());
    SessionCommand<C> command = request.command().orElseThrow();
    int size = 0;
    switch (command) {
      case SessionCommand.Exec<C> exec -> {
        ByteString payload =
            request
                .encoded()
                .map(it -> UnsafeByteOperations.unsafeWrap(it.buffer()))
                .orElseGet(() -> encode(service, exec.command()));
        size = payload.size();
        out.setExec(
            Wire.Exec.newBuilder()
                .setSession(Messages.toWire(exec.session()))
                .setSequence(exec.sequence())
                .setAcknowledgedThrough(exec.acknowledgedThrough())
                .setIsWide(request.isWide())
                .setCommand(payload));
      }
      case SessionCommand.Open<C> open ->
          out.setOpen(Wire.Open.newBuilder().setTtlMillis(open.ttlMillis()));
      case SessionCommand.KeepAlive<C> keepAlive ->
          out.setKeepAlive(Messages.toWire(keepAlive.session()));
      default -> out.setClose(Messages.toWire(((SessionCommand.Close<C>) command).session()));
    }
    return new Call<>(
        out,
        size,
        timeout,
        reply -> new SessionResponse<>(reply.getSlot(), sessionReply(service, reply)));
  }

  static <C, R> Call<Answer<R>> of(
      Service<C, R, ?> service, Consistency level, C query, Duration timeout) {
    ByteString payload = encode(service, query);
    Wire.Query.Builder out = Wire.Query.newBuilder().setQuery(payload);
    if (level instanceof Consistency.AtMostStale stale) {
      out.setLevel(Wire.Query.Level.AT_MOST_STALE)
          .setMaxAgeNanos(TimeUnit.NANOSECONDS.convert(stale.age()));
    } else if (level.equals(Consistency.LOCAL)) {
      out.setLevel(Wire.Query.Level.LOCAL);
    } else if (level.equals(Consistency.LEASE)) {
      out.setLevel(Wire.Query.Level.LEASE);
    }
    return new Call<>(
        Wire.Request.newBuilder().setQuery(out),
        payload.size(),
        timeout,
        reply -> new Answer<>(result(service, reply), reply.getSlot()));
  }

  /**
   * Returns a call that takes the same way through a member as this command or query, and runs no
   * code of the service: an empty read at the query's level, or a keep-alive of the command's
   * session.
   */
  Call<Wire.Reply> probe(Duration timeout) {
    Wire.Request.Builder out = Wire.Request.newBuilder();
    if (isQuery) {
      out.setProbe(request.getQuery().toBuilder().clearQuery());
    } else {
      out.setKey(request.getKey()).setKeepAlive(request.getExec().getSession());
    }
    return new Call<>(out, 0, timeout, reply -> reply);
  }

  private static <C> ByteString encode(Service<C, ?, ?> service, C request) {
    return UnsafeByteOperations.unsafeWrap(Encodings.encode(service.requests(), request));
  }

  private static <R> R result(Service<?, R, ?> service, Wire.Reply reply) {
    if (!reply.hasResult()) {
      throw new IllegalArgumentException("a reply of the kind " + reply.getKindCase());
    }
    return service.replies().decode(reply.getResult().asReadOnlyByteBuffer().slice());
  }

  private static <R> SessionReply<R> sessionReply(Service<?, R, ?> service, Wire.Reply reply) {
    return switch (reply.getKindCase()) {
      case RESULT_DROPPED -> new SessionReply.ResultDropped<>();
      case OPENED ->
          new SessionReply.Opened<>(
              Messages.fromWire(reply.getOpened().getSession()),
              reply.getOpened().getTtlMillis(),
              reply.getOpened().getMaxInFlight());
      case KEPT_ALIVE -> new SessionReply.KeptAlive<>();
      case CLOSED -> new SessionReply.Closed<>();
      case SESSION_REJECTION ->
          new SessionReply.Rejected<>(
              SessionReply.RejectionCause.valueOf(reply.getSessionRejection()));
      case RESULT, FAILURE, KIND_NOT_SET -> new SessionReply.Applied<>(result(service, reply));
    };
  }

  void setTrace(TraceHeaders trace) {
    request
        .setTraceparent(ByteString.copyFromUtf8(trace.parent()))
        .setTracestate(ByteString.copyFromUtf8(trace.state()));
  }

  /** The server gets less time than the call has, because it knows better why it failed. */
  Wire.ToServer sentTo(Address address, long id, long clusterId) {
    server = address;
    long millis = Math.max(1, (deadlineNanos - System.nanoTime()) / 1_000_000 * 9 / 10);
    return Wire.ToServer.newBuilder()
        .setRequest(request.setId(id).setClusterId(clusterId).setTimeoutMillis(millis))
        .build();
  }

  void complete(Wire.Reply reply) {
    T value;
    try {
      value = decoder.apply(reply);
    } catch (Throwable e) {
      String message =
          "the client cannot decode the result; give it the codec of the members (" + e + ")";
      fail(
          isQuery
              ? RefusedException.invalid(message).withCode(ErrorCodes.UNREADABLE_REPLY)
              : new OutcomeUnknownException(ErrorCodes.UNREADABLE_REPLY, message));
      return;
    }
    stopTimer();
    result.complete(value);
  }

  /** Fails the call because no reply will come in time. */
  void abandon(String message) {
    fail(
        server == null || isQuery
            ? new RejectedException(ErrorCodes.DEADLINE, message)
            : new OutcomeUnknownException(ErrorCodes.DEADLINE, message));
  }

  void onRunning(long millis) {
    ranMillis = Math.max(ranMillis, millis); // a query that outlasts its lease runs again
  }

  boolean hasRun() {
    return ranMillis > 0;
  }

  boolean isSlow() {
    return ranMillis >= SLOW_MILLIS;
  }

  /**
   * Fails a query in a way that ends its attempts.
   *
   * @param isClosing whether the member stops in good order, so that slowness is not the reason
   */
  void giveUp(@Nullable String cause, boolean isClosing) {
    String why =
        isSlow() && !isClosing
            ? "it has run for "
                + ranMillis
                + " ms, and the limit for repeating is "
                + SLOW_MILLIS
                + " ms"
            : "client.repeat-queries is false";
    fail(
        new RejectedException(
            ErrorCodes.QUERY_NOT_REPEATED,
            "the query got no answer, and is not repeated because "
                + why
                + "; read the log of "
                + server
                + " before you send it again ("
                + cause
                + ")"));
  }

  /** Fails a call that was sent, at its deadline. */
  void onOverdue() {
    abandon(
        server
            + " has not answered in time"
            + (isSlow()
                ? ": the query has run for "
                    + ranMillis
                    + " ms; ask for less at once, or raise client.timeout"
                : ""));
  }

  /** Returns where the request was sent; null if it waits. */
  @Nullable Address server() {
    return server;
  }

  void fail(Throwable failure) {
    stopTimer();
    result.completeExceptionally(failure);
  }

  private void stopTimer() {
    if (timer != null) {
      timer.cancel(false);
    }
  }
}
