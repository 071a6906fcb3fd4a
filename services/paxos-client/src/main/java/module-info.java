/** Clients of a replicated state machine, embedded or remote. */
@SuppressWarnings("module") // the target module of an export is compiled later
module io.github.multipaxos.client {
  requires transitive io.github.multipaxos.core;
  requires transitive io.github.multipaxos.transport.netty; // KeyFiles is in signatures
  requires com.google.protobuf;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.common;
  requires org.slf4j;
  requires static micrometer.observation; // only for the package tracing
  requires static org.jspecify;

  exports io.github.multipaxos.client;
  exports io.github.multipaxos.client.envelope to
      io.github.multipaxos.replica;
  exports io.github.multipaxos.client.logic to
      io.github.multipaxos.coordination,
      io.github.multipaxos.replica;
  exports io.github.multipaxos.client.member;
  exports io.github.multipaxos.client.port to
      io.github.multipaxos.cli,
      io.github.multipaxos.operations,
      io.github.multipaxos.replica,
      io.github.multipaxos.spring;
  exports io.github.multipaxos.client.remote;
  exports io.github.multipaxos.client.timing to
      io.github.multipaxos.operations,
      io.github.multipaxos.replica;
  exports io.github.multipaxos.client.tracing;
  exports io.github.multipaxos.request;

  uses io.github.multipaxos.client.port.HttpPort.Provider;
}
