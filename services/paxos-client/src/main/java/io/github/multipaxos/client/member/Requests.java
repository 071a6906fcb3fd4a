package io.github.multipaxos.client.member;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.CallTracer;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.logic.SessionAttempt;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.LoopQueue;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.task.Wakeups;
import io.github.multipaxos.wrapper.BoundedCodec;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection: keeps them within the limits, and answers them. Used only by its
 * event loop.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 */
final class Requests<C, R> {

  private static final int RESERVED_PER_SECOND = 20;

  /** An answer up to this size is bounded by the number of requests, and needs no budget. */
  private static final int SMALL_ANSWER_BYTES = 1024;

  private final Output output;
  private final LoopQueue loop;
  private final Gate<C, R, ?> gate;
  private final Limits limits;
  private final Load load;
  private final String principal;
  private final SessionKeys keys;
  private final Rate rate;
  private final RunningQuery running;
  private final Rate reservedRate = new Rate(RESERVED_PER_SECOND, System.nanoTime());

  /** No query runs before this time, because the answer to one was made in vain. */
  private volatile long pausedUntilNanos = System.nanoTime();

  private int inFlight;
  private int reserved;

  /** What the connection may have in flight besides its limit, once it has sent a wide command. */
  private int wideRoom;

  private long bytes;

  Requests(
      Output output,
      EventLoop loop,
      Gate<C, R, ?> gate,
      Limits limits,
      Load load,
      String principal,
      Rate rate) {
    this.output = output;
    this.loop = new LoopQueue(loop, Wakeups.FOR_REPLIES, task -> {});
    this.gate = gate;
    this.limits = limits;
    this.load = load;
    this.principal = principal;
    this.keys = new SessionKeys(principal);
    this.rate = rate;
    this.running = new RunningQuery(output, loop);
  }

  /** Sends the replies that wait for the end of a run in which a command blocks. */
  void onTick() {
    loop.wake();
  }

  void onLeave(Wire.Leave leave) {
    running.onLeave(leave);
  }

  void accept(Wire.Request request, Wire.Cluster cluster, long nowNanos) {
    load.arrived.increment();
    long id = request.getId();
    Room room = new Room();
    CallTracer tracer = gate.endpoint().tracerPlace().get();
    ServedSpan span = tracer == null ? null : new ServedSpan(tracer, request);
    Consumer<Throwable> onFailure =
        failure -> {
          room.release();
          Throwable why = SessionAttempt.failure(failure);
          if (span != null) {
            span.end(why);
          }
          send(failed(id, room.isQuery ? ofQuery(request, why) : why));
        };
    try {
      room.take(request, nowNanos);
      if (request.hasQuery() || request.hasProbe()) {
        Futures.when(
            request.hasProbe() ? gate.probe(request) : room.query(request, span),
            loop,
            answer -> {
              room.release();
              if (span != null) {
                span.end(null);
              }
              hold(reply(id, answer.slot()).setResult(answer.value()));
            },
            onFailure);
      } else {
        SessionRequest<C> admitted =
            gate.admit(principal, keys.of(cluster, request), request, room::growTo, span);
        Duration timeout = Gate.timeout(request);
        Futures.when(
            request.hasExec()
                ? room.write(admitted, timeout)
                : room.isReserved
                    ? gate.endpoint().proposeReserved(admitted, timeout)
                    : gate.endpoint().proposeChecked(admitted, timeout),
            loop,
            response -> {
              room.release();
              if (span != null) {
                span.endWith(response.reply());
              }
              if (wideRoom > 0 && response.reply() instanceof SessionReply.Applied) {
                output.encodeInTurn(room.resultBytes, () -> onResponse(request, response));
              } else {
                onResponse(request, response);
              }
            },
            onFailure);
      }
    } catch (Throwable e) { // whatever the codec or the validator throws refuses only this request
      onFailure.accept(Gate.refusal(e));
    }
  }

