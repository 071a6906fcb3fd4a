package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.command;
import static io.github.multipaxos.protocol.step.LevelRules.SERVED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.AwaitsUpgrade;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Outcome;
import io.github.multipaxos.protocol.step.UpgradeTerms;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Rule M12: a new cluster is upgraded before it serves, and so is one with old data. */
class ProtocolFoundingTest {
  private static final int DELAY_TICKS = 20 * ELECTION_TICKS;
  private static final Versions NEW = new Versions(SERVED + 2, 3);
  private static final Versions FOUNDED = new Versions(SERVED + 2, 2);
  private static final Versions LOWEST = new Versions(SERVED, 1);
  private static final UpgradeTerms TERMS = new UpgradeTerms(NEW, DELAY_TICKS, true, 2, 0);

  private final QuietCluster cluster = new QuietCluster(3);

  private void start(UpgradeTerms terms) {
    for (int id = 1; id <= 3; id++) {
      cluster.restart(id, terms);
    }
  }

  private void greet(int from, int to, Versions supported) {
    cluster.node(to).step(new Event.PeerGreeted(NodeId.of(from), supported));
  }

  private ProtocolCore core(int id) {
    return cluster.node(id).core;
  }

  private Versions used(int id) {
    return core(id).configuration().versions();
  }

  private boolean hasCommand(int id) {
    return cluster.node(id).chosen.stream()
        .anyMatch(it -> it.decree() instanceof Decree.CommandBatch);
  }

  @Test
  void upgradesToTheGreetingsDirectlyAfterTheBarrier() {
    start(TERMS);
    greet(3, 1, new Versions(SERVED + 1, 3));
    cluster.stop(3); // it sends no report, like a founder that still listens (rule N13)

    cluster.elect(1);

    assertThat(used(2)).isEqualTo(new Versions(SERVED + 1, 2));
    assertThat(core(2).configuration().clusterId()).isNotZero();
    assertThat(cluster.node(2).onDisk(2)).isInstanceOf(Decree.StopSign.class);
  }

  @Test
  void takesNoCommandVersionThatAFounderLacks() {
    start(TERMS);
    greet(3, 1, new Versions(SERVED + 2, 1));

    cluster.elect(1);

    assertThat(used(1)).isEqualTo(new Versions(SERVED + 2, 1));
  }

  @Test
  void takesTheReportsOfFoundersThatHaveNotGreeted() {
    start(TERMS);

    cluster.elect(1);

    assertThat(used(3)).isEqualTo(FOUNDED);
  }

  @Test
  void holdsCommandsAndReadsUntilTheNextEpoch() {
    start(TERMS);
    cluster.stop(3);
    cluster.elect(1);
    for (int id = 1; id <= 2; id++) {
      cluster.node(id).propose(command(id, 1));
      cluster.node(id).read(7);
    }

    cluster.ticks(ELECTION_TICKS);
    assertThat(cluster.count(Forward.class)).isZero();
    assertThat(hasCommand(1)).isFalse();
    assertThat(cluster.node(1).reads).isEmpty();
    assertThat(core(2).servingLeader()).isEqualTo(Ballot.NONE);

    greet(3, 1, NEW);
    cluster.ticks(2);
    assertThat(used(2)).isEqualTo(FOUNDED);
    assertThat(hasCommand(2)).isTrue();
    assertThat(cluster.node(2).reads).containsExactly(7L);
  }

  @Test
  void rejectsAHeldCommandAtItsDeadline() {
    start(TERMS);
    cluster.stop(3);
    cluster.elect(1);

    cluster.node(2).propose(command(2, 1), cluster.node(2).tick + 2);
    cluster.ticks(2);

    assertThat(cluster.node(2).outcomes)
        .containsExactly(new Outcome.Rejected(1, Outcome.RejectedCode.DEADLINE));
  }

  @Test
  void servesAtTheLowestLevelAfterOneWaitForAFounderWhoseConnectionIsLost() {
    start(TERMS);
    greet(3, 1, NEW);
    cluster.node(1).step(new Event.PeerDisconnected(NodeId.of(3)));
    cluster.stop(3);
    cluster.elect(1);

    cluster.ticks(2 * ELECTION_TICKS - 1);
    assertThat(core(1).isFounding()).isTrue();
    cluster.ticks(1);
    assertThat(core(1).isFounding()).isFalse();
    assertThat(core(2).isFounding()).isFalse();
    assertThat(cluster.node(1).noticed(AwaitsUpgrade.class))
        .containsExactly(new AwaitsUpgrade(new TreeSet<>(List.of(NodeId.of(3)))));

    cluster.heal();
    cluster.ticks(DELAY_TICKS - 1);
    assertThat(used(1)).isEqualTo(LOWEST);
    cluster.ticks(2 * ELECTION_TICKS);
    assertThat(used(3)).isEqualTo(NEW);
  }

