/** Several state machines in one process, on shared threads and one port. */
@SuppressWarnings("module") // the target modules of an export are compiled later
module io.github.multipaxos.host {
  requires transitive io.github.multipaxos.log;
  requires transitive io.github.multipaxos.transport.netty;
  requires org.slf4j;
  requires static org.jspecify;

  exports io.github.multipaxos.host;
  exports io.github.multipaxos.host.run to
      io.github.multipaxos.operations,
      io.github.multipaxos.replica,
      io.github.multipaxos.spring;
  exports io.github.multipaxos.host.warning to
      io.github.multipaxos.operations,
      io.github.multipaxos.spring;
}
