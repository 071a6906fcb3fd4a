/** A status page, probes and metrics for a running node. */
// Micrometer has no module descriptor, and the target module of an export is compiled later.
@SuppressWarnings({"requires-transitive-automatic", "module"})
module io.github.multipaxos.operations {
  requires transitive io.github.multipaxos.core;
  requires com.fasterxml.jackson.core;
  requires io.github.multipaxos.client;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.codec.http;
  requires io.netty.common;
  requires io.netty.handler;
  requires io.netty.transport;
  requires org.slf4j;
  requires static com.google.protobuf;
  requires static io.github.multipaxos.commit;
  requires static io.github.multipaxos.coordination;
  requires static io.github.multipaxos.host;
  requires static io.prometheus.metrics.model; // in the constructor of the Prometheus registry
  requires static transitive micrometer.core;
  requires static micrometer.registry.prometheus;
  requires static org.jspecify;

  exports io.github.multipaxos.operations;
  exports io.github.multipaxos.operations.json to
      io.github.multipaxos.cli;
  exports io.github.multipaxos.operations.jvm to
      io.github.multipaxos.cli;
  exports io.github.multipaxos.operations.text to
      io.github.multipaxos.cli;

  provides io.github.multipaxos.client.port.HttpPort.Provider with
      io.github.multipaxos.operations.CallPort.Opener;
  provides io.github.multipaxos.node.handle.StatusPort.Provider with
      io.github.multipaxos.operations.setup.StatusPorts;
}
