package io.github.multipaxos.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.protocol.step.Outcome;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that all nodes end with the same log, whatever the network, the disks and the clocks do.
 */
@Tag("search")
class LossyClusterTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final int SEEDS =
      Integer.getInteger(
          "lossy.seeds", Boolean.getBoolean("tests.full") ? 60 : Math.max(3, 15 / ONE_IN));
  private static final List<Long> VOTE_BYTES = List.of(0L, 1_000L, Long.MAX_VALUE);
  private static final long FIRST_SEED = Long.getLong("lossy.first", 1L);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void agreesUnderLossRepetitionReorderingAndCrashesAndRecoversAfter(int size) {
    long fromLog = 0;
    long votesRead = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      try {
        LossyCluster cluster = run(size, seed);
        fromLog += cluster.fromLog;
        votesRead += cluster.votesRead;
      } catch (Throwable e) {
        throw new AssertionError("size " + size + " seed " + seed + ": " + e.getMessage(), e);
      }
    }
    assertThat(fromLog).as("decrees applied from the log (rule A9)").isPositive();
    assertThat(votesRead).as("votes read for promises (rule A9)").isPositive();
  }

  private static LossyCluster run(int size, long seed) {
    long maxVoteBytes = VOTE_BYTES.get((int) (seed % VOTE_BYTES.size()));
    LossyCluster cluster = new LossyCluster(size, seed, maxVoteBytes);

    beUnkind(cluster);
    beKind(cluster);

    assertThat(cluster.nodes.values())
        .allSatisfy(
            node -> {
              assertThat(node.core.chosenThrough()).isEqualTo(cluster.chosenSeenByAnyClient());
              assertThat(node.applied).contains(node.sequence);
              assertThat(node.readsDone).contains(node.reads);
            });
    assertThat(cluster.leaderships).isPositive();
    return cluster;
  }

  private static void beUnkind(LossyCluster cluster) {
    for (int i = 0; i < 4000; i++) {
      cluster.anything();
      int dice = cluster.random().nextInt(1000);
      LossyCluster.Node node = cluster.pick();
      if (dice < 60 && node.isUp) {
        node.propose(cluster.random().nextInt(100), 200);
      } else if (dice < 80 && node.isUp) {
        node.read(200);
      } else if (dice < 84) {
        if (node.isUp) {
          node.crash();
        } else {
          node.start();
        }
      } else if (dice < 90 && !node.isUp) {
        node.start();
      } else if (dice < 94) {
        cluster.cut.add(node.id + ">" + cluster.pick().id);
      } else if (dice < 97) {
        cluster.cut.clear();
      } else if (dice < 98 && node.isUp) {
        node.tick(cluster.random().nextInt(40));
      }
      noRejectedCommandIsChosen(node);
    }
  }

  private static void noRejectedCommandIsChosen(LossyCluster.Node node) {
    for (Outcome outcome : node.outcomes) {
      if (outcome instanceof Outcome.Rejected) {
        assertThat(node.applied).doesNotContain(outcome.sequence());
      }
    }
  }

  private static void beKind(LossyCluster cluster) {
    cluster.loss = 0;
    cluster.repeat = 0;
    cluster.cut.clear();
    for (LossyCluster.Node node : cluster.nodes.values()) {
      if (!node.isUp) {
        node.start();
      }
    }
    for (int i = 0; i < 200; i++) {
      cluster.kindRound();
    }
    for (LossyCluster.Node node : cluster.nodes.values()) {
      node.propose(10, 1000);
      node.read(1000);
    }
    for (int i = 0; i < 200; i++) {
      cluster.kindRound();
    }
    for (LossyCluster.Node node : cluster.nodes.values()) {
      noRejectedCommandIsChosen(node);
    }
  }
}
