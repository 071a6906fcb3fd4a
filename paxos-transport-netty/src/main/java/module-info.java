/** A TCP transport for Paxos messages, implemented with Netty. */
@SuppressWarnings("module") // the target modules of the exports are compiled later
module io.github.multipaxos.transport.netty {
  requires transitive io.github.multipaxos.core;
  requires com.google.protobuf;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.common;
  requires transitive io.netty.handler; // in the signatures of the package tls
  requires transitive io.netty.transport;
  requires io.netty.transport.classes.epoll;
  requires io.netty.transport.unix.common;
  requires org.slf4j;
  requires static org.jspecify;

  exports io.github.multipaxos.transport.netty;
  exports io.github.multipaxos.transport.netty.credentials to
      io.github.multipaxos.cli,
      io.github.multipaxos.client,
      io.github.multipaxos.operations;
  exports io.github.multipaxos.transport.netty.handshake to
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.transport.netty.loop to
      io.github.multipaxos.client;
  exports io.github.multipaxos.transport.netty.shared to
      io.github.multipaxos.host;
  exports io.github.multipaxos.transport.netty.tls;
  exports io.github.multipaxos.transport.netty.wire to
      io.github.multipaxos.testkit;

  provides io.github.multipaxos.encoding.MessageCodec with
      io.github.multipaxos.transport.netty.wire.FramedMessages;
}
