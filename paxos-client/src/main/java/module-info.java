/** Clients of a replicated state machine, embedded or remote. */
@SuppressWarnings("module") // the target module of an export is compiled later
module io.github.multipaxos.client {
  requires transitive io.github.multipaxos.core;
  requires org.slf4j;
  requires static org.jspecify;

  exports io.github.multipaxos.client;
  exports io.github.multipaxos.client.logic to
      io.github.multipaxos.coordination;
  exports io.github.multipaxos.client.member;
}
