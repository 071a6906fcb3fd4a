package io.github.multipaxos.host;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.host.disk.Volumes;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cases in which a fleet could stay stuck, or begin a second history. */
@Tag("full")
class StuckFleetTest {

  @TempDir private Path root;
  private VirtualFleet fleet;

  @AfterEach
  void stop() {
    if (fleet != null) {
      fleet.close();
    }
  }

  private void found(int size, String... groups) throws IOException {
    fleet = new VirtualFleet(root, size, groups).startAll().complete();
    for (String group : groups) {
      fleet.plus(1, group, 7);
    }
  }

  private void assertHeals() {
    boolean isComplete = fleet.holdsWithin(ofSeconds(60), fleet::isComplete);
    assertThat(isComplete).as("restarts=%d%n%s", fleet.restarts.size(), fleet.describe()).isTrue();
  }

  private void deleteGroup(int id, String group) throws IOException {
    FileTrees.delete(fleet.data(id).resolve("groups/" + group));
    Files.deleteIfExists(fleet.data(id).resolve("host/" + group + ".group"));
    Files.deleteIfExists(fleet.data(id).resolve("host/" + group + ".elsewhere"));
  }

  private void loseAVolumeWhileTheFirstMembersAwaitAPermit() throws IOException {
    fleet = new VirtualFleet(root, 3, "main");
    fleet.permitted.clear();
    fleet.startAll().permit(1);
    fleet.driver.runUntil(
        () -> !fleet.node(1, "main").details().members().members().isEmpty(), ofSeconds(10));
    Files.delete(fleet.foundingFile(1));
    fleet.pass(ofSeconds(20));
    assertThat(fleet.reasons(2)).contains("waits to found the cluster");

    fleet.detach(1);
    fleet.startAll();
  }

  @Test
  void startsOverIfAVolumeIsLostWhileTheFirstMembersAwaitAPermit() throws IOException {
    loseAVolumeWhileTheFirstMembersAwaitAPermit();

    fleet.permit(1);

    assertHeals();
  }

  @Test
  void takesNoPermitWhileItIsAboutToStartOver() throws IOException {
    loseAVolumeWhileTheFirstMembersAwaitAPermit();
    fleet.pass(ofMillis(1400));
    var directory = fleet.node(2, "main").details().identity().incarnation();

    fleet.permit(2);

    assertHeals();
    assertThat(fleet.node(2, "main").details().identity().incarnation()).isNotEqualTo(directory);
  }

  @Test
  void addsARemovedGroupAgainWithoutARestart() throws IOException {
    found(3, "main", "orders");
    for (int id : fleet.pods()) {
      fleet.node(id, "orders").close();
      fleet.pass(ofSeconds(5));
    }
    for (int id : fleet.pods()) {
      deleteGroup(id, "orders");
    }
    fleet.pass(ofSeconds(5));
    fleet.startAll();
    fleet.driver.advance(ofSeconds(20)); // unsupervised: the group gets another id
    assertThat(fleet.isComplete()).as(fleet.describe()).isTrue();
  }

  @Test
  void staysReadyIfAGroupIsRemovedFromOneHostAfterTheOther() throws IOException {
    found(3, "main", "orders");
    fleet.groups.remove("orders");
    for (int id : fleet.pods()) {
      fleet.node(id, "orders").close();
      deleteGroup(id, "orders");
      fleet.pass(ofSeconds(5));
    }
    assertHeals();
  }

  @Test
  void handsOnTheNoteOfAHistory() throws IOException {
    found(5, "main");
    for (int id = 1; id <= 3; id++) {
      fleet.detach(id);
    }
    fleet.startAll().pass(ofSeconds(5));
    fleet.scale(3);
    fleet.pass(ofSeconds(15));
    for (int id = 1; id <= 3; id++) {
      fleet.detach(id);
      fleet.startAll().pass(ofSeconds(15));
    }
    assertThat(fleet.pods()).noneMatch(fleet::isReady);
  }

  @Test
  void wastesNoIdsOnADirectoryWithAForeignFile() throws IOException {
    found(3, "main");
    Files.writeString(fleet.data(3).resolve("heap.hprof"), "x");
    Path old = fleet.detach(3);
    fleet.startAll().complete().attach(3, old);
    fleet.startAll().pass(ofMinutes(3));

    assertThat(fleet.node(1, "main").details().members().lastId())
        .as("restarts=%d %s", fleet.restarts.size(), fleet.restarts.stream().findFirst())
        .isLessThanOrEqualTo(20_003);
  }

