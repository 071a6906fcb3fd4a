package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the size of every disk after every command, while a node is away and catches up. */
class BoundedDiskTest {

  private static final String COMMAND = "x".repeat(4096);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** The most commands between two snapshots. */
  private static final int INTERVAL = 16;

  /** The commands of the ten seconds for which a node keeps a snapshot that it has sent. */
  private static final int PINNED = 100;

  private final PaxosConfig config =
      PaxosConfig.builder().snapshotBytes((long) INTERVAL * COMMAND.length()).build();
  private final DrivenCluster<String, String> cluster =
      new DrivenCluster<>(
          3, id -> PaxosNode.builder(new Forgetful(), Codec.strings()).config(config));

  private static final class Forgetful implements Stateless<String, String> {
    @Override
    public String apply(String command, Moment at) {
      return "";
    }
  }

  @Test
  void keepsTheLogOfTwoSnapshotsExceptForTenSecondsAfterATransfer() {
    List<SnapshotPart> parts = new ArrayList<>();
    cluster.network().loseIf(it -> it.message() instanceof SnapshotPart part && !parts.add(part));
    cluster.startAll().driver().elect(1);
    cluster.kill(3);
    write(20 * INTERVAL, 2 * INTERVAL);

    cluster.start(3);
    cluster.driver().await(cluster.node(3).whenReady());
    write(PINNED + INTERVAL, PINNED + 3 * INTERVAL);

    write(2 * INTERVAL, 2 * INTERVAL);
    assertThat(cluster.disk(1).snapshots().list()).hasSize(2);
    assertThat(parts).as("the parts of one small snapshot").hasSize(1);
    assertThat(cluster.node(3).details().appliedSlot())
        .isEqualTo(cluster.node(1).details().appliedSlot());
  }

  private void write(int commands, int mostVotes) {
    for (int i = 0; i < commands; i++) {
      cluster.driver().await(cluster.node(1).propose(COMMAND));
      cluster.driver().advance(PAUSE);
      for (int id = 1; id <= 3; id++) {
        assertThat(
                cluster.disk(id).durableRecords().stream()
                    .filter(LogRecord.Voted.class::isInstance)
                    .count())
            .as("votes on disk %d after command %d", id, i)
            .isLessThanOrEqualTo(mostVotes);
      }
    }
  }
}
