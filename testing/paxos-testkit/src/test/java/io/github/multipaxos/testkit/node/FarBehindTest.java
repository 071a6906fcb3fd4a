package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules N11 and N12: members whose histories are too short for a comparison with their peers'. */
class FarBehindTest {

  private static final Duration SETTLED = Duration.ofSeconds(5);
  private static final Duration TICK = Duration.ofMillis(50);

  /** After so many slots, no node has the hashes of the first three. */
  private static final int MANY_SLOTS = 260;

  private DrivenCluster<Long, Long> cluster;

  @BeforeEach
  void startWithoutAnId() {
    cluster = Echo.clusterWithoutId(3);
    cluster.advance(SETTLED);
  }

  @Test
  void aJoiningNodeLearnsFromPeersThatItMetBeforeTheyHadTheirId() {
    cluster.start(4);
    cluster.advance(SETTLED);
    cluster.network().loseIf(it -> it.to().value() == 4 && it.message() instanceof Decrees);
    long id = edit(1, MembershipEdit::upgrade).clusterId();
    cluster.kill(3);
    cluster.start(3); // its handshake gives node 4 the id
    cluster.advance(SETTLED);
    cluster.kill(3);
    assertThat(cluster.disk(4).peers().of(NodeId.NOBODY).orElseThrow().incarnation()).isEqualTo(id);
    cluster.network().loseIf(it -> false);

    edit(1, to -> to.replace(3, 4, "memory:4"));

    requireCaughtUp(4, 1);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aLearnerThatLosesAnEarlySlotLearnsFromTheVotersThatItsLogNamesLater(long slot) {
    write(1, 2);
    replaceAllVoters();
    cluster.kill(1);
    List<LogRecord> records = cluster.disk(1).durableRecords();
    cluster.disk(1).damage(index -> slotOf(records.get(index)) == slot, "rot");

    cluster.start(1);
    assertThat(cluster.node(1).details().chosenSlot()).isLessThan(slot);

    requireCaughtUp(1, 4);
  }

  @Test
  void aLearnerThatKnowsNothingOfItsPeersTakesNothingAndSaysHowToReplaceIt() {
    cluster.kill(1);
    cluster.advance(SETTLED);
    replaceAllVoters();

    cluster.start(1);
    List<String> warnings = new ArrayList<>();
    AsyncLogger.diverted(
        warnings::add,
        () -> {
          cluster.advance(SETTLED.multipliedBy(2));
          return warnings;
        });

    assertThat(cluster.node(1).details().chosenSlot()).isLessThanOrEqualTo(1);
    assertThat(warnings)
        .anyMatch(
            it -> it.contains("remove this node from the cluster, and add one with a new id"));
    edit(4, to -> to.remove(1));
    cluster.kill(1);
    cluster.start(6);
    edit(4, to -> to.addLearner(6, "memory:6"));
    requireCaughtUp(6, 4);
  }

  /** Leaves the voters 4 and 5, the learner 1, and a long log. */
  private void replaceAllVoters() {
    cluster.start(4);
    edit(2, to -> to.replace(3, 4, "memory:4"));
    cluster.kill(3);
    cluster.start(5);
    edit(2, to -> to.replace(2, 5, "memory:5"));
    cluster.kill(2);
    completed(
        cluster
            .process(4)
            .stepped()
            .changeMembers(
                now -> {
                  SortedMap<NodeId, ConfiguredMember> wanted = new TreeMap<>(now.members());
                  wanted.put(
                      NodeId.of(1),
                      new ConfiguredMember(ConfiguredMember.Kind.LEARNER, "memory:1", 0));
                  return new WantedMembers(wanted);
                }));
    write(4, MANY_SLOTS);
  }

  private static long slotOf(LogRecord record) {
    if (record instanceof LogRecord.Voted voted) {
      return voted.slot();
    }
    return record instanceof LogRecord.Learnt learnt ? learnt.slot() : 0;
  }

  private void requireCaughtUp(int node, int voter) {
    cluster.advance(SETTLED.multipliedBy(2));
    assertThat(cluster.node(node).details().appliedSlot())
        .isEqualTo(cluster.node(voter).details().appliedSlot());
  }

  private void write(int node, int commands) {
    for (int i = 0; i < commands; i++) {
      CompletableFuture<Long> write = cluster.node(node).propose((long) i, SETTLED);
      cluster.advance(TICK);
      assertThat(write).isCompleted();
    }
  }

  private ClusterConfiguration edit(int node, Consumer<MembershipEdit> edit) {
    return completed(cluster.node(node).changeMembers(edit));
  }

  private ClusterConfiguration completed(CompletableFuture<ClusterConfiguration> change) {
    cluster.advance(SETTLED);
    assertThat(change).isCompleted();
    return change.join();
  }
}