  @Test
  void waitsAsLongAsAFounderMayTakeToConnect() {
    start(new UpgradeTerms(NEW, DELAY_TICKS, true, 2, 5 * ELECTION_TICKS));
    cluster.stop(3);
    cluster.elect(1);
    cluster.ticks(4 * ELECTION_TICKS);

    greet(3, 1, NEW);
    cluster.stabilize();

    assertThat(used(1)).isEqualTo(FOUNDED);
  }

  @Test
  void forgetsTheReportOfAFounderWhoseConnectionIsLost() {
    Solo leader = leaderWithAReportOfNode3();

    leader.step(new Event.PeerDisconnected(NodeId.of(3)));
    greet(2, 1, NEW);

    assertThat(leader.core.leadership().orElseThrow().nextSlot()).isEqualTo(2);
  }

  /** No connection ends when a founder dies whose messages are relayed. */
  @Test
  void forgetsAReportThatIsNotRepeated() {
    Solo leader = leaderWithAReportOfNode3();
    leader.ticks(ELECTION_TICKS - 1);
    leader.receive(2, new Message.HeartbeatAck(leader.core.leader(), 1, 1));
    leader.ticks(1);

    greet(2, 1, NEW);

    assertThat(leader.core.leadership().orElseThrow().nextSlot()).isEqualTo(2);
  }

  private Solo leaderWithAReportOfNode3() {
    start(TERMS);
    Solo leader = cluster.node(1);
    leader.receive(3, new SupportedVersions(leader.leadThroughBarrier(2), 1, NEW));
    return leader;
  }

  @Test
  void waitsForNoFounderIfAnotherSupportsOnlyTheLowestLevel() {
    start(TERMS);
    cluster.stop(3);
    greet(2, 1, LOWEST);

    cluster.elect(1);

    assertThat(used(2)).isEqualTo(LOWEST);
  }

  @Test
  void votesButDoesNotServeUnderALeaderThatServesAtTheFirstLevel() {
    start(TERMS);
    cluster.restart(1, new UpgradeTerms(NEW, 0));
    cluster.elect(1);

    cluster.node(1).propose(command(1, 1));
    cluster.stabilize();
    assertThat(hasCommand(1)).isTrue();
    assertThat(core(2).isHeldBack()).isFalse();
    cluster.ticks(3 * ELECTION_TICKS + 1);

    assertThat(core(2).servingLeader()).isEqualTo(Ballot.NONE);
    assertThat(core(2).isHeldBack()).isTrue();
  }

  @Test
  void holdsTheCommandsOfAnOlderFollowerToo() {
    start(TERMS);
    cluster.restart(2, new UpgradeTerms(NEW, DELAY_TICKS));
    cluster.stop(3);
    cluster.elect(1);
    cluster.node(2).propose(command(2, 1));
    cluster.ticks(2);
    assertThat(hasCommand(1)).isFalse();

    greet(3, 1, NEW);
    cluster.ticks(2);

    assertThat(used(2)).isEqualTo(FOUNDED);
    assertThat(hasCommand(2)).isTrue();
  }

  @Test
  void doesNotCountTheTimeInWhichTheUpgradeIsBeingChosen() {
    start(TERMS);
    cluster.stop(3);
    cluster.elect(1);
    Ballot ballot = core(1).leader();
    cluster.cut(2, 1);
    greet(3, 1, NEW);
    cluster.stabilize();

    for (int round = 10; round < 10 + 4 * ELECTION_TICKS; round++) { // the vote alone is lost
      cluster.node(1).receive(2, new Message.HeartbeatAck(ballot, 1, 1));
      cluster.node(2).receive(1, new Heartbeat(ballot, round, 1, 1));
      cluster.ticks(1);
    }

    assertThat(List.of(core(1), core(2)))
        .allMatch(it -> it.leader().equals(ballot) && it.isFounding());
  }

  @Test
  void theNextLeaderFoundsTheClusterAfterARestartOfAll() {
    start(TERMS);
    cluster.stop(3);
    cluster.elect(1);

    start(TERMS);
    cluster.heal();
    cluster.elect(2);
    cluster.ticks(2);

    assertThat(used(1)).isEqualTo(FOUNDED);
  }

  @Test
  void raisesAClusterThatHasACommandToTheLowestLevelWithAQuorum() {
    cluster.elect(1);
    cluster.node(1).propose(command(1, 1));
    cluster.stabilize();
    start(TERMS);
    cluster.stop(3);
    assertThat(core(1).isFounding()).isTrue();

    cluster.elect(2);

    assertThat(used(1)).isEqualTo(LOWEST);
    assertThat(core(1).configuration().members()).hasSize(3);
  }
}
