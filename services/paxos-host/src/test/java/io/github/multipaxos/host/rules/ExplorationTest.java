package io.github.multipaxos.host.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.host.rules.Exploration.Faults;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Explores all orders in which three hosts can found one group, join it, and meet with faults. */
class ExplorationTest {

  static Stream<Arguments> beginnings() {
    return IntStream.rangeClosed(1, 3)
        .boxed()
        .flatMap(size -> IntStream.range(0, 8).mapToObj(stale -> Arguments.of(size, stale)));
  }

  @Tag("search")
  @Tag("full")
  @Timeout(1800)
  @ParameterizedTest(name = "size {0}, stale volumes {1}")
  @MethodSource("beginnings")
  void aFleetComesToTheBestRestAfterAllFaults(int size, int stale) {
    Exploration all = new Exploration(true, size, stale, new Faults(2, 1, 1)).run();

    System.out.printf("size %d, stale volumes %d: %,d worlds%n", size, stale, all.worlds());
    assertThat(all.seen()).contains("Member");
  }

  /** The size stands for the members of the source group, which each host learns in its time. */
  @Tag("search")
  @Tag("full")
  @Timeout(1800)
  @Test
  void listedHostsComeToTheBestRestAfterAllFaults() {
    Exploration all = new Exploration(false, 3, 0, new Faults(2, 1, 1)).run();

    System.out.printf("listed hosts: %,d worlds%n", all.worlds());
    assertThat(all.seen()).contains("whole", "serves without a host", "Vacating");
  }

  @Test
  void aFleetOfThreeOutlivesALostVolumeAtAnyMoment() {
    assertThat(new Exploration(true, 3, 0, new Faults(0, 1, 0)).run().seen())
        .containsOnly("Blank", "Founding", "Vacating", "Outside", "Joining", "Member", "whole");
  }

  @Test
  @Tag("full")
  void aFoundingLosesNoVoterToAChangeOfTheSize() {
    assertThat(new Exploration(true, 3, 0, new Faults(0, 0, 1)).run().seen())
        .contains("Vacating", "whole");
  }

  @Test
  @Tag("full")
  void listedHostsLoseNoVoterToAChangeOfTheMembers() {
    assertThat(new Exploration(false, 3, 0, new Faults(0, 0, 1)).run().seen())
        .contains("Vacating", "whole");
  }

  /** Host 1 has lost its volume, founds a cluster alone, and grows to where the others are. */
  @Test
  void twoHistoriesWithinTheSizeBothRefuseClients() {
    assertThat(new Exploration(true, 1, 0b110, new Faults(0, 1, 1)).run().seen())
        .contains("two histories refuse", "whole");
  }

  @Test
  void aStaleHostWithoutALeaderStopsNoClusterThatGrowsToIt() {
    assertThat(new Exploration(true, 2, 0b100, new Faults(0, 0, 1)).run().seen())
        .contains("serves without a host")
        .doesNotContain("two histories refuse");
  }

  @ParameterizedTest
  @ValueSource(booleans = true)
  void twoRecoveredSurvivorsNeverServeAtOnce(boolean isFleet) {
    assertThat(Exploration.afterRecoveries(isFleet, 2, new Faults(1, 0, 0)).run().seen())
        .contains("two histories refuse")
        .doesNotContain("whole", "serves without a host");
  }

  @ParameterizedTest
  @ValueSource(booleans = false)
  @Tag("full")
  void twoRecoveredSurvivorsNeverServeAtOnceOutsideAFleet(boolean isFleet) {
    twoRecoveredSurvivorsNeverServeAtOnce(isFleet);
  }

  @Test
  void theOtherSurvivorServesWhenOneIsEmptied() {
    assertThat(Exploration.afterRecoveries(false, 2, new Faults(1, 1, 0)).run().seen())
        .contains("two histories refuse", "serves without a host");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLoneSurvivorIsNeverDivided(boolean isFleet) {
    assertThat(
            Exploration.afterRecoveries(isFleet, 1, new Faults(isFleet ? 0 : 2, 0, 0)).run().seen())
        .contains(isFleet ? "whole" : "serves without a host")
        .doesNotContain("Divided");
  }
}
