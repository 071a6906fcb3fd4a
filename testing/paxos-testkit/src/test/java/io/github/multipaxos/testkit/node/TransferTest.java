package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.model.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Leadership transfer on request. */
class TransferTest {

  @Test
  void makesTheTargetLead() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);

      OperationResult answer = OperationResult.of(leader.node().transferLeadership(NodeId.of(3)));

      assertThat(answer).isEqualTo(new OperationResult.Done(null));
      assertThat(leader.leads()).isFalse();
      assertThat(leader.node().details().leader()).contains(NodeId.of(3));
      assertThat(cluster.awaitLeader(3).write()).isIn(Journals.stabilize(cluster));
    }
  }

  @Test
  void isDoneAtOnceIfTheTargetLeadsAlready() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);

      CompletableFuture<Void> done = leader.node().transferLeadership(leader.id());

      assertThat(done).isCompleted();
      assertThat(leader.leads()).isTrue();
    }
  }

  @Test
  void isRefusedByANodeThatDoesNotLead() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      CompletableFuture<Void> refused =
          cluster.testMember(3).node().transferLeadership(NodeId.of(3));

      assertThat(refused).isDone();
      assertThat(OperationResult.of(refused)).isEqualTo(OperationResult.NOT_LEADING);
      assertThat(cluster.testMember(Cluster.LEADER).leads()).isTrue();
    }
  }

  @Test
  void isRefusedForANodeThatIsNoMember() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);

      OperationResult answer = OperationResult.of(leader.node().transferLeadership(NodeId.of(9)));

      assertThat(answer).isInstanceOf(OperationResult.Thrown.class);
      assertThat(((OperationResult.Thrown) answer).cause())
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("node 9");
      assertThat(OperationResult.of(leader.propose("goes on")).isDone()).isTrue();
      assertThat(leader.leads()).isTrue();
    }
  }

  @Test
  void failsInTimeForATargetThatIsDownAndTheLeaderGoesOn() {
    try (Cluster<Journal> cluster = VIRTUAL.quick(3)) {
      cluster
          .testMembers()
          .forEach(it -> it.config(c -> c.operationTimeout(Duration.ofSeconds(1))));
      cluster.start();
      TestMember<Journal> leader = cluster.awaitLeader();
      TestMember<Journal> down = cluster.others(leader).get(0);
      down.close();

      CompletableFuture<Void> inVain = leader.node().transferLeadership(down.id());
      CompletableFuture<String> meanwhile = leader.propose("meanwhile", Duration.ofSeconds(50));

      assertThat(OperationResult.of(inVain)).isEqualTo(OperationResult.NO_LEADER_IN_TIME);
      assertThat(OperationResult.of(meanwhile))
          .isEqualTo(new OperationResult.Done(leader.id() + ":1"));
      assertThat(leader.write()).isIn(Journals.stabilize(cluster));
    }
  }

  @Test
  void givesUpTheFirstRequestForASecond() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);
      cluster.isolate(NodeId.of(3));

      CompletableFuture<Void> first = leader.node().transferLeadership(NodeId.of(3));
      CompletableFuture<Void> second = leader.node().transferLeadership(NodeId.of(1));

      assertThat(OperationResult.of(first))
          .isEqualTo(new OperationResult.Rejected(ErrorCodes.SUPERSEDED));
      assertThat(second).isNotDone();
    }
  }

  @Test
  void isRefusedOnceTheNodeIsClosed() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);
      cluster.isolate(leader.id()); // so that it cannot transfer leadership
      leader.node().close();

      CompletableFuture<Void> refused = leader.node().transferLeadership(NodeId.of(3));

      assertThat(refused).isDone();
      assertThat(OperationResult.of(refused)).isEqualTo(OperationResult.STOPPED);
    }
  }

  @Test
  void failsWhenTheNodeFailsMeanwhile() {
    try (Cluster<Journal> cluster = VIRTUAL.steady(3).startLed()) {
      TestMember<Journal> leader = cluster.testMember(Cluster.LEADER);
      leader.process().stopOnErrors();
      cluster.isolate(NodeId.of(3));

      CompletableFuture<Void> asked = leader.node().transferLeadership(NodeId.of(3));
      leader.readLocally( // a leader that hands over proposes nothing, and may never sync again
          journal -> {
            throw new OutOfMemoryError("the straw");
          });

      leader.awaitFailure();
      assertThat(OperationResult.of(asked)).isEqualTo(OperationResult.STOPPED);
    }
  }
}
