package io.github.multipaxos.protocol.epoch;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.NODE_4;
import static io.github.multipaxos.protocol.Samples.config;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.step.MachineNotice;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Rule L10. */
class DivergenceDetectorTest {

  private static final StateHash SAME = new StateHash(64, 0, 7);
  private static final StateHash OTHER = new StateHash(64, 0, 8);

  private final Outbox outbox = new Outbox(NODE_1);
  private final DivergenceDetector states =
      new DivergenceDetector(config(1, 3), outbox, Versions.FIRST);

  @Test
  void reportsTheHashOfAMajority() {
    states.onHashed(SAME);
    assertThat(states.agreed()).isEqualTo(StateHash.NONE);

    states.onReported(NODE_3, SAME);

    assertThat(states.agreed()).isEqualTo(SAME);
    assertThat(states.newest()).isEqualTo(SAME);
  }

  @Test
  void findsAMajorityWithoutItself() {
    states.onReported(NODE_2, SAME);
    states.onReported(NODE_3, SAME);

    assertThat(states.agreed()).isEqualTo(SAME);
  }

  @Test
  void countsEachVoterOnceAndNoOtherNode() {
    states.onReported(NODE_2, SAME);
    states.onReported(NODE_2, SAME);
    states.onReported(NODE_4, SAME);

    assertThat(states.agreed()).isEqualTo(StateHash.NONE);
  }

  @Test
  void stopsALeaderWhoseStateIsNotTheMajoritys() {
    states.onHashed(OTHER);
    states.onReported(NODE_2, SAME);

    assertThatThrownBy(() -> states.onReported(NODE_3, SAME))
        .isInstanceOf(SafetyViolation.class)
        .hasMessageContaining("node 1 at slot 64")
        .hasMessageContaining("older copy of its data directory");
  }

  @Test
  void stopsAFollowerWhoseStateIsNotTheMajoritysInAnyOrder() {
    states.onHashed(OTHER);
    assertThatThrownBy(() -> states.onAgreed(SAME)).isInstanceOf(SafetyViolation.class);

    DivergenceDetector behind = new DivergenceDetector(config(1, 3), outbox, Versions.FIRST);
    behind.onAgreed(SAME);
    assertThatThrownBy(() -> behind.onHashed(OTHER)).isInstanceOf(SafetyViolation.class);
  }

  @Test
  void comparesAFollowerThatAlwaysLagsBehindTheLatestHashOfTheMajority() {
    states.onAgreed(SAME);
    states.onAgreed(new StateHash(128, 0, 7));
    states.onAgreed(new StateHash(192, 0, 7));

    states.onHashed(SAME);

    assertThat(states.comparedSlot()).isEqualTo(64);
    assertThatThrownBy(() -> states.onHashed(new StateHash(128, 0, 8)))
        .hasMessageContaining("at slot 128");
  }

  @Test
  void stopsWhenNoTwoAgree() {
    states.onHashed(SAME);
    states.onReported(NODE_2, OTHER);

    assertThatThrownBy(() -> states.onReported(NODE_3, new StateHash(64, 0, 9)))
        .isInstanceOf(SafetyViolation.class)
        .hasMessageContaining("no majority");
  }

  /** The third node is down, so it cannot decide which of the two states is correct. */
  @Test
  void reportsOnceThatTwoDifferWhileTheThirdIsAway() {
    states.onTick(1, NODE_3::equals);
    states.onHashed(SAME);
    states.onReported(NODE_2, OTHER);
    states.onTick(ELECTION_TICKS, NODE_3::equals); // a majority may decide at any moment
    assertThat(outbox.drain().notices()).isEmpty();

    states.onTick(1 + ELECTION_TICKS, NODE_3::equals);
    states.onReported(NODE_2, OTHER);
    states.onTick(9 * ELECTION_TICKS, NODE_3::equals);

    assertThat(outbox.drain().notices())
        .containsExactly(
            new MachineNotice.StatesDiffer(new TreeMap<>(Map.of(NODE_1, SAME, NODE_2, OTHER))));
  }

  /**
   * The states of two of three nodes differ. A leader must not answer reads for long unless the
   * third node can decide.
   */
  @Test
  void stopsWhenNoNodeThatCouldDecideIsReachable() {
    long timeout = 2L * ELECTION_TICKS;
    states.onTick(1, node -> false);
    states.onHashed(SAME);
    states.onReported(NODE_2, OTHER);
    states.onTick(5 * timeout, NODE_3::equals); // it may have been slow to send its hash
    states.onTick(6 * timeout - 1, node -> false);

    assertThatThrownBy(() -> states.onTick(6 * timeout, node -> false))
        .isInstanceOf(SafetyViolation.class)
        .hasMessageContaining("no majority can be reached");
  }

