package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.LogContext;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Precedes a {@link Connection}, so that what it and the node log names their group. */
final class GroupContext extends ChannelInboundHandlerAdapter {

  private final String group;

  GroupContext(String group) {
    this.group = group;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    String before = LogContext.enter(group);
    try {
      context.fireChannelRead(message);
    } finally {
      LogContext.enter(before);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LogContext.run(group, () -> context.fireExceptionCaught(cause));
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    LogContext.run(group, context::fireChannelInactive);
  }
}
