package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Reply;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one connection: executes its requests in batches, one {@link RequestBatch} at a time, and
 * sends the replies in the order of the requests. Confined to the event loop of the connection.
 */
final class ConnectionHandler extends SimpleChannelInboundHandler<Request> {

  /** Event for a connection when the server closes: reply to received requests, accept no more. */
  static final Object FINISH = new Object();

  /** Event for a connection that is closed because all clients together use too much memory. */
  static final Object EVICT = new Object();

  private static final Reply EVICTED =
      new Reply.Error(
          "ERR connection closed: clients exceed the server's memory limit, and this connection has"
              + " been idle longest");

  /** How long the server waits for the client to read the last reply and close the connection. */
  private static final long LINGER_MILLIS = 5000;

  private static final Logger log = LoggerFactory.getLogger(ConnectionHandler.class);

  private final ServerContext service;
  private final ClientState client;
  private final ReplyWriter writer = new ReplyWriter();

  /** All requests whose reply has not been written, in order. */
  private final Deque<PendingRequest> outstanding = new ArrayDeque<>();

  /** The requests that have not been sent to the store, in order. */
  private final Deque<PendingRequest> waiting = new ArrayDeque<>();

  private final ClientMemory.Share memory;

  private long outstandingBytes;

  /** The memory used by the request and reply that are being written. */
  private long writtenBytes;

  private boolean batchInFlight;
  private boolean draining;
  private boolean advancing;
  private boolean finishing;
  private boolean closing;

