package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Members come and go in a cluster of real nodes, and nothing that was answered is lost. */
class MembershipTest {

  private final Replicas<Numbers, Long, Integer> cluster =
      new Replicas<>(3, Numbers::new, Codec.longs(), Replicas.CONFIG);
  private long last;

  /** Keeps the numbers that it was given, in order. */
  private static final class Numbers implements StateMachine<Long, Integer> {
    private final List<Long> all = new ArrayList<>();

    @Override
    public Integer apply(Long number, Moment at) {
      all.add(number);
      return all.size();
    }

    @Override
    public Snapshot snapshot() {
      List<Long> copy = List.copyOf(all);
      return out -> {
        DataOutputStream data = new DataOutputStream(out);
        data.writeInt(copy.size());
        for (long number : copy) {
          data.writeLong(number);
        }
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      DataInputStream data = new DataInputStream(in);
      all.clear();
      for (int left = data.readInt(); left > 0; left--) {
        all.add(data.readLong());
      }
    }
  }

  private void write(int node, int count) {
    for (int i = 0; i < count; i++) {
      cluster.node(node).propose(++last).join();
    }
  }

  /** Checks that a node has applied everything that was answered, once and in order. */
  private void requireEverything(int node) {
    List<Long> all = cluster.read(node, numbers -> List.copyOf(numbers.all));

    assertThat(all).hasSize((int) last).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void replacesADeadMember() {
    write(1, 50);
    cluster.node(1).snapshot().join();
    cluster.kill(3);
    cluster.start(4);

    ClusterConfiguration now =
        cluster.node(2).changeMembers(to -> to.replace(3, 4, cluster.addressOf(4))).join();

    assertThat(now.membership().voters()).containsExactly(NodeId.of(1), NodeId.of(2), NodeId.of(4));
    cluster.kill(1); // the new member is needed from now on
    write(2, 10);
    requireEverything(4);
    cluster.kill(4);
    cluster.start(4);
    write(4, 10);
    requireEverything(4);
  }

  @Test
  void movesToNewMembersAtOnceThenGrowsAndShrinks() {
    write(2, 20);
    for (int id = 4; id <= 6; id++) {
      cluster.start(id);
    }
    cluster
        .node(3)
        .changeMembers(
            to ->
                to.replace(1, 4, cluster.addressOf(4))
                    .replace(2, 5, cluster.addressOf(5))
                    .replace(3, 6, cluster.addressOf(6)))
        .join();
    for (int id = 1; id <= 3; id++) {
      cluster.kill(id);
    }
    write(5, 20);
    requireEverything(6);
    cluster.start(7);
    cluster.start(8);
    cluster
        .node(6)
        .changeMembers(to -> to.add(7, cluster.addressOf(7)).add(8, cluster.addressOf(8)))
        .join();
    cluster.kill(4);
    cluster.kill(5);
    write(6, 20);

    cluster.node(8).changeMembers(to -> to.remove(4).remove(5).remove(6).remove(7)).join();
    cluster.kill(6);
    cluster.kill(7);
    write(8, 20);

    requireEverything(8);
  }

  /** Otherwise a first member that the removed one has never confirmed could not vote (rule N4). */
  @Test
  void namesTheDirectoriesOfFirstMembersWhenOneIsRemoved() {
    write(1, 1);
    int leader = cluster.node(1).details().leader().orElseThrow().value(); // others confirmed it
    NodeId removed = NodeId.of(leader % 3 + 1);

    ClusterConfiguration now =
        cluster.node(leader).changeMembers(to -> to.remove(removed.value())).join();

    NodeId other = NodeId.of(6 - leader - removed.value());
    assertThat(now.members().get(other).incarnation())
        .isEqualTo(cluster.node(other.value()).details().identity().incarnation());
  }

  /** It is no member any more while node 5 catches up, and still learns when the change ends. */
  @Test
  void answersALearnerThatRemovesItselfWhileAnotherMemberJoins() {
    write(1, 5);
    cluster.start(4);
    cluster.node(1).changeMembers(to -> to.addLearner(4, cluster.addressOf(4))).join();
    write(4, 5); // so that it knows that it is a member
    cluster.start(5);

    ClusterConfiguration now =
        cluster.node(4).changeMembers(to -> to.remove(4).add(5, cluster.addressOf(5))).join();

    assertThat(now.membership().all()).containsExactlyInAnyOrder(members(1, 2, 3, 5));
  }

  private static NodeId[] members(int... ids) {
    return IntStream.of(ids).mapToObj(NodeId::of).toArray(NodeId[]::new);
  }

  /** A new machine often gets the name of the one that it replaces. */
  @Test
  void replacesADeadMemberAtItsAddress() {
    write(1, 5);
    cluster.kill(3);
    cluster.start(4);

    cluster.node(2).changeMembers(to -> to.replace(3, 4, cluster.addressOf(3))).join();

    write(1, 5);
    requireEverything(4);
  }

  /** Node 4 never comes. */
  @Test
  void answersAChangeThatIsNotCompleteWhenTheNodeCloses() {
    CompletableFuture<ClusterConfiguration> change =
        cluster.node(1).changeMembers(to -> to.add(4, cluster.addressOf(4)));

    cluster.kill(1);

    assertThatThrownBy(() -> change.join()).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void letsALearnerReadButNotVote() {
    cluster.start(4);
    cluster.node(1).changeMembers(to -> to.addLearner(4, cluster.addressOf(4))).join();

    write(4, 10);

    requireEverything(4);
    cluster.kill(1);
    cluster.kill(2);
    assertThatThrownBy(() -> cluster.node(3).propose(1L, java.time.Duration.ofMillis(900)).join())
        .as("the learner is not counted")
        .hasCauseInstanceOf(io.github.multipaxos.PaxosException.class);
  }

  @Test
  void refusesWhatIsNotPossible() {
    assertThatThrownBy(() -> cluster.node(1).changeMembers(to -> to.add(2, "a:1").remove(9)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("node 9 is not a member; the members are [1, 2, 3]");
    assertThatThrownBy(() -> cluster.node(1).changeMembers(to -> to.remove(1).remove(2).remove(3)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no member would vote");
    assertThatThrownBy(() -> cluster.node(1).changeMembers(to -> to.replace(3, 3, "a:1")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("node 3 cannot be replaced under its own id");
    assertThatThrownBy(
            () -> cluster.node(1).changeMembers(to -> to.replace(3, 4, cluster.addressOf(2))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("nodes 2 and 4 would have the same address");
    cluster.kill(2);
    cluster.leaderOf(1, 3);
    assertThatThrownBy(() -> cluster.node(1).changeMembers(to -> to.remove(3)).join())
        .cause()
        .isInstanceOf(RejectedException.class)
        .hasMessageContaining("missing are [2]");
  }

  /** Such a node knows no leader, and not even who the present members are. */
  @Test
  void refusesToChangeTheMembersOnANodeThatIsNotAMember() {
    cluster.start(4);

    assertThat(cluster.node(4).changeMembers(to -> to.add(4, cluster.addressOf(4))))
        .failsWithin(Duration.ofSeconds(20))
        .withThrowableOfType(ExecutionException.class)
        .withMessageContaining("node 4 is not a member; request the change on a member");
    assertThatThrownBy(() -> cluster.node(4).transferLeadership(NodeId.of(1)).join())
        .hasMessageContaining("node 4 does not lead, and knows no leader");
    assertThatThrownBy(() -> cluster.node(4).previewMembers(to -> to.add(4, cluster.addressOf(4))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("node 4 is not a member; request or preview the change on a member");
  }

  /** A snapshot does not say where its epoch began, and no command follows it. */
  @Test
  void answersAMemberThatLearnsOfItsChangeFromASnapshot() {
    write(1, 1);
    int leader = cluster.node(1).details().leader().orElseThrow().value();
    int caller = leader % 3 + 1;
    int other = 6 - leader - caller;
    write(other, 1);
    write(caller, 1);
    long epoch = cluster.node(caller).details().members().epoch();
    cluster.network().loseIf(sent -> sent.to().value() == caller);
    var change = cluster.node(caller).changeMembers(to -> to.priority(leader, 1));
    cluster.driver().await(() -> cluster.node(other).details().members().epoch() > epoch);
    for (int snapshots = 0; snapshots < 3; snapshots++) {
      write(leader, 5);
      for (int node : List.of(leader, other)) {
        requireEverything(node);
        cluster.node(node).snapshot().join();
      }
    }

    cluster.network().loseIf(sent -> false);

    assertThat(change.join().epoch()).isEqualTo(epoch + 1);
    requireEverything(caller);
  }
}
