/** An embeddable Multi-Paxos replicated state machine. */
@SuppressWarnings("module") // the target modules of the exports are compiled later
module io.github.multipaxos.core {
  requires org.slf4j;
  requires static jdk.jfr; // optional: needed only for Flight Recorder events
  requires static org.jspecify;

  exports io.github.multipaxos;
  exports io.github.multipaxos.collection to
      io.github.multipaxos.log;
  exports io.github.multipaxos.concurrent to
      io.github.multipaxos.host,
      io.github.multipaxos.log;
  exports io.github.multipaxos.encoding to
      io.github.multipaxos.log,
      io.github.multipaxos.testkit,
      io.github.multipaxos.transport.netty;
  exports io.github.multipaxos.failure to
      io.github.multipaxos.client,
      io.github.multipaxos.codec,
      io.github.multipaxos.commit,
      io.github.multipaxos.replica,
      io.github.multipaxos.tables.rocksdb,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.files to
      io.github.multipaxos.cli,
      io.github.multipaxos.host,
      io.github.multipaxos.log,
      io.github.multipaxos.replica,
      io.github.multipaxos.spring,
      io.github.multipaxos.tables.rocksdb;
  exports io.github.multipaxos.logging to
      io.github.multipaxos.cli,
      io.github.multipaxos.client,
      io.github.multipaxos.commit,
      io.github.multipaxos.coordination,
      io.github.multipaxos.host,
      io.github.multipaxos.log,
      io.github.multipaxos.operations,
      io.github.multipaxos.replica,
      io.github.multipaxos.spring,
      io.github.multipaxos.tables.rocksdb,
      io.github.multipaxos.testkit,
      io.github.multipaxos.transport.netty;
  exports io.github.multipaxos.message;
  exports io.github.multipaxos.model;
  exports io.github.multipaxos.node.apply to
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.base to
      io.github.multipaxos.client,
      io.github.multipaxos.host,
      io.github.multipaxos.log,
      io.github.multipaxos.operations,
      io.github.multipaxos.replica,
      io.github.multipaxos.spring,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.guard to
      io.github.multipaxos.cli,
      io.github.multipaxos.log,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.handle to
      io.github.multipaxos.client,
      io.github.multipaxos.host,
      io.github.multipaxos.operations,
      io.github.multipaxos.replica,
      io.github.multipaxos.spring,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.host to
      io.github.multipaxos.host,
      io.github.multipaxos.spring,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.identity to
      io.github.multipaxos.host,
      io.github.multipaxos.log,
      io.github.multipaxos.testkit,
      io.github.multipaxos.transport.netty;
  exports io.github.multipaxos.node.observe to
      io.github.multipaxos.host,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.peers to
      io.github.multipaxos.host,
      io.github.multipaxos.testkit,
      io.github.multipaxos.transport.netty;
  exports io.github.multipaxos.node.replicated to
      io.github.multipaxos.cli,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.state to
      io.github.multipaxos.cli,
      io.github.multipaxos.codec,
      io.github.multipaxos.log,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.state.hash to
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.state.names to
      io.github.multipaxos.cli,
      io.github.multipaxos.codec,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.node.state.skip to
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.protocol to
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.protocol.epoch to
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.protocol.slots to
      io.github.multipaxos.log,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.protocol.step to
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.record;
  exports io.github.multipaxos.register;
  exports io.github.multipaxos.retry to
      io.github.multipaxos.cli,
      io.github.multipaxos.client,
      io.github.multipaxos.commit,
      io.github.multipaxos.coordination,
      io.github.multipaxos.host,
      io.github.multipaxos.replica,
      io.github.multipaxos.spring;
  exports io.github.multipaxos.session;
  exports io.github.multipaxos.spi;
  exports io.github.multipaxos.task to
      io.github.multipaxos.client,
      io.github.multipaxos.coordination,
      io.github.multipaxos.replica,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.text;
  exports io.github.multipaxos.text.development to
      io.github.multipaxos.host,
      io.github.multipaxos.operations,
      io.github.multipaxos.replica,
      io.github.multipaxos.spring;
  exports io.github.multipaxos.text.parse to
      io.github.multipaxos.cli,
      io.github.multipaxos.client,
      io.github.multipaxos.host,
      io.github.multipaxos.log,
      io.github.multipaxos.operations,
      io.github.multipaxos.spring,
      io.github.multipaxos.testkit,
      io.github.multipaxos.transport.netty;
  exports io.github.multipaxos.text.unused to
      io.github.multipaxos.client,
      io.github.multipaxos.host,
      io.github.multipaxos.operations,
      io.github.multipaxos.replica,
      io.github.multipaxos.spring;
  exports io.github.multipaxos.watch;
  exports io.github.multipaxos.wrapper to
      io.github.multipaxos.client,
      io.github.multipaxos.codec,
      io.github.multipaxos.commit,
      io.github.multipaxos.host,
      io.github.multipaxos.replica,
      io.github.multipaxos.testkit;

  uses io.github.multipaxos.encoding.MessageCodec;
  uses io.github.multipaxos.node.handle.StatusPort.Provider;
}
