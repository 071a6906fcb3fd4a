package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words for given migrations, in a cluster of two replicas and a witness. */
class MigrationReportTest {

  private static final MigrationProgress FINISHED =
      MigrationProgress.of(1, "jobs", 5000, 0).withFinishedSlot(1200);

  private Details details;

  @BeforeEach
  void start() {
    var cluster = new DrivenCluster<>(2, id -> PaxosNode.builder(new Total(), Codec.longs()));
    cluster.startAll().driver().elect(1);
    cluster.advance(Duration.ofSeconds(5));
    cluster.start(3, PaxosNode.witness());
    cluster.driver().await(cluster.node(1).changeMembers(it -> it.addWitness(3, "memory:3")));
    cluster.advance(Duration.ofSeconds(1));
    details = NodeHandle.of(cluster.node(1)).details();
  }

  private MigrationReport report(long secondSnapshot, MigrationProgress... migrations) {
    return new MigrationReport(
        details
            .withSnapshotSlots(Map.of(NodeId.of(1), 1200L, NodeId.of(2), secondSnapshot))
            .withStatistics(StateStatistics.empty().withMigrations(List.of(migrations))));
  }

  @Test
  void needsTheSnapshotOfTheLastSlotFromEveryMemberButTheWitness() {
    assertThat(report(1199, FINISHED).text())
        .endsWith("a snapshot of slot 1,200 or later; run 'paxos snapshot' on node 2\n");
    assertThat(report(1199, FINISHED).summary()).contains("code needed");
    assertThat(report(1200, FINISHED).text()).contains("its code may be deleted");
    assertThat(report(1200, FINISHED).summary()).contains("code may go");
  }

  @Test
  void hasAMigrationWhoseCodeIsDeletedOnlyInJson() {
    MigrationReport report = report(0, FINISHED.withDeclared(false));

    assertThat(report.text()).isEmpty();
    assertThat(report.summary()).isEmpty();
    assertThat(report.json().get(0))
        .containsEntry("state", "finished")
        .containsEntry("finishedSlot", 1200L)
        .containsEntry("past", true);
  }

  @ParameterizedTest
  @CsvSource({"200, 1 s", "119000, 119 s", "150000, 2 min", "9000000, 2 h 30 min"})
  void showsTheTimeLeft(long millis, String words) {
    var running = MigrationProgress.of(1, "new\njobs", 1000, 2000);
    MigrationReport report = report(0, FINISHED, running.withTimeLeft(Duration.ofMillis(millis)));

    assertThat(report.text().replaceAll(" +", " "))
        .endsWith("\nnew\\njobs 1 running 1,000 2,000 about " + words + " left\n");
    assertThat(report.json().get(1)).containsEntry("timeLeftMillis", millis);
    assertThat(report.summary()).contains("running");
  }
}
