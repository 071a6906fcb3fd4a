package io.github.multipaxos.client.member;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.FramedConnection;
import io.github.multipaxos.client.wire.Loops;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.retry.SessionAttempt;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionResponse;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The requests of one connection: keeps them within the limits, and answers them. Used only by its
 * event loop.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 */
final class Requests<C, R> {

  private static final int RESERVED_PER_SECOND = 20;

  /** A query can be run again, so few of their results are kept for a client that is behind. */
  private static final int MAX_HELD_ANSWERS = 8;

  private final FramedConnection<?> connection;
  private final Executor loop;
  private final Gate<C, R, ?> gate;
  private final Limits limits;
  private final Load load;
  private final String principal;
  private final SessionKeys keys;
  private final Rate rate;
  private final Rate reservedRate = new Rate(RESERVED_PER_SECOND, System.nanoTime());

  /** Replies that wait, not yet encoded, until the client has read earlier ones. */
  private final Queue<Supplier<Wire.Reply.Builder>> held = new ArrayDeque<>(1);

  private int inFlight;
  private int reserved;
  private long bytes;

  Requests(
      FramedConnection<?> connection,
      EventLoop loop,
      Gate<C, R, ?> gate,
      Limits limits,
      Load load,
      String principal,
      Rate rate) {
    this.connection = connection;
    this.loop = task -> Loops.execute(loop, task);
    this.gate = gate;
    this.limits = limits;
    this.load = load;
    this.principal = principal;
    this.keys = new SessionKeys(principal);
    this.rate = rate;
  }

  void accept(Wire.Request request, Wire.Cluster cluster, long nowNanos) {
    load.arrived.increment();
    long id = request.getId();
    Room room = new Room();
    Consumer<Throwable> onFailure =
        failure -> {
          room.release();
          send(failed(id, SessionAttempt.failure(failure)));
        };
    try {
      room.take(request, nowNanos);
      if (request.hasQuery()) {
        Futures.when(
            gate.query(principal, request),
            loop,
            answer -> {
              room.release();
              onAnswer(id, answer);
            },
            onFailure);
      } else {
        Futures.when(
            gate.propose(principal, keys.of(cluster, request), request, room::growTo),
            loop,
            response -> {
              room.release();
              onResponse(id, response);
            },
            onFailure);
      }
    } catch (Throwable e) { // whatever the codec or the validator throws refuses only this request
      onFailure.accept(Gate.refusal(e));
    }
  }

  /** What one request takes of the limits. Its methods throw if there is not enough. */
  private final class Room {
    private boolean isReserved;
    private boolean isCounted;
    private int size;

    void take(Wire.Request request, long nowNanos) {
      if ((request.hasKeepAlive() || request.hasClose())
          && reserved < Protocol.RESERVED_REQUESTS
          && reservedRate.take(nowNanos)) {
        isReserved = true;
        reserved++;
        return;
      }
      growTo(request.getExec().getCommand().size() + request.getQuery().getQuery().size());
      if (inFlight + held.size() >= limits.requestsEach()) {
        throw busy("connection", limits.requestsEach() + " requests in flight");
      } else if (!rate.take(nowNanos)) {
        throw busy("connection", limits.perSecond() + " requests a second");
      } else if (!load.requests.take(1)) {
        throw busy("server", limits.requests() + " requests in flight");
      }
      isCounted = true;
      inFlight++;
    }

    void growTo(int total) {
      int more = Math.max(0, total - size);
      if (total > limits.payloadBytes()) {
        throw new RejectedException(
            RejectionReason.TOO_LARGE,
            "the request has "
                + total
                + " bytes; send at most "
                + limits.payloadBytes()
                + ", or raise maxRequestBytes");
      } else if (bytes + more > limits.bytesEach()) {
        throw busy("connection", limits.bytesEach() + " bytes in flight");
      } else if (!load.bytes.take(more)) {
        throw busy("server", limits.bytes() + " bytes in flight");
      }
      size += more;
      bytes += more;
    }

    void release() {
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

  private void onAnswer(long id, Answer<R> answer) {
    if (held.size() >= MAX_HELD_ANSWERS) {
      send(
          failed(
              id,
              Load.overload("the client has not read earlier replies yet; retry after a pause")));
      return;
    }
    hold(
        () -> {
          try {
            return reply(id, answer.slot()).setResult(encode(answer.value()));
          } catch (RejectedException | RefusedException e) {
            return failed(id, e);
          }
        });
  }

  private void onResponse(long id, SessionResponse<R> response) {
    Wire.Reply.Builder out = reply(id, response.slot());
    SessionReply<R> reply = response.reply();
    if (reply instanceof SessionReply.Applied<R> applied) {
      hold(
          () -> {
            try {
              return out.setResult(encode(applied.result()));
            } catch (RejectedException | RefusedException e) {
              return out.setResultDropped(Protocol.EMPTY);
            }
          });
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
    ByteString encoded;
    try {
      encoded = UnsafeByteOperations.unsafeWrap(gate.endpoint().service().replies().encode(result));
    } catch (Throwable e) {
      throw RefusedException.invalid(
          "the server cannot encode the result; correct the codec of results (" + e + ")");
    }
    if (encoded.size() > Protocol.MAX_RESULT_BYTES) {
      throw new RejectedException(
          RejectionReason.TOO_LARGE,
          "the result has "
              + encoded.size()
              + " bytes, and the limit is "
              + Protocol.MAX_RESULT_BYTES
              + "; ask for less at once");
    }
    return encoded;
  }

  private void hold(Supplier<Wire.Reply.Builder> reply) {
    if (!connection.isEnded()) {
      held.add(reply);
      resume();
    }
  }

  void resume() {
    while (!held.isEmpty() && connection.isWritable()) {
      send(held.remove().get());
    }
  }

  private static Wire.Reply.Builder reply(long id, long slot) {
    return Wire.Reply.newBuilder().setId(id).setSlot(slot);
  }

  private Wire.Reply.Builder failed(long id, Throwable failure) {
    return reply(id, 0).setFailure(load.report(failure));
  }

  private void send(Wire.Reply.Builder reply) {
    connection.send(Wire.ToClient.newBuilder().setReply(reply).build());
  }
}
