package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.NodeId;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Logs why a connection could not be accepted, for instance because the process has too many open
 * files. Netty stops accepting connections for one second after such an error. Without this
 * handler, Netty would log the error synchronously, so a slow log appender would block the event
 * loop.
 */
final class AcceptErrors extends ChannelInboundHandlerAdapter {

  private final NodeId self;
  private final RateLimitedLog log;

  AcceptErrors(NodeId self, RateLimitedLog log) {
    this.self = self;
    this.log = log;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    log.warn(
        "accept",
        "cannot accept a connection node="
            + self
            + " address="
            + context.channel().localAddress()
            + " reason=\""
            + cause.getMessage()
            + "\"; retries, check the limit on open files of this process");
  }
}
