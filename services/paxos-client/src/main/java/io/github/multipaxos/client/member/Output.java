package io.github.multipaxos.client.member;

import io.github.multipaxos.client.port.Budget;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.FramedConnection;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * What waits for one client, in the heap or in the buffers of its channel. Each frame is charged to
 * the server's budget until the socket has taken it. Used only by the event loop, but for the
 * methods that say otherwise.
 */
final class Output {

  private static final long MAX_BYTES = 4 << 20;

  /** About what a waiting frame takes besides its encoding. */
  private static final int FRAME_BYTES = 256;

  /** What may wait when the budget is used up, so that pings and short replies still pass. */
  private static final int MAX_UNCHARGED_BYTES = 2048;

  /** From here on watches wait, and clients that do not read make room for those that do. */
  private static final long SCARCE_BYTES = Load.MAX_UNSENT_BYTES / 4 * 3;

  private static final long STALLED_NANOS = 2_000_000_000;

  private final FramedConnection<?> connection;
  private final Channel channel;
  private final Budget budget;
  private final Budget unencodedResults;
  private final Budget largeResultBytes;
  private final Consumer<Throwable> dismiss;

  /** Replies that wait until the client has read earlier ones, so that renewals can pass them. */
  private final Queue<Wire.ToClient> held = new ArrayDeque<>(1);

  private final Queue<Unencoded> unencoded = new ArrayDeque<>(0);

  private record Unencoded(int largeBytes, Runnable reply) {}

  private final AtomicLong chargedBytes = new AtomicLong();
  private long unchargedBytes;
  private long channelBytes;
  private boolean hasProgressed;
  private long progressNanos = System.nanoTime();

  Output(FramedConnection<?> connection, Channel channel, Load load, Consumer<Throwable> dismiss) {
    this.connection = connection;
    this.channel = channel;
    this.budget = load.unsentBytes;
    this.unencodedResults = load.unencodedResults;
    this.largeResultBytes = load.largeResultBytes;
    this.dismiss = dismiss;
  }

  /** Takes an amount of the budget, if that has it. Called by any thread. */
  boolean reserve(long bytes) {
    boolean isTaken = budget.take(bytes);
    if (isTaken) {
      chargedBytes.addAndGet(bytes);
    }
    return isTaken;
  }

  void release(long bytes) {
    budget.give(bytes);
    chargedBytes.addAndGet(-bytes);
  }

  /** Returns whether the client has much to read, or has gone. Called by any thread. */
  boolean isBehind() {
    return chargedBytes.get() >= MAX_BYTES || !channel.isActive();
  }

  boolean isWritable() {
    return connection.isWritable();
  }

  /** Returns whether the server has room for what could as well be sent later. */
  boolean hasRoom() {
    return budget.used() < SCARCE_BYTES;
  }

  int heldReplies() {
    return held.size() + unencoded.size();
  }

  /** Sends a frame before those that are held. Ends the connection if it has no room to wait. */
  void send(Wire.ToClient frame) {
    if (connection.isEnded()) {
      return;
    }
    long bytes = bytesOf(frame);
    boolean isCharged = reserve(bytes);
    channelBytes += bytes;
    unchargedBytes += isCharged ? 0 : bytes;
    connection.send(frame, done -> onTaken(bytes, isCharged));
    if (isOverdrawn()) {
      connection.flush();
      if (isOverdrawn()) {
        giveUp();
      }
    }
  }

  private boolean isOverdrawn() {
    return channelBytes > MAX_BYTES || unchargedBytes > MAX_UNCHARGED_BYTES;
  }

  private void onTaken(long bytes, boolean isCharged) {
    hasProgressed = true;
    channelBytes -= bytes;
    if (isCharged) {
      release(bytes);
    } else {
      unchargedBytes -= bytes;
    }
  }

  /** Sends a frame when the client has read the earlier ones. */
  void sendInTurn(Wire.ToClient frame) {
    if ((held.isEmpty() && isWritable()) || connection.isEnded() || !reserve(bytesOf(frame))) {
      send(frame);
    } else {
      held.add(frame);
    }
  }

  /**
   * Has the result of a command encoded and sent, but if the budget is scarce, only when the client
   * has read the earlier ones. A window that small results have widened may be answered with more
   * than the budget. Those results are in the heap already, and a retry would not find them all.
   *
   * @param largeBytes what the result has taken of {@link Load#largeResultBytes}
   */
  void encodeInTurn(int largeBytes, Runnable reply) {
    boolean waits = !unencoded.isEmpty() || (isBehind() && !hasRoom());
    if (waits && !connection.isEnded() && unencodedResults.take(1)) {
      unencoded.add(new Unencoded(largeBytes, reply));
    } else {
      if (largeBytes > 0) {
        largeResultBytes.give(largeBytes);
      }
      reply.run();
    }
  }

  private void encodeWaiting() {
    while (!unencoded.isEmpty() && !isBehind()) {
      removeUnencoded().run();
    }
  }

  private Runnable removeUnencoded() {
    Unencoded first = unencoded.remove();
    unencodedResults.give(1);
    largeResultBytes.give(first.largeBytes);
    return first.reply;
  }

  void resume() {
    while (!held.isEmpty() && isWritable()) {
      Wire.ToClient frame = held.remove();
      release(bytesOf(frame));
      send(frame);
    }
    encodeWaiting();
  }

  void onTick(long nowNanos) {
    encodeWaiting();
    if (hasProgressed || channelBytes == 0) {
      hasProgressed = false;
      progressNanos = nowNanos;
    } else if (nowNanos - progressNanos > STALLED_NANOS && (!hasRoom() || !unencoded.isEmpty())) {
      giveUp();
    }
  }

  private void giveUp() {
    dismiss.accept(Load.overload("the client does not read what it has asked for"));
  }

  /** What is in the channel is released when that closes. */
  void close() {
    while (!unencoded.isEmpty()) {
      var _ = removeUnencoded();
    }
    while (!held.isEmpty()) {
      release(bytesOf(held.remove()));
    }
  }

  /** Returns whether the client has gone. Called by any thread. */
  boolean isClosed() {
    return !channel.isActive();
  }

  private static long bytesOf(Wire.ToClient frame) {
    return (long) FRAME_BYTES + frame.getSerializedSize();
  }
}
