package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.ConnectionProblem.Kind;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The only handler of a dialled socket until the peer has accepted its {@link Preface}. TLS begins
 * after that, so a call for a group that the peer lacks costs no handshake.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends in channelInactive
final class GroupCall extends ChannelInboundHandlerAdapter {

  /** Says why a peer that was reached does not take the call. Its message has the next step. */
  static final class Declined extends IOException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final String topic;
    private final String obstacle;
    private final boolean isAbsent;

    private Declined(Kind kind, String topic, String obstacle, boolean isAbsent, String reason) {
      super(reason);
      this.isAbsent = isAbsent;
      this.kind = kind;
      this.topic = topic;
      this.obstacle = obstacle;
    }

    ConnectionProblem problem() {
      return new ConnectionProblem(kind, String.valueOf(getMessage()));
    }

    /** Returns whether the group does not run there, as far as this call can tell. */
    boolean isAbsent() {
      return isAbsent;
    }

    /** Returns whether the host has answered. */
    boolean isAnswered() {
      return kind != Kind.UNREACHABLE;
    }

    /** Returns the kind of log line. */
    String topic() {
      return topic;
    }

    /** Returns what has to change before another call can succeed; see {@link Turns}. */
    String obstacle() {
      return obstacle;
    }
  }

  private final String group;
  private final int host;
  private final String peer;
  private final long timeoutMillis;
  private final Runnable addHandlers;
  private final Consumer<Throwable> whenFailed;
  private final ByteBuf unread = Unpooled.buffer(0); // on the heap: needs no release
  private @Nullable Future<?> deadline;
  private boolean isOver;

  /**
   * Creates the handler of one attempt.
   *
   * @param addHandlers adds those of the connection, once the peer has accepted the call
   */
  GroupCall(
      String group,
      int host,
      Duration timeout,
      Runnable addHandlers,
      Consumer<Throwable> whenFailed) {
    this.group = group;
    this.host = host;
    this.peer = "host " + host;
    this.timeoutMillis = timeout.toMillis();
    this.addHandlers = addHandlers;
    this.whenFailed = whenFailed;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    Runnable timeOut =
        () -> fail(context, new IOException("no answer within " + timeoutMillis + " ms"));
    deadline = context.executor().schedule(timeOut, timeoutMillis, TimeUnit.MILLISECONDS);
    context.writeAndFlush(Unpooled.wrappedBuffer(Preface.call(group).toArray()));
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      if (!isOver) {
        read(context, unread.writeBytes(bytes));
      }
    } catch (MalformedFrameException e) {
      fail(context, new IOException("the peer sent " + e.getMessage()));
    } finally {
      bytes.release();
    }
  }

  private void read(ChannelHandlerContext context, ByteBuf bytes) throws MalformedFrameException {
    if (!Preface.mayBegin(bytes)) {
      fail(context, noHost());
      return;
    }
    Preface answer = Preface.read(bytes);
    if (answer == null) {
      return;
    }
    if (answer.kind() != Preface.ACCEPTED) {
      fail(context, declined(answer));
    } else if (bytes.isReadable() || !answer.group().equals(group)) {
      throw new MalformedFrameException("an answer that does not fit the call");
    } else {
      end();
      addHandlers.run();
      context.fireChannelActive();
      context.pipeline().remove(this);
    }
  }

  private Declined declined(Preface answer) {
    String lacks = peer + " does not run group '" + group + "'";
    String reason =
        switch (answer.kind()) {
          case Preface.UNKNOWN_GROUP ->
              lacks + "; start the group there, or see in its log why the group has stopped";
          case Preface.OTHER_CASE ->
              lacks + ", but '" + answer.group() + "'; use the same letter case on all hosts";
          default ->
              peer
                  + " does not understand the call for group '"
                  + group
                  + "'; check that all hosts run compatible releases";
        };
    return new Declined(
        Kind.REFUSED_BY_PEER,
        "answer " + answer.kind(),
        "revision " + answer.revision(),
        answer.kind() == Preface.UNKNOWN_GROUP,
        reason);
  }

  /** A lone node closes the connection, and so does a proxy in front of a host that is down. */
  static Declined noAnswer(String group, int host) {
    return new Declined(
        Kind.UNREACHABLE,
        "no host",
        "no host",
        true,
        "host "
            + host
            + " does not answer the call for group '"
            + group
            + "'; check that it is running and that its address is correct, also behind a proxy. If"
            + " it is a node without groups, start it as a PaxosHost with that group");
  }

  /** A lone node with TLS may refuse the call in a frame. */
  private Declined noHost() {
    return new Declined(
        Kind.REFUSED_BY_PEER,
        "no host",
        "no host",
        false,
        peer
            + " ends the call for group '"
            + group
            + "' like a node without groups; unless it is restarting, start it as a PaxosHost with"
            + " that group, or check its address");
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    boolean isReset = cause instanceof IOException && !(cause instanceof NoRouteToHostException);
    fail(context, isReset ? noAnswer(group, host) : cause);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (!isOver) {
      fail(context, noAnswer(group, host));
    }
  }

  private void fail(ChannelHandlerContext context, Throwable cause) {
    if (!isOver) {
      end();
      context.close();
      whenFailed.accept(cause);
    }
  }

  private void end() {
    isOver = true;
    if (deadline != null) {
      deadline.cancel(false);
    }
  }
}
