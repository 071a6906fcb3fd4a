package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.host.disk.HostDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts start with what {@code paxos restore} and {@code recover} write, and grow as they say. */
@Tag("full")
class RestoredHostTest {

  private static final String GROUPS = "main orders";

  @TempDir private Path root;
  private TestHosts hosts;

  @AfterEach
  void close() {
    hosts.close();
  }

  private void found() throws IOException {
    hosts = new VirtualHosts(root, 2);
    hosts.found(GROUPS);
    hosts.plus(1, "main", 5);
    hosts.plus(1, "orders", 7);
  }

  /** Runs a command, in which a word that begins with a slash is a path in the test's directory. */
  private String paxos(String line) {
    return paxos(0, line);
  }

  private String paxos(int exitCode, String line) {
    return Operator.paxos(hosts, exitCode, line);
  }

  private void backUp() throws IOException {
    backUp("backups");
  }

  private void backUp(String directory) throws IOException {
    Path backups = Files.createDirectory(root.resolve(directory));
    hosts
        .host(1)
        .groups()
        .forEach((name, it) -> it.backup(backups.resolve(name + ".backup")).join());
  }

  /** In this and the next tests, the second round must keep what was written after the first. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "restore /backups-# --to /host-1",
        "recover /old-# --to /host-1 --accept-data-loss",
        "recover /host-1 --in-place --accept-data-loss"
      })
  void continuesWithAllGroupsAndTakesANewHost(String command) throws IOException {
    found();
    for (int round = 1; round <= 2; round++) {
      String name = "shop-" + (round + 1);
      int added = round + 2;
      backUp("backups-" + round);
      hosts.stop(1, added - 1);
      if (command.contains("--to")) {
        Files.move(hosts.data(1), root.resolve("old-" + round));
      }

      String advice = paxos(command.replace("#", "" + round) + " --all --host 1 --cluster " + name);
      hosts.start(1, GROUPS, "cluster=" + name, "members=1=" + hosts.address(1), "existing=true");
      hosts.start(added, GROUPS, "cluster=" + name);
      hosts.host(1).whenReady().join();
      hosts.host(1).changeMembers(to -> to.add(added, hosts.address(added))).join();

      assertThat(advice).contains("--join-as").doesNotContain("generation");
      assertThat(hosts.plus(added, "main", 1)).isEqualTo(5 + round);
      assertThat(hosts.plus(added, "orders", 1)).isEqualTo(7 + round);
      assertThat(hosts.voters(1, "orders"))
          .containsExactly(round * 10_000 + 1, round * 10_000 + added);
      letHostOneLearn();
    }
  }

  /**
   * Other systems need the restore on every machine. Here, each would serve a history of its own.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "restore /backups --to /host-2",
        "recover /old --to /host-2 --accept-data-loss",
        "recover /host-2 --in-place --accept-data-loss"
      })
  void refusesToStartUntilItsSettingsMakeItTheOnlyMember(String command) throws IOException {
    found();
    hosts.plus(2, "main", 0);
    hosts.plus(2, "orders", 0);
    backUp();
    hosts.stop(1, 2);
    if (command.contains("--to")) {
      Files.move(hosts.data(2), root.resolve("old"));
    }
    paxos(command + " --all --host 2 --cluster shop-2");
    String alone = "members=2=" + hosts.address(2);

    assertThatThrownBy(() -> hosts.start(2, GROUPS, "cluster=shop-2"))
        .hasMessageContainingAll("list other members", "only one host", alone);
    assertThatThrownBy(() -> hosts.start(2, GROUPS, "cluster=shop-2", "join=true"))
        .hasMessageContainingAll("joins a cluster", "only one host", alone);

    hosts.start(2, GROUPS, "cluster=shop-2", alone, "existing=true").whenReady().join();
    assertThat(hosts.plus(2, "orders", 1)).isEqualTo(8);

    // A host that has run must restart with any settings that earlier releases have accepted.
    hosts.start(2, GROUPS, "cluster=shop-2").whenReady().join();
    assertThat(hosts.plus(2, "main", 1)).isEqualTo(6);
  }

  /** The history that a new host fetches begins with the old members and their addresses. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "restore /backups --to /host-5",
        "recover /host-1 --to /host-5 --accept-data-loss"
      })
  void callsNoAddressOfTheOldCluster(String command) throws IOException {
    found();
    VirtualHosts site = (VirtualHosts) hosts;
    hosts.start(3, GROUPS);
    hosts.change(1, to -> to.add(3, hosts.address(3)));
    hosts.host(1).groups().values().forEach(it -> it.snapshot().join());
    hosts.change(1, to -> to.priority(1, 1));
    letHostOneLearn();
    backUp();
    hosts.stop(1, 2, 3);
    paxos(command + " --all --host 5 --cluster staging");
    site.called.clear();
    Set<String> shown = new HashSet<>();

    for (int start = 1; start <= 2; start++) {
      hosts.start(5, GROUPS, "cluster=staging", "members=5=" + hosts.address(5), "existing=true");
      hosts.start(6, GROUPS, "cluster=staging");
      hosts.host(6).groups().values().forEach(it -> it.addListener(event -> note(event, shown)));
      if (start == 1) {
        hosts.join(hosts.host(5).whenReady());
        hosts.change(5, to -> to.add(6, hosts.address(6)));
      }
      assertThat(hosts.plus(6, "main", 0)).isEqualTo(5);
      assertThat(hosts.plus(6, "orders", 0)).isEqualTo(7);
    }

    assertThat(site.called).containsOnly(hosts.address(5), hosts.address(6));
    assertThat(shown).containsOnly("", hosts.address(5), hosts.address(6));
  }

  private static void note(NodeEvent event, Set<String> addresses) {
    if (event instanceof NodeEvent.MembersChanged changed) {
      changed.members().members().values().forEach(it -> addresses.add(it.address()));
    }
  }

  /** A recovery keeps only what the survivor knows to be chosen. */
  private void letHostOneLearn() {
    hosts.plus(1, "main", 0);
    hosts.plus(1, "orders", 0);
  }

