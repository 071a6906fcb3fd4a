package io.github.multipaxos.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Whose state counts as that of the cluster (rule L10). */
class MajorityOfStatesTest {

  private static final VoterSettings PLAIN = VoterSettings.DEFAULT;

  @Test
  void aTieIsNoMajorityAndAStrangerBreaksNone() {
    Membership two = of(PLAIN, PLAIN);

    assertThat(two.isMajorityOfStates(nodes(1, 9))).isFalse();
    assertThat(two.isMajorityOfStates(nodes(1, 2))).isTrue();
  }

  @Test
  void aWitnessCountsOnNeitherSide() {
    assertThat(of(PLAIN, VoterSettings.WITNESS).isMajorityOfStates(nodes(1))).isTrue();
    assertThat(of(PLAIN, PLAIN, VoterSettings.WITNESS).isMajorityOfStates(nodes(1, 3))).isFalse();
  }

  @Test
  void weightsCount() {
    Membership uneven = of(new VoterSettings(false, 3, 0), PLAIN, PLAIN);

    assertThat(uneven.isMajorityOfStates(nodes(1))).isTrue();
    assertThat(uneven.isMajorityOfStates(nodes(2, 3))).isFalse();
  }

  private static Membership of(VoterSettings... voters) {
    SortedMap<NodeId, VoterSettings> settings = new TreeMap<>();
    for (VoterSettings each : voters) {
      settings.put(NodeId.of(settings.size() + 1), each);
    }
    Quorums quorums = Quorums.majority(Arrays.stream(voters).mapToInt(VoterSettings::weight).sum());
    return new Membership(new TreeSet<>(settings.keySet()), quorums, new TreeSet<>(), settings);
  }

  private static Set<NodeId> nodes(int... ids) {
    return Arrays.stream(ids).mapToObj(NodeId::of).collect(Collectors.toSet());
  }
}
