/** A durable Paxos log, stored in checksummed segment files. */
@SuppressWarnings("module") // the targets of the qualified exports are compiled later
module io.github.multipaxos.log {
  requires transitive io.github.multipaxos.core;
  requires jdk.unsupported; // com.sun.nio.file: direct I/O
  requires org.slf4j;
  requires static org.jspecify;

  exports io.github.multipaxos.log;
  exports io.github.multipaxos.log.file to
      io.github.multipaxos.cli,
      io.github.multipaxos.host,
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.log.format to
      io.github.multipaxos.cli;
  exports io.github.multipaxos.log.identity to
      io.github.multipaxos.cli;
  exports io.github.multipaxos.log.inspect to
      io.github.multipaxos.cli;
  exports io.github.multipaxos.log.legacy to
      io.github.multipaxos.cli;
  exports io.github.multipaxos.log.memory to
      io.github.multipaxos.testkit;
  exports io.github.multipaxos.log.shared to
      io.github.multipaxos.host,
      io.github.multipaxos.spring;
  exports io.github.multipaxos.log.snapshot to
      io.github.multipaxos.cli;
  exports io.github.multipaxos.log.tool to
      io.github.multipaxos.cli,
      io.github.multipaxos.host,
      io.github.multipaxos.replica,
      io.github.multipaxos.testkit;
}
