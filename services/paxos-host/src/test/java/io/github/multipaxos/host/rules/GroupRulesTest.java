package io.github.multipaxos.host.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.host.report.Report;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.rules.GroupState.Divided;
import io.github.multipaxos.host.rules.GroupState.Member;
import io.github.multipaxos.host.rules.World.OfHistory;
import io.github.multipaxos.host.rules.World.OfHost;
import io.github.multipaxos.host.rules.World.OfSeat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What counts as another history (rule F10). Hosts 1 and 3 each lead a cluster of their own. */
class GroupRulesTest {

  private static final GroupState MEMBER = new Member();

  private final Views views = new Views(true);
  private final World world = new World();

  GroupRulesTest() {
    for (int host : List.of(1, 3)) {
      world.set(host, OfHost.CONTENT, World.STATE);
      world.set(host, OfHost.HISTORY, host);
      world.set(host, OfHost.SIZE, 3);
      world.set(host, host, OfSeat.VOTER, World.PRESENT);
      world.set(host, OfHistory.LEADER, host);
      world.set(host, OfHistory.LAST_HOST, host);
    }
  }

  private SortedMap<Integer, Entry> third() {
    return new TreeMap<>(Map.of(3, views.entryOf(world, 3, MEMBER)));
  }

  private GroupState next(
      GroupState state,
      SortedMap<Integer, Entry> answers,
      SortedMap<Integer, Entry> callers,
      long now) {
    Answers all = new Answers(1, views.entryOf(world, 1, state), answers, callers, new TreeMap<>());
    return GroupRules.decide(state, views.situationOf(world, 1), all, now).next();
  }

  @Test
  void believesOnlyTheHostAtTheAddressOfACaller() {
    assertThat(next(MEMBER, new TreeMap<>(), third(), 0)).isEqualTo(MEMBER);
    assertThat(GroupRules.hostsToAsk(MEMBER, views.situationOf(world, 1), List.of(), third()))
        .containsExactly(3);
    assertThat(next(MEMBER, third(), new TreeMap<>(), 0)).isEqualTo(new Divided(3, true, 0));
  }

  @Test
  void dividesNoReplicaWithoutState() {
    world.set(1, OfHost.CONTENT, World.EMPTY);
    Entry told =
        new Entry(
            Report.State.DATA,
            true,
            List.of(),
            0,
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            false,
            Optional.of(new Report.Rival(0, 2)));

    assertThat(next(MEMBER, new TreeMap<>(Map.of(3, told)), new TreeMap<>(), 0))
        .isNotInstanceOf(Divided.class);
  }

  @Test
  void ignoresALeaderAboveTheSize() {
    world.set(1, OfHost.SIZE, 2);

    assertThat(next(MEMBER, third(), third(), 0)).isEqualTo(MEMBER);
  }

  @Test
  void servesSoonerIfTheHostOfTheOtherLeaderHasBeenEmptied() {
    world.removeLog(3, World.LOST);

    assertThat(next(new Divided(3, true, 0), third(), new TreeMap<>(), GroupRules.EMPTIED_NANOS))
        .isEqualTo(MEMBER);
  }

  @Test
  void refusesOnThroughAnElectionOfTheOtherSide() {
    GroupState divided = new Divided(3, true, 0);
    world.set(3, OfHistory.LEADER, 0);

    assertThat(next(divided, third(), new TreeMap<>(), GroupRules.DIVIDED_NANOS - 1))
        .isEqualTo(divided);
    assertThat(next(divided, third(), new TreeMap<>(), GroupRules.DIVIDED_NANOS)).isEqualTo(MEMBER);
  }
}
