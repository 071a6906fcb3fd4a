package io.github.multipaxos.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BrokenLinksTest {

  private static final NodeId TWO = NodeId.of(2);
  private static final int REPORT_TICKS = 20;

  private final BrokenLinks links = new BrokenLinks(REPORT_TICKS);
  private final List<String> told = new ArrayList<>();

  private void update(long tick, Map<NodeId, Integer> hops) {
    links.update(
        new TreeMap<>(hops),
        tick,
        it -> told.add("broken " + it),
        it -> told.add("restored " + it));
  }

  @Test
  void reportsABrokenLinkOnce() {
    update(5, Map.of(TWO, 2));
    update(5 + REPORT_TICKS - 1, Map.of(TWO, 2));
    assertThat(told).isEmpty();

    update(5 + REPORT_TICKS, Map.of(TWO, 2));
    update(6 + REPORT_TICKS, Map.of(TWO, 3));

    assertThat(told).containsExactly("broken 2");
  }

  @Test
  void reportsWhenItWorksAgain() {
    update(0, Map.of(TWO, 2));
    update(REPORT_TICKS, Map.of(TWO, 2));
    update(REPORT_TICKS + 1, Map.of());
    update(REPORT_TICKS + 2, Map.of(TWO, 1));
    update(REPORT_TICKS + 3, Map.of(TWO, 1));

    assertThat(told).containsExactly("broken 2", "restored 2");
  }

  /** When a member stops, the others briefly assume that they can reach it through each other. */
  @Test
  void reportsNothingWhenAMemberStops() {
    update(0, Map.of(TWO, 1));
    update(1, Map.of(TWO, 2));
    update(3, Map.of(TWO, 3));
    update(5, Map.of());
    update(5 + REPORT_TICKS, Map.of(TWO, 2));
    update(6 + REPORT_TICKS, Map.of(TWO, 1));

    assertThat(told).isEmpty();
  }
}
