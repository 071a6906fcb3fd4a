package io.github.multipaxos.host;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import io.github.multipaxos.testkit.simulation.engine.Tally;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class VirtualHostsTest {

  @Test
  void obeyTheDelaysOfTheirDriver(@TempDir Path root) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.driver.delays().roundTrips(3, ofMillis(100)).syncs(3, ofMillis(10));
      hosts.found("main");
      hosts.driver.elect(1);
      PaxosNode<Long, Long> leader = hosts.node(1, "main");

      hosts.driver.advance(ofSeconds(1));
      long before = hosts.nanos();
      leader.propose(1L).join();
      assertThat(ofNanos(hosts.nanos() - before)).isBetween(ofMillis(110), ofMillis(125));

      // Messages share a line, and a record joins a turn of the log that is already planned.
      OpenLoad load = OpenLoad.start(hosts.driver, 25, ofSeconds(5), it -> leader.propose(1L, it));
      hosts.driver.advance(ofSeconds(2));
      Tally tally = load.finish();

      assertThat(tally.failures()).isEmpty();
      assertThat(tally.percentile(0)).isGreaterThan(ofMillis(100));
      assertThat(tally.percentile(90)).isLessThan(ofMillis(125));
    }
  }
}
