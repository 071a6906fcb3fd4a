package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.host.upkeep.LeaderSpread;
import io.github.multipaxos.host.upkeep.LeaderSpread.Led;
import io.github.multipaxos.host.upkeep.Upkeep;
import io.github.multipaxos.model.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderSpreadTest {

  private static final long WAIT = 3;

  @TempDir Path directory;

  private final Map<String, Integer> leaders = new TreeMap<>();
  private final Map<Integer, LeaderSpread> spreads = new TreeMap<>();

  /** Lets each host look at the groups in turn, and returns how many have moved. */
  private int round(Set<Integer> hosts, long now) {
    int moved = 0;
    for (int host : hosts) {
      List<Led> groups = new ArrayList<>();
      leaders.forEach(
          (group, leader) ->
              groups.add(new Led(group, leader, group.equals("main") ? Set.of() : hosts)));
      Map<String, Integer> moves =
          spreads.computeIfAbsent(host, it -> new LeaderSpread(it, WAIT)).due(groups, now);
      leaders.putAll(moves);
      moved += moves.size();
    }
    return moved;
  }

  @ParameterizedTest
  @CsvSource({"3, 3, 1, 2", "100, 3, 1, 66", "100, 3, 2, 33", "100, 5, 3, 40", "4, 3, 3, 0"})
  void evensOutWithTheFewestMoves(int groups, int size, int leading, int moves) {
    Set<Integer> hosts = IntStream.rangeClosed(1, size).boxed().collect(Collectors.toSet());
    IntStream.range(0, groups)
        .forEach(it -> leaders.put(it == 0 ? "main" : "g" + it, 1 + it % leading));

    assertThat(IntStream.range(0, 3).map(now -> round(hosts, now)).sum()).isZero();
    assertThat(IntStream.range(3, 100).map(now -> round(hosts, now)).sum()).isEqualTo(moves);

    assertThat(leaders).containsEntry("main", 1);
    assertThat(hosts)
        .allSatisfy(
            it ->
                assertThat(Collections.frequency(leaders.values(), it))
                    .isBetween(groups / size, groups / size + 1));
  }

  @Test
  void triesEverLessOftenIfAHostDoesNotKeepItsGroups() {
    int moves = 0;
    for (int now = 0; now < 1000; now++) {
      leaders.putAll(Map.of("a", 1, "b", 1));
      moves += round(Set.of(1, 2), now);
    }

    assertThat(moves).isBetween(5, 10);
  }

  @Test
  void countsAGroupWhoseLeaderItHasLostSightOf() {
    LeaderSpread spread = new LeaderSpread(1, WAIT);
    Set<Integer> both = Set.of(1, 2);
    Led one = new Led("a", 1, both);
    Led other = new Led("b", 1, both);
    assertThat(spread.due(List.of(one, other, new Led("c", 2, both)), 0)).isEmpty();

    assertThat(spread.due(List.of(one, other, new Led("c", 0, both)), WAIT)).isEmpty();
    assertThat(spread.due(List.of(one, other), WAIT)).isEqualTo(Map.of("a", 2));
  }

  @Test
  void leavesTheGroupThatAnOperatorHasMoved() {
    leaders.putAll(Map.of("a", 2, "b", 1));
    round(Set.of(1, 2), 0);

    leaders.put("a", 1);
    round(Set.of(1, 2), WAIT);

    assertThat(leaders).isEqualTo(Map.of("a", 1, "b", 2));
  }

  @Test
  void keepsGroupsThatItHasJustTakenOverFromAHostThatStillLooksReady() {
    LeaderSpread spread = new LeaderSpread(1, WAIT);
    Set<Integer> both = Set.of(1, 2);
    assertThat(spread.due(List.of(new Led("a", 2, both), new Led("b", 2, both)), 0)).isEmpty();
    List<Led> takenOver = List.of(new Led("a", 1, both), new Led("b", 1, both));

    assertThat(spread.due(takenOver, 100)).isEmpty();
    assertThat(spread.due(takenOver, 100 + WAIT)).isEqualTo(Map.of("a", 2));
  }

  @Test
  void givesARestartedHostItsShareAndRespectsPriorities(@TempDir Path root) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.found("main a b", "spread-leaders=true", "close-timeout=3s");
      hosts.start(3, "main a b", "spread-leaders=true");
      hosts.driver.advance(Duration.ofSeconds(20));
      assertThat(IntStream.of(1, 2, 3).mapToLong(id -> led(hosts, id))).containsOnly(1L);

      hosts.change(1, to -> to.priority(2, 1));
      hosts.until(() -> led(hosts, 2) == 3);

      assertThat(Upkeep.candidatesOf(hosts.node(2, "a").details())).containsExactly(2);
    }
  }

  /** Rule E14 holds for the groups that are spread as it does for the main group. */
  @Test
  @Tag("full")
  void givesNoGroupToAPreferredHostThatKeepsFailing(@TempDir Path root) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.found("main a b", "spread-leaders=true");
      hosts.change(1, to -> to.priority(3, 1));
      for (int restart = 0; restart < 3; restart++) {
        hosts.until(() -> led(hosts, 3) == 3);
        hosts.driver.advance(Duration.ofSeconds(2));
        hosts.stop(3);
        hosts.until(() -> led(hosts, 1) + led(hosts, 2) == 3);
        hosts.start(3, "main a b", "spread-leaders=true");
      }

      hosts.driver.advance(Duration.ofSeconds(30));

      assertThat(led(hosts, 3)).isZero();
    }
  }

  /** Rule E13. Each group leaves the far host once, and none is spread back to it. */
  @Test
  void aFarHostLeadsNoGroup() throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(directory, 3)) {
      hosts.found("main a b", "spread-leaders=true");
      hosts.driver.advance(Duration.ofSeconds(10));
      assertThat(led(hosts, 3)).isEqualTo(1);

      Duration far = Duration.ofMillis(150);
      hosts.driver.delays().roundTrip(1, 3, far).roundTrip(2, 3, far);
      hosts.driver.advance(Duration.ofSeconds(20));
      for (int second = 0; second < 60; second++) {
        assertThat(led(hosts, 3)).isZero();
        hosts.driver.advance(Duration.ofSeconds(1));
      }
      assertThat(IntStream.of(1, 2).mapToLong(id -> led(hosts, id))).containsOnly(1L, 2L);
    }
  }

  private static long led(TestHosts hosts, int id) {
    return hosts.host(id).groups().values().stream()
        .filter(it -> it.details().role() == Role.LEADER)
        .count();
  }
}
