/** A status page, probes and metrics for a running node. */
@SuppressWarnings("requires-transitive-automatic") // Micrometer has no module descriptor
module io.github.multipaxos.operations {
  requires transitive io.github.multipaxos.core;
  requires com.fasterxml.jackson.core;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.codec.http;
  requires io.netty.common;
  requires io.netty.handler;
  requires io.netty.transport;
  requires org.slf4j;
  requires static com.google.protobuf;
  requires static info.picocli; // the paxos command
  requires static io.github.multipaxos.codec;
  requires static io.github.multipaxos.commit;
  requires static io.github.multipaxos.coordination;
  requires static io.github.multipaxos.host;
  requires static io.github.multipaxos.log;
  requires static io.github.multipaxos.transport.netty;
  requires static io.prometheus.metrics.model; // in the constructor of the Prometheus registry
  requires static java.net.http;
  requires static transitive micrometer.core;
  requires static micrometer.registry.prometheus;
  requires static org.jspecify;

  exports io.github.multipaxos.operations;
}
