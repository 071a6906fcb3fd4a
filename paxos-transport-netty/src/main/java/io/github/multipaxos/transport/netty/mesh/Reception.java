package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes the connections that a host accepts, answers their {@link Preface}, and moves each socket
 * to the loop of its group. A connection without a preface belongs to main, and an inquiry to the
 * {@link InquiryDesk}.
 *
 * <p>The loop of the listening socket calls all methods but {@link #identified}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close leaves nothing to do
final class Reception {

  /**
   * The most connections without a completed handshake, in all groups together. Peers stay well
   * below it, because they take {@link Turns}.
   */
  static final int MAX_UNIDENTIFIED = 2 * Turns.MAX_PER_HOST;

  /** Reading is paused while a socket moves, but Netty reads all that a closing peer has sent. */
  private static final int MAX_UNREAD_BYTES = 64 << 10;

  /** The kind of the log line about calls for a main group that the host lacks. */
  private static final String NO_MAIN = "no main";

  private final HostPort port;
  private final long timeoutMillis;
  private final RateLimitedLog log;
  private final Set<Channel> unidentified = new LinkedHashSet<>();

  Reception(HostPort port, Duration timeout, RateLimitedLog log) {
    this.port = port;
    this.timeoutMillis = timeout.toMillis();
    this.log = log;
  }

  /** Takes a socket that was just accepted, and closes the oldest one if there are too many. */
  void accept(ChannelPipeline pipeline) {
    Channel socket = pipeline.channel();
    port.closeAtTheEnd(socket);
    Channel evicted = add(socket);
    if (evicted != null) {
      String reason = "more than " + MAX_UNIDENTIFIED + " connections without a handshake";
      close(evicted, CloseReason.Kind.EVICTED, reason);
    }
    socket.closeFuture().addListener(closed -> identified(socket));
    pipeline.addLast(new Arrival());
  }

  private synchronized @Nullable Channel add(Channel socket) {
    unidentified.add(socket);
    if (unidentified.size() <= MAX_UNIDENTIFIED) {
      return null;
    }
    Channel oldest = unidentified.iterator().next();
    unidentified.remove(oldest);
    return oldest;
  }

  /** Stops counting a socket, because its handshake has succeeded or it is closed. */
  synchronized void identified(Channel socket) {
    unidentified.remove(socket);
  }

  /** Forgets the calls that came before the main group ran. Called by any thread. */
  void onMainStarted() {
    log.reset(NO_MAIN);
  }

  private void close(Channel socket, CloseReason.Kind kind, String reason) {
    report(socket, kind, reason);
    socket.close();
  }

  /** Logs why a socket that has reached no group is closed. */
  void report(Channel socket, CloseReason.Kind kind, String reason) {
    log.warn(
        kind + " from unknown",
        "closes a connection peer=unknown remote="
            + socket.remoteAddress()
            + " reason=\""
            + reason
            + "\"; if this repeats, check the network and which program uses this address");
  }

  /** The only handler of a socket until it has reached its group. */
  private final class Arrival extends ChannelInboundHandlerAdapter {
    private final ByteBuf unread = Unpooled.buffer(0); // on the heap: needs no release
    private @Nullable Future<?> deadline;
    private boolean isDecided;

    @Override
    public void channelActive(ChannelHandlerContext context) {
      Runnable timeOut =
          () ->
              close(
                  context.channel(),
                  CloseReason.Kind.HANDSHAKE_TIMEOUT,
                  "no handshake within " + timeoutMillis + " ms");
      deadline = context.executor().schedule(timeOut, timeoutMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      try {
        if (isDecided && unread.readableBytes() + bytes.readableBytes() > MAX_UNREAD_BYTES) {
          context.close();
          return;
        }
        unread.writeBytes(bytes);
        if (!isDecided) {
          decide(context);
        }
      } catch (MalformedFrameException e) {
        settle();
        close(context.channel(), CloseReason.Kind.MALFORMED, "the peer sent " + e.getMessage());
      } finally {
        bytes.release();
      }
    }

    private void decide(ChannelHandlerContext context) throws MalformedFrameException {
      if (!Preface.mayBegin(unread)) {
        settle();
        moveToMain(context);
        return;
      }
      Preface call = Preface.read(unread);
      if (call == null) {
        return;
      }
      settle();
      if (call.version() != Preface.INQUIRY_VERSION || call.kind() != Preface.INQUIRY) {
        answer(context, call);
      } else if (unread.isReadable()) {
        throw new MalformedFrameException("an inquiry that does not wait for the answer");
      } else {
        context.pipeline().remove(this);
        port.desk().accept(context.channel(), call);
      }
    }

    private void moveToMain(ChannelHandlerContext context) {
      Seat main = port.seatOf(null);
      if (main != null) {
        move(context, main);
        return;
      }
      if (port.expectsMain()) {
        log.reset(NO_MAIN);
      } else if (!log.isRepeated(NO_MAIN)) {
        log.postpone(NO_MAIN); // the application may be about to start it, or to close the host
      } else {
        log.warn(
            NO_MAIN,
            "closes a connection peer=unknown remote="
                + context.channel().remoteAddress()
                + " reason=\"it is for the main group, which does not run on this host\"; start"
                + " that group on all hosts or on none");
      }
      context.close();
    }

    private void answer(ChannelHandlerContext context, Preface call)
        throws MalformedFrameException {
      int revision = port.revision(); // first, so that a group that is missed changes it
      Seat seat = port.seatOf(call.group());
      String own = seat == null ? null : seat.group();
      if (call.version() != Preface.VERSION) {
        decline(context, Preface.UNKNOWN_VERSION, revision, call.group());
      } else if (call.kind() != Preface.CALL) {
        throw new MalformedFrameException("a preface that is not a call");
      } else if (seat == null || own == null) {
        decline(context, Preface.UNKNOWN_GROUP, revision, call.group());
      } else if (!own.equals(call.group())) {
        decline(context, Preface.OTHER_CASE, revision, own);
      } else {
        say(context, Preface.ACCEPTED, revision, own);
        move(context, seat);
      }
    }

    private void decline(ChannelHandlerContext context, int kind, int revision, String group) {
      say(context, kind, revision, group);
      context.close();
    }

    /** The write completes at once, because the buffer of a new socket is empty. */
    private void say(ChannelHandlerContext context, int kind, int revision, String group) {
      Preface answer = new Preface(Preface.VERSION, kind, revision, group);
      context.writeAndFlush(Unpooled.wrappedBuffer(answer.toArray()));
    }

    private void move(ChannelHandlerContext context, Seat seat) {
      Channel socket = context.channel();
      if (seat.loop().inEventLoop()) {
        handOver(context, seat);
        return;
      }
      if (!seat.expect()) {
        String reason = "the loop of its group takes no connections";
        close(socket, CloseReason.Kind.EVICTED, reason);
        return;
      }
      socket.config().setAutoRead(false);
      socket.deregister().addListener(left -> register(context, seat));
    }

    private void register(ChannelHandlerContext context, Seat seat) {
      Channel socket = context.channel();
      if (seat.isClosed() || !socket.isOpen()) {
        seat.arrived();
        socket.close();
        return;
      }
      seat.loop()
          .register(socket)
          .addListener(
              registered -> {
                seat.arrived();
                handOver(context, seat);
              });
    }

    /** Runs on the loop of the group, whose handlers see the socket as if it were new. */
    private void handOver(ChannelHandlerContext context, Seat seat) {
      Channel socket = context.channel();
      if (!socket.isActive() || !seat.adopt(socket)) {
        socket.close();
        return;
      }
      socket.config().setAutoRead(true);
      context.fireChannelActive();
      if (unread.isReadable()) {
        context.fireChannelRead(unread).fireChannelReadComplete();
      }
      context.pipeline().remove(this);
    }

    private void settle() {
      isDecided = true;
      if (deadline != null) {
        deadline.cancel(false);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
      if (cause instanceof Error) {
        port.failed(cause);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      settle();
    }
  }
}