  @Test
  void continuesWhenAMajorityHasDecided() {
    states.onHashed(SAME);
    states.onReported(NODE_2, OTHER);
    states.onReported(NODE_3, SAME);

    states.onTick(100L * ELECTION_TICKS, node -> false);

    assertThat(states.agreed()).isEqualTo(SAME);
  }

  @Test
  void reportsNothingWhileStatesAgreeOrCannotBeCompared() {
    states.onHashed(SAME);
    states.onReported(NODE_2, new StateHash(64, 2, 9));
    states.onReported(NODE_3, SAME);

    assertThat(outbox.drain().notices()).isEmpty();
  }

  @Test
  void continuesWhenALateHashDiffersFromTheMajority() {
    states.onHashed(SAME);
    states.onReported(NODE_2, SAME);

    states.onReported(NODE_3, OTHER); // node 3 will receive the hash of the majority

    assertThat(states.agreed()).isEqualTo(SAME);
  }

  @Test
  void comparesOnlyEqualSlots() {
    states.onHashed(SAME);

    states.onAgreed(new StateHash(128, 0, 9));
    states.onReported(NODE_2, OTHER);

    assertThat(states.agreed().slot()).isEqualTo(128);
    assertThatThrownBy(() -> states.onHashed(new StateHash(128, 0, 10)))
        .isInstanceOf(SafetyViolation.class);
    assertThat(NODE_1.value()).isEqualTo(1);
  }

  /** Returns a hash with parts. Results of different types have different bases. */
  private static StateHash parts(long slot, long digest, long resultType, long results) {
    StateHash hash = HashPart.COMMANDS.addTo(new StateHash(slot, 0, 0), 0, -1);
    hash = HashPart.DIGEST.addTo(hash, 0, digest << 24);
    return HashPart.RESULTS.addTo(hash, resultType << 1, results);
  }

  @Test
  void findsAMajorityForEachPart() {
    states.onHashed(parts(64, 1, 1, 5));
    states.onReported(NODE_3, parts(64, 1, 2, 6));
    assertThat(states.uncompared()).containsExactly(HashPart.RESULTS);
    DivergenceDetector follower = new DivergenceDetector(config(2, 3), outbox, Versions.FIRST);
    follower.onHashed(parts(64, 1, 1, 5));
    follower.onAgreed(states.agreed());

    states.onReported(NODE_2, parts(64, 1, 1, 5));
    follower.onAgreed(states.agreed());

    assertThat(states.uncompared()).isEmpty();
    assertThat(follower.uncompared()).isEmpty();
  }

  @Test
  void stopsALeaderWhoseDigestDiffersAlthoughNoResultsCanBeCompared() {
    states.onHashed(parts(64, 1, 1, 5));
    states.onReported(NODE_2, parts(64, 2, 2, 5));

    assertThatThrownBy(() -> states.onReported(NODE_3, parts(64, 2, 3, 5)))
        .hasMessageContaining("differs from that of the majority in the digest,");
  }

  /** Node 3 would otherwise always be told of a later slot, without the part that it has wrong. */
  @Test
  void announcesNoSlotWhileOneOfItsPartsIsInDispute() {
    states.onHashed(parts(64, 1, 1, 5));
    states.onHashed(parts(128, 1, 1, 5));
    states.onReported(NODE_3, parts(128, 2, 2, 5));

    states.onReported(NODE_2, parts(64, 1, 3, 5));

    assertThat(HashPart.differing(states.agreed(), parts(64, 2, 2, 5)))
        .containsExactly(HashPart.DIGEST);
  }

  @Test
  void keepsADisputeThatAMajorityForOtherPartsDoesNotSettle() {
    states.onTick(1, node -> true);
    states.onHashed(parts(64, 1, 1, 5));
    states.onReported(NODE_2, parts(64, 1, 1, 6));
    states.onHashed(parts(128, 1, 1, 5));

    states.onReported(NODE_3, parts(128, 1, 2, 5));
    states.onTick(1 + ELECTION_TICKS, node -> true);

    assertThat(outbox.drain().notices())
        .hasExactlyElementsOfTypes(MachineNotice.StatesDiffer.class);
  }

