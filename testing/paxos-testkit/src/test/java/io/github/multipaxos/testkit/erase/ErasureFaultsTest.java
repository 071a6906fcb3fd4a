package io.github.multipaxos.testkit.erase;

import static io.github.multipaxos.testkit.erase.NotesCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Erasures that crashes interrupt (rule L19). */
class ErasureFaultsTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);

  /** A sole replica has no peer that could hide a loss. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void losesNothingAndEndsAfterACrashAtAnyOperationOnAFile(boolean isPowerLost) {
    int crashes = 0;
    for (int operations = isPowerLost ? 0 : ONE_IN / 2; ; operations += ONE_IN) {
      var cluster = new NotesCluster(1, operations).found().writeAndForget();
      CompletableFuture<Erasure> answer = cluster.node(1).erase();
      cluster.driver.await("the request", () -> !cluster.node(1).details().erasing().isEmpty());
      cluster.disk(1).losePowerAfter(operations);
      cluster.driver.await("the end", () -> answer.isDone() || cluster.disk(1).isPowerLost());
      if (!cluster.disk(1).isPowerLost()) {
        break;
      }

      crashes++;
      cluster.crash(1, isPowerLost);
      cluster.found().pass(5);

      String when = "after " + operations + " operations";
      assertThat(cluster.textsOf(1)).as(when).isEqualTo(Map.of("bob", "stays"));
      assertThat(cluster.filesWith(SECRET, 1)).as(when).isEmpty();
      assertThat(cluster.snapshotsOf(1)).as(when).hasSize(2);
    }
    assertThat(crashes).isGreaterThan(30 / ONE_IN);
  }

  /** The member's snapshot is from the first erasure, and its last report is on the second. */
  @Test
  void endsAnErasureAfterAReplayHasBegunAnEarlierOneAgain() throws IOException {
    var cluster = new NotesCluster(3, 1).found().writeAndForget();
    cluster.node(1).erase().join();
    cluster.write("ann", SECRET.repeat(3));
    cluster.write("ann", "");
    var _ = cluster.node(1).erase();
    cluster.driver.await("the request", () -> !cluster.node(3).details().erasing().isEmpty());
    cluster.driver.advance(Duration.ofMillis(50)); // Member 3 reports that it has begun.
    cluster.crash(3, /* isPowerLost= */ false);
    cluster.disk(3).delete("fact-agreed"); // The erasure would wait until the replay is there.

    cluster.start(3);
    cluster.nodes.process(3).holdStateMachine(true);
    cluster.pass(1);
    cluster.nodes.process(3).holdStateMachine(false);
    cluster.pass(10);

    assertThat(cluster.node(1).details().erasing()).isEmpty();
    assertThat(cluster.filesWith(SECRET, 3)).isEmpty();
  }

  static LongStream seeds() {
    long first = Long.getLong("erasure.first", 1);
    long count = Long.getLong("erasure.seeds", Boolean.getBoolean("tests.full") ? 20 : 10);
    return LongStream.range(first, first + count);
  }

  /**
   * Members write, delete and erase while they crash, lose links and take snapshots of their own.
   * Whoever an answer calls erased has nothing that was deleted before the call.
   */
  @Tag("search")
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("full")
  void keepsEveryAnswerTrueUnderRandomFaults(long seed) {
    RandomSource random = new RandomSource(seed);
    boolean hasWitness = random.chance(0.3);
    var cluster = new NotesCluster(3, seed);
    long snapshotBytes = random.chance(0.5) ? random.between(4, 64) << 10 : 1 << 30;
    cluster.machines = id -> id == 4 && hasWitness ? null : new Notes();
    cluster.settings = it -> it.config(PaxosConfig.builder().snapshotBytes(snapshotBytes).build());
    cluster.found().start(4);
    cluster
        .node(1)
        .changeMembers(
            hasWitness ? to -> to.addWitness(4, "memory:4") : to -> to.add(4, "memory:4"))
        .join();
    Map<String, String> acknowledged = new TreeMap<>();
    List<String> deleted = new ArrayList<>();
    List<String> broken = new ArrayList<>();

    for (int step = 0; step < 150; step++) {
      int id = (int) random.between(1, 4);
      int action = random.below(20);
      String key = "key-" + step + ".";
      if (!cluster.isUp(id)) {
        cluster.start(id);
      } else if (action == 0) {
        cluster.crash(id, random.chance(0.5));
      } else if (action == 1) {
        cluster.nodes.isolate(id);
      } else if (action < 6) {
        cluster.nodes.network().healAll();
      } else if (action < 8) {
        var _ = eraseAndCheck(cluster, id, List.copyOf(deleted), broken);
      } else if (action < 14) {
        var _ =
            cluster.node(id).propose(key + "=kept").thenRun(() -> acknowledged.put(key, "kept"));
      } else {
        var node = cluster.node(id);
        var _ =
            node.propose(key + "=" + key.repeat(3))
                .thenCompose(size -> node.propose(key + "="))
                .thenRun(() -> deleted.add(key));
      }
      cluster.driver.advance(Duration.ofMillis(random.below(random.chance(0.1) ? 3_000 : 150)));
    }
    cluster.nodes.network().healAll();
    for (int id = 1; id <= 4; id++) {
      if (!cluster.isUp(id)) {
        cluster.start(id);
      }
    }
    cluster.pass(40);

    assertThat(cluster.node(1).details().erasing()).isEmpty();
    assertThat(eraseAndCheck(cluster, 1, deleted, broken).join().remainders()).isEmpty();
    assertThat(broken).isEmpty();
    for (int id = 1; id <= 3; id++) {
      assertThat(cluster.textsOf(id)).containsAllEntriesOf(acknowledged);
    }
  }

  private static CompletableFuture<Erasure> eraseAndCheck(
      NotesCluster cluster, int id, List<String> deleted, List<String> broken) {
    return cluster
        .node(id)
        .erase(ErasureOptions.defaults())
        .thenApply(
            erasure -> {
              for (NodeId member : erasure.erased()) {
                for (String key : deleted) {
                  cluster
                      .filesWith(key, member.value())
                      .forEach(file -> broken.add(key + " in " + file + " of " + member));
                }
              }
              return erasure;
            });
  }
}
