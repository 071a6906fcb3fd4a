/** A codec for commands that are records, and the types and formats of tables. */
@SuppressWarnings("module") // the target module of an export is compiled later
module io.github.multipaxos.codec {
  requires transitive io.github.multipaxos.core;
  requires org.slf4j;
  requires static org.jspecify;

  exports io.github.multipaxos.codec;
  exports io.github.multipaxos.codec.cbor to
      io.github.multipaxos.cli,
      io.github.multipaxos.replica;
  exports io.github.multipaxos.table;
  exports io.github.multipaxos.table.format to
      io.github.multipaxos.replica,
      io.github.multipaxos.tables.rocksdb;
  exports io.github.multipaxos.table.index;
}
