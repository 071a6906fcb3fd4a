package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts with a list of members ask each other before they found a group, and for their ids. */
class ListedHostsTest {

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(strings = {"main a", "a main"})
  void stopsOnlyAGroupThatIsAddedAgainWhileAWitnessStillHasIt(String order) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 2, 3)) {
      hosts.found("main a").plus(1, "main", 7);
      hosts.start(3, "main a");
      hosts.change(1, to -> to.addWitness(3, hosts.address(3)));
      for (int id = 1; id <= 2; id++) {
        hosts.lose(id, "groups/a");
        hosts.lose(id, "host/a.group");
      }

      for (int start = 0; start < 2; start++) {
        hosts.start(1, order);
        hosts.start(2, order);
        hosts.until(() -> hosts.host(1).warnings().toString().contains("also on witnesses"));
        hosts.driver.advance(Duration.ofSeconds(5));

        assertThat(hosts.node(1, "a").details().failure()).isPresent();
        assertThat(hosts.plus(1, "main", 0)).isEqualTo(7);
      }
    }
  }

  @Test
  void createsNothingUntilAllHostsHaveStartedTheGroupAndSaysWhy() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.found("main").stop(3);
      hosts.add(1, "late");
      hosts.driver.advance(Duration.ofSeconds(3));

      for (int second = 0; second < 20; second++) { // the log reports only a warning that stays
        assertThat(hosts.host(1).warnings())
            .containsExactly(
                "waits to found the group 'late': the hosts [3] do not answer (host 3 at"
                    + " host-3:7001: not reachable)");
        hosts.driver.advance(Duration.ofSeconds(1));
      }
      hosts.start(3, "main late");
      hosts.until(() -> hosts.host(1).warnings().toString().contains("[2] have not started it"));
      assertThat(hosts.data(1).resolve("groups/late")).doesNotExist();

      hosts.add(2, "late");
      assertThat(hosts.plus(1, "late", 7)).isEqualTo(7);
    }
  }

  @Test
  void foundsWithTheRecordedMembersWhileNoEarlierGroupRuns() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.found("old").start(2, "old");
      hosts.change(1, to -> to.add(2, hosts.address(2)));
      hosts.driver.advance(Duration.ofSeconds(2));
      assertThat(hosts.data(2).resolve("host/founders"))
          .hasContent("format=1\nreplica=2\nmembers=1=host-1:7001,2=host-2:7001\norigin=ADDED");

      hosts.start(1, "new");
      hosts.start(2, "new");

      assertThat(hosts.plus(1, "new", 7)).isEqualTo(7);
      assertThat(hosts.voters(1, "new")).containsExactly(1, 2);
    }
  }

  /** Earlier releases have recorded no members. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void takesNoListForTheMembersOfAHostWithData(boolean isDamaged) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.found("old").start(2, "old");
      hosts.change(1, to -> to.add(2, hosts.address(2)));
      hosts.lose(1, "host/founders");
      if (isDamaged) {
        Files.writeString(hosts.data(1).resolve("host/founders"), "format=1\nmembers=");
      }

      hosts.start(1, "new");
      hosts.until(() -> hosts.host(1).warnings().toString().contains("one of its earlier groups"));
      hosts.add(1, "old");
      hosts.add(2, "new");

      assertThat(hosts.plus(1, "new", 7)).isEqualTo(7);
      assertThat(hosts.voters(1, "new")).containsExactly(1, 2);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"main local", "local"})
  void takesNoFoundersFromAGroupWithMembersOfItsOwn(String groups) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 2)) {
      for (int id = 1; id <= 2; id++) {
        hosts.start(id, groups, "groups.local.members=" + id + "=" + hosts.address(id));
        hosts.driver.advance(Duration.ofSeconds(10));
        hosts.add(id, "orders");
      }

      assertThat(hosts.plus(1, "orders", 7)).isEqualTo(7);
      assertThat(hosts.voters(1, "orders")).containsExactly(1, 2);
    }
  }

  @Test
  void waitsForNothingInAGroupThatHasFailedWhileItJoined() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.found("main a").lose(3, "groups/a");
      PaxosHost host = hosts.start(3, "main a", "groups.a.lost=3");
      hosts.until(() -> host.warnings().toString().contains("catches up"));

      hosts.platformAt(hosts.address(3)).failLast(Stop.other("a bad command"));
      hosts.until(() -> hosts.node(3, "a").details().failure().isPresent());

      assertThat(HostHandle.of(host).obstacleOf("a")).isEmpty();
    }
  }

  @Test
  void addsAMainGroupAtTheFirstStartThatRecordsTheMembers() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 2)) {
      hosts.found("old");
      for (int id = 1; id <= 2; id++) {
        hosts.lose(id, "host/founders");
        hosts.start(id, "main old");
      }

      assertThat(hosts.plus(1, "main", 7)).isEqualTo(7);
    }
  }

  @Test
  void foundsWithAHostWhoseSettingsNameTheMembers() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 2)) {
      hosts.start(1, "a", "groups.a.members=1=host-1:7001,2=host-2:7001");
      assertThat(hosts.data(1).resolve("groups/a/identity")).exists();

      hosts.start(2, "a");

      assertThat(hosts.plus(2, "a", 7)).isEqualTo(7);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "main a"})
  void changesTheMembersOfGroupsThatAreNotFoundedYet(String groups) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 2)) {
      hosts.start(1, groups);
      var change = hosts.host(1).changeMembers(to -> to.add(3, hosts.address(3)));
      hosts.start(2, groups);
      hosts.start(3, groups);

      hosts.join(change);

      for (String group : groups.split(" ", -1)) {
        assertThat(hosts.plus(3, group, 7)).isEqualTo(7);
        assertThat(hosts.voters(1, group)).containsExactly(1, 2, 3);
      }
    }
  }

  @Test
  void foundsWithAHostThatHadMissedAChange() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 3).found("main")) {
      hosts.stop(3);
      hosts.start(4, "main");
      hosts.change(1, to -> to.add(4, hosts.address(4)));
      hosts.plus(4, "main", 0);
      for (int id : List.of(1, 2, 4)) {
        hosts.add(id, "late");
      }

      hosts.start(3, "main late");

      assertThat(hosts.plus(3, "late", 7)).isEqualTo(7);
      assertThat(hosts.voters(3, "late")).containsExactly(1, 2, 3, 4);
    }
  }

  @Test
  void foundsWithoutAHostThatWasLostDuringTheRollout() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 3).found("main")) {
      hosts.add(1, "late");
      var write = hosts.add(2, "late").propose(7L);
      hosts.stop(3);
      hosts.start(4, "main late");

      hosts.change(1, to -> to.replace(3, 4, hosts.address(4)));

      hosts.until(write::isDone);
      assertThat(hosts.plus(4, "late", 0)).isEqualTo(7);
      assertThat(hosts.voters(1, "late")).containsExactly(1, 2, 4);
    }
  }

  @Test
  void neverFoundsAGroupThatEarlierHostsHaveKept() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.found("main a").plus(1, "a", 7);
      for (int next = 2; next <= 3; next++) {
        int id = next;
        hosts.start(id, "main");
        hosts
            .node(id - 1, "main")
            .changeMembers(to -> to.replace(id - 1, id, hosts.address(id)))
            .join();
        hosts.plus(id, "main", 0);
        hosts.stop(id - 1);
      }
      assertThat(hosts.host(3).unstartedGroups()).containsExactly("a");

      hosts.start(3, "main a");
      hosts.driver.advance(Duration.ofMinutes(1));
      assertThat(hosts.node(3, "a").whenReady()).isNotDone();

      hosts.start(1, "a");
      hosts.node(1, "a").whenReady().join();
      hosts.node(1, "a").changeMembers(to -> to.replace(1, 3, hosts.address(3))).join();
      assertThat(hosts.plus(3, "a", 0)).isEqualTo(7);
    }
  }

  private static void replaceLostDirectory(TestHosts hosts) throws IOException {
    hosts.found("main a").plus(1, "a", 7);
    hosts.lose(3, "groups/a");
    hosts.start(3, "main a", "groups.a.lost=3");
    assertThat(hosts.plus(3, "a", 0)).isEqualTo(7);
    hosts.until(() -> hosts.voters(1, "a").equals(List.of(1, 2, 10_003)));
  }

  @Test
  void isNotReadyWithTheReplacementOfALostReplicaUntilThatVotes() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.found("main a").plus(1, "a", 7);
      hosts.lose(3, "groups/a");
      PaxosHost host = hosts.start(3, "main a", "groups.a.lost=3");
      PaxosNode<Long, Long> node = hosts.node(3, "a");
      var ready = host.whenReady();

      hosts.until(() -> ready.isDone() || node.details().health().isReady());

      assertThat(hosts.voters(1, "a")).containsExactly(1, 2, 10_003);
      hosts.stop(2);
      assertThat(hosts.plus(3, "a", 0)).isEqualTo(7);
    }
  }

  @Test
  void replacesOnlyTheLostReplicaThatTheSettingNames() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 3)) {
      replaceLostDirectory(hosts);
      hosts.lose(3, "groups/a");

      assertThatThrownBy(() -> hosts.start(3, "main a", "groups.a.lost=3"))
          .hasMessageContainingAll("volume is mounted", "groups.a.lost=10003");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void tellsANewHostItsIds(boolean listsMembers) throws IOException {
    try (VirtualHosts hosts =
        new VirtualHosts(root, 3) {
          @Override
          Settings settings(int id, String... more) {
            return id < 4 || !listsMembers
                ? super.settings(id, more)
                : Settings.of(
                        Map.of(
                            "join",
                            true,
                            "members",
                            "1=host-1:7001,2=host-2:7001,3=host-3:7001,4=host-4:7001"))
                    .or(super.settings(id, more));
          }
        }) {
      replaceLostDirectory(hosts);
      hosts.start(4, "main a");
      hosts.driver.advance(Duration.ofSeconds(20));

      var change = hosts.host(1).changeMembers(to -> to.replace(2, 4, hosts.address(4)));
      if (listsMembers) { // it has called them, and its state machine has applied their log
        hosts.until(() -> hosts.host(4).warnings().toString().contains("restart this host"));
        // This start ends after it has retired the log, and before it has created the next.
        Path stray = Files.createFile(hosts.data(4).resolve("groups/a/stray"));
        assertThatThrownBy(() -> hosts.start(4, "main a")).hasMessageContaining("stray");
        Files.delete(stray);
        hosts.start(4, "main a");
        assertThat(hosts.data(4).resolve("host/a.anew")).doesNotExist();
      }
      change.join();

      assertThat(hosts.voters(1, "main")).containsExactly(1, 3, 4);
      assertThat(hosts.voters(1, "a")).containsExactly(1, 10_003, 10_004);
      assertThat(hosts.plus(4, "a", 0)).isEqualTo(7);
    }
  }

  @Test
  void givesAStoreOnDiskItsIdWithoutARestart() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      replaceLostDirectory(hosts);
      hosts.start(4, "main");
      var builder = PaxosNode.builder(new Total(hosts.release), Codec.longs());
      hosts.host(4).group("a").accept(builder.diskState(new NoFiles()));
      builder.start();

      var change = hosts.host(1).changeMembers(to -> to.add(4, hosts.address(4)));
      change.join();

      assertThat(hosts.voters(1, "a")).containsExactly(1, 2, 10_003, 10_004);
      assertThat(hosts.data(4).resolve("groups/a/.retired")).doesNotExist();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "file/below", ""})
  void throwsAtTheStartOfANewGroupWhoseDirectoryIsUnusable(String name) throws IOException {
    Path disk = Files.createDirectory(root.resolve("disk"));
    Files.createFile(disk.resolve("file"));
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.start(1, "main b", "groups.a.data=" + disk.resolve(name));

      assertThatThrownBy(() -> hosts.add(1, "a"))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(disk.toString());
      assertThat(hosts.data(1).resolve("groups/b")).doesNotExist();
    }
  }

  private static final class NoFiles implements DiskState {
    @Override
    public void linkInto(Path directory) {}

    @Override
    public void restoreFrom(Path directory) {}
  }
}
