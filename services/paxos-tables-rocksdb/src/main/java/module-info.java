/** Keeps tables on disk, for the setting {@code tables.store=disk}. It has no API. */
@SuppressWarnings("requires-automatic") // RocksDB has no module descriptor
module io.github.multipaxos.tables.rocksdb {
  requires io.github.multipaxos.replica;
  requires jdk.management;
  requires org.slf4j;
  requires rocksdbjni;
  requires static org.jspecify;

  provides io.github.multipaxos.table.tree.TreeStore.Factory with
      io.github.multipaxos.table.rocksdb.RocksFactory;
}
