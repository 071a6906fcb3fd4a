/** The one dependency of an application: a state machine made of records, and its replica. */
@SuppressWarnings("module") // the target module of an export is compiled later
module io.github.multipaxos.replica {
  requires transitive io.github.multipaxos.client;
  requires transitive io.github.multipaxos.codec;
  requires transitive io.github.multipaxos.host;
  requires org.slf4j;
  requires static io.github.multipaxos.testkit; // only for TestCluster
  requires static java.management; // optional: tells how full the heap is
  requires static org.jspecify;

  exports io.github.multipaxos.replica;
  exports io.github.multipaxos.replica.http to
      io.github.multipaxos.cli,
      io.github.multipaxos.spring;
  exports io.github.multipaxos.table.heap to
      io.github.multipaxos.tables.rocksdb;
  exports io.github.multipaxos.table.tree to
      io.github.multipaxos.tables.rocksdb;

  provides io.github.multipaxos.wrapper.MachineAdapter with
      io.github.multipaxos.replica.run.SimulatedTables;

  uses io.github.multipaxos.table.tree.TreeStore.Factory;

  // The codec reads the records of the hidden tables and of Rehearsal.
  opens io.github.multipaxos.replica.keys to
      io.github.multipaxos.codec;
  opens io.github.multipaxos.table.store to
      io.github.multipaxos.codec;
}
