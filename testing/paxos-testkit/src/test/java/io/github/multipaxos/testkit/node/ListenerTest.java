package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeEvent.LeaderChanged;
import io.github.multipaxos.NodeEvent.MemberConnected;
import io.github.multipaxos.NodeEvent.MemberDisconnected;
import io.github.multipaxos.NodeEvent.MembersChanged;
import io.github.multipaxos.NodeEvent.RoleChanged;
import io.github.multipaxos.NodeEvent.Stopped;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A listener receives the events of a node, and cannot harm the node. */
class ListenerTest implements Form.Repeated {

  @Test
  void tellsTheLifeOfANodeInOrder() {
    Cluster<Journal> cluster = on(VIRTUAL).steady(1).start();
    TestMember<Journal> testMember = cluster.testMember(1);
    Ballot ballot = testMember.node().details().ballot();
    ClusterConfiguration founded = testMember.node().details().members();

    cluster.close();

    assertThat(testMember.events().all())
        .containsExactly(
            new RoleChanged(Role.CANDIDATE, new Ballot(1, testMember.id())),
            new MembersChanged(founded),
            new RoleChanged(Role.LEADER, ballot),
            new LeaderChanged(Optional.of(testMember.id()), ballot),
            new Stopped(Optional.empty()));
  }

  @Test
  void tellsTheRoleBeforeTheLeaderWhereBothChange() {
    try (Cluster<Journal> cluster = on(VIRTUAL).steady(3).startLed()) {
      TestMember<Journal> next = cluster.testMember(3);
      TestMember<Journal> last = cluster.testMember(Cluster.LEADER);

      cluster.makeLead(3);
      last.events()
          .await("node 2 to follow node 3", all -> tail(all, 1).stream().anyMatch(this::isThree));
      next.events().awaitOne("node 3 to lead", this::isThree);

      List<NodeEvent> won = tail(next.events().all(), 2);
      Ballot ballot = next.node().details().ballot();
      assertThat(won)
          .containsExactly(
              new RoleChanged(Role.LEADER, ballot),
              new LeaderChanged(Optional.of(next.id()), ballot));
      List<NodeEvent> lost = last.events().all();
      NodeEvent steppedDown =
          lost.stream().filter(ListenerTest::isSteppingDown).findFirst().orElseThrow();
      assertThat(lost.get(lost.indexOf(steppedDown) + 1)).isInstanceOf(LeaderChanged.class);
    }
  }

  private static boolean isSteppingDown(NodeEvent event) {
    return event instanceof RoleChanged changed && changed.role() == Role.FOLLOWER;
  }

  private boolean isThree(NodeEvent event) {
    return event instanceof LeaderChanged changed
        && changed.leader().equals(Optional.of(NodeId.of(3)));
  }

  private static <T> List<T> tail(List<T> all, int size) {
    return all.subList(Math.max(0, all.size() - size), all.size());
  }

  @Test
  void tellsWhichMembersComeAndGo() {
    try (Cluster<Journal> cluster = on(VIRTUAL).steady(3).startLed()) {
      Observations<NodeEvent> events = cluster.testMember(1).events();
      NodeId three = NodeId.of(3);

      cluster.testMember(3).close();
      events.awaitOne("node 3 to go", it -> it instanceof MemberDisconnected);
      boolean isConnected = cluster.testMember(1).node().details().connected().get(three);
      cluster.testMember(3).restart();
      events.await(
          "node 3 to come back",
          all -> all.stream().filter(new MemberConnected(three)::equals).count() == 2);

      assertThat(isConnected).isFalse();
      assertThat(cluster.testMember(1).node().details().connected())
          .isEqualTo(Map.of(NodeId.of(2), true, three, true));
      assertThat(events.all())
          .filteredOn(it -> it instanceof MemberDisconnected)
          .allMatch(it -> ((MemberDisconnected) it).member().equals(three))
          .allMatch(it -> !((MemberDisconnected) it).reason().isBlank());
    }
  }

