package io.github.multipaxos.host;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator has recovered the main group on both of two listed hosts (rule F10). */
class TwoSurvivorsTest {
  private static final String NEW = "cluster=shop-2";
  private static final String RECOVER =
      "recover /host-# --group main --host # --in-place --accept-data-loss --" + NEW;

  @TempDir private Path root;
  private VirtualHosts hosts;

  @BeforeEach
  void recoverBoth() throws IOException {
    hosts = new VirtualHosts(root, 2);
    hosts.found("main").plus(1, "main", 5);
    hosts.plus(2, "main", 0);
    hosts.stop(1, 2);
    for (String id : List.of("1", "2")) {
      assertThat(Operator.paxos(hosts, 0, RECOVER.replace("#", id)))
          .containsSubsequence("one survivor only", "wrote");
    }
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  private void assertRefuse(int... ids) {
    for (int id : ids) {
      assertThatThrownBy(hosts.node(id, "main").propose(1L)::join)
          .hasMessageContaining("two histories");
    }
  }

  @Test
  void theSecondNeverServesAndTheFirstGoesOnWhenThatIsEmptied() throws IOException {
    hosts.start(1, "main", NEW);
    assertThat(hosts.plus(1, "main", 1)).isEqualTo(6);
    hosts.start(2, "main", NEW);
    assertRefuse(2);
    hosts.driver.advance(ofSeconds(40));
    assertRefuse(1, 2);
    hosts.start(1, "main", NEW);
    assertRefuse(1, 2);

    hosts.lose(2, "");
    hosts.start(2, "main", NEW, "join=true");
    hosts.change(1, to -> to.add(2, hosts.address(2)));
    hosts.driver.advance(ofSeconds(60));
    assertThat(hosts.plus(1, "main", 1)).isEqualTo(7);
    assertThat(hosts.plus(2, "main", 1)).isEqualTo(8);

    hosts.called.clear();
    hosts.driver.advance(ofSeconds(10));
    assertThat(hosts.called).as("a host that has joined is not asked").isEmpty();
  }

  @Test
  @Tag("full")
  void aSurvivorSeesOneWhoseGroupHasNotStartedYet() throws IOException {
    hosts.start(1, "", NEW);
    hosts.start(2, "main", NEW);
    hosts.driver.advance(ofSeconds(40));
    assertRefuse(2);
  }

  @Test
  @Tag("full")
  void survivorsKeepAskingAndTellThoseWhoHaveJoinedThem() throws IOException {
    hosts.site.isolated().add(NodeId.of(2));
    for (int id : List.of(1, 2, 3)) {
      hosts.start(id, "main", NEW);
    }
    hosts.change(1, to -> to.add(3, hosts.address(3)));
    hosts.start(1, "main", NEW);
    hosts.driver.advance(ofSeconds(60));
    assertThat(hosts.plus(3, "main", 1)).isEqualTo(6);

    hosts.site.isolated().clear();
    hosts.driver.advance(ofSeconds(10));
    assertRefuse(1, 2, 3);
    hosts.driver.advance(ofSeconds(60));
    assertRefuse(1, 2, 3);

    hosts.stop(2);
    hosts.driver.advance(ofSeconds(60));
    assertThat(hosts.plus(3, "main", 1)).isEqualTo(7);
  }

  @Test
  @Tag("full")
  void anUnusedSurvivorSeesALeaderThatWasNotRestoredItself() throws IOException {
    hosts.start(1, "main", NEW);
    hosts.start(3, "main", NEW);
    hosts.change(1, to -> to.replace(1, 3, hosts.address(3)));
    hosts.plus(3, "main", 1);

    hosts.start(2, "main", NEW, "members=2=" + hosts.address(2) + ",3=" + hosts.address(3));
    assertRefuse(2);
  }

  @Test
  @Tag("full")
  void aSurvivorSeesAFollowerWithALowerId() throws IOException {
    startBesideAFollowerAlone(3, 4);
  }

  @Test
  @Tag("full")
  void aSurvivorSeesAFollowerWithAHigherId() throws IOException {
    startBesideAFollowerAlone(4, 3);
  }

  /** The late survivor cannot reach the first one, which leads. */
  private void startBesideAFollowerAlone(int follower, int late) throws IOException {
    hosts = new VirtualHosts(root.resolve("four"), 4);
    hosts.found("main").plus(1, "main", 5);
    hosts.plus(late, "main", 0);
    hosts.stop(1, 2, 3, 4);
    Operator.paxos(hosts, 0, RECOVER.replace("#", "1"));
    Operator.paxos(hosts, 0, RECOVER.replace("#", "" + late));
    hosts.lose(follower, "");
    hosts.start(1, "main", NEW);
    hosts.start(follower, "main", NEW, "join=true");
    hosts.change(1, to -> to.add(follower, hosts.address(follower)));
    hosts.plus(follower, "main", 1);
    hosts.site.isolated().add(NodeId.of(1));

    hosts.start(late, "main", NEW);
    assertRefuse(late);
    hosts.driver.advance(ofSeconds(60));
    assertRefuse(late);
    hosts.start(late, "main", NEW);
    hosts.driver.advance(ofSeconds(3));
    assertRefuse(late);
  }

  @Test
  @Tag("full")
  void hostsThatListNobodyAskThoseOfTheirOtherGroupsAboutTheSameName() throws IOException {
    growToThreeAndStop("main eu", "eu");
    String line = "recover /host-# --group eu --host # --in-place --accept-data-loss --cluster ";
    Operator.paxos(hosts, 0, line.replace("#", "1") + "abandoned");
    Operator.paxos(hosts, 0, line.replace("#", "2") + "a");
    Operator.paxos(hosts, 0, line.replace("#", "3") + "a");

    hosts.start(1, "main");
    hosts.start(2, "main eu", "groups.eu.cluster=a.eu");
    hosts.driver.advance(ofSeconds(10));
    assertThat(hosts.node(2, "eu").propose(1L).join()).isOne();

    hosts.start(3, "main eu", "groups.eu.cluster=a.eu");
    assertThatThrownBy(hosts.node(3, "eu").propose(1L)::join).hasMessageContaining("two histories");
    assertThat(hosts.plus(3, "main", 1)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {NEW, "groups.main." + NEW})
  @Tag("full")
  void aSurvivorThatHadJoinedGoesOnAskingItsFormerMembers(String name) throws IOException {
    growToThreeAndStop("main", "main");
    Operator.paxos(hosts, 0, RECOVER.replace("#", "2"));
    Operator.paxos(hosts, 0, RECOVER.replace("#", "3"));
    hosts.start(2, "main", name);
    assertThat(hosts.plus(2, "main", 1)).isOne();

    for (int start = 0; start < 2; start++) {
      hosts.start(3, "main", name);
      assertRefuse(3);
      hosts.driver.advance(ofSeconds(40));
      assertRefuse(3);
    }
  }

  /** The hosts 2 and 3 join, so their settings list no members. */
  private void growToThreeAndStop(String groups, String awaited) throws IOException {
    hosts = new VirtualHosts(root.resolve("grown"), 1);
    hosts.found(groups);
    for (int id : List.of(2, 3)) {
      hosts.start(id, groups);
      hosts.change(1, to -> to.add(id, hosts.address(id)));
      hosts.plus(id, awaited, 0);
    }
    hosts.driver.advance(ofSeconds(5));
    hosts.stop(1, 2, 3);
  }
}
