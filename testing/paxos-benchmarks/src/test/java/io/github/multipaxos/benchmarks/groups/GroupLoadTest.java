package io.github.multipaxos.benchmarks.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.Workload;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class GroupLoadTest {

  private final Replica replica = new Replica();
  private final GroupLoad load = new GroupLoad(replica);

  @Test
  void replacesCompletedCommandsAtOnceAndFailedOnesLater() {
    load.keep(16);

    load.completed(0, 3);
    load.failed(2, new IOException());

    assertThat(replica.proposed).isEqualTo(19);
    load.keep(16);
    assertThat(replica.proposed).isEqualTo(21);
  }

  @Test
  void proposesNothingUntilASmallerWindowHasRoom() {
    load.keep(16);

    load.keep(1);
    load.completed(0, 15);

    assertThat(replica.proposed).isEqualTo(16);
    load.completed(0, 1);
    assertThat(replica.proposed).isEqualTo(17);
  }

  @Test
  void endsWhenTheReplicaStopsLeading() {
    load.keep(1);

    replica.leads = false;
    load.keep(1);
    load.completed(0, 1);

    assertThat(replica.proposed).isEqualTo(1);
  }

  private static final class Replica implements ReplicaAdapter, Driver {
    boolean leads = true;
    int proposed;

    @Override
    public boolean leads() {
      return leads;
    }

    @Override
    public Driver driver(Workload workload) {
      return this;
    }

    @Override
    public void propose(long startNanos, int operations) {
      proposed += operations;
    }

    @Override
    public void read(long startNanos, int operations) {
      throw new AssertionError("the load has no reads");
    }

    @Override
    public void close() {}
  }
}
