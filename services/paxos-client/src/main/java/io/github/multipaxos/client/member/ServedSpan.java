package io.github.multipaxos.client.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.CallTracer;
import io.github.multipaxos.client.logic.TraceHeaders;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.session.SessionReply;
import org.jspecify.annotations.Nullable;

/**
 * The span of one request of a remote client. It begins when the request is decoded, because only
 * then is its type known. Used only by the event loop of the connection.
 */
final class ServedSpan {

  private final CallTracer tracer;
  private final Wire.Request request;
  private CallTracer.@Nullable Span span;

  ServedSpan(CallTracer tracer, Wire.Request request) {
    this.tracer = tracer;
    this.request = request;
  }

  /** Drops headers that are too long, because no limit would count them while the request waits. */
  static Wire.Request withBoundedHeaders(Wire.Request request) {
    if (request.getTraceparent().size() > TraceHeaders.PARENT_CHARS) {
      return request.toBuilder().clearTraceparent().clearTracestate().build();
    }
    return request.getTracestate().size() > TraceHeaders.MAX_STATE_CHARS
        ? request.toBuilder().clearTracestate().build()
        : request;
  }

  void begin(Object decoded) {
    span =
        tracer.beginServing(
            decoded,
            TraceHeaders.of(
                request.getTraceparent().toString(ISO_8859_1),
                request.getTracestate().toString(ISO_8859_1)));
  }

  /** Ends the span, if it has begun. */
  void end(@Nullable Throwable failure) {
    if (span != null) {
      span.end(failure);
      span = null;
    }
  }

  void endWith(SessionReply<?> reply) {
    if (span == null) { // It is no command, or is not recorded.
      return;
    }
    OutcomeUnknownException lost = LostResults.failureOf(reply);
    if (lost != null) {
      end(lost);
    } else if (reply instanceof SessionReply.Applied<?> applied) {
      end(ApplyFailure.failureOf(applied.result()));
    } else if (reply instanceof SessionReply.Rejected) {
      end(new RejectedException(ErrorCodes.NO_SESSION, "the session rejects the request"));
    } else {
      end(new OutcomeUnknownException(ErrorCodes.RESULT_LOST, "the result is dropped"));
    }
  }
}