  @Test
  void restartsOnlyOnceIfTheLeaderIsAboveTheSize() throws IOException {
    fleet = new VirtualFleet(root, 5, "main");
    fleet.settings.add("spread-leaders=false");
    fleet.startAll().complete().plus(1, "main", 7);
    Path old = fleet.detach(3);
    fleet.startAll().complete();
    int leader = PaxosHost.hostOf(fleet.node(1, "main").details().leader().orElseThrow());
    fleet.node(leader, "main").transferLeadership(NodeId.of(5)).join();
    fleet.resize(3);
    fleet.attach(3, old);
    fleet.startAll().pass(ofSeconds(40));

    assertThat(fleet.restarts.size()).isLessThanOrEqualTo(1);
    assertThat(fleet.isReady(3)).as(fleet.describe()).isTrue();
  }

  @Test
  void joinsAGroupBehindFourThatArePaused() throws IOException {
    List<String> paused = List.of("a", "b", "c", "d");
    found(3, "main", "a", "b", "c", "d");
    paused.forEach(it -> fleet.node(1, it).changeMembers(to -> to.quorums(3, 2)).join());
    fleet.pass(ofSeconds(3));
    fleet.until(
        () -> paused.stream().allMatch(it -> fleet.node(1, it).details().leader().isPresent()));
    for (String group : paused) {
      NodeId leader = fleet.node(1, group).details().leader().orElseThrow();
      if (leader.value() == 3) {
        fleet.node(3, group).transferLeadership(NodeId.of(1)).join();
      }
    }
    fleet.detach(3);
    fleet.startAll();

    assertThat(fleet.holdsWithin(ofSeconds(30), () -> fleet.voters(1, "main").contains(10_003)))
        .isTrue();
    assertThat(fleet.reasons(3)).contains("must be added by hand");
  }

  @Test
  void staysReadyIfAHostReturnsWithTheDirectoryOfARemovedGroup() throws IOException {
    found(3, "main", "orders");
    fleet.stop(3);
    fleet.groups.remove("orders");
    for (int id = 1; id <= 2; id++) {
      fleet.node(id, "orders").close();
      deleteGroup(id, "orders");
    }
    fleet.startAll().pass(ofSeconds(10));
    assertHeals();

    fleet.startPod(1, List.of("orders"));
    fleet.pass(ofSeconds(10));
    assertThat(fleet.reasons(1)).contains("the hosts [3] have run it before");
    assertThat(fleet.node(1, "main").details().health().isReady()).isTrue();
  }

  @Test
  void discardsTheEmptyLogOfAnEarlierFoundingThatItsPeersWouldRefuse() throws IOException {
    fleet = new VirtualFleet(root, 3, "main");
    fleet.startAll().driver.await(() -> Files.exists(fleet.data(3).resolve("host/main.group")));
    Path old = fleet.detach(3);
    assertThat(StoredReplica.in(old, false).peers()).isEmpty();
    fleet.startAll();
    fleet.driver.await(
        () ->
            fleet.pods().stream()
                .allMatch(it -> fleet.node(it, "main").details().connected().containsValue(true)));
    fleet.driver.await(() -> fleet.node(1, "main").details().awaited().isEmpty());

    fleet.attach(3, old);
    fleet.startAll();

    assertHeals();
    assertThat(fleet.restarts).isEmpty();
  }

  @Test
  void saysWhyIfItCannotWriteTheNote() throws IOException {
    found(3, "main");
    fleet.detach(3);
    Files.createDirectories(fleet.data(3).resolve("host/main.elsewhere.tmp"));
    Files.createFile(fleet.data(3).resolve(Volumes.MARK));
    fleet.startAll().pass(ofSeconds(5));
    assertThat(fleet.reasons(3)).contains("disk");
  }

  @Test
  void replacesAVolumeThatIsLostWhileTheHostsOptIn() throws IOException {
    boolean[] optsIn = {false};
    try (VirtualHosts hosts =
        new VirtualHosts(root, 3) {
          @Override
          String address(int id) {
            return "kv-" + (id - 1) + ":7001";
          }

          @Override
          Settings settings(int id, String... more) {
            return !optsIn[0]
                ? super.settings(id, more)
                : Settings.of(
                    Map.of(
                        "cluster",
                        "shop",
                        "data",
                        data(id),
                        "segment-bytes",
                        "64k",
                        "fleet.address",
                        "kv-{}:7001",
                        "fleet.self",
                        id - 1,
                        "fleet.size",
                        3));
          }
        }) {
      hosts.found("main").plus(1, "main", 7);
      optsIn[0] = true;
      hosts.lose(3, "");
      Files.createFile(Files.createDirectories(hosts.data(3)).resolve(Volumes.MARK));
      hosts.start(3, "main");
      hosts.driver.advance(ofSeconds(40));
      assertThat(hosts.host(3).warnings()).isEmpty();
    }
  }

  /** Creates a file when it opens, as RocksDB does. */
  private record Store(Path home) implements DiskState {
    @Override
    public Optional<byte[]> open() throws IOException {
      Files.writeString(Files.createDirectories(home).resolve("CURRENT"), "MANIFEST-1");
      return Optional.empty();
    }