  /** One node already runs a release that has a digest, or another one. */
  @Test
  void comparesNoHashesOnDifferentBases() {
    StateHash upgraded = new StateHash(64, 2, 9);
    states.onHashed(upgraded);
    states.onReported(NODE_2, SAME);
    states.onReported(NODE_3, SAME);
    assertThat(states.agreed()).isEqualTo(SAME);

    DivergenceDetector leader = new DivergenceDetector(config(1, 3), outbox, Versions.FIRST);
    leader.onHashed(SAME);
    leader.onReported(NODE_2, upgraded);
    leader.onReported(NODE_3, new StateHash(64, 4, 11)); // three releases at once
    assertThat(leader.agreed()).isEqualTo(StateHash.NONE);
  }

  /** Returns a hash with the digest of a sample, or for the sample 0 with none. */
  private static StateHash sampled(long slot, long sample, long digest) {
    StateHash hash = HashPart.COMMANDS.addTo(new StateHash(slot, 0, 0), 0, -1);
    return sample == 0 ? hash : HashPart.DIGEST.addTo(hash, sample << 33, digest << 24);
  }

  @Test
  void waitsForAReachableReplicaThatLacksTheSampleInDispute() {
    states.onHashed(sampled(64, 1, 1));
    states.onHashed(sampled(128, 2, 1));
    states.onReported(NODE_2, sampled(128, 2, 9));
    states.onReported(NODE_3, sampled(128, 3, 1));

    states.onTick(100L * ELECTION_TICKS, node -> true);

    assertThat(outbox.drain().notices())
        .hasExactlyElementsOfTypes(MachineNotice.StatesDiffer.class);
    assertThatThrownBy(() -> states.onTick(102L * ELECTION_TICKS, NODE_2::equals))
        .hasMessageContaining("no majority can be reached");
  }

  @Test
  void waitsForItsOwnFirstSampleAndThenDecides() {
    states.onHashed(sampled(64, 0, 0));
    states.onReported(NODE_2, sampled(64, 1, 9));
    states.onReported(NODE_3, sampled(64, 1, 1));
    states.onTick(100L * ELECTION_TICKS, node -> true);

    states.onHashed(sampled(128, 2, 1));
    states.onReported(NODE_3, sampled(128, 2, 1));

    assertThat(states.agreed()).isEqualTo(sampled(128, 2, 1));
  }

  @Test
  void waitsForNoReplicaWhoseReleaseHasAnotherDigest() {
    states.onHashed(sampled(64, 1, 1));
    states.onHashed(sampled(128, 1, 1));
    states.onReported(NODE_2, sampled(128, 1, 9));
    states.onReported(NODE_3, sampled(128, 2, 1));

    assertThatThrownBy(() -> states.onTick(2L * ELECTION_TICKS, node -> true))
        .hasMessageContaining("no majority can be reached");
  }

  private static StateHash withDigest(long slot, long version) {
    StateHash commands = HashPart.COMMANDS.addTo(new StateHash(slot, 0, 0), 0, -1);
    return HashPart.DIGEST.addTo(commands, version << 40, -1);
  }

  @Test
  void confirmsOnlyASlotAtWhichItsOwnDigestIsTheMajoritys() {
    states.onAgreed(withDigest(64, 1));
    states.confirmIfUnopposed(70, NODE_2::equals);
    states.confirmIfUnopposed(70, any -> false);
    assertThat(states.confirmedSlot()).isZero();

    states.onHashed(withDigest(64, 1));
    assertThat(states.confirmedSlot()).isEqualTo(64);

    states.onHashed(withDigest(128, 1));
    states.onAgreed(withDigest(128, 2));
    assertThat(states.confirmedSlot()).isEqualTo(64);
  }

  @Test
  void isConfirmedByAFollowerThatLags() {
    for (long slot = 64; slot <= 500 * 64; slot += 64) {
      states.onHashed(withDigest(slot, 1));
    }
    states.onReported(NODE_2, withDigest(64, 1));

    assertThat(states.confirmedSlot()).isEqualTo(64);
  }

  @Test
  void confirmsTheStateOfASoleReplicaAtOnce() {
    DivergenceDetector sole = new DivergenceDetector(config(1, 1), outbox, Versions.FIRST);
    sole.confirmIfUnopposed(70, any -> false);

    assertThat(sole.confirmedSlot()).isEqualTo(70);
  }
}