  /** Replaces one group of host 1 by a backup or by a recovery in place. */
  private String replaceGroup(String command, String group, String name) throws IOException {
    String rest = " --group " + group + " --host 1 --cluster " + name;
    if (command.equals("recover")) {
      return paxos("recover /host-1 --in-place --accept-data-loss" + rest);
    }
    removeFiles(1, group);
    return paxos("restore /before-%s/%s.backup --to /host-1".formatted(name, group) + rest);
  }

  @ParameterizedTest
  @CsvSource({"restore, orders", "restore, main", "recover, orders", "recover, main"})
  void continuesWithOneGroupBesideTheOthers(String command, String group) throws IOException {
    found();
    String other = group.equals("main") ? "orders" : "main";
    for (String cluster : List.of("shop-2", "shop-3")) {
      long saved = hosts.plus(1, group, 1);
      backUp("before-" + cluster);
      long latest = hosts.plus(1, group, 100);
      long kept = hosts.plus(1, other, 100);
      hosts.stop(1, 2);
      removeFiles(2, group);

      String advice = replaceGroup(command, group, cluster);
      String name =
          "groups." + group + ".cluster=" + cluster + (group.equals("main") ? "" : ".orders");
      String join = "groups." + group + ".join=true";
      String note = "host/" + group + ".group";
      hosts.lose(2, note);
      hosts.start(1, GROUPS, name, "existing=true");
      hosts.start(2, GROUPS, name, join, "existing=true");
      hosts.node(1, group).whenReady().join();
      hosts.host(1).changeMembers(to -> to.add(2, hosts.address(2))).join();

      assertThat(advice).contains(name, join, note).doesNotContain("generation");
      assertThat(hosts.plus(2, group, 0)).isEqualTo(command.equals("restore") ? saved : latest);
      assertThat(hosts.plus(2, other, 0)).isEqualTo(kept);
    }
  }

