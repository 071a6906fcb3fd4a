package io.github.multipaxos.testkit.simulation.grants;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Rule C12. The test takes the grants of the leader tasks, and proposes with them itself. */
class GrantedCommandsTest {

  private final Map<Integer, Entries> machines = new HashMap<>();
  private final Map<Integer, BlockingQueue<Grant>> grants = new HashMap<>();
  private final DrivenCluster<String, Integer> cluster =
      new DrivenCluster<>(
          3,
          id -> {
            machines.put(id, new Entries());
            return PaxosNode.builder(machines.get(id), Codec.strings());
          });

  private Grant startLedByFirst() {
    cluster.startAll().driver().elect(1);
    for (int id = 1; id <= 3; id++) {
      grants.put(id, new LinkedBlockingQueue<>());
      var _ = cluster.node(id).whileLeading(grants.get(id)::add);
    }
    return nextGrant(1);
  }

  private Grant nextGrant(int id) {
    cluster.driver().await(() -> !grants.get(id).isEmpty());
    return grants.get(id).remove();
  }

  private List<String> applied(int id) {
    var entries = cluster.node(id).read(Consistency.LINEARIZABLE, machines.get(id)::all).join();
    return entries.stream().map(Entries.Entry::command).toList();
  }

  private PaxosException failureOf(CompletableFuture<?> outcome) {
    cluster.driver().await(outcome::isDone);
    return (PaxosException) outcome.exceptionNow();
  }

  private void assertIsRejected(CompletableFuture<?> outcome, String code) {
    assertThat(failureOf(outcome))
        .isInstanceOfSatisfying(
            RejectedException.class, it -> assertThat(it.code()).isEqualTo(code));
  }

  /** Isolates member 1, lets it vote for commands in slots of their own, and awaits a successor. */
  private int deposeFirst(Grant grant, int commands, List<CompletableFuture<?>> outcomes) {
    cluster.isolate(1);
    for (int i = 0; i < commands; i++) {
      outcomes.add(cluster.node(1).propose("late", grant));
      cluster.advance(ofMillis(25));
    }
    cluster.driver().await(() -> !grants.get(2).isEmpty() || !grants.get(3).isEmpty());
    return grants.get(2).isEmpty() ? 3 : 2;
  }

  @Test
  void appliesThemInTheOrderOfTheirCallsBetweenOthers() {
    Grant grant = startLedByFirst();

    var _ = cluster.node(1).propose("a", grant);
    var _ = cluster.node(1).propose("plain");
    var _ = cluster.node(1).propose("b", grant);
    var last = cluster.node(1).urgent().propose("c", grant);

    assertThat(last.join()).isEqualTo(4);
    assertThat(applied(2)).containsExactly("a", "plain", "b", "c");
  }

  @Test
  void doesNotForwardTheCommandOfADeposedLeader() {
    Grant grant = startLedByFirst();
    cluster.node(1).propose("early", grant).join();
    List<CompletableFuture<?>> late = new ArrayList<>();
    int next = deposeFirst(grant, 1, late);
    cluster.node(next).propose("new", nextGrant(next)).join();

    cluster.network().healAll();

    assertThat(failureOf(late.getFirst()).code()).isEqualTo(ErrorCodes.LEADER_CHANGED);
    assertIsRejected(cluster.node(1).propose("later", grant), ErrorCodes.NOT_LEADING);
    assertThat(applied(1)).containsExactly("early", "new");
  }

  @Test
  void dropsAVoteThatAThirdLeaderRevivesBehindTheCommandsOfTheSecond() {
    Grant grant = startLedByFirst();
    cluster.isolate(1);
    for (int i = 0; i < 2; i++) { // The second leader will take these two slots.
      var _ = cluster.node(1).propose("plain", ofMillis(100));
      cluster.advance(ofMillis(25));
    }
    List<CompletableFuture<?>> late = new ArrayList<>();
    int second = deposeFirst(grant, 1, late);
    cluster.node(second).propose("new", nextGrant(second)).join();

    cluster.kill(second);
    cluster.network().healAll();

    assertIsRejected(late.getFirst(), ErrorCodes.NOT_LEADING);
    assertThat(applied(5 - second)).containsExactly("new");
    assertThat(cluster.disk(5 - second).durableRecords())
        .as("the revived vote")
        .anyMatch(
            it ->
                it instanceof LogRecord.Voted voted
                    && voted.vote().decree() instanceof Decree.CommandBatch batch
                    && batch.commands().getLast().payload().toUtf8().equals("late"));
  }

  /** The no-op may be the barrier of a later leader, which would then have the same token. */
  @Test
  void beginsNoTermWithANoopThatOnlyAPeerHasReported() {
    List<ForwardingTransport> second = new ArrayList<>();
    cluster.wrapTransport(
        2,
        it -> {
          second.add(new ForwardingTransport(it) {});
          return second.getLast();
        });
    startLedByFirst();
    cluster
        .network()
        .loseIf(it -> it.from().value() == 2 && it.message() instanceof Message.Accept);
    var _ = cluster.node(1).transferLeadership(NodeId.of(2));
    cluster.driver().await(() -> cluster.node(2).details().role() == Role.LEADER);
    long barrier = cluster.node(2).details().chosenSlot() + 1;

    second
        .getLast()
        .receive(NodeId.of(3), new Decrees(barrier, List.of(Decree.Noop.INSTANCE), barrier));
    cluster.advance(ofMillis(100));

    assertThat(cluster.node(2).details().appliedSlot()).isEqualTo(barrier);
    assertThat(cluster.process(2).leaderToken()).isZero();
    cluster.network().loseIf(_ -> false);
    assertThat(nextGrant(2).token()).isEqualTo(barrier);
  }

  @Test
  void aFailedCommandEndsTheGrantAndTheTaskRunsAgainWithANewOne() {
    Grant grant = startLedByFirst();
    var first = cluster.node(1).propose("a", grant);

    var tooLarge = cluster.node(1).propose("x".repeat(2 << 20), grant);

    assertIsRejected(tooLarge, ErrorCodes.TOO_LARGE);
    assertIsRejected(cluster.node(1).propose("c", grant), ErrorCodes.NOT_LEADING);
    assertThat(first.join()).isOne();
    cluster.driver().await(grant.lost());
    Grant next = nextGrant(1);
    assertThat(next.token()).isEqualTo(grant.token());
    cluster.node(1).propose("d", next).join();
    assertThat(applied(2)).containsExactly("a", "d");
  }

  @Test
  void aMemberThatRestartsFromASnapshotKnowsHowFarAGrantIs() {
    Grant grant = startLedByFirst();
    cluster.node(1).propose("a", grant).join();
    cluster.advance(ofSeconds(1));
    cluster.node(2).snapshot().join();
    cluster.kill(2);
    cluster.start(2);

    cluster.node(1).propose("b", grant).join();

    assertThat(applied(2)).containsExactly("a", "b");
  }

  @Test
  void rejectsTheGrantOfAnotherNodeAndOneThatIsClosed() {
    Grant grant = startLedByFirst();

    assertIsRejected(cluster.node(2).propose("a", grant), ErrorCodes.INVALID);
    grant.close();
    assertIsRejected(cluster.node(1).propose("a", grant), ErrorCodes.NOT_LEADING);
  }

  @Test
  void namesTheUpgradeBelowLevel15() {
    cluster.driver().serveAt(Levels.upTo(14));
    Grant grant = startLedByFirst();

    assertThat(failureOf(cluster.node(1).propose("a", grant)))
        .hasMessageContainingAll("level 15", "paxos members upgrade");
  }
}