  private Throwable ofQuery(Wire.Request request, Throwable failure) {
    return running.isAbandoned(request.getId())
        ? failure
        : gate.markingClose(Gate.namingTimeLimit(request, failure));
  }

  void reject(Wire.Request request, RejectedException why) {
    load.arrived.increment();
    send(failed(request.getId(), why));
  }

  /** What one request takes of the limits. Its methods throw if there is not enough. */
  private final class Room {
    private boolean isReserved;
    private boolean isCounted;
    private boolean isWide;
    private boolean isQuery;
    private int size;
    private int resultBytes; // published by the outcome
    private WriteWindow.@Nullable Write<?> write;
    private long answerBytes; // guarded by this
    private boolean isReleased; // guarded by this

    void take(Wire.Request request, long nowNanos) {
      if ((request.hasKeepAlive() || request.hasClose() || request.hasOpen())
          && reserved < Protocol.RESERVED_REQUESTS
          && reservedRate.take(nowNanos)) {
        isReserved = true;
        reserved++;
        return;
      }
      growTo(request.getExec().getCommand().size() + request.getQuery().getQuery().size());
      if (request.getExec().getIsWide()) {
        wideRoom = limits.wideCommands();
        isWide = wideRoom > 0;
      }
      if (inFlight + output.heldReplies() - wideRoom >= limits.requestsEach()) {
        throw busy("connection", (limits.requestsEach() + wideRoom) + " requests in flight");
      } else if (!rate.take(nowNanos)) {
        throw busy("connection", limits.perSecond() + " requests a second");
      } else if (!load.requests.take(1)) {
        throw busy("server", load.requests.limit() + " requests in flight");
      }
      isCounted = true;
      inFlight++;
    }

    void growTo(int total) {
      int more = Math.max(0, total - size);
      if (total > limits.payloadBytes()) {
        throw new RejectedException(
            ErrorCodes.TOO_LARGE,
            "the request has "
                + total
                + " bytes; send at most "
                + limits.payloadBytes()
                + ", or raise maxRequestBytes");
      } else if (bytes + more > limits.bytesEach()) {
        throw busy("connection", limits.bytesEach() + " bytes in flight");
      } else if (!load.bytes.take(more)) {
        throw busy("server", load.bytes.limit() + " bytes in flight");
      }
      size += more;
      bytes += more;
    }

    CompletableFuture<Answer<ByteString>> query(Wire.Request request, @Nullable ServedSpan span) {
      long id = request.getId();
      isQuery = true;
      running.onAccepted();
      return gate.query(
          principal,
          request,
          query -> running.run(id, () -> answer(query)),
          () -> running.isAbandoned(id),
          span);
    }

    CompletableFuture<SessionResponse<R>> write(SessionRequest<C> request, Duration timeout) {
      WriteWindow.Write<SessionResponse<R>> entered =
          load.writes.enter(
              size,
              timeout,
              gate.endpoint().isUrgent(request),
              left -> gate.endpoint().proposeChecked(request, left),
              this::keep);
      write = entered;
      return entered.outcome();
    }

    /** Drops a large result that the heap may have no room for, before more are produced. */
    private SessionResponse<R> keep(SessionResponse<R> response) {
      int encoded = isWide ? LostResults.largeBytesOf(response) : 0;
      if (encoded > 0) {
        if (!load.largeResultBytes.take(encoded)) {
          return new SessionResponse<>(response.slot(), new SessionReply.ResultDropped<>());
        }
        resultBytes = encoded;
      }
      return response;
    }

    /**
     * Runs a query on the thread of the state machine or of the pool, and encodes the answer there,
     * since only then is its size known. A query can be repeated, so none runs for a client that is
     * behind.
     */
    ByteString answer(Supplier<R> query) {
      if (output.isBehind()) {
        throw Load.overload("the client has not read earlier replies yet; retry after a pause");
      } else if (System.nanoTime() - pausedUntilNanos >= 0) {
        ByteString answer = encode(query.get());
        if (answer.size() <= SMALL_ANSWER_BYTES || reserve(answer.size())) {
          return answer;
        }
        pausedUntilNanos = System.nanoTime() + Load.PAUSE.toNanos();
      }
      throw busy("server", Load.MAX_UNSENT_BYTES + " bytes that clients have not read");
    }

