package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.stopSign;
import static io.github.multipaxos.protocol.Samples.vote;
import static io.github.multipaxos.protocol.Samples.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Event;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What happens around a stop sign when messages are late and leaders change. */
class EpochEndTest {

  private static final Ballot OLD = ballot(1, 1);

  /**
   * A leader recovers a stop sign that an earlier leader had chosen. A follower that knows this
   * must not take it for a decree that the new leader has overlooked (rule L12).
   */
  @Test
  void aStopSignMayBeChosenTwice() {
    StopSign sign = stopSign(1, 1, 1, 2, 3);
    Solo follower = new Solo(3, 3);
    follower.receive(1, new Accept(OLD, 2, sign, 0)); // it has missed slot 1
    follower.receive(1, new Chosen(OLD, 2));
    Solo leader = new Solo(config(2, 3), List.of(voted(1, OLD, RED)));
    Ballot ballot = leader.campaign(3);
    leader.receive(3, Solo.promise(ballot, 0, new TreeMap<>(Map.of(2L, vote(OLD, sign)))));

    for (int i = 0; i < 3; i++) {
      leader.sync();
      List<Envelope<Message>> sent = List.copyOf(leader.sent);
      leader.forget();
      sent.stream()
          .filter(it -> it.to().equals(NodeId.of(3)))
          .forEach(it -> follower.receive(2, it.message()));
      follower.sync();
      follower.vowedTo(2, Accepted.class).forEach(it -> leader.receive(3, it));
    }

    assertThat(leader.core.configuration().epoch()).isEqualTo(1);
    assertThat(follower.core.configuration().epoch()).isEqualTo(1);
  }

  /** It asked as one of three members, and is alone when the answer arrives. */
  @Test
  void theOnlyMemberIgnoresALateAnswerToAFetch() {
    Solo node = new Solo(1, 3);
    Ballot ballot = node.leadThroughBarrier(2);
    node.request(stopSign(1, 1, 1).next());
    node.ticks(1);
    node.receive(2, new Accepted(ballot, 2));
    node.sync();
    assertThat(node.core.configuration().epoch()).isEqualTo(1);

    node.receive(2, new Decrees(2, List.of(), 1));
    node.receive(3, new Decrees(9, List.of(), 12, 12));
    node.sync();

    assertThat(node.core.role()).isEqualTo(Role.LEADER);
  }

  /** It has joined with a new data directory, which its epoch names. */
  @Test
  void aSuccessorCampaignsAsSoonAsItMayVote() {
    RecoveredState empty = new RecoveredState();
    empty.awaitAdmission();
    Solo node = new Solo(config(4, Samples.members(3)), List.of());
    node.core = new ProtocolCore(node.config, empty);
    node.receive(1, new Decrees(1, List.of(stopSign(1, 4, 4, 5, 6)), 1));
    node.sync();
    assertThat(node.vowedTo(5, Prepare.class)).isEmpty();

    node.step(new Event.Admitted());
    node.sync();

    assertThat(node.vowedTo(5, Prepare.class)).hasSize(1);
  }

  /** The successor was away when its epoch began, and another member leads by now (rule E1). */
  @Test
  void aLateSuccessorDisturbsNoLeader() {
    Ballot leader = ballot(1, 1, 1);
    Solo node = new Solo(3, 3);

    node.receive(1, new Heartbeat(leader, 1, 2, 2));
    node.receive(1, new Decrees(1, List.of(stopSign(1, 3, 1, 2, 3)), 2));
    node.sync();

    assertThat(node.core.configuration().epoch()).isEqualTo(1);
    assertThat(node.vowedTo(1, Prepare.class)).isEmpty();
    node.receive(1, new Heartbeat(leader, 2, 2, 2));
    assertThat(node.core.leader()).isEqualTo(leader);
  }
}
