package io.github.multipaxos.client.remote;

import com.google.protobuf.ByteString;
import io.github.multipaxos.Codec;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.Link;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Loops;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.watch.Update;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch on one member at a time: puts slots together from their parts. Except for the methods of
 * the subscription, used only by the client's event loop.
 *
 * @param <E> the event type
 */
final class RemoteWatch<E> implements Flow.Subscription {

  private final EventLoop loop;
  private final Codec<E> codec;
  private final String prefix;
  private final Flow.Subscriber<? super Update<E>> subscriber;
  private final Consumer<RemoteWatch<?>> onEnd;
  private List<E> parts = new ArrayList<>();
  private @Nullable ServerConnection connection;
  private long id;
  private long afterSlot;
  private long demand;
  private long partBytes;
  private boolean isOver;

  RemoteWatch(
      EventLoop loop,
      Codec<E> codec,
      String prefix,
      long afterSlot,
      Flow.Subscriber<? super Update<E>> subscriber,
      Consumer<RemoteWatch<?>> onEnd) {
    this.loop = loop;
    this.codec = codec;
    this.prefix = prefix;
    this.afterSlot = afterSlot;
    this.subscriber = subscriber;
    this.onEnd = onEnd;
  }

  /** Returns whether a member has all the events that this watch has yet to get. */
  boolean canMoveTo(ServerConnection other) {
    return afterSlot >= other.welcome().getSlot();
  }

  /** Begins on a member, or continues there. */
  void moveTo(ServerConnection next) {
    if (isOver) {
      return;
    }
    detach();
    connection = next;
    id = next.add(this);
    next.send(
        Wire.ToServer.newBuilder()
            .setWatch(Wire.Watch.newBuilder().setId(id).setPrefix(prefix).setAfterSlot(afterSlot))
            .build());
    ask(demand);
  }

  private void ask(long count) {
    if (connection != null && count > 0) {
      connection.send(
          Wire.ToServer.newBuilder()
              .setDemand(Wire.Demand.newBuilder().setId(id).setCount(count))
              .build());
    }
  }

  private void detach() {
    if (connection != null) {
      connection.watches.remove(id);
      connection.send(
          Wire.ToServer.newBuilder().setCancel(Wire.Cancel.newBuilder().setId(id)).build());
      connection = null;
    }
    parts = new ArrayList<>();
    partBytes = 0;
  }

  void onUpdate(Wire.Update update) {
    if (update.hasProgress()) {
      deliver(new Update.Progress<>(update.getSlot()));
    } else if (update.hasEvents()) {
      onEvents(update.getSlot(), update.getEvents());
    } else {
      endWithGap(update.getSlot()); // also for an unknown kind, which may have held events
    }
  }

  private void onEvents(long slot, Wire.Events events) {
    for (ByteString event : events.getEventsList()) {
      partBytes += event.size() + Protocol.EVENT_BYTES;
      if (partBytes > Protocol.MAX_SLOT_BYTES) {
        endWithGap(slot);
        return;
      }
      try {
        parts.add(codec.decode(event.asReadOnlyByteBuffer().slice()));
      } catch (Throwable e) {
        fail(
            RefusedException.invalid(
                "the client cannot decode an event; give it the codec of the members (" + e + ")"));
        return;
      }
    }
    if (!events.getHasMore()) {
      Update<E> whole = new Update.Events<>(slot, parts);
      if (subscriber instanceof Link.Metered metered) {
        metered.onBytes(partBytes);
      }
      parts = new ArrayList<>();
      partBytes = 0;
      deliver(whole);
    }
  }

  private void deliver(Update<E> update) {
    if (demand == 0 && connection != null) {
      connection.onMalformed();
      return;
    }
    demand--;
    afterSlot = Math.max(afterSlot, update.slot());
    subscriber.onNext(update);
  }

  private void endWithGap(long slot) {
    if (end()) {
      subscriber.onNext(new Update.Gap<>(slot));
      subscriber.onComplete();
    }
  }

  void fail(Throwable why) {
    if (end()) {
      subscriber.onError(why);
    }
  }

  private boolean end() {
    boolean wasOpen = !isOver;
    isOver = true;
    detach();
    onEnd.accept(this);
    return wasOpen;
  }

  @Override
  public void request(long count) {
    Loops.execute(
        loop,
        () -> {
          demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
          ask(count);
        });
  }

  @Override
  public void cancel() {
    Loops.execute(loop, this::end);
  }
}
