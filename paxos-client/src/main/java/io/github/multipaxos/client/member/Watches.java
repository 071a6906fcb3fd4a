package io.github.multipaxos.client.member;

import com.google.protobuf.UnsafeByteOperations;
import io.github.multipaxos.client.ClientCodes;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.FramedConnection;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.watch.Update;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one connection. Each takes one update at a time from the feed, and only while the
 * client asks for more and reads it. So a slow client is a position in the feed, not a queue. Used
 * only by the event loop.
 *
 * @param <E> the event type
 */
final class Watches<E> {

  /** A slot is sent in parts of about this size, between which replies and pings pass. */
  private static final int PART_BYTES = 16 << 10;

  private final FramedConnection<?> connection;
  private final Executor loop;
  private final Gate<?, ?, E> gate;
  private final Limits limits;
  private final Load load;
  private final String principal;
  private final Rate rate;
  private final Map<Long, Served> open = new HashMap<>();

  /** The watches that wait for the client to read, in turn. */
  private final Set<Served> blocked = new LinkedHashSet<>();

  Watches(
      FramedConnection<?> connection,
      Executor loop,
      Gate<?, ?, E> gate,
      Limits limits,
      Load load,
      String principal,
      Rate rate) {
    this.connection = connection;
    this.loop = loop;
    this.gate = gate;
    this.limits = limits;
    this.load = load;
    this.principal = principal;
    this.rate = rate;
  }

  void open(Wire.Watch watch, long nowNanos) {
    long id = watch.getId();
    try {
      if (open.containsKey(id)) {
        throw RefusedException.invalid("the watch " + id + " exists already; give each a new id");
      } else if (!rate.take(nowNanos)) {
        throw Load.overload(
            "the connection is at its limit of "
                + limits.perSecond()
                + " requests a second; retry after a pause");
      }
      Flow.Publisher<Update<E>> updates = gate.watch(principal, watch, loop);
      // Refused, because a client resumes a rejected watch for ever, and would never tell its user.
      if (open.size() >= limits.watchesEach()) {
        throw tooMany("connection", limits.watchesEach());
      } else if (!load.watches.take(1)) {
        throw tooMany("server", limits.watches());
      }
      Served served = new Served(id);
      open.put(id, served);
      updates.subscribe(served);
    } catch (RuntimeException e) {
      fail(id, Gate.refusal(e));
    }
  }

  private static RefusedException tooMany(String what, int limit) {
    return RefusedException.invalid(
            "the "
                + what
                + " has its limit of "
                + limit
                + " watches; cancel some, watch a shorter prefix in place of many, or raise"
                + " maxWatchesPerConnection and maxWatches")
        .withCode(ClientCodes.TOO_MANY_WATCHES);
  }

  void demand(Wire.Demand demand) {
    Served served = open.get(demand.getId());
    if (served != null && demand.getCount() < 1) {
      fail(
          demand.getId(),
          RefusedException.invalid("a demand must be at least 1, was " + demand.getCount()));
    } else if (served != null) {
      long sum = served.demand + demand.getCount();
      served.demand = sum < 0 ? Long.MAX_VALUE : sum;
      served.advance();
    }
  }

  void cancel(long id) {
    Served served = open.remove(id);
    if (served != null) {
      blocked.remove(served);
      load.watches.give(1);
      served.stop();
    }
  }

  private void fail(long id, Throwable why) {
    cancel(id);
    send(Wire.Update.newBuilder().setId(id).setFailure(load.report(why)));
  }

  void resume() {
    while (!blocked.isEmpty() && connection.isWritable()) {
      Served next = blocked.iterator().next();
      blocked.remove(next);
      next.advance();
    }
  }

  void close() {
    List.copyOf(open.keySet()).forEach(this::cancel);
  }

  private void send(Wire.Update.Builder update) {
    connection.send(Wire.ToClient.newBuilder().setUpdate(update).build());
  }

  private final class Served implements Flow.Subscriber<Update<E>> {
    private final long id;
    private Flow.@Nullable Subscription subscription;
    private long demand;
    private boolean hasAsked;
    private @Nullable Update<E> unsent;
    private int sentEvents;
    private long sentBytes;

    Served(long id) {
      this.id = id;
    }

    @Override
    public void onSubscribe(Flow.Subscription granted) {
      subscription = granted;
    }

    @Override
    public void onNext(Update<E> update) {
      hasAsked = false;
      demand--;
      unsent = update;
      sentEvents = 0;
      sentBytes = 0;
      advance();
    }

    void advance() {
      while (subscription != null && (unsent != null || (demand > 0 && !hasAsked))) {
        if (!connection.isWritable()) {
          if (subscription != null) { // the attempt to flush may have closed the connection
            blocked.add(this);
          }
          return;
        } else if (unsent != null) {
          sendPart(unsent);
        } else {
          hasAsked = true;
          subscription.request(1);
        }
      }
    }

    private void sendPart(Update<E> update) {
      Wire.Update.Builder out = Wire.Update.newBuilder().setId(id).setSlot(update.slot());
      Wire.Events part;
      try {
        part = update instanceof Update.Events<E> events ? nextPart(events.events()) : null;
      } catch (Throwable e) {
        fail(
            id,
            RefusedException.invalid(
                "the server cannot encode an event; correct the codec of events (" + e + ")"));
        return;
      }
      if (part != null) {
        unsent = part.getHasMore() ? update : null;
        send(out.setEvents(part));
      } else if (update instanceof Update.Progress) {
        unsent = null;
        send(out.setProgress(Protocol.EMPTY));
      } else {
        cancel(id);
        send(out.setGap(Protocol.EMPTY));
      }
    }

    /** Returns null if the slot is too large. */
    private Wire.@Nullable Events nextPart(List<E> events) {
      Wire.Events.Builder part = Wire.Events.newBuilder();
      long end = sentBytes + PART_BYTES;
      while (sentEvents < events.size() && sentBytes < end) {
        byte[] event = gate.endpoint().service().events().encode(events.get(sentEvents++));
        sentBytes += event.length + Protocol.EVENT_BYTES;
        if (event.length > Protocol.MAX_RESULT_BYTES || sentBytes > Protocol.MAX_SLOT_BYTES) {
          return null;
        }
        part.addEvents(UnsafeByteOperations.unsafeWrap(event));
      }
      return part.setHasMore(sentEvents < events.size()).build();
    }

    /** Another thread calls only when the loop has shut down, and the connection with it. */
    @Override
    public void onError(Throwable failure) {
      if (!(failure instanceof RejectedExecutionException) && subscription != null) {
        fail(id, failure);
      }
    }

    /** Follows only a gap, which ends the watch when it is sent. */
    @Override
    public void onComplete() {}

    void stop() {
      if (subscription != null) {
        subscription.cancel();
      }
      subscription = null;
      unsent = null;
    }
  }
}
