package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The votes of members and the quorum sizes decide which nodes are enough. */
@Tag("full")
class QuorumSizesTest {

  private final Replicas<Sum, Long, Long> cluster =
      new Replicas<>(4, Sum::new, Codec.longs(), Replicas.CONFIG);

  private void change(Consumer<MembershipEdit> edit) {
    cluster.node(1).changeMembers(edit).join();
  }

  /** Two of four nodes choose, so three are needed to lead. */
  @Test
  void goesOnWithASmallAcceptQuorumAndElectsWithALargeOne() {
    change(to -> to.quorums(3, 2));
    cluster.node(1).propose(1L).join();
    int leader = cluster.node(1).details().leader().orElseThrow().value();
    List<Integer> followers =
        IntStream.rangeClosed(1, 4).filter(it -> it != leader).boxed().toList();
    cluster.kill(followers.get(0));
    cluster.kill(followers.get(1));

    assertThat(cluster.node(leader).propose(10L).join()).isEqualTo(11);

    cluster.kill(leader);
    cluster.start(leader);
    assertThatThrownBy(() -> cluster.node(leader).propose(1L, Duration.ofSeconds(3)).join())
        .as("two nodes cannot elect a leader")
        .hasCauseInstanceOf(PaxosException.class);
    cluster.start(followers.get(0));
    assertThat(cluster.node(leader).propose(100L).join()).isIn(111L, 112L);
  }

  /** Node 2 has four of seven votes. */
  @Test
  void goesOnWithOneNodeThatHasMostVotes() {
    change(to -> to.votes(2, 4));
    cluster.node(3).propose(1L).join();
    cluster.kill(1);
    cluster.kill(3);
    cluster.kill(4);

    assertThat(cluster.node(2).propose(10L).join()).isEqualTo(11);
    long sum = cluster.read(2, machine -> machine.sum());
    assertThat(sum).isEqualTo(11);
  }

  @Test
  void isLedByTheMemberWithTheHighestPriority() {
    change(to -> to.priority(4, 2).priority(3, 1));
    awaitLeader(4);

    cluster.kill(4);
    awaitLeader(3);
    cluster.start(4);
    awaitLeader(4);

    cluster.node(1).propose(1L).join();
  }

  private void awaitLeader(int id) {
    cluster
        .driver()
        .await(() -> cluster.node(1).details().leader().equals(Optional.of(NodeId.of(id))));
  }

  @Test
  void keepsTheSizesUntilTheyDoNotFit() {
    change(to -> to.quorums(3, 2));
    cluster.start(5);

    change(to -> to.replace(4, 5, cluster.addressOf(5)));

    assertThat(cluster.node(1).details().members().quorums()).isEqualTo(new Quorums(4, 3, 2));
    assertThatThrownBy(() -> change(to -> to.add(6, "host-f:1")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("quorums must intersect: prepare=3 plus accept=2");
    change(MembershipEdit::majorityQuorums);
    assertThat(cluster.node(1).details().members().quorums()).isEqualTo(new Quorums(4, 3, 3));
  }
}
