package io.github.multipaxos.benchmarks.child;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SystemsTest {

  private static final Set<String> BUILT_IN =
      Set.of(
          "limit",
          "paxos",
          "paxos-bank",
          "paxos-exec",
          "paxos-follower",
          "paxos-metrics",
          "paxos-records",
          "paxos-remote",
          "paxos-replica",
          "paxos-spin",
          "paxos-tls");

  @Test
  void hasEachSystemUnderItsName() {
    Map<String, ReplicatedSystem> all = Systems.all();

    assertThat(all.keySet()).containsAll(BUILT_IN);
    assertThat(all).allSatisfy((name, system) -> assertThat(system.name()).isEqualTo(name));
  }

  @Test
  void supportsEitherAllAdaptersOrNone() {
    Set<String> adapters = new TreeSet<>(Systems.all().keySet());
    adapters.removeAll(BUILT_IN);

    assertThat(adapters).isIn(Set.of(), new TreeSet<>(Systems.PEERS));
  }

  @Test
  void explainsWhichBuildSupportsASystem() {
    String message = Systems.unknown("ratis", new TreeSet<>(Set.of("limit", "paxos", "jraft")));

    assertThat(message)
        .isEqualTo(
            "unknown system 'ratis'; this build supports jraft, limit, paxos; a build with -Ppeers"
                + " also supports aeron, aeron-backoff, aeron-bank, jgroups, jgroups-bank, jraft-segments, ratis, zookeeper,"
                + " zookeeper-remote");
  }
}