  /** The removed node is told what has happened, and so is everybody who still uses it. */
  @Test
  void tellsARemovedNodeAndItsCallersThatItWasRemoved() {
    try (Cluster<Journal> cluster = on(VIRTUAL).steady(3).startLed()) {
      NodeId three = NodeId.of(3);
      TestMember<Journal> removed = cluster.testMember(3);

      cluster.testMember(1).node().changeMembers(to -> to.remove(3)).join();
      removed
          .events()
          .awaitOne(
              "its removal",
              it ->
                  it instanceof MembersChanged changed
                      && !changed.members().members().containsKey(three));

      assertThat(removed.node().details().members().members()).doesNotContainKey(three);
      assertThatThrownBy(() -> removed.node().propose("too late").join())
          .hasCauseInstanceOf(RejectedException.class)
          .hasMessageContaining("node 3 is not a member of the cluster any more")
          .hasMessageContaining("use one of the members [1, 2]");
      assertThatThrownBy(() -> removed.node().read(Consistency.LINEARIZABLE, () -> 1).join())
          .hasMessageContaining("serves only local reads");
      assertThat(removed.node().read(Consistency.LOCAL, () -> 1).join()).isEqualTo(1);
      assertRemoved(removed.node().changeMembers(to -> to.remove(2)));
      assertRemoved(removed.node().transferLeadership(NodeId.of(2)));
    }
  }

  @Test
  void tellsALaterListenerWhatHappensFromThenOn() {
    List<NodeEvent> later = new CopyOnWriteArrayList<>();
    Cluster<Journal> cluster = on(VIRTUAL).steady(1).start();

    cluster.testMember(1).node().addListener(later::add);
    cluster.close();

    assertThat(later).endsWith(new Stopped(Optional.empty()));
    assertThat(cluster.testMember(1).events().all()).endsWith(new Stopped(Optional.empty()));
  }

  @Test
  void goesOnTellingAListenerThatThrows() {
    RuntimeException exception = new IllegalStateException("the listener is broken");
    Error error = new AssertionError("the listener is badly broken");
    try (Cluster<Journal> cluster = on(THREADS).steady(1)) {
      TestMember<Journal> testMember =
          cluster.testMember(1).listener(event -> throwEither(event, exception, error));
      cluster.start();

      OperationResult answer = OperationResult.of(testMember.propose("all the same"));
      testMember.node().close();

      assertThat(answer.isDone()).isTrue();
      assertThat(testMember.events().all()).hasSize(5).endsWith(new Stopped(Optional.empty()));
      assertThat(testMember.node().details().failure()).isEmpty();
    }
  }

  private static void throwEither(NodeEvent event, RuntimeException exception, Error error) {
    if (event instanceof RoleChanged changed && changed.role() == Role.LEADER) {
      throw error;
    }
    throw exception;
  }

  @Test
  void isNotHeldUpByAListenerThatBlocks() {
    Gate gate = new Gate();
    try (Cluster<Journal> cluster = on(THREADS).steady(3)) {
      cluster.testMembers().forEach(testMember -> testMember.listener(event -> gate.pass()));
      cluster.testMembers().forEach(TestMember::start);

      List<OperationResult> answers =
          cluster.testMembers().stream()
              .map(testMember -> OperationResult.of(testMember.propose("by " + testMember.id())))
              .toList();
      // On shared threads, its turn may come only when the pool has replaced a blocked thread.
      cluster.testMember(1).events().awaitOne("the first event", it -> true);
      int told = cluster.testMember(1).events().size();
      gate.open();

      assertThat(answers).allMatch(OperationResult::isDone);
      assertThat(told).isEqualTo(1);
      cluster.testMember(1).events().awaitOne("the leader", it -> it instanceof LeaderChanged);
    }
  }

  @Test
  void forgetsTheOldestEventsWhenAListenerBlocksForVeryLong() {
    Gate gate = new Gate();
    try (Cluster<Journal> cluster = on(THREADS).quick(2)) {
      TestMember<Journal> testMember = cluster.testMember(1).listener(event -> gate.pass());
      Visitor visitor = new Visitor(cluster, NodeId.of(2));
      testMember.start();
      visitor.comeAndGo();
      gate.awaitSomebody();

      for (int i = 0; i < 1000; i++) {
        visitor.comeAndGo();
      }
      gate.open();
      testMember.node().close();

      // Of more than 2,000. What happens after the gate has opened is told on top of what was kept.
      assertThat(testMember.events().size()).isBetween(1000, 1500);
      assertThat(testMember.events().all()).endsWith(new Stopped(Optional.empty()));
    }
  }

  private static void assertRemoved(CompletableFuture<?> operation) {
    assertThatThrownBy(operation::join)
        .cause()
        .isInstanceOfSatisfying(
            RejectedException.class, it -> assertThat(it.code()).isEqualTo(ErrorCodes.REMOVED));
  }
}
