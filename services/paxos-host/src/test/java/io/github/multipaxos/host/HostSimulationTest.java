package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three hosts found two groups, change their members and add a third group, while hosts crash,
 * restart and are cut off. The operator follows the manual: a new host starts all groups before the
 * change, and a group is added only while all hosts know the members. No volume is lost.
 */
@Tag("search")
class HostSimulationTest {

  private static final int ACTIONS = 15; // in each of three phases; a long has a bit for each write

  @TempDir private Path root;

  static LongStream seeds() {
    long first = Long.getLong("hosts.first", 1);
    int sample = Math.max(2, 8 / Integer.getInteger("tests.oneIn", 1));
    long count = Long.getLong("hosts.seeds", Boolean.getBoolean("tests.full") ? 40 : sample);
    return LongStream.range(first, first + count);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void losesNothingFoundsEachGroupOnceAndEndsWithTheWantedMembers(long seed) {
    new Run(seed, root).play();
  }

  @Tag("full")
  @Test
  void repeatsARunFromItsSeed() {
    assertThat(new Run(0, root.resolve("first")).play())
        .isEqualTo(new Run(0, root.resolve("second")).play());
  }

  private enum Change {
    ADD,
    ADD_WITNESS,
    REPLACE,
    REMOVE
  }

  /** What is known of a group. Each write adds a bit of its own to the total. */
  private static final class History {
    long proposed;
    long acknowledged;
    long clusterId;
    Set<NodeId> founders = Set.of();
  }

  private static final class Run {
    private final long seed;
    private final RandomSource random;
    private final Change change;
    private final VirtualHosts hosts;
    private final Site site;
    private final List<Integer> ids = new ArrayList<>(List.of(1, 2, 3));
    private final Map<String, History> groups = new TreeMap<>();

    Run(long seed, Path root) {
      this.seed = seed;
      this.random = new RandomSource(seed);
      this.change = List.of(Change.values()).get(Math.floorMod(seed, Change.values().length));
      Integer[] witnesses = change == Change.ADD_WITNESS ? new Integer[] {4} : new Integer[0];
      this.hosts = new VirtualHosts(random.fork(), root, 3, witnesses);
      this.site = hosts.site;
    }

    List<String> play() {
      try (hosts) {
        add(random.pick(List.of("main", "a")), "b");
        if (random.chance(0.5)) {
          add("c");
          changeMembers();
        } else {
          changeMembers();
          add("c");
        }
        return site.story();
      } catch (IOException | RuntimeException | AssertionError e) {
        throw new AssertionError(
            "repeat with -Dhosts.seeds=1 -Dhosts.first="
                + seed
                + "\n"
                + String.join("\n", site.story()),
            e);
      }
    }

    private void add(String... names) throws IOException {
      for (String name : names) {
        groups.put(name, new History());
      }
      disturb(() -> {});
      verify();
      crashAllAfterAWrite(random.pick(List.of(names)));
      verify();
    }

    private void changeMembers() throws IOException {
      if (change != Change.REMOVE) {
        ids.add(4);
        heal();
      }
      disturb(
          () -> {
            var _ = request();
          });
      for (int repetitions = 0; !hasSucceeded(request()); repetitions++) {
        assertThat(repetitions).as("repetitions of the change without faults").isLessThan(3);
        hosts.driver.advance(Duration.ofSeconds(5));
      }
      if (change == Change.REPLACE || change == Change.REMOVE) {
        hosts.stop(3);
        ids.removeIf(it -> it == 3);
      }
      verify();
    }

    private CompletableFuture<Void> request() {
      int id = random.pick(List.of(1, 2));
      if (hosts.host(id) == null || hosts.host(id).groups().isEmpty()) {
        return CompletableFuture.completedFuture(null);
      }
      Consumer<MembershipEdit> edit =
          switch (change) {
            case ADD -> to -> to.add(4, hosts.address(4));
            case ADD_WITNESS -> to -> to.addWitness(4, hosts.address(4));
            case REPLACE -> to -> to.replace(3, 4, hosts.address(4));
            case REMOVE -> to -> to.remove(3);
          };
      site.tell("host " + id + " requests " + change);
      return hosts
          .host(id)
          .changeMembers(edit)
          .whenComplete(
              (done, failure) -> site.tell("the change on host " + id + " ends: " + failure));
    }

    private boolean hasSucceeded(CompletableFuture<?> request) {
      hosts.until(request::isDone);
      return !request.isCompletedExceptionally();
    }

    /** Acts at random moments, and then repairs everything. */
    private void disturb(Runnable operator) throws IOException {
      for (int action = 0; action < ACTIONS; action++) {
        int id = random.pick(ids);
        switch (random.below(10)) {
          case 0, 1 -> end(id);
          case 2 -> {
            site.isolated().clear();
            if (random.chance(0.5)) {
              site.isolated().add(NodeId.of(id));
            }
            site.tell("cut off: " + site.isolated());
          }
          case 3, 4 -> operator.run();
          default -> {
            for (int other : ids) {
              startGroups(other, random.below(3));
            }
          }
        }
        var _ = write(random.pick(ids), random.pick(List.copyOf(groups.keySet())));
        AtomicInteger steps = new AtomicInteger(random.below(random.pick(List.of(20, 200, 2000))));
        hosts.driver.runUntil(() -> steps.decrementAndGet() < 0, Duration.ofSeconds(5));
        checkFoundedOnce();
      }
      heal();
    }

    /** Only a crash of all hosts shows whether they acknowledge what they have not written. */
    private void crashAllAfterAWrite(String group) throws IOException {
      hosts.driver.runUntil(write(random.pick(ids), group)::isDone, Duration.ofSeconds(10));
      site.tell("all hosts crash");
      for (int id : ids) {
        hosts.crash(id);
      }
      heal();
    }

    private void end(int id) throws IOException {
      if (hosts.host(id) != null && random.chance(0.75)) {
        site.tell("host " + id + " crashes");
        hosts.crash(id);
      } else {
        site.tell("host " + id + " is stopped");
        hosts.stop(id);
      }
    }

    /** Starts a host if it is down, and some of the groups that it lacks, in any order. */
    private void startGroups(int id, int count) throws IOException {
      if (hosts.host(id) == null) {
        String closing = "close-timeout=" + random.below(2) + "s";
        hosts.start(id, "", "tick=50ms", "spread-leaders=true", closing);
      }
      List<String> missing = new ArrayList<>(groups.keySet());
      missing.removeAll(hosts.host(id).groups().keySet());
      for (int left = Math.min(count, missing.size()); left > 0; left--) {
        String group = missing.remove(random.below(missing.size()));
        site.tell("host " + id + " starts " + group);
        hosts.add(id, group);
      }
    }

    private void heal() throws IOException {
      site.tell("the faults end");
      site.isolated().clear();
      for (int id : ids) {
        startGroups(id, groups.size());
      }
    }

    private CompletableFuture<?> write(int id, String group) {
      if (isWitness(id) || hosts.host(id) == null || hosts.node(id, group) == null) {
        return CompletableFuture.completedFuture(null);
      }
      History history = groups.get(group);
      long bit = history.proposed + 1;
      history.proposed |= bit;
      return hosts.node(id, group).propose(bit).thenAccept(total -> history.acknowledged |= total);
    }

    private boolean isWitness(int id) {
      return id == 4 && change == Change.ADD_WITNESS;
    }

    /** A second founding shows in the first members even if it never gets a cluster id. */
    private void checkFoundedOnce() {
      for (int id : ids.stream().filter(it -> hosts.host(it) != null).toList()) {
        hosts
            .host(id)
            .groups()
            .forEach((group, node) -> checkFoundedOnce(id, group, NodeHandle.of(node).status()));
      }
    }

    private void checkFoundedOnce(int id, String group, NodeStatus status) {
      History history = groups.get(group);
      String replica = group + " on host " + id;
      assertThat(status.failure()).as(replica).isEmpty();
      Set<NodeId> founders =
          FileLog.in(hosts.host(id).directoryOf(group))
              .peekFirstEpoch()
              .map(it -> Set.copyOf(it.voters()))
              .orElse(Set.of());
      long clusterId = status.members().clusterId();
      history.founders = history.founders.isEmpty() ? founders : history.founders;
      history.clusterId = history.clusterId == 0 ? clusterId : history.clusterId;
      assertThat(founders).as("founders of %s", replica).isIn(Set.of(), history.founders);
      assertThat(clusterId).as("cluster id of %s", replica).isIn(0L, history.clusterId);
    }

    private void verify() {
      checkFoundedOnce();
      for (String group : groups.keySet()) {
        for (int id : ids) {
          PaxosNode<Long, Long> node = hosts.node(id, group);
          hosts.driver.await(
              group + " has the voters " + ids + " on host " + id,
              () -> hosts.voters(id, group).equals(ids) && !node.details().members().isChanging());
          // A new replica shows its voters while its host still warns of the founding.
          hosts.driver.await(
              group + " has a leader on host " + id, () -> node.details().leader().isPresent());
        }
      }
      hosts.driver.advance(Duration.ofSeconds(2)); // an idle log notes its commit index late
      groups.forEach(
          (group, history) -> {
            for (int id : ids.stream().filter(it -> !isWitness(it)).toList()) {
              long before = history.acknowledged;
              long total = hosts.plus(id, group, 0);
              assertThat(before & ~total).as("lost in %s on host %d", group, id).isZero();
              assertThat(total & ~history.proposed).as("never proposed in %s", group).isZero();
              history.acknowledged |= total;
            }
            site.tell(group + " has " + Long.toBinaryString(history.acknowledged));
          });
      checkFoundedOnce();
      ids.forEach(id -> assertThat(hosts.host(id).warnings()).isEmpty());
    }
  }
}