  @ParameterizedTest
  @CsvSource({"restore, orders", "restore, main", "recover, orders", "recover, main"})
  void continuesWithOneGroupBesideTheOthersInAFleet(String command, String group)
      throws IOException {
    VirtualFleet fleet = newFleet().startAll().complete();
    String other = group.equals("main") ? "orders" : "main";
    for (int round = 1; round <= 2; round++) {
      String cluster = "shop-" + (round + 1);
      fleet.plus(1, group, 7);
      backUp("before-" + cluster);
      fleet.plus(1, other, 100);
      fleet.stop(1, 2, 3);
      removeFiles(2, group);
      removeFiles(3, group);

      replaceGroup(command, group, cluster);
      fleet =
          restart(
              "groups." + group + ".cluster=" + cluster + (group.equals("main") ? "" : ".orders"));

      assertThat(fleet.plus(3, group, 0)).isEqualTo(7L * round);
      assertThat(fleet.plus(3, other, 0)).isEqualTo(100L * round);
    }
  }

  /** The hosts of a fleet have the same settings, so only their meeting shows the mistake. */
  @Test
  void refusesClientsIfEveryHostOfAFleetWasRestored() throws IOException {
    newFleet().startAll().complete();
    backUp();
    hosts.stop(1, 2, 3);
    for (int id = 1; id <= 3; id++) {
      Files.move(hosts.data(id), root.resolve("old-" + id));
      paxos("restore /backups --all --to /host-%d --host %d --cluster shop-2".formatted(id, id));
    }
    hosts.close();
    VirtualFleet fleet = newFleet();
    fleet.settings.add("cluster=shop-2");

    fleet.startAll().driver.advance(Duration.ofSeconds(15));

    for (int id : fleet.pods()) {
      assertThat(fleet.isReady(id)).isFalse();
      assertThatThrownBy(fleet.node(id, "main").propose(1L)::join)
          .hasMessageContaining("two histories");
    }
  }

  @Test
  void recoversAFleetInPlaceThreeTimes() throws IOException {
    VirtualFleet fleet = newFleet().startAll().complete();
    for (int round = 1; round <= 3; round++) {
      fleet.plus(1, "main", 5);
      fleet.plus(1, "orders", 7);
      fleet.stop(1, 2, 3);
      Files.move(fleet.data(2), root.resolve("lost-2-" + round));
      Files.move(fleet.data(3), root.resolve("lost-3-" + round));

      paxos("recover /host-1 --in-place --all --host 1 --accept-data-loss --cluster shop-" + round);
      fleet = restart("cluster=shop-" + round);

      assertThat(fleet.plus(3, "main", 0)).isEqualTo(5L * round);
      assertThat(fleet.plus(3, "orders", 0)).isEqualTo(7L * round);
    }
  }

  @Test
  void recoversAGroupOnAnotherDiskInPlaceThroughALink() throws IOException {
    String far = "groups.orders.data=" + root.resolve("far");
    found();
    hosts.stop(1, 2);
    Files.move(hosts.data(1).resolve("groups/orders"), root.resolve("far"));
    Files.createSymbolicLink(hosts.data(1).resolve("groups/orders"), root.resolve("far"));

    paxos("recover /host-1 --in-place --all --host 1 --accept-data-loss --cluster shop-2");
    hosts.start(1, GROUPS, far, "cluster=shop-2", "members=1=" + hosts.address(1), "existing=true");

    assertThat(hosts.plus(1, "orders", 1)).isEqualTo(8);
  }

  private VirtualFleet newFleet() throws IOException {
    VirtualFleet fleet = new VirtualFleet(root, 3, "main", "orders");
    hosts = fleet;
    return fleet;
  }

