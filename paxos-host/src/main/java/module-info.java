/** Several state machines in one process, on shared threads and one port. */
module io.github.multipaxos.host {
  requires transitive io.github.multipaxos.log;
  requires transitive io.github.multipaxos.transport.netty;
  requires org.slf4j;
  requires static org.jspecify;

  exports io.github.multipaxos.host;
}
