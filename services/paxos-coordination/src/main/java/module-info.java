/** Fenced locks, elections and watched configuration, embedded or remote. */
@SuppressWarnings("requires-transitive-automatic") // protobuf-java has no module descriptor
module io.github.multipaxos.coordination {
  requires transitive com.google.protobuf;
  requires transitive io.github.multipaxos.client;
  requires org.slf4j;
  requires static org.jspecify;

  exports io.github.multipaxos.coordination;
  exports io.github.multipaxos.coordination.machine;
  exports io.github.multipaxos.coordination.proto;
}
