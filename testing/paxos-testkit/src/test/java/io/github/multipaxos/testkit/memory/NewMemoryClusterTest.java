package io.github.multipaxos.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionRequest;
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

  private static final class Owner implements OwningStateMachine<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static OwningSessions<Long, Long> owningSessions() {
    return new OwningSessions<>(new Owner(), Codec.longs(), SessionLimits.defaults());
  }

  private static MemoryCluster<OnDisk, Long, Long> start(int nodes) {
    return MemoryCluster.start(nodes, OnDisk::new, Codec.longs(), (it, node) -> node.diskState(it));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void hasOneIdAndTheNewestLevelOnEveryNode(int nodes) {
    try (var cluster = start(nodes)) {
      long id = cluster.node(1).details().members().clusterId();

      for (int node = 1; node <= nodes; node++) {
        ClusterConfiguration members = cluster.node(node).details().members();
        assertThat(members.versions().level()).isEqualTo(Versions.NEWEST_LEVEL);
        assertThat(members.clusterId()).isNotZero().isEqualTo(id);
      }
    }
  }

  @Test
  void runsAnOwningMachineWithoutItsSessionsButWarns() {
    try (var bare = MemoryCluster.start(1, Owner::new, Codec.longs());
        var plain =
            MemoryCluster.start(
                1,
                () -> new SessionMachine<>(new Owner(), Codec.longs(), SessionLimits.defaults()),
                SessionCommand.codec(Codec.longs()))) {
      assertThat(bare.node(1).propose(7L).join()).isEqualTo(7);
      assertThat(bare.node(1).warnings())
          .isEqualTo(plain.node(1).warnings())
          .singleElement()
          .asString()
          .contains("never calls onTime", Owner.class.getName(), "Endpoint");
    }
  }

  @Test
  void warnsOfOwningSessionsOnlyIfNothingWakesThem() {
    var codec = SessionRequest.codec(Codec.longs());
    try (var asleep = MemoryCluster.start(1, NewMemoryClusterTest::owningSessions, codec);
        var woken =
            MemoryCluster.start(
                1,
                NewMemoryClusterTest::owningSessions,
                codec,
                (it, node) -> node.wakeUp(it::nextDeadlineMillis, SessionRequest.tick()))) {
      assertThat(asleep.node(1).warnings()).singleElement().asString().contains("Add wakeUp(");
      assertThat(woken.node(1).warnings()).isEmpty();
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
