package io.github.multipaxos.client.member;

import com.google.protobuf.UnsafeByteOperations;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Loops;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.watch.FeedReader;
import io.github.multipaxos.watch.Update;
import io.github.multipaxos.wrapper.BoundedCodec;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The watches of one connection. Each takes one part of a slot at a time from the feed, and only
 * while the client asks for more and reads it. So a slow client is a position in the feed, and
 * holds no event. Used only by the event loop.
 *
 * @param <E> the event type
 */
final class Watches<E> {

  /** A slot is sent in parts of about this size, between which replies and pings pass. */
  private static final int PART_BYTES = 16 << 10;

  /** After this time, the watches of a connection make way for the other tasks of the loop. */
  private static final long TURN_NANOS = 1_000_000;

  /** That of a session, and that of the next one. */
  private static final int ESSENTIAL_WATCHES = 2;

  private final Output output;
  private final Executor loop;
  private final Gate<?, ?, E> gate;
  private final Limits limits;
  private final Load load;
  private final String principal;
  private final Rate rate;
  private final Map<Long, Served> open = new HashMap<>();
  private final List<Served> essential = new ArrayList<>(0);

  /** The other watches that may have something to send, in turn. */
  private final Set<Served> ready = new LinkedHashSet<>();

  private boolean isTurnDue;

  Watches(
      Output output,
      EventLoop loop,
      Gate<?, ?, E> gate,
      Limits limits,
      Load load,
      String principal,
      Rate rate) {
    this.output = output;
    this.loop = task -> Loops.execute(loop, task);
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
      gate.admit(principal, watch);
      Served served = new Served(watch);
      try {
        charge(served, watch.getPrefix());
      } catch (RuntimeException e) {
        served.reader.close();
        throw e;
      }
      open.put(id, served);
    } catch (RuntimeException e) {
      fail(id, Gate.refusal(e));
    }
  }

  /** Refuses, because a client resumes a rejected watch for ever, and would never tell its user. */
  private void charge(Served served, String prefix) {
    if (essential.size() < ESSENTIAL_WATCHES && gate.endpoint().isEssentialWatch(prefix)) {
      essential.add(served);
      load.essentialWatches.increment();
    } else if (open.size() - essential.size() >= limits.watchesEach()) {
      throw tooMany("connection", limits.watchesEach() + " watches");
    } else if (!load.watches.take(1)) {
      throw tooMany("server", limits.watches() + " watches");
    } else if (!load.prefixChars.take(served.prefixChars)) {
      load.watches.give(1);
      throw tooMany("server", load.prefixChars.limit() + " characters in prefixes of watches");
    }
  }

  private static RefusedException tooMany(String what, String limit) {
    return RefusedException.invalid(
            "the "
                + what
                + " has its limit of "
                + limit
                + "; cancel some, watch a shorter prefix in place of many, or raise"
                + " maxWatchesPerConnection and maxWatches")
        .withCode(ErrorCodes.TOO_MANY_WATCHES);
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
      onReady(served);
    }
  }

  void cancel(long id) {
    Served served = open.remove(id);
    if (served != null) {
      served.reader.close();
      if (essential.remove(served)) {
        load.essentialWatches.decrement();
      } else {
        ready.remove(served);
        load.watches.give(1);
        load.prefixChars.give(served.prefixChars);
      }
    }
  }

  private void fail(long id, Throwable why) {
    cancel(id);
    send(Wire.Update.newBuilder().setId(id).setFailure(load.report(why)));
  }

  private void onReady(Served served) {
    if (served.isOpen()) {
      if (!essential.contains(served)) {
        ready.add(served);
      }
      takeTurnLater();
    }
  }

  private void takeTurnLater() {
    if (!isTurnDue) {
      isTurnDue = true;
      loop.execute(
          () -> {
            isTurnDue = false;
            resume();
          });
    }
  }

  /** Sends what is due, as far as the client reads it and the server has room. */
  void resume() {
    long began = System.nanoTime();
    for (boolean hasMore = true; hasMore && output.isWritable(); ) {
      hasMore = false;
      for (Served served : List.copyOf(essential)) {
        hasMore |= served.sendNext();
      }
      if (!ready.isEmpty() && output.hasRoom()) {
        Served next = ready.iterator().next();
        ready.remove(next);
        if (next.sendNext()) {
          ready.add(next);
        }
        hasMore = true;
      }
      if (hasMore && System.nanoTime() - began > TURN_NANOS) {
        takeTurnLater();
        return;
      }
    }
  }

  void close() {
    List.copyOf(open.keySet()).forEach(this::cancel);
  }

  private void send(Wire.Update.Builder update) {
    output.send(Wire.ToClient.newBuilder().setUpdate(update).build());
  }

  private final class Served {
    private final long id;
    private final int prefixChars;
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final FeedReader<E> reader;
    private long demand;

    /** What has been encoded of the present slot. */
    private long slotBytes;

    Served(Wire.Watch watch) {
      this.id = watch.getId();
      this.prefixChars = watch.getPrefix().length();
      this.reader =
          gate.endpoint().feed().reader(watch.getPrefix(), watch.getAfterSlot(), this::wake);
    }

    private void wake() {
      if (isWoken.compareAndSet(false, true)) {
        loop.execute(
            () -> {
              isWoken.set(false);
              onReady(this);
            });
      }
    }

    boolean isOpen() {
      return equals(open.get(id));
    }

    /** Sends an update or a part of one. Returns whether there may be more. */
    boolean sendNext() {
      if (demand == 0 || !isOpen()) {
        return false;
      }
      Wire.Events.Builder part = Wire.Events.newBuilder();
      long end = slotBytes + PART_BYTES;
      Update<E> update;
      try {
        update = reader.poll(event -> add(event, part) && slotBytes < end);
      } catch (RejectedException | RefusedException e) {
        fail(id, e);
        return false;
      }
      if (update == null) {
        return false;
      }
      if (slotBytes > Protocol.MAX_SLOT_BYTES) {
        gate.onTooLarge(
            "a watch ends with a gap, because events are too large; publish less at once slot="
                + update.slot());
      }
      Wire.Update.Builder out = Wire.Update.newBuilder().setId(id).setSlot(update.slot());
      if (update instanceof Update.Gap || slotBytes > Protocol.MAX_SLOT_BYTES) {
        cancel(id);
        out.setGap(Protocol.EMPTY);
      } else if (update instanceof Update.Progress) {
        out.setProgress(Protocol.EMPTY);
      } else {
        out.setEvents(part.setHasMore(reader.isWithinSlot()));
      }
      if (!reader.isWithinSlot()) {
        demand--;
        slotBytes = 0;
      }
      send(out);
      return isOpen();
    }

    /** Returns false if the event is too large, which makes its slot count as too large. */
    private boolean add(E event, Wire.Events.Builder part) {
      byte[] bytes;
      try {
        bytes =
            BoundedCodec.tryEncode(
                gate.endpoint().service().events(), event, Protocol.MAX_RESULT_BYTES);
      } catch (Throwable e) {
        throw gate.notEncoded(
            "the server cannot encode an event; query the state and watch after its slot, and"
                + " correct the event or the codec of events",
            e);
      }
      if (bytes == null || bytes.length > Protocol.MAX_RESULT_BYTES) {
        slotBytes += Protocol.EVENT_BYTES + Protocol.MAX_SLOT_BYTES;
        return false;
      }
      part.addEvents(UnsafeByteOperations.unsafeWrap(bytes));
      slotBytes += Protocol.EVENT_BYTES + bytes.length;
      return true;
    }
  }
}
