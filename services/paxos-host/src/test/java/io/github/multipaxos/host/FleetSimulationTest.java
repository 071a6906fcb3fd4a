package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A fleet founds itself, gains a group and changes its size, while hosts crash between any two
 * steps, are cut off, read outdated sizes, and lose and regain volumes. An operator only permits
 * its founding. In the end all volumes are away for a while, and nothing may be founded.
 *
 * <p>In most runs a majority of the directories always remains, and the fleet must heal with all
 * that it has acknowledged. In every fourth run any volume but the last may go, and it must only
 * never begin a second history.
 *
 * <p>In every third run an earlier cluster of the same name has left its volumes, and hosts get
 * them too. Its hosts may have a quorum. The two histories must then not both stay ready, and the
 * fleet must heal once an operator has taken those volumes away.
 */
@Tag("search")
@Tag("full")
class FleetSimulationTest {

  private static final int ACTIONS = 55; // a long has a bit for each write

  /** The bit that marks the total of the earlier cluster. */
  private static final long EARLIER = 1L << 60;

  private static final List<Integer> SIZES = List.of(3, 3, 3, 4, 5, 5, 7);

  @TempDir private Path root;

  static LongStream seeds() {
    long first = Long.getLong("fleet.first", 1);
    int sample = Math.max(1, 8 / Integer.getInteger("tests.oneIn", 1));
    long count = Long.getLong("fleet.seeds", Boolean.getBoolean("tests.full") ? 200 : sample);
    return LongStream.range(first, first + count);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void hasOneHistoryDeletesNothingAndHealsWithAMajority(long seed) throws IOException {
    new Run(seed, root).play();
  }

  /** What is known of a group. Each write adds a bit of its own to the total. */
  private static final class History {
    long proposed;
    long acknowledged;

    /** The epochs since the last that is known to have served. */
    final TreeMap<Long, ClusterConfiguration> epochs = new TreeMap<>();

    /** The volume on which each replica was last seen. */
    final Map<NodeId, Integer> volumes = new HashMap<>();

    /** The replicas whose logs are empty, or that have not been admitted yet (rule N4). */
    final Set<NodeId> unproven = new HashSet<>();
  }

  private record Detached(int host, int volume, Path path) {}

  private static final class Run {
    private final long seed;
    private final Path root;
    private final RandomSource random;
    private final boolean isReckless;
    private final VirtualFleet fleet;
    private final Map<String, History> groups = new TreeMap<>();
    private final Map<Integer, Integer> mounted = new HashMap<>();
    private final List<Detached> detached = new ArrayList<>();
    private final Set<Long> used = new HashSet<>();
    private final Set<Integer> returned = new HashSet<>();
    private long earlierCluster;
    private boolean hasEarlierLed;
    private int volumes = VirtualFleet.MAX_HOSTS;

    Run(long seed, Path root) throws IOException {
      this.seed = seed;
      this.root = root;
      this.random = new RandomSource(seed);
      this.isReckless = seed % 4 == 0;
      this.fleet = new VirtualFleet(random.fork(), root, random.pick(SIZES));
      fleet.slowestInquiry = Duration.ofMillis(random.pick(List.of(1, 100, 2000)));
      for (int id = 1; id <= VirtualFleet.MAX_HOSTS; id++) {
        mounted.put(id, id);
      }
      addGroup("main");
    }

    private void addGroup(String name) {
      fleet.groups.add(name);
      groups.put(name, new History());
    }

    void play() {
      try (fleet) {
        if (seed % 3 == 0) {
          leaveVolumesOfAnEarlierCluster();
        }
        int calmUntil = random.pick(List.of(0, 8));
        for (int action = 0; action < ACTIONS; action++) {
          act(action < calmUntil ? 11 : random.below(16));
          write(random.pick(fleet.pods()), random.pick(fleet.groups));
          proceed();
        }
        heal();
        assertThat(fleet.restarts)
            .as("restarts")
            .hasSizeLessThan(10)
            .noneMatch(it -> it.contains("second cluster"));
        assertThat(directoriesOnDisk()).as("the directories that had data").containsAll(used);
      } catch (IOException | RuntimeException | AssertionError e) {
        throw new AssertionError(
            "repeat with -Pfull -Dfleet.seeds=1 -Dfleet.first=%d%n%s"
                .formatted(seed, String.join("\n", fleet.site.story())),
            e);
      }
    }

    private void leaveVolumesOfAnEarlierCluster() throws IOException {
      int size = fleet.size;
      Duration slowest = fleet.slowestInquiry;
      fleet.slowestInquiry = Duration.ofMillis(1);
      fleet.scale(3);
      fleet.complete().scale(random.pick(List.of(3, 5, 7)));
      fleet.complete().plus(1, "main", EARLIER);
      earlierCluster = fleet.node(1, "main").details().members().clusterId();
      for (int id : fleet.pods()) {
        detached.add(new Detached(id, -id, fleet.detach(id)));
      }
      fleet.site.tell("an earlier cluster has left " + fleet.size + " volumes");
      fleet.expectAnotherCluster();
      fleet.resize(size);
      fleet.slowestInquiry = slowest;
    }

    /** A replica shows its cluster only after its first step, but its volume does at once. */
    private boolean isEarlier(int id, NodeStatus status) {
      return mounted.get(id) < 0
          || (earlierCluster != 0 && status.members().clusterId() == earlierCluster);
    }

    private void act(int kind) throws IOException {
      int id = random.pick(fleet.pods());
      switch (kind) {
        case 0, 1 -> {
          if (fleet.host(id) != null) {
            fleet.site.tell("host " + id + " crashes");
            fleet.crash(id);
          }
        }
        case 2 -> {
          fleet.site.isolated().clear();
          if (random.chance(0.5)) {
            fleet.site.isolated().add(NodeId.of(id));
          }
          fleet.site.tell("cut off: " + fleet.site.isolated());
        }
        case 3, 4 -> exchange(id, null);
        case 5 -> {
          if (!detached.isEmpty()) {
            Detached earlier = random.pick(detached);
            exchange(earlier.host(), earlier);
          }
        }
        case 6 -> scale(random.pick(SIZES));
        case 7 -> fleet.tellSize(id, fleet.size);
        case 8 -> {
          if (fleet.groups.size() < 2 && earlierCluster == 0) {
            addGroup("orders");
          }
        }
        case 9 -> fleet.startPod(id, List.of(random.pick(fleet.groups)));
        default -> {
          fleet.site.tell("all pods run");
          fleet.startAll();
        }
      }
    }

    /** Lets a random number of steps pass, so that the next fault may come between any two. */
    private void proceed() {
      AtomicInteger steps = new AtomicInteger(random.below(random.pick(List.of(30, 600, 6000))));
      fleet.driver.runUntil(() -> steps.decrementAndGet() < 0, Duration.ofSeconds(15));
      observe();
      fleet.supervise();
    }

    private void observe() {
      for (int id : fleet.running()) {
        fleet
            .host(id)
            .groups()
            .forEach((group, node) -> observe(id, group, NodeHandle.of(node).status()));
      }
    }

    private void observe(int id, String group, NodeStatus status) {
      History history = groups.get(group);
      if (isEarlier(id, status)) {
        hasEarlierLed |= status.leader().isPresent();
        return;
      } else if (hasEarlierLed && status.members().clusterId() == 0) {
        return; // either cluster may have granted its id
      } else if (!HostedGroup.isWaiting(status)) {
        history.volumes.put(status.identity().node(), mounted.get(id));
        history.unproven.remove(status.identity().node());
        if (!status.awaited().isEmpty() || HostedGroup.isEmpty(status)) {
          history.unproven.add(status.identity().node());
        }
      }
      if (status.chosenSlot() > 0) {
        used.add(status.identity().incarnation());
      }
      long epoch = status.members().epoch();
      boolean isFirstMember = status.members().isVoter(status.identity().node());
      if ((epoch > 0 || (isFirstMember && status.awaited().isEmpty()))
          && (history.epochs.isEmpty() || epoch >= history.epochs.firstKey())) {
        history.epochs.put(epoch, status.members());
      }
    }

    /** Returns whether every group keeps a majority without some hosts, and with a size. */
    private boolean isSpare(Set<Integer> hosts, int size) {
      observe();
      int highest = fleet.running().stream().reduce(fleet.size, Math::max);
      for (History history : groups.values()) {
        Set<NodeId> intact = new TreeSet<>(history.volumes.keySet());
        intact.removeIf(
            it -> {
              int host = PaxosHost.hostOf(it);
              // While its volume was away, the others may have gone on without it, or founded
              // again.
              return hosts.contains(host)
                  || (history.unproven.contains(it) && returned.contains(mounted.get(host)))
                  || host > fleet.size
                  || !history.volumes.get(it).equals(mounted.get(host));
            });
        // A leader with an outdated size may still add the hosts above the size that go on running.
        if (highest > size
            && !isReckless
            && !history.epochs.isEmpty()
            && 2 * intact.size() <= highest) {
          return false;
        }
        for (ClusterConfiguration now : history.epochs.values()) {
          boolean hasNext = now.completed(it -> 0).membership().canServe(intact);
          boolean isEnough =
              isReckless
                  ? now.members().keySet().stream()
                      .anyMatch(it -> intact.contains(it) && !now.all(Kind.JOINING).contains(it))
                  : now.membership().canServe(intact) && hasNext;
          if (!isEnough) {
            return false;
          }
        }
      }
      return true;
    }

    /** Takes a host's volume away, and gives it an empty or an earlier one. */
    private void exchange(int id, Detached earlier) throws IOException {
      // An earlier founding may be on that volume, of which the present one cannot know (N11).
      if (isSpare(Set.of(id), fleet.size)
          && (earlier == null || groups.get("main").acknowledged != 0)) {
        int volume = earlier == null ? ++volumes : earlier.volume();
        fleet.site.tell("host " + id + " gets the volume " + volume + " for " + mounted.get(id));
        if (detached.remove(earlier)) {
          returned.add(volume);
        }
        Path away = earlier == null ? fleet.detach(id) : fleet.attach(id, earlier.path());
        detached.add(new Detached(id, mounted.put(id, volume), away));
      }
    }

    /** Each pod reads the new size at some later time. */
    private void scale(int size) throws IOException {
      Set<Integer> leaving = new TreeSet<>(fleet.pods());
      leaving.removeIf(it -> it <= size);
      if (leaving.isEmpty() || isSpare(leaving, size)) {
        fleet.site.tell("the size is " + size);
        int before = fleet.size;
        fleet.size = size;
        for (Detached old : List.copyOf(detached)) {
          if (old.volume() < 0 && old.host() > before && old.host() <= size) {
            exchange(old.host(), old);
          }
        }
        if (random.chance(0.6)) { // else they linger, and one of them may lead
          leaving.forEach(fleet::stop);
        }
        for (int id = 1; id <= VirtualFleet.MAX_HOSTS; id++) {
          if (fleet.host(id) == null || random.chance(0.7)) {
            fleet.tellSize(id, size);
          }
        }
      }
    }

    private void write(int id, String group) {
      if (fleet.host(id) != null && fleet.node(id, group) != null) {
        History history = groups.get(group);
        long bit = history.proposed + 1;
        long epoch = fleet.node(id, group).details().members().epoch();
        history.proposed |= bit;
        var _ =
            fleet
                .node(id, group)
                .propose(bit)
                .thenAccept(
                    total -> {
                      if ((total & EARLIER) == 0) {
                        history.acknowledged |= total;
                        history.epochs.headMap(epoch).clear();
                      }
                    });
      }
    }

    private void heal() throws IOException {
      fleet.site.tell("the faults end");
      fleet.site.isolated().clear();
      fleet.slowestInquiry = Duration.ofMillis(1);
      fleet.pass(Duration.ofSeconds(5));
      fleet.scale(fleet.size);
      if (earlierCluster != 0) {
        removeTheEarlierCluster();
      }
      if (isReckless && !fleet.holdsWithin(Duration.ofSeconds(60), fleet::isComplete)) {
        return;
      }
      fleet.complete();
      startWithoutAnyVolume();
      groups.forEach(
          (group, history) -> {
            for (int id : fleet.pods()) {
              long before = history.acknowledged;
              long total = fleet.plus(id, group, 0);
              assertThat(before & ~total).as("lost in %s on host %d", group, id).isZero();
              assertThat(total & ~history.proposed).as("never proposed in %s", group).isZero();
            }
          });
    }

    private void startWithoutAnyVolume() throws IOException {
      fleet.site.tell("all volumes are away");
      Map<Integer, Path> away = new TreeMap<>();
      for (int id : fleet.pods()) {
        away.put(id, fleet.detach(id));
      }
      fleet.startAll().pass(Duration.ofSeconds(10));
      for (int id : fleet.pods()) {
        assertThat(fleet.host(id).groups().values())
            .as("the groups of host %d on an empty volume", id)
            .allMatch(it -> HostedGroup.isEmpty(NodeHandle.of(it).status()));
      }
      for (int id : fleet.pods()) {
        fleet.attach(id, away.get(id));
      }
      fleet.startAll().complete();
    }

    private void removeTheEarlierCluster() throws IOException {
      fleet.holdsWithin(Duration.ofSeconds(20), fleet::isComplete);
      observe();
      assertThat(
              fleet.pods().stream()
                  .filter(fleet::isReady)
                  .map(it -> fleet.node(it, "main").details().members().clusterId())
                  .distinct())
          .as("the clusters of the hosts that are ready")
          .hasSizeLessThan(2);
      for (int id : fleet.pods()) {
        NodeStatus status = NodeHandle.of(fleet.node(id, "main")).status();
        boolean mayHaveJoinedIt =
            hasEarlierLed && HostedGroup.isEmpty(status) && status.members().lastId() == 0;
        if (isEarlier(id, status) || mayHaveJoinedIt) {
          fleet.site.tell("host " + id + " gives up the volume of the earlier cluster");
          fleet.detach(id);
        }
      }
      fleet.startAll();
    }

    private Set<Long> directoriesOnDisk() throws IOException {
      fleet.close();
      Set<Long> found = new HashSet<>();
      try (Stream<Path> files = Files.walk(root)) {
        for (Path identity : files.filter(it -> it.endsWith("identity")).toList()) {
          found.add(StoredReplica.in(identity.getParent(), true).identity().incarnation());
        }
      }
      return found;
    }
  }
}