  /**
   * Creates the handler of a connection.
   *
   * @param memory accounts for the memory that the connection uses
   */
  ConnectionHandler(ServerContext service, ClientState client, ClientMemory.Share memory) {
    this.service = service;
    this.client = client;
    this.memory = memory;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext ctx, Request request) {
    if (finishing) {
      return;
    }
    long queuedBytes = client.transaction().bytes();
    RequestAction action = service.commands().parse(request, client);
    int bytes = request instanceof Request.CommandCall call ? call.bytes() : 0;
    if (action instanceof RequestAction.ExecuteTransaction
        || action instanceof RequestAction.UseSession) {
      bytes +=
          (int)
              (queuedBytes
                  - client.transaction().bytes()); // the queued commands now belong to this request
    }
    PendingRequest pending =
        new PendingRequest(action, client.protocol(), bytes, service.nanoTime().getAsLong());
    outstanding.add(pending);
    outstandingBytes += bytes;
    if (pending.reply() == null) {
      waiting.add(pending);
    }
    finishing = pending.closesConnection();
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    if (!closing) {
      advance(ctx);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (!closing) {
      advance(ctx);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    boolean clientClosed = event == ChannelInputShutdownEvent.INSTANCE;
    if (clientClosed && closing) {
      ctx.close();
    } else if (clientClosed || event == FINISH) {
      finishing = true;
      advance(ctx);
    } else if (event == EVICT) {
      evict(ctx);
    }
  }

  /**
   * Closes the connection. Sends an error first, unless the client waits for other replies: it
   * would take the error for one of them.
   */
  private void evict(ChannelHandlerContext ctx) {
    if (finishing || !outstanding.isEmpty() || !writer.isIdle() || unsentBytes(ctx) > 0) {
      ctx.close();
      return;
    }
    finishing = true;
    client.transaction().reset();
    writer.begin(EVICTED, client.protocol());
    advance(ctx);
  }

  /**
   * Starts the next batch, writes replies and pauses or resumes reading, as far as possible now.
   * Ignores reentrant calls, which occur when a write changes the writability of the channel.
   */
  private void advance(ChannelHandlerContext ctx) {
    if (advancing) {
      return;
    }
    advancing = true;
    beginBatch(ctx);
    do {
      deliver(ctx);
    } while (canDeliver(ctx.channel()));
    advancing = false;
    updateMemory(ctx);
    if (finishing && outstanding.isEmpty() && writer.isIdle()) {
      closeGracefully(ctx.channel());
    } else {
      ctx.channel().config().setAutoRead(hasRoom(ctx.channel()));
    }
  }

  /** Updates the memory use now, and again when the unsent replies have been sent. */
  private void updateMemory(ChannelHandlerContext ctx) {
    long unsentBytes = unsentBytes(ctx);
    long bytes = unsentBytes + client.arrivingBytes() + client.transaction().bytes();
    bytes += writer.isIdle() ? 0 : writtenBytes;
    for (PendingRequest pending : outstanding) {
      bytes += pending.heldBytes();
    }
    memory.hold(bytes);
    if (unsentBytes > 0 && !draining) {
      draining = true;
      ctx.writeAndFlush(Unpooled.EMPTY_BUFFER)
          .addListener(sent -> ctx.executor().execute(() -> drained(ctx)));
    }
  }

  /** Runs after the write has completed, because until then the write itself counts as unsent. */
  private void drained(ChannelHandlerContext ctx) {
    draining = false;
    updateMemory(ctx);
  }

  private static long unsentBytes(ChannelHandlerContext ctx) {
    ChannelOutboundBuffer unsent = ctx.channel().unsafe().outboundBuffer();
    return unsent == null ? 0 : unsent.totalPendingWriteBytes();
  }

  private void beginBatch(ChannelHandlerContext ctx) {
    while (!batchInFlight && !waiting.isEmpty()) {
      Duration left = remaining(waiting.element());
      if (left.toMillis() < 1) {
        waiting.remove().complete(FailureReplies.late(service.limits().timeout()));
      } else {
        begin(RequestBatch.take(waiting), left, ctx);
      }
    }
  }

  /** Returns the time until the deadline, which starts when the request arrives. */
  private Duration remaining(PendingRequest oldest) {
    long elapsedNanos = service.nanoTime().getAsLong() - oldest.arrivalNanos();
    return service.limits().timeout().minusNanos(elapsedNanos);
  }

  private void begin(RequestBatch batch, Duration left, ChannelHandlerContext ctx) {
    batchInFlight = true;
    submit(batch, left)
        .whenComplete(
            (reply, failure) -> ctx.executor().execute(() -> endBatch(batch, reply, failure, ctx)));
  }

  private CompletableFuture<Reply> submit(RequestBatch batch, Duration left) {
    try {
      return batch.requests().get(0).action() instanceof RequestAction.DescribeServer describe
          ? service.describe(describe)
          : batch.begin(service.store(), left);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void endBatch(
      RequestBatch batch,
      @Nullable Reply reply,
      @Nullable Throwable failure,
      ChannelHandlerContext ctx) {
    try {
      complete(batch, reply, failure, ctx);
    } catch (RuntimeException | Error e) { // Netty would only log it, and the client would wait
      exceptionCaught(ctx, e);
    }
  }

  private void complete(
      RequestBatch batch,
      @Nullable Reply reply,
      @Nullable Throwable failure,
      ChannelHandlerContext ctx) {
    batchInFlight = false;
    if (!ctx.channel().isActive()) {
      return; // the client is gone
    }
    if (reply != null) {
      batch.complete(reply);
    } else if (failure != null) {
      batch.fail(failure);
    }
    advance(ctx);
  }

  private void deliver(ChannelHandlerContext ctx) {
    writer.write(ctx);
    while (writer.isIdle() && canDeliver(ctx.channel())) {
      PendingRequest next = outstanding.remove();
      outstandingBytes -= next.bytes();
      writtenBytes = next.heldBytes();
      writer.begin(Objects.requireNonNull(next.reply()), next.protocol());
      writer.write(ctx);
    }
    writer.flush(ctx);
  }

  private boolean canDeliver(Channel channel) {
    PendingRequest next = outstanding.peek();
    boolean something = !writer.isIdle() || next != null && next.reply() != null;
    return something && channel.isWritable() && channel.isActive();
  }

  /**
   * Returns whether to read more requests. Reading stops at the limits and resumes at half of them,
   * to avoid frequent changes.
   */
  private boolean hasRoom(Channel channel) {
    ConnectionLimits limits = service.limits();
    int closeGracefully = channel.config().isAutoRead() ? 1 : 2;
    return !finishing
        && channel.isWritable()
        && outstanding.size() < limits.outstandingRequests() / closeGracefully
        && outstandingBytes < limits.outstandingBytes() / closeGracefully;
  }

  /**
   * Closes the connection without losing the last reply. Closing a socket with unread input resets
   * the connection, which may discard the reply. Therefore the server first shuts down its output,
   * then discards input until the client closes the connection.
   */
  private void closeGracefully(Channel channel) {
    if (closing) {
      return;
    }
    closing = true;
    channel
        .writeAndFlush(Unpooled.EMPTY_BUFFER)
        .addListener(written -> ClientTls.finish(channel, () -> shutdownOutput(channel)));
  }

  private static void shutdownOutput(Channel channel) {
    DuplexChannel line = (DuplexChannel) channel;
    if (line.isInputShutdown()) {
      line.close();
      return;
    }
    line.shutdownOutput();
    line.config().setAutoRead(true);
    ScheduledFuture<?> linger =
        line.eventLoop().schedule(() -> line.close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
    line.closeFuture().addListener(closed -> linger.cancel(false));
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    outstanding.clear();
    waiting.clear();
    client.transaction().reset();
    client.setArrivingBytes(0);
    writtenBytes = 0;
    updateMemory(ctx);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof OutOfMemoryError) {
      service.onOutOfMemory().run(); // before anything else, which may need memory
    }
    if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
      log.debug("client connection lost client={} reason={}", client.id(), cause.getMessage());
    } else {
      log.warn("closing client connection after an unexpected error client={}", client.id(), cause);
    }
    ctx.close();
  }
}
