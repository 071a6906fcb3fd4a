package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.handshake.Local;
import io.github.multipaxos.transport.netty.handshake.Peer;
import io.github.multipaxos.transport.netty.handshake.WireHandshake;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.FrameDecoder;
import io.github.multipaxos.transport.netty.wire.FrameReader;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A TCP connection that this node opened or accepted. Runs the handshake, decodes frames, and
 * closes the connection when it times out. A {@link ConnectionEvents} processes the received
 * frames, so this class does not depend on queues or on other connections.
 *
 * <p>All methods are called by the event loop.
 */
final class Connection extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = AsyncLogger.of(Connection.class);

  /**
   * The time limit for receiving one frame, as a multiple of {@code silenceTimeout}. It is larger
   * than 1 so that large frames can arrive over slow networks.
   */
  private static final int FRAME_TIMEOUT_FACTOR = 6;

  private final WireHandshake handshake;
  private final Executor loop;
  private final ConnectionEvents handler;
  private final NettyOptions options;
  private final LongSupplier nanos;
  private final InstantSource clock;
  private final FrameReader reader = new FrameReader(WireHandshake.MAX_BODY_BYTES);
  private final FrameDecoder decoder;

  private @Nullable Channel channel;
  private @Nullable Future<?> deadline;
  private @Nullable Peer peer;
  private TrafficCounter traffic = new TrafficCounter(); // replaced by the peer's once established
  private @Nullable TlsSession tls;
  private @Nullable CloseReason closeReason;
  private boolean hasRead;
  private long receivedNanos;
  private long idleSinceNanos; // like receivedNanos, but reset while reads are paused
  private long frameNanos; // when the last frame was completed; reset while reads are paused
  private long sentNanos;

  /** Creates a connection to {@code target}, or one that was accepted if that is null. */
  Connection(
      Local local,
      @Nullable NodeId target,
      Executor loop,
      ConnectionEvents handler,
      NettyOptions options,
      FrameDecoder decoder,
      LongSupplier nanos,
      InstantSource clock) {
    this.handshake = new WireHandshake(local, target, new HandshakeOwner());
    this.loop = loop;
    this.handler = handler;
    this.options = options;
    this.decoder = decoder;
    this.nanos = nanos;
    this.clock = clock;
  }

  /** Returns the peer, or null until the handshake has succeeded. */
  @Nullable Peer peer() {
    return peer;
  }

  /** Returns the certificates of both nodes, or null if the connection is not encrypted. */
  @Nullable TlsSession tls() {
    return tls;
  }

  /** Returns the address of the peer's socket, for log lines. */
  String remote() {
    return channel == null ? "unknown" : String.valueOf(channel.remoteAddress());
  }

  /** Returns the IP address of the peer's socket; null if there is none. */
  @Nullable InetAddress remoteAddress() {
    return channel != null && channel.remoteAddress() instanceof InetSocketAddress socket
        ? socket.getAddress()
        : null;
  }

  /** Returns whether the peer has sent a byte of a frame, or has completed the TLS handshake. */
  boolean isAnswered() {
    return hasRead || tls != null;
  }

  /** Returns whether the peer has sent anything in the last {@code withinNanos} nanoseconds. */
  boolean hasReceivedWithin(long withinNanos) {
    return isOpen() && nanos.getAsLong() - receivedNanos <= withinNanos;
  }

  private boolean isOpen() {
    return peer != null && closeReason == null;
  }

  // ---- called by Netty

  @Override
  public void channelActive(ChannelHandlerContext context) {
    channel = context.channel();
    if (closeReason != null) { // closed while the socket was connecting
      context.close();
      return;
    }
    receivedNanos = idleSinceNanos = frameNanos = sentNanos = nanos.getAsLong();
    deadline =
        context
            .executor()
            .schedule(
                this::timeOutHandshake,
                options.handshakeTimeout().toMillis(),
                TimeUnit.MILLISECONDS);
    if (context.pipeline().get(SslHandler.class) == null) {
      handshake.begin();
    }
  }

  private void timeOutHandshake() {
    close(
        CloseReason.Kind.HANDSHAKE_TIMEOUT,
        "no handshake within " + options.handshakeTimeout().toMillis() + " ms");
    require(channel).close(); // even if a refusal has not been sent yet
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    ByteBuf buffer = (ByteBuf) bytes;
    try {
      hasRead = true;
      receivedNanos = idleSinceNanos = nanos.getAsLong();
      traffic.received(buffer.readableBytes());
      read(buffer.nioBuffer());
    } catch (MalformedFrameException e) {
      close(CloseReason.Kind.MALFORMED, "the peer sent " + e.getMessage());
    } finally {
      buffer.release();
    }
  }

  private void read(ByteBuffer bytes) throws MalformedFrameException {
    while (closeReason == null) {
      byte[] body = reader.read(bytes);
      if (body == null) {
        return;
      }
      frameNanos = receivedNanos;
      Frame frame = decoder.decode(body);
      if (peer == null || frame instanceof Frame.Alive) {
        handshake.receive(frame);
      } else {
        handler.received(this, frame);
      }
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslCloseCompletionEvent) {
      close(CloseReason.Kind.LOST, "the peer closed the connection");
    } else if (event instanceof SslHandshakeCompletionEvent completed && completed.isSuccess()) {
      authenticate(context.channel(), clock.instant());
    }
  }

  /**
   * Checks the peer's certificate after the TLS handshake. If the certificate is accepted, begins
   * the transport's own {@link WireHandshake}.
   */
  private void authenticate(Channel secured, Instant now) {
    tls = TlsSession.of(secured, now);
    handshake.authenticate(tls.peer(), now).ifPresentOrElse(this::refuse, handshake::begin);
  }

  /** Refuses the peer because one node uses TLS and the other does not. */
  void refuseEncryption() {
    refuse(handshake.encryptionDiffers());
  }

  private void refuse(Refusal refusal) {
    closeReason = new CloseReason(CloseReason.Kind.REFUSED, refusal.reason(), refusal.detail());
    write(refusal).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    // Netty also calls this inside a flush. Writing on from there would encrypt a whole backlog for
    // one peer in one go, and a leader with little CPU time would lose its followers meanwhile.
    // Unlike an ordinary task, a scheduled one lets the event loop read first.
    if (isWritable()) {
      var unused = context.executor().schedule(this::writeOn, 0, TimeUnit.NANOSECONDS);
    }
  }

  private void writeOn() {
    if (isWritable()) {
      handler.writable(this);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    Optional<CloseReason> failure = TlsFailure.explain(cause);
    if (failure.isPresent()) {
      close(failure.get().kind(), failure.get().detail());
    } else if (cause instanceof IOException) {
      close(CloseReason.Kind.LOST, "the connection failed: " + CloseReason.textOf(cause));
    } else {
      LOG.error(
          "closes a connection after an unexpected error peer={} remote={} reason=\"{}\"; report"
              + " it with the stack trace, unless it is an OutOfMemoryError",
          peer == null ? "unknown" : peer.node(),
          remote(),
          cause,
          cause);
      close(CloseReason.Kind.FAILED, "unexpected error on this node: " + cause);
      if (cause instanceof Error) {
        handler.errorThrown(cause);
      }
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (closeReason == null) {
      closeReason = new CloseReason(CloseReason.Kind.LOST, "the peer closed the connection");
    }
    cancelDeadline();
    handler.closed(this, closeReason);
  }

  // ---- the handshake

  private final class HandshakeOwner implements WireHandshake.Owner {

    @Override
    public void execute(Runnable task) {
      loop.execute(
          () -> {
            if (closeReason == null) { // not closed during the write to disk
              task.run();
            }
          });
    }

    @Override
    public void send(Frame frame) {
      sentNanos = nanos.getAsLong();
      write(frame);
    }

    @Override
    public void established(Peer accepted) {
      cancelDeadline();
      peer = accepted;
      reader.limit(options.maxFrameBytes());
      if (tls == null) {
        require(channel).config().setAllocator(LentBuffers.ALLOCATOR);
      }
      handler.established(Connection.this, accepted);
    }

    @Override
    public void refuse(int claimedId, Refusal refusal) {
      if (refusal.reason().isPermanent()) {
        handler.refusedPermanently(NodeId.of(claimedId), refusal.detail());
      }
      Connection.this.refuse(refusal);
    }

    @Override
    public void refusedByPeer(Refusal refusal) {
      close(
          new CloseReason(
              CloseReason.Kind.of(refusal.reason()), refusal.reason(), refusal.detail()));
    }

    @Override
    public void dismiss(String detail) {
      close(CloseReason.Kind.REFUSED, detail);
    }
  }

  private void cancelDeadline() {
    if (deadline != null) {
      deadline.cancel(false);
    }
  }

  // ---- called by the handler

  /** Returns whether the connection is open and its write buffer has room. */
  boolean isWritable() {
    return isOpen() && require(channel).isWritable();
  }

  /** Sets the counter for the bytes that are sent and received from now on. */
  void setTrafficCounter(TrafficCounter counter) {
    traffic = counter;
  }

  /** Returns the allocator for the messages that are written. */
  ByteBufAllocator allocator() {
    return require(channel).alloc();
  }

  /** Writes an encoded message. It is sent by the next {@link #flush} at the latest. */
  void write(ByteBuf frame) {
    traffic.sent(frame.readableBytes());
    Channel open = require(channel);
    open.write(frame, open.voidPromise());
  }

  /** Sends everything that was written. */
  void flush() {
    sentNanos = nanos.getAsLong();
    require(channel).flush();
  }

  /** Stops or resumes reading from the socket. */
  void setAutoRead(boolean on) {
    idleSinceNanos = frameNanos = nanos.getAsLong(); // a pause is not the peer's silence
    require(channel).config().setAutoRead(on);
  }

  /**
   * Closes a replaced TLS connection without losing messages. Shuts down the output, and gives the
   * peer {@code silenceTimeout} to read the remaining data and close its end.
   */
  void finish() {
    Channel open = require(channel);
    closeReason = new CloseReason(CloseReason.Kind.REPLACED, "replaced by a newer connection");
    open.writeAndFlush(Unpooled.EMPTY_BUFFER)
        .addListener(flushed -> open.pipeline().get(SslHandler.class).closeOutbound());
    long millis = options.silenceTimeout().toMillis();
    deadline = open.eventLoop().schedule(() -> open.close(), millis, TimeUnit.MILLISECONDS);
  }

  /** Closes the connection. Only the reason given in the first call is reported. */
  void close(CloseReason.Kind kind, String detail) {
    close(new CloseReason(kind, detail));
  }

  private void close(CloseReason reason) {
    if (closeReason == null) {
      closeReason = reason;
      if (channel != null) {
        channel.close();
      }
    }
  }

  /**
   * Closes the connection if the peer has timed out, and sends a keep-alive frame if one is due.
   */
  void check() {
    if (!isOpen()) {
      return;
    }
    long now = nanos.getAsLong();
    long timeout = options.silenceTimeout().toNanos();
    if (!require(channel).config().isAutoRead()) {
      idleSinceNanos = frameNanos = now;
    }
    if (now - idleSinceNanos > timeout) {
      close(
          CloseReason.Kind.TIMED_OUT,
          "the peer sent nothing for " + options.silenceTimeout().toMillis() + " ms");
    } else if (reader.isMidFrame() && now - frameNanos > FRAME_TIMEOUT_FACTOR * timeout) {
      close(
          CloseReason.Kind.TIMED_OUT,
          "the peer did not finish a frame within "
              + FRAME_TIMEOUT_FACTOR * options.silenceTimeout().toMillis()
              + " ms");
    } else if (now - sentNanos >= options.keepAlive().toNanos() && isWritable()) {
      handshake.keepAlive();
    }
  }

  /** Closes the connection if the peer is too old for the cluster. */
  void recheck() {
    handshake.recheck();
  }

  private ChannelFuture write(Frame frame) {
    Channel open = require(channel);
    return open.writeAndFlush(SharedFrame.encode(EncodedFrame.of(frame), open.alloc()));
  }

  private static Channel require(@Nullable Channel channel) {
    if (channel == null) {
      throw new IllegalStateException("the connection is not open yet");
    }
    return channel;
  }
}
