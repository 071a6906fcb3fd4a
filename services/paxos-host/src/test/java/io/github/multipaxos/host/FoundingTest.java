package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.host.disk.GroupNote;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Stop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoundingTest {

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(strings = {"main", "old"})
  void addsAGroupHostByHostAfterTheMembersHaveChanged(String old) throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 3).found(old)) {
      hosts.stop(3);
      hosts.start(4, old);
      hosts.change(1, to -> to.replace(3, 4, hosts.address(4)));
      hosts.until(
          () ->
              List.of(2, 4).stream()
                  .allMatch(it -> hosts.voters(it, old).equals(List.of(1, 2, 4))));

      hosts.start(1, "new " + old, "existing=true"); // reads the members from the disk
      hosts.start(1, old + " new", "existing=true"); // with a log that is still empty
      hosts.start(2, old + " new"); // with the options of its first start
      hosts.add(4, "new"); // which has joined, and still runs

      assertThat(hosts.plus(4, "new", 5)).isEqualTo(5);
      assertThat(hosts.voters(1, "new")).containsExactly(1, 2, 4);
      assertThat(hosts.node(1, "new").warnings()).isEmpty();
      hosts.start(4, "new " + old);
      assertThat(hosts.plus(4, "new", 1)).isEqualTo(6);
    }
  }

  @Test
  void leavesNoFileForALaterStartOnceAnotherHostHasShownItsData() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.found("a");
      hosts.lose(1, "");
      hosts.lose(2, "");
      hosts.permit(1);
      hosts.start(1, "a");
      hosts.driver.advance(Duration.ofSeconds(20));

      hosts.lose(3, "");
      for (int id = 1; id <= 3; id++) {
        hosts.start(id, "a");
      }
      hosts.driver.advance(Duration.ofSeconds(20));

      assertThat(hosts.node(1, "a").details().chosenSlot()).isZero();
      assertThat(hosts.foundingFile(1)).doesNotExist();
    }
  }

  @Test
  void givesANewGroupTheWitnessAndTheSettingsOfTheOthers() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1, 2).found("main")) {
      hosts.start(2, "main");
      hosts.start(3, "main");
      hosts.change(1, to -> to.addWitness(2, hosts.address(2)).add(3, hosts.address(3)));
      hosts.change(1, to -> to.votes(3, 2).priority(1, 5));

      for (int id = 1; id <= 3; id++) {
        int host = id;
        hosts.until(() -> hosts.node(host, "main").details().members().quorums().votes() == 4);
        hosts.add(id, "new");
      }

      hosts.until(() -> hosts.voters(2, "new").equals(List.of(1, 3, 10_002)));
      ClusterConfiguration members = hosts.node(2, "new").details().members();
      assertThat(members.membership().settings(NodeId.of(10_002)).isWitness()).isTrue();
      assertThat(members.membership().settings(NodeId.of(3)).weight()).isEqualTo(2);
      assertThat(members.membership().settings(NodeId.of(1)).priority()).isEqualTo(5);
    }
  }

  @Test
  void finishesAddingGroupsAfterACrashBeforeTheirNotes() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 2).found("old")) {
      hosts.change(1, to -> to.priority(1, 5));
      hosts.until(
          () ->
              hosts
                  .node(2, "old")
                  .details()
                  .members()
                  .equals(hosts.node(1, "old").details().members()));
      for (int id : List.of(1, 2)) {
        hosts.add(id, "a");
        hosts.add(id, "b");
      }
      hosts.until(() -> Files.exists(hosts.data(1).resolve("host/b.group")));
      hosts.stop(1);
      Map<Path, String> notes = new HashMap<>();
      for (String name : List.of("a.group", "b.group")) {
        Path file = hosts.data(1).resolve("host").resolve(name);
        notes.put(file, Files.readString(file));
        Files.delete(file);
      }

      hosts.start(1, "a old b", "existing=true");

      notes.forEach(
          (file, text) -> assertThat(file).hasContent(text).content().contains("PARTIAL"));
      assertThat(hosts.plus(1, "a", 5)).isEqualTo(5);
    }
  }

  @Test
  void readsANoteWithSpacesAtTheEndsOfItsLinesAndInLowerCase() throws IOException {
    assertThat(GroupNote.parse("format=1 \nreplica=1 \nmembers=1=a:1 \norigin=added ").text())
        .isEqualTo("format=1\nreplica=1\nmembers=1=a:1\norigin=ADDED\n");
  }

  @Test
  void refusesAGroupWhoseDirectoryIsLostEvenOnEveryHost() throws IOException {
    String disk = "groups.far.data=" + root.resolve("disk");
    try (TestHosts hosts = new VirtualHosts(root, 1).found("main near far", disk)) {
      assertThat(Files.readString(hosts.data(1).resolve("host/near.group")))
          .isEqualTo("format=1\nreplica=1\nmembers=1=" + hosts.address(1) + "\norigin=FIRST\n");
      hosts.lose(1, "groups");
      hosts.lose(1, "../disk");

      hosts.start(1, "main", disk, "groups.near.existing=false");

      for (String group : List.of("near", "far")) {
        assertThatIOException()
            .isThrownBy(() -> hosts.add(1, group))
            .withMessageContainingAll("volume is mounted", "groups." + group + ".lost=");
      }
      assertThat(hosts.data(1).resolve("groups")).doesNotExist();
      assertThat(hosts.host(1).unstartedGroups()).containsExactly("far", "near");
      Files.delete(hosts.data(1).resolve("host/near.group"));
      assertThat(hosts.host(1).unstartedGroups()).containsExactly("far");
      hosts.add(1, "near");
      assertThat(hosts.plus(1, "near", 2)).isEqualTo(2);
      assertThatIOException()
          .isThrownBy(() -> hosts.start(1, "near", "groups.near.data=" + root.resolve("other")))
          .withMessageContaining("move it there");
    }
  }

  @Test
  void refusesAnEmptyVolumeAndWhatAFirstStartLeftOnItIfToldToUseAnExistingOne() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 2)) {
      assertThatIOException()
          .isThrownBy(() -> hosts.start(2, "", "existing=true"))
          .withMessageContaining("volume is mounted");
      assertThat(hosts.data(2)).doesNotExist();

      hosts.start(1, "a b");
      hosts.start(2, "a b");
      hosts.until(() -> Files.exists(hosts.data(1).resolve("host/b.group")));
      hosts.start(1, "", "bootstrap=false");

      assertThatIOException().isThrownBy(() -> hosts.add(1, "b")).withMessageContaining("is empty");
      assertThatIOException()
          .isThrownBy(() -> hosts.add(1, "c"))
          .withMessageContaining("none of its groups has ever had a leader");
    }
  }

  @Test
  void foundsNothingOnAMajorityOfLostVolumes() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 3).found("main a")) {
      hosts.lose(1, "");
      hosts.lose(2, "");

      hosts.start(1, "main a");
      hosts.start(2, "main a");

      hosts.until(() -> hosts.node(1, "main").details().failure().isPresent());
      assertThat(hosts.node(1, "main").details().awaited()).contains(NodeId.of(3));
      assertThat(hosts.node(1, "main").details().chosenSlot()).isZero();
      hosts.until(() -> hosts.host(1).warnings().toString().contains("[3] have run it before"));
      assertThat(hosts.data(1).resolve("groups/a")).doesNotExist();
    }
  }

  /** Rule G1. The peer has only one of the groups, as if its other calls were late. */
  @Test
  void stopsAllGroupsWhenAPeerShowsThatOneHasLostItsDirectory() throws Exception {
    try (TestHosts hosts = new VirtualHosts(root, 1).found("a b")) {
      hosts.start(2, "a b");
      hosts.change(1, to -> to.add(2, hosts.address(2)));
      hosts.lose(1, "");
      hosts.node(2, "a").close();

      PaxosHost lost = hosts.start(1, "a b");
      lost.groups().get("a").awaitStop();
      lost.close(); // before the next round of its watchdog

      assertThat(lost.awaitStop()).get().asString().contains("knows another data directory");
      assertThat(lost.groups().get("a").details().failure()).isPresent();
      assertThatIOException()
          .isThrownBy(() -> hosts.start(1, ""))
          .withMessageContaining("stopped after an earlier start");
    }
  }

  @Test
  void refusesTheDirectoryOfARunningHostAndOfAnotherOne() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 2).found("a")) {
      String taken = "data=" + hosts.data(1);

      assertThatIOException()
          .isThrownBy(() -> hosts.start(2, "", taken))
          .withMessageContaining("already open");
      hosts.stop(1);
      assertThatIOException()
          .isThrownBy(() -> hosts.start(2, "", taken))
          .withMessageContaining("belongs to host 1, not to host 2");
      for (String group : List.of("a", "new")) {
        assertThatIOException()
            .isThrownBy(() -> hosts.start(1, group, "cluster=other"))
            .withMessageContaining("of cluster shop.a, not to host 1 of cluster other.a");
      }
    }
  }

  /** Rule G1. */
  @Test
  void notesARefusalByItsKindAndNotByItsWords() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.start(1, "a");
      hosts.platformAt(hosts.address(1)).fail(Stop.other("it must not found a second cluster"));
      hosts.stop(1);

      hosts.start(1, "a");
      hosts.platformAt(hosts.address(1)).fail(new Stop(Stop.Kind.SECOND_CLUSTER, "any words"));
      hosts.stop(1);

      assertThatIOException()
          .isThrownBy(() -> hosts.start(1, "a"))
          .withMessageContaining("stopped after an earlier start: any words");
    }
  }

  /** Rule G1. */
  @Test
  void explainsTheRefusalOfASingleGroupWhateverItsWordsAre() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      PaxosHost host = hosts.start(1, "main a");

      hosts.platformAt(hosts.address(1)).failLast(new Stop(Stop.Kind.SECOND_CLUSTER, "any words"));

      hosts.until(() -> !host.warnings().isEmpty());
      assertThat(host.warnings()).singleElement().asString().contains("an earlier group");
    }
  }
}