  /** Starts the hosts as a new {@link VirtualFleet}, which accepts the new id of the cluster. */
  private VirtualFleet restart(String setting) throws IOException {
    hosts.close();
    VirtualFleet fleet = newFleet();
    fleet.settings.add(setting);
    fleet.startAll();
    // Not complete(), which checks ids meanwhile: a joining replica first has that of the backup.
    fleet.driver.await(fleet::isComplete);
    return fleet;
  }

  @ParameterizedTest
  @CsvSource({
    "restore /backups, orders, main",
    "restore /backups, main, orders",
    "recover /old --accept-data-loss, orders, main",
    "recover /host-1 --in-place --accept-data-loss, orders, main",
    "recover /host-1 --in-place --accept-data-loss, main, orders"
  })
  void foundsAMissingGroupOnNoHostUntilItIsAskedTo(String command, String lost, String kept)
      throws IOException {
    found();
    backUp();
    hosts.stop(1, 2);
    if (!command.contains("--in-place")) {
      Files.move(hosts.data(1), root.resolve("old"));
    }
    String target = command.contains("--in-place") ? "" : " --to /host-1";
    paxos(command + target + " --all --without " + lost + " --host 1 --cluster shop-2");
    String name = "cluster=shop-2";
    String alone = "members=1=" + hosts.address(1);
    String key = "groups." + lost + ".new-in=";

    assertThatThrownBy(
            () -> hosts.start(1, lost, name, alone, key + "shop", "groups." + lost + "." + alone))
        .hasMessageContaining(key + "shop-2");
    hosts.join(hosts.add(1, kept).whenReady());
    hosts.start(3, kept, name, "generation=1");
    hosts.change(1, to -> to.add(3, hosts.address(3)));
    hosts.plus(3, kept, 0);
    assertThatThrownBy(() -> hosts.add(1, lost)).hasMessageContaining(key + "shop-2");
    assertThatThrownBy(() -> hosts.add(3, lost)).hasMessageContaining(key + "shop-2");
    assertThatThrownBy(() -> hosts.start(3, lost, name, "generation=1"))
        .hasMessageContaining(key + "shop-2");

    hosts.start(1, kept + " " + lost, name, alone, key + "shop-2");
    hosts.start(3, kept + " " + lost, name, "generation=1", key + "shop-2");
    assertThat(hosts.plus(3, lost, 1)).isOne();
    hosts.start(4, GROUPS, name, "generation=1", key + "shop-2");
    hosts.change(1, to -> to.add(4, hosts.address(4)));
    hosts.start(1, GROUPS, name, alone);
    assertThat(hosts.plus(1, lost, 1)).isEqualTo(2);
    assertThat(hosts.voters(1, lost)).containsExactly(1, 3, 4);
  }

