package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberChangeTest {

  private static final String SIX = "main a b c d e";

  @TempDir private Path root;

  @Test
  void changesTheOtherGroupsIfOneHasStoppedAndCompletesWhenRepeated() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 3).found(SIX)) {
      hosts.plus(1, "b", 7);
      hosts.stop(3);
      hosts.start(4, SIX);
      Consumer<MembershipEdit> edit = to -> to.replace(3, 4, hosts.address(4));
      hosts.node(2, "b").close();
      hosts.until(() -> hosts.node(1, "b").details().leader().isEmpty());

      assertThatThrownBy(() -> hosts.change(1, edit))
          .hasCauseInstanceOf(OutcomeUnknownException.class)
          .hasMessageContainingAll("1 of 6 groups", "[b]");
      assertThatThrownBy(() -> hosts.change(1, edit))
          .hasMessageContainingAll("1 of 6 groups", "[b]");
      assertThat(hosts.host(1).previewMembers(edit)).containsOnlyKeys("b");
      assertThat(hosts.voters(1, "main")).containsExactly(1, 2, 4);
      assertThat(hosts.host(1).warnings()).singleElement().asString().contains("[b]");
      hosts.add(2, "b");
      hosts.plus(1, "b", 0);
      hosts.change(1, edit);

      assertThat(hosts.plus(4, "b", 1)).isEqualTo(8);
      hosts.node(1, "c").close();
      assertThatThrownBy(hosts.host(1).changeMembers(edit)::join)
          .hasMessageContaining("[c]: it has data on this or another host");
      assertThatIllegalArgumentException()
          .isThrownBy(() -> hosts.host(1).changeMembers(to -> to.remove(9)).join())
          .withMessageContaining("node 9 is not a member");
    }
  }

  @Test
  void skipsNoGroupWhoseMembersAMajorityDoesNotConfirm() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 2).found("a")) {
      Consumer<MembershipEdit> edit = to -> to.priority(1, 5);
      hosts.change(1, edit);
      hosts.until(() -> hosts.node(1, "a").details().leader().equals(Optional.of(NodeId.of(1))));
      hosts.stop(2); // host 1 takes itself for the leader for another election timeout

      assertThatThrownBy(hosts.host(1).changeMembers(edit)::join).hasMessageContaining("[a]");
    }
  }

  @Test
  void aWitnessAsksTheLeaderInsteadOfSkippingAGroup() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 2, 3).found("a")) {
      hosts.start(3, "a");
      Consumer<MembershipEdit> edit = to -> to.addWitness(3, hosts.address(3));
      hosts.change(1, edit);
      long epoch = hosts.node(1, "a").details().members().epoch();
      hosts.until(() -> hosts.node(3, "a").details().ballot().epoch() == epoch);
      hosts.until(() -> hosts.node(3, "a").details().members().epoch() == epoch);
      hosts.until(() -> hosts.node(3, "a").details().leader().isPresent());

      hosts.change(3, edit);

      assertThat(hosts.node(3, "a").details().members().epoch()).isEqualTo(epoch + 1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leavesNoGroupBehindThatTheNewHostWouldFoundAgain(boolean startsLate) throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1).found(startsLate ? "main a" : "main a x")) {
      Consumer<MembershipEdit> edit = to -> to.replace(1, 2, hosts.address(2));
      if (!startsLate) {
        hosts.node(1, "x").close();
      }
      CompletableFuture<Void> change = hosts.host(1).changeMembers(edit);
      hosts.until(() -> hosts.node(1, "a").details().members().isChanging());
      hosts.add(1, "x");
      hosts.plus(1, "x", 7);
      hosts.start(2, "main a");

      assertThatThrownBy(change::join).hasMessageContainingAll("[x]", "[main]");
      hosts.add(2, "x");
      // This host cannot tell what has become of a group that it has left.
      assertThatThrownBy(() -> hosts.change(1, edit))
          .hasMessageContaining("not a member of the cluster any more");
      assertThat(hosts.voters(2, "main")).containsExactly(2);
      hosts.change(2, edit);

      assertThat(hosts.plus(2, "x", 1)).isEqualTo(8);
    }
  }

  @Test
  void correctsAChangeThatOnlySomeGroupsHaveBegun() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 2).found(SIX)) {
      CompletableFuture<Void> mistaken =
          hosts.host(1).changeMembers(to -> to.replace(2, 3, hosts.address(3)));
      hosts.until(
          () ->
              hosts.host(1).groups().values().stream()
                      .filter(it -> it.details().members().isChanging())
                      .count()
                  == 4);
      hosts.start(4, SIX);

      hosts.change(1, to -> to.replace(3, 4, hosts.address(4)));

      assertThat(mistaken).isCompletedExceptionally();
      for (String group : SIX.split(" ", -1)) {
        assertThat(hosts.voters(1, group)).as(group).containsExactly(1, 4);
      }
    }
  }

  @Test
  void letsANewHostJoinAGroupThatItStartsLate() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1).found("main a late")) {
      hosts.plus(1, "late", 3);
      hosts.start(2, "main a");
      var _ = hosts.host(1).changeMembers(to -> to.add(2, hosts.address(2)));
      hosts.until(() -> hosts.voters(2, "a").equals(List.of(1, 2)));

      hosts.start(2, "late main a");
      hosts.change(1, to -> to.add(2, hosts.address(2)));

      assertThat(hosts.plus(2, "late", 1)).isEqualTo(4);
    }
  }

  @Test
  void letsANewHostJoinWhileAGroupThatItHasStartedHasYetToAddIt() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1).found("a b c")) {
      hosts.start(2, "a b");
      hosts.node(1, "a").changeMembers(to -> to.byHost().add(2, hosts.address(2))).join();
      hosts.until(() -> hosts.voters(2, "a").equals(List.of(1, 2)));

      hosts.add(2, "c");

      assertThat(hosts.node(2, "c").details().members().members()).isEmpty();
    }
  }

  @Test
  void translatesTheIdsOfAGroupInWhichAReplicaWasReplaced() throws IOException {
    String generation = "groups.a.generation=1";
    try (TestHosts hosts = new VirtualHosts(root, 3).found("main a")) {
      hosts.plus(1, "a", 7);
      hosts.lose(3, "groups/a");
      hosts.start(3, "main a", generation);
      hosts
          .node(1, "a")
          .changeMembers(to -> to.byHost().replace(3, 10_003, hosts.address(3)))
          .join();
      assertThat(hosts.plus(3, "a", 1)).isEqualTo(8);

      var _ = hosts.host(1).changeMembers(to -> to.replace(3, 4, hosts.address(4)));
      hosts.until(() -> hosts.host(1).warnings().toString().contains("[a] wait for host 4"));
      hosts.start(4, "main a", generation);
      hosts.change(1, to -> to.replace(3, 4, hosts.address(4)));

      assertThat(hosts.voters(1, "main")).containsExactly(1, 2, 4);
      assertThat(hosts.voters(1, "a")).containsExactly(1, 2, 10_004);
      hosts.start(4, "main a");
      assertThat(hosts.plus(4, "a", 1)).isEqualTo(9);
    }
  }
}
