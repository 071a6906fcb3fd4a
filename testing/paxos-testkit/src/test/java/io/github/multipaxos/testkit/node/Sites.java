package io.github.multipaxos.testkit.node;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Runs nodes in virtual time on real files, and connects them by the real frames and handshakes.
 */
final class Sites {

  private static final long DELAY_NANOS = 100_000;

  private final io.github.multipaxos.testkit.simulation.site.Site simulated =
      new io.github.multipaxos.testkit.simulation.site.Site(new RandomSource(1), DELAY_NANOS);

  Driver driver() {
    return simulated.driver();
  }

  FileLog newLog(Path directory, FileLogOptions options) {
    TimelineThreads threads = new TimelineThreads(simulated.timeline(), () -> DELAY_NANOS);
    return SimulatedLog.in(
        new DiskDirectory(directory), options, threads, simulated.random()::nextLong);
  }

  /** Starts a node that has all but its transport, at the address {@code localhost:id}. */
  <C, R> PaxosNode<C, R> start(int id, PaxosNode.Builder<C, R> builder) throws IOException {
    return start(new Member(NodeId.of(id), "localhost", id), builder);
  }

  <C, R> PaxosNode<C, R> start(Member self, PaxosNode.Builder<C, R> builder) throws IOException {
    driver().place(builder.transport(simulated.network().transport(self))).stopOnErrors();
    return builder.start();
  }
}
