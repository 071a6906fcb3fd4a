/**
 * Tests replicated state machines, logs and transports: clusters in memory, a simulator,
 * conformance suites and a linearizability checker.
 *
 * <p>JUnit is optional, because only the conformance suites need it. Applications that run them
 * declare {@code org.junit.jupiter:junit-jupiter} as a dependency.
 */
@SuppressWarnings("module") // the target module of an export is compiled later
module io.github.multipaxos.testkit {
  requires transitive io.github.multipaxos.core;
  requires transitive io.github.multipaxos.log;
  requires transitive io.github.multipaxos.transport.netty;
  requires static com.fasterxml.jackson.core;
  requires static info.picocli;
  requires static org.jspecify;
  requires static transitive org.junit.jupiter.api;

  exports io.github.multipaxos.testkit.cluster to
      io.github.multipaxos.replica;
  exports io.github.multipaxos.testkit.conformance;
  exports io.github.multipaxos.testkit.disk;
  exports io.github.multipaxos.testkit.memory;
  exports io.github.multipaxos.testkit.replay to
      io.github.multipaxos.replica;
  exports io.github.multipaxos.testkit.simulation;

  uses io.github.multipaxos.wrapper.MachineAdapter;
}