    /** A query may run after its timeout, or twice. */
    private synchronized boolean reserve(int amount) {
      boolean isTaken = !isReleased && output.reserve(amount);
      answerBytes += isTaken ? amount : 0;
      return isTaken;
    }

    void release() {
      synchronized (this) {
        isReleased = true;
        if (answerBytes > 0) {
          output.release(answerBytes);
        }
      }
      if (isQuery) {
        running.onAnswered();
      }
      if (write != null) {
        load.writes.leave(write);
      }
      if (isReserved) {
        reserved--;
      } else if (isCounted) {
        inFlight--;
        load.requests.give(1);
      }
      bytes -= size;
      load.bytes.give(size);
    }
  }

  private static RejectedException busy(String what, String limit) {
    return Load.overload("the " + what + " is at its limit of " + limit + "; retry after a pause");
  }

  private void onResponse(Wire.Request request, SessionResponse<R> response) {
    long id = request.getId();
    Wire.Reply.Builder out = reply(id, response.slot());
    SessionReply<R> reply = response.reply();
    OutcomeUnknownException lost = LostResults.failureOf(reply);
    if (lost != null) {
      send(failed(id, lost));
    } else if (reply instanceof SessionReply.Applied<R> applied) {
      try {
        out.setResult(encode(applied.result()));
        out.setWindow(gate.endpoint().window(limits.wideCommands()));
      } catch (RejectedException e) {
        out.setResultDropped(Protocol.EMPTY);
      } catch (RefusedException e) {
        out = failed(id, LostResults.failure(String.valueOf(e.getMessage())));
      }
      hold(out);
    } else if (reply instanceof SessionReply.Opened<R> opened) {
      send(
          out.setOpened(
              Wire.Opened.newBuilder()
                  .setSession(Messages.toWire(opened.session()))
                  .setTtlMillis(opened.ttlMillis())
                  .setMaxInFlight(opened.maxInFlightCommands())));
    } else if (reply instanceof SessionReply.Rejected<R> rejected) {
      send(out.setSessionRejection(rejected.reason().name()));
    } else if (reply instanceof SessionReply.KeptAlive) {
      send(out.setKeptAlive(Protocol.EMPTY));
    } else if (reply instanceof SessionReply.Closed) {
      send(out.setClosed(Protocol.EMPTY));
    } else {
      send(out.setResultDropped(Protocol.EMPTY));
    }
  }

  private ByteString encode(R result) {
    byte[] encoded;
    try {
      encoded =
          BoundedCodec.tryEncode(
              gate.endpoint().service().replies(), result, Protocol.MAX_RESULT_BYTES);
    } catch (Throwable e) {
      throw gate.notEncoded(
          "the server cannot encode the result; correct it or the codec of results", e);
    }
    if (encoded == null || encoded.length > Protocol.MAX_RESULT_BYTES) {
      String problem =
          "the result exceeds the fixed limit of "
              + Protocol.MAX_RESULT_BYTES
              + " bytes; ask for less at once";
      gate.onTooLarge(problem);
      throw new RejectedException(ErrorCodes.TOO_LARGE, problem);
    }
    return UnsafeByteOperations.unsafeWrap(encoded);
  }

  private void hold(Wire.Reply.Builder reply) {
    output.sendInTurn(Wire.ToClient.newBuilder().setReply(reply).build());
  }

  private static Wire.Reply.Builder reply(long id, long slot) {
    return Wire.Reply.newBuilder().setId(id).setSlot(slot);
  }

  private Wire.Reply.Builder failed(long id, Throwable failure) {
    return reply(id, 0).setFailure(load.report(failure));
  }

  private void send(Wire.Reply.Builder reply) {
    output.send(Wire.ToClient.newBuilder().setReply(reply).build());
  }
}
