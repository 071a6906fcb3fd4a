package io.github.multipaxos.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Reachability;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.peers.Routes.Route;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RoutesTest {

  private static final int SILENT_TICKS = 10;
  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);
  private static final NodeId THREE = NodeId.of(3);
  private static final NodeId FOUR = NodeId.of(4);
  private static final NodeId FIVE = NodeId.of(5);

  private final Routes routes =
      new Routes(ONE, Membership.majorityOf(Set.of(ONE, TWO, THREE, FOUR, FIVE)), SILENT_TICKS);

  private static Set<NodeId> nodes(Integer... ids) {
    return Arrays.stream(ids).map(NodeId::of).collect(Collectors.toSet());
  }

  private void tells(NodeId from, Set<NodeId> heard, Map<NodeId, Integer> hops) {
    routes.onContact(from);
    routes.onAdvertisement(from, new Reachability(new TreeSet<>(heard), new TreeMap<>(hops)));
  }

  @Test
  void aMemberIsSilentOnlyIfItsLinkIsOpenAndNobodyRelays() {
    List.of(TWO, THREE, FOUR).forEach(it -> tells(it, nodes(1), Map.of()));
    routes.onLost(FOUR);
    routes.update(2 * SILENT_TICKS);
    assertThat(routes.silentFor(2 * SILENT_TICKS)).isEmpty();

    tells(FIVE, nodes(1, 3), Map.of(THREE, 1));
    routes.update(2 * SILENT_TICKS + 1);

    assertThat(routes.silentFor(2 * SILENT_TICKS)).containsExactly(TWO);
  }

  @Test
  void knowsNoRouteBeforeAPeerHasReportedOne() {
    routes.onContact(TWO);

    assertThat(routes.update(1).receivesFrom()).containsExactly(TWO);
    assertThat(routes.to(TWO)).isNull();
  }

  /** Rule K1. */
  @Test
  void countsALinkOnlyIfItWorksInBothDirections() {
    tells(TWO, nodes(1), Map.of());
    tells(THREE, nodes(2), Map.of());

    assertThat(routes.update(1).hops()).isEqualTo(Map.of(TWO, 1));
    assertThat(routes.to(THREE)).isNull();
    assertThat(routes.unreachable()).containsExactly(THREE, FOUR, FIVE);
  }

  @Test
  void findsTheShortestRouteThroughNeighbours() {
    tells(TWO, nodes(1), Map.of(ONE, 1, FOUR, 2, FIVE, 1));
    tells(THREE, nodes(1), Map.of(ONE, 1, FOUR, 1));
    tells(FOUR, nodes(), Map.of(FIVE, 1)); // does not hear this node

    assertThat(routes.update(1).hops()).isEqualTo(Map.of(TWO, 1, THREE, 1, FOUR, 2, FIVE, 2));
    assertThat(routes.to(FOUR)).isEqualTo(new Route(THREE, 2));
    assertThat(routes.to(FIVE)).isEqualTo(new Route(TWO, 2));
    assertThat(routes.unreachable()).isEmpty();
  }

  @Test
  void givesUpALinkThatIsSilentOrLost() {
    tells(TWO, nodes(1), Map.of(ONE, 1, THREE, 1));
    tells(THREE, nodes(1), Map.of(ONE, 1, TWO, 1));
    routes.update(SILENT_TICKS - 1);
    assertThat(routes.to(TWO)).isEqualTo(new Route(TWO, 1));

    routes.onContact(THREE);
    routes.update(SILENT_TICKS);
    assertThat(routes.to(TWO)).isEqualTo(new Route(THREE, 2));

    routes.onLost(THREE);
    routes.update(SILENT_TICKS);
    assertThat(routes.to(THREE)).isNull();
    assertThat(routes.to(TWO)).isNull();
  }

  @Test
  void ignoresRoutesLongerThanTheNumberOfMembers() {
    tells(TWO, nodes(1), Map.of(THREE, 3, FOUR, 4));

    assertThat(routes.update(1).hops()).isEqualTo(Map.of(TWO, 1, THREE, 4));
  }

  @Test
  void ignoresImpossibleDistances() {
    tells(TWO, nodes(1), Map.of(THREE, Integer.MAX_VALUE, FOUR, 0, FIVE, -1));

    assertThat(routes.update(1).hops()).isEqualTo(Map.of(TWO, 1));
  }

  /** Rule E7. */
  @Test
  void countsThisNodeAsIsolatedOnlyWhereANeighbourHasLinksWithAQuorum() {
    tells(TWO, nodes(1), Map.of(ONE, 1, THREE, 2));
    routes.update(1);
    assertThat(routes.isolated()).containsExactly(TWO, THREE);

    tells(TWO, nodes(1), Map.of(ONE, 1, THREE, 1));
    routes.update(2);
    assertThat(routes.isolated()).containsExactly(ONE, THREE);

    tells(THREE, nodes(1), Map.of(ONE, 1, TWO, 1, FOUR, 1, FIVE, 1));
    routes.update(3);
    assertThat(routes.isolated()).containsExactly(FOUR, FIVE);
  }

  @Test
  void countsNobodyAsIsolatedWhereAllLinksWork() {
    for (NodeId peer : nodes(2, 3, 4, 5)) {
      tells(peer, nodes(1, 2, 3, 4, 5), Map.of(ONE, 1, TWO, 1, THREE, 1, FOUR, 1, FIVE, 1));
    }

    routes.update(1);

    assertThat(routes.isolated()).isEmpty();
  }
}