  @Test
  void foundsNoGroupBesideOneThatWasRestoredForALoneNodeOrMovedToAnotherDisk() throws IOException {
    found();
    backUp();
    hosts.stop(1, 2);
    paxos("restore /backups/main.backup --to /host-3 --cluster shop-2");
    paxos("restore /backups --all --without main --host 4 --to /new --cluster shop-2");
    String disk = "groups.orders.data=" + root.resolve("new/groups/orders");

    for (int id : List.of(3, 4)) {
      String[] settings = {
        "cluster=shop-2", "members=" + id + "=" + hosts.address(id), id == 4 ? disk : "tick=20ms"
      };
      try (TestHosts alone = new VirtualHosts(root, id)) {
        assertThatThrownBy(() -> alone.start(id, "stock", settings))
            .hasMessageContaining("groups.stock.new-in=shop-2");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {GROUPS, "stock orders"})
  void foundsAGroupUnaskedIfTheReplicasOfAnotherWereOnlyReplaced(String groups) throws IOException {
    hosts = new VirtualHosts(root, 3).found(groups);
    hosts.plus(1, "orders", 1);
    for (int id : List.of(1, 2, 3)) {
      hosts.lose(id, "groups/orders");
      hosts.start(id, groups, "groups.orders.generation=1");
      var change =
          hosts
              .node(id % 3 + 1, "orders")
              .changeMembers(to -> to.replace(id, 10_000 + id, hosts.address(id)));
      hosts.until(change::isDone);
      change.join();
      hosts.plus(id, "orders", 1);
    }

    for (int id : List.of(1, 2, 3)) {
      hosts.add(id, "late");
    }

    assertThat(hosts.plus(1, "late", 1)).isOne();
  }

  @Test
  void continuesAnInterruptedRestoreOnlyFromTheSameBackup() throws IOException {
    found();
    backUp();
    Files.move(root.resolve("backups"), root.resolve("earlier"));
    hosts.plus(1, "main", 1);
    backUp();
    String rest = " --all --host 1 --to /new --cluster shop-2";
    paxos("restore /earlier --without orders" + rest);
    Files.createFile(root.resolve("new/groups/.unfinished"));

    assertThat(paxos(FileCommands.NO_FILE, "restore /backups" + rest))
        .contains("from another backup");
    assertThat(paxos("restore /earlier" + rest)).contains("wrote 2 groups");
  }

  private void restoreAndAddAGroup() throws IOException {
    hosts = new VirtualHosts(root, 1).found("main");
    backUp();
    hosts.lose(1, "");
    paxos("restore /backups --all --host 1 --to /host-1 --cluster shop-2");
    hosts.join(hosts.start(1, "main late", "cluster=shop-2", "new-in=shop-2").whenReady());
  }

  @Test
  void correctsTheGenerationOfAGroupThatWasAddedAfterTheRestore() throws IOException {
    restoreAndAddAGroup();
    hosts.start(2, "main late", "cluster=shop-2", "generation=1");

    hosts.change(1, to -> to.add(2, hosts.address(2)));

    assertThat(hosts.voters(1, "main")).containsExactly(10_001, 10_002);
    assertThat(hosts.voters(1, "late")).containsExactly(1, 2);
  }

  @Test
  void theGenerationOfAHostDoesNotHideTheLossOfAnAddedGroup() throws IOException {
    restoreAndAddAGroup();
    hosts.lose(1, "groups/late");

    assertThatThrownBy(() -> hosts.start(1, "main late", "cluster=shop-2", "generation=1"))
        .hasMessageContainingAll("volume is mounted", "groups.late.lost=1");
  }

  /** Rule N13 on the real port and threads, although the peer calls another generation. */
  @Test
  void foundsNoSecondClusterAfterLosingTheRestoredVolume() throws Exception {
    hosts = new TestHosts(root, 1).found(GROUPS);
    backUp();
    hosts.lose(1, "");
    paxos("restore /backups --all --host 1 --to /host-1 --cluster shop-2");
    hosts.start(1, GROUPS, "cluster=shop-2").whenReady().join();
    hosts.start(2, GROUPS, "cluster=shop-2", "generation=1");
    hosts.change(1, to -> to.add(2, hosts.address(2)));
    hosts.lose(1, "");

    PaxosHost lost = hosts.start(1, "main", "cluster=shop-2", "max-reconnect=1m");

    hosts.until(() -> lost.failure().isPresent());
    assertThat(lost.awaitStop()).isEqualTo(lost.failure());
    assertThat(lost.failure()).get().asString().contains("must not found a second cluster");
  }

  @Test
  void doesNotStartUntilAllGroupsAreWritten() throws IOException {
    hosts = new VirtualHosts(root, 1);
    Files.createFile(
        Files.createDirectories(hosts.data(1).resolve("groups")).resolve(".unfinished"));

    assertThatThrownBy(() -> hosts.start(1, GROUPS)).hasMessageContaining("repeat that command");
  }

  private void removeFiles(int host, String group) throws IOException {
    if (!group.equals("main")) {
      hosts.lose(host, "groups/" + group);
      return;
    }
    for (String name : HostDirectory.namesIn(hosts.data(host))) {
      if (!List.of("groups", "host").contains(name)) {
        hosts.lose(host, name);
      }
    }
  }
}
