package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host founds no group from what is left after a loss. */
class LostVolumeTest {

  @TempDir private Path root;

  private static void assertWaitsForTheFile(VirtualHosts hosts, int id, String group) {
    assertThat(hosts.node(id, group).details().chosenSlot()).isZero();
    assertThat(hosts.node(id, group).details().health().reasons())
        .anyMatch(it -> it.contains("create the empty file " + hosts.foundingFile(id)));
  }

  @ParameterizedTest
  @CsvSource({"1, main a", "1, a b", "3, main a", "3, a b"})
  void foundsAllGroupsWithOneFileAndNoneWithoutIt(int size, String groups) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, size)) {
      hosts.found(groups);
      assertThat(hosts.foundingFile(1)).doesNotExist();
      for (int id = 1; id <= size; id++) {
        hosts.lose(id, "");
      }

      for (int id = 1; id <= size; id++) {
        hosts.start(id, groups);
      }
      hosts.driver.advance(Duration.ofSeconds(20));

      for (String group : groups.split(" ", -1)) {
        assertWaitsForTheFile(hosts, size, group);
      }
      hosts.permit(size);
      for (String group : groups.split(" ", -1)) {
        assertThat(hosts.plus(1, group, 7)).isEqualTo(7);
      }
      assertThat(hosts.foundingFile(size)).doesNotExist();
    }
  }

  @Test
  void addsAGroupWithoutTheFileAlsoBeforeItsOtherGroupsStart() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1).found("a")) {
      hosts.until(() -> Files.exists(hosts.data(1).resolve("host/founders")));
      hosts.start(1, "b");

      assertThat(hosts.plus(1, "b", 7)).isEqualTo(7);
    }
  }

  @Test
  void foundsNothingBecauseOfALogOnAnotherDisk() throws IOException {
    String disk = "groups.a.data=" + root.resolve("disk");
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.found("main a", disk).lose(1, "");

      for (int start = 0; start < 2; start++) { // The first start leaves notes.
        hosts.start(1, "a main", disk);
        hosts.driver.advance(Duration.ofSeconds(20));
        assertWaitsForTheFile(hosts, 1, "main");
      }
    }
  }

  @Test
  void foundsNothingBecauseOfAGroupThatNeedsNoFile() throws IOException {
    String local = "groups.a.members=1=localhost:7001";
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.found("main a", local).lose(1, "");

      for (int start = 0; start < 2; start++) { // The first start founds the local group.
        hosts.start(1, "a main", local);
        hosts.driver.advance(Duration.ofSeconds(20));
        assertWaitsForTheFile(hosts, 1, "main");
      }
    }
  }

  @Test
  void asksForTheFileForANewGroupIfAllOthersAreOnOtherDisks() throws IOException {
    String disk = "groups.main.data=" + root.resolve("disk");
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.found("main", disk).start(1, "main a", disk);
      hosts.driver.advance(Duration.ofSeconds(20));
      assertThat(hosts.node(1, "a").details().health().reasons())
          .anyMatch(it -> it.contains("for a new cluster or group, create the empty file"));

      hosts.permit(1);

      assertThat(hosts.plus(1, "a", 7)).isEqualTo(7);
    }
  }

  @Test
  void asksForNoFileOnceItsOldClusterHasStoppedIt() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.found("main").start(2, "main");
      hosts.change(1, to -> to.add(2, hosts.address(2)));
      hosts.lose(1, "");

      PaxosHost lost = hosts.start(1, "main");
      hosts.until(() -> lost.failure().isPresent());

      assertThat(hosts.node(1, "main").details().health().reasons())
          .singleElement()
          .asString()
          .contains("must not found a second cluster");
    }
  }

  @Test
  void takesNoLogOnAnotherDiskForItsVolume() throws IOException {
    String disk = "groups.main.data=" + root.resolve("disk");
    try (TestHosts hosts = new VirtualHosts(root, 1)) {
      hosts.start(1, "main a", disk);

      for (String lost : List.of("host", "")) { // first as if only "groups" were mounted
        hosts.lose(1, lost);
        assertThatIOException()
            .isThrownBy(() -> hosts.start(1, "", disk, "existing=true"))
            .withMessageContaining("volume is mounted");
      }
    }
  }

  @Test
  void stopsASecondClusterWhenAFounderOfAnAddedGroupCalls() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.found("old").start(2, "old");
      hosts.change(1, to -> to.add(2, hosts.address(2)));
      hosts.until(() -> hosts.voters(2, "old").equals(List.of(1, 2)));
      hosts.add(1, "new");
      hosts.add(2, "new");
      hosts.plus(2, "new", 7);
      hosts.stop(2);
      hosts.lose(1, "");
      hosts.permit(1);
      PaxosHost lost = hosts.start(1, "new");
      hosts.plus(1, "new", 100);

      hosts.start(2, "new");

      hosts.until(() -> lost.failure().orElse("").contains("must not found a second cluster"));
    }
  }

  @Test
  void addsAGroupWithTheRecordedMembersIfTheGroupThatKnowsThemHasStopped() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1).found("main")) {
      hosts.start(2, "main");
      hosts.change(1, to -> to.add(2, hosts.address(2)));
      var _ = hosts.node(1, "main").propose(Total.THROW);
      hosts.until(() -> hosts.node(1, "main").details().failure().isPresent());

      hosts.add(1, "new");
      hosts.add(2, "new");

      assertThat(hosts.plus(1, "new", 1)).isOne();
      assertThat(hosts.voters(1, "new")).containsExactly(1, 2);
    }
  }
}
