/** A codec for commands that are records, and the tables that keep records as bytes. */
@SuppressWarnings("module") // the target module of an export is compiled later
module io.github.multipaxos.codec {
  requires transitive io.github.multipaxos.core;
  requires org.pcollections;
  requires org.slf4j;
  requires static org.jspecify;

  exports io.github.multipaxos.codec;
  exports io.github.multipaxos.table;
  exports io.github.multipaxos.table.store to
      io.github.multipaxos.replica;
}
