package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Causes each event of a node in the JDK Flight Recorder. */
@Isolated // records the events of all nodes in the process
class FlightRecorderTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);
  private static final String PREFIX = "io.github.multipaxos.";

  private final Map<String, RecordedEvent> seen = new ConcurrentHashMap<>();

  private final RecordingStream stream = new RecordingStream();

  @AfterEach
  void stopRecording() {
    stream.close();
  }

  /** Begins to record events, however short. */
  private void startRecording(String... names) {
    for (String name : names) {
      stream.enable(PREFIX + name).withThreshold(Duration.ZERO);
    }
    stream.onEvent(event -> seen.put(event.getEventType().getName(), event));
    stream.startAsync();
  }

  private RecordedEvent awaitEvent(String name) {
    Awaitility.await(name).atMost(MAX_WAIT).until(() -> seen.containsKey(PREFIX + name));
    return seen.get(PREFIX + name);
  }

  @Test
  void recordsOperationsAndTheWorkForThem() {
    startRecording("Proposal", "Read", "LogSync", "Apply", "Election", "SnapshotWrite");
    try (Total.Cluster cluster = Total.cluster(3)) {
      PaxosNode<Long, Long> node = cluster.node(1);
      node.propose(7L).join();
      node.read(Consistency.LINEARIZABLE, () -> 0L).join();
      long snapshot = node.snapshot().join();

      RecordedEvent proposal = awaitEvent("Proposal");
      assertThat(proposal.getString("outcome")).isEqualTo("success");
      assertThat(proposal.getString("cluster")).isEqualTo("memory");
      assertThat(proposal.getInt("node")).isEqualTo(1);
      assertThat(proposal.getDuration()).isPositive();
      assertThat(awaitEvent("Read").getString("outcome")).isEqualTo("success");
      assertThat(awaitEvent("LogSync").getDuration()).isPositive();
      assertThat(awaitEvent("Apply").getLong("slots")).isPositive();
      assertThat(awaitEvent("Election").getInt("leader")).isBetween(1, 3);
      assertThat(awaitEvent("SnapshotWrite").getLong("slot")).isEqualTo(snapshot);
    }
  }

  @Test
  void recordsWhyAProposalFailed() {
    startRecording("Proposal");
    try (Total.Cluster cluster = Total.cluster(1)) {
      cluster.node(1).close();

      assertThat(cluster.node(1).propose(7L)).failsWithin(MAX_WAIT);

      assertThat(awaitEvent("Proposal").getString("outcome")).isEqualTo("rejected: stopped");
    }
  }

  @Test
  void recordsTheTransferOfASnapshot() {
    startRecording("SnapshotTransfer");
    try (Total.Cluster cluster = Total.cluster(3)) {
      cluster.node(1).propose(1L).join();
      cluster.kill(3);
      for (int id = 1; id <= 2; id++) { // two snapshots, and then the log before them is deleted
        for (int i = 0; i < 2; i++) {
          cluster.node(id).propose(1L).join();
          cluster.node(id).snapshot().join();
        }
      }

      cluster.start(3);

      RecordedEvent transfer = awaitEvent("SnapshotTransfer");
      assertThat(transfer.getInt("node")).isEqualTo(3);
      assertThat(transfer.getInt("peer")).isBetween(1, 2);
      assertThat(transfer.getLong("bytes")).isPositive();
      assertThat(transfer.getBoolean("isIntact")).isTrue();
    }
  }

  @Test
  void recordsALeadershipTransfer() {
    startRecording("LeadershipTransfer");
    try (Total.Cluster cluster = Total.cluster(3)) {
      int leader = cluster.leader();
      int target = leader % 3 + 1;

      cluster.node(leader).transferLeadership(NodeId.of(target)).join();

      RecordedEvent transfer = awaitEvent("LeadershipTransfer");
      assertThat(transfer.getInt("target")).isEqualTo(target);
      assertThat(transfer.getBoolean("hasSucceeded")).isTrue();
    }
  }

  @Test
  void recordsOnlySlowOperationsByDefault() {
    List<Duration> recorded = new CopyOnWriteArrayList<>();
    stream.onEvent(PREFIX + "Read", event -> recorded.add(event.getDuration()));
    startRecording();
    try (Total.Cluster cluster = Total.cluster(1)) {
      for (int i = 0; i < 10; i++) {
        cluster.node(1).read(Consistency.LOCAL, () -> 0L).join();
      }
      CompletableFuture<Long> late = new CompletableFuture<>();
      cluster
          .node(1)
          .read(
              Consistency.LOCAL,
              () -> late.completeOnTimeout(0L, 150, TimeUnit.MILLISECONDS).join())
          .join();

      awaitEvent("Read");
      assertThat(recorded).isNotEmpty().allMatch(it -> it.toMillis() >= 100);
    }
  }
}
