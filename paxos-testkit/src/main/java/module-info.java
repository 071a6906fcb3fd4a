/**
 * Tests replicated state machines, logs and transports: clusters in memory, a simulator,
 * conformance suites and a linearizability checker.
 *
 * <p>JUnit is optional, because only the conformance suites need it. Applications that run them
 * declare {@code org.junit.jupiter:junit-jupiter} as a dependency.
 *
 * <h2>Tests of the first release</h2>
 *
 * <ul>
 *   <li>{@code Dice} is {@code RandomSource}, {@code Simulation.Outcome} is {@code RunResult},
 *       {@code Verdict.Unknown} is {@code Inconclusive}, and {@code MemoryNetwork.Passage} is
 *       {@code SentMessage}.
 *   <li>The faults {@code HAND_OVER} and {@code USURPER} are {@code LEADERSHIP_TRANSFER} and {@code
 *       COMPETING_CANDIDATE}. A recorded seed gives a different run. A {@code RunObserver} takes
 *       the place of {@code Watch}.
 *   <li>{@code RealTime} is {@code RealTimeOrder}, {@code Operations.Read} is {@code
 *       RecordedHistory}, {@code HistoryCheck} is {@code HistoryModel}, and {@code Counter} is
 *       {@code CounterHistory}. {@code Linearizability} takes the place of {@code Witness} and
 *       {@code KeyValueHistory}.
 *   <li>The methods of the conformance suites have other names, and the scenario directive {@code
 *       settle} is {@code stabilize}.
 *   <li>{@code Simulation} and {@code MemoryNetwork} take the place of the types that are no longer
 *       exported.
 * </ul>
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

  exports io.github.multipaxos.testkit.check;
  exports io.github.multipaxos.testkit.check.history;
  exports io.github.multipaxos.testkit.cluster to
      io.github.multipaxos.replica;
  exports io.github.multipaxos.testkit.conformance;
  exports io.github.multipaxos.testkit.disk;
  exports io.github.multipaxos.testkit.memory;
  exports io.github.multipaxos.testkit.replay to
      io.github.multipaxos.replica;
  exports io.github.multipaxos.testkit.simulation;
}