    @Override
    public Optional<Path> ownDirectory() {
      return Optional.of(home);
    }

    @Override
    public void linkInto(Path directory) throws IOException {
      Files.copy(home.resolve("CURRENT"), directory.resolve("CURRENT"));
    }

    @Override
    public void restoreFrom(Path directory) {}
  }

  private PaxosNode<Long, Long> withStore(TestHosts hosts, int id, String group)
      throws IOException {
    var builder = PaxosNode.builder(new Total(hosts.release), Codec.longs());
    hosts.host(id).group(group).accept(builder.diskState(new Store(root.resolve("store-" + id))));
    return builder.start();
  }

  @Test
  void startsOverWithAStoreThatHasFiles() throws IOException {
    fleet = new VirtualFleet(root, 3, "main");
    fleet.startPod(1, List.of());
    withStore(fleet, 1, "main");
    fleet.startPod(2, fleet.groups);
    fleet.startPod(3, fleet.groups);
    fleet.driver.await(
        () ->
            fleet.pods().stream()
                .noneMatch(
                    it -> HostedGroup.isWaiting(NodeHandle.of(fleet.node(it, "main")).status())));
    fleet.site.isolated().add(NodeId.of(2));
    fleet.driver.await(() -> fleet.node(1, "main").details().connected().get(NodeId.of(3)));
    fleet.detach(3);
    fleet.site.isolated().clear();
    fleet.startAll();
    fleet.driver.await(() -> fleet.host(1).failure().isPresent());
    assertThat(fleet.host(1).failure().get()).contains("starts over");

    for (int start = 0; start < 2; start++) {
      fleet.stop(1);
      fleet.startPod(1, List.of());
      PaxosNode<Long, Long> node = withStore(fleet, 1, "main");
      fleet.driver.advance(ofSeconds(15));
      assertThat(node.details().failure()).isEmpty();
    }
    assertThat(root.resolve(".store-1.retired/CURRENT")).exists();
  }

  @Test
  void takesAnotherIdWithAStoreThatHasFiles() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.found("main a").plus(1, "a", 7);
      hosts.lose(3, "groups/a");
      hosts.start(3, "main a", "groups.a.lost=3");
      hosts.until(() -> hosts.voters(1, "a").equals(List.of(1, 2, 10_003)));
      hosts.start(4, "main", "groups.a.join=true"); // With this setting, it guesses its id.
      withStore(hosts, 4, "a");
      var _ = hosts.host(1).changeMembers(to -> to.add(4, hosts.address(4)));
      hosts.until(() -> hosts.host(4).warnings().toString().contains("restart this host"));
      hosts.start(4, "main");
      PaxosNode<Long, Long> node = withStore(hosts, 4, "a");
      hosts.driver.advance(ofSeconds(5));
      assertThat(node.details().failure()).isEmpty();
    }
  }

  /** A fleet of one host that must not found waits for ever, and calls nobody. */
  private PaxosHost lonely() throws IOException {
    Files.createFile(root.resolve(Volumes.MARK));
    return PaxosHost.builder()
        .settings(
            Settings.of(
                Map.of(
                    "data",
                    root,
                    "fleet.address",
                    "127.0.0.1:" + portEndingInZero() / 10 + "{}",
                    "fleet.self",
                    0,
                    "fleet.size",
                    1,
                    "bootstrap",
                    false)))
        .start();
  }

  private static int portEndingInZero() {
    return IntStream.generate(Loopback::freePort)
        .filter(it -> it % 10 == 0)
        .findFirst()
        .orElseThrow();
  }

  private static PaxosNode<Long, Long> mainOf(PaxosHost host) throws IOException {
    var builder = PaxosNode.builder(new Total(new CompletableFuture<>()), Codec.longs());
    host.group("main").accept(builder);
    return builder.start();
  }

  @Test
  void closesAlthoughAListenerOfAWaitingNodeClosesTheHost() throws Exception {
    PaxosHost host = lonely();
    mainOf(host)
        .addListener(
            event -> {
              if (event instanceof NodeEvent.Stopped) {
                host.close();
              }
            });
    CompletableFuture.runAsync(host::close, task -> new Thread(task).start())
        .get(60, TimeUnit.SECONDS);
  }

  @Test
  void timesOutAlthoughACallbackWaitsForAnotherOperation() throws Exception {
    try (PaxosHost host = lonely()) {
      PaxosNode<Long, Long> node = mainOf(host);
      var retried =
          node.propose(1L, ofMillis(300))
              .exceptionally(e -> node.propose(1L, ofMillis(300)).exceptionally(it -> 0L).join());
      var other = node.propose(2L, ofSeconds(2)).exceptionally(e -> 0L);
      assertThat(other.get(60, TimeUnit.SECONDS)).isZero();
      assertThat(retried.get(60, TimeUnit.SECONDS)).isZero();
    }
  }
}
