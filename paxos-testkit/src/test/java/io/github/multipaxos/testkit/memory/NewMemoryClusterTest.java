package io.github.multipaxos.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Versions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new cluster in memory begins like one on sockets. */
class NewMemoryClusterTest {

  private static final class OnDisk implements StateMachine<Long, Long>, DiskState {
    private volatile boolean isLinked;

    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return Snapshot.NONE;
    }

    @Override
    public void restore(InputStream in) {}

    @Override
    public void linkInto(Path directory) throws IOException {
      Files.writeString(directory.resolve("state"), "x");
      isLinked = true;
    }

    @Override
    public void restoreFrom(Path directory) {}
  }

  private static MemoryCluster<OnDisk, Long, Long> start(int nodes) {
    return MemoryCluster.start(nodes, OnDisk::new, Codec.longs(), (it, node) -> node.diskState(it));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void hasOneIdAndTheNewestLevelOnEveryNode(int nodes) {
    try (var cluster = start(nodes)) {
      long id = cluster.node(1).status().members().clusterId();

      for (int node = 1; node <= nodes; node++) {
        ClusterConfiguration members = cluster.node(node).status().members();
        assertThat(members.versions().level()).isEqualTo(Versions.NEWEST_LEVEL);
        assertThat(members.clusterId()).isNotZero().isEqualTo(id);
      }
    }
  }

  @Test
  void takesASnapshotOfAStateOnDisk() {
    try (var cluster = start(1)) {
      cluster.node(1).propose(1L).join();

      cluster.node(1).snapshot().join();

      assertThat(cluster.machine(1).isLinked).isTrue();
    }
  }
}
