package io.github.multipaxos.node.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PrefixHash;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule L13. */
class HistoryCheckTest {

  private static final NodeId PEER = NodeId.of(3);

  private final PrefixHashes own = new PrefixHashes();
  private final FailStop failStop = new FailStop();
  private final HistoryCheck check = new HistoryCheck(NodeId.of(1), () -> own, failStop);

  private boolean isContinuedBy(long slot, long hash) {
    return check.isContinuedBy(
        PEER, new Decrees(slot + 1, List.of(), 90, 1, new PrefixHash(slot, hash)));
  }

  private void apply(long slot) {
    own.add(slot, 10 * slot);
    check.onApplied(slot);
  }

  @Test
  void takesDecreesThatContinueTheSamePrefix() {
    apply(1);
    apply(2);

    assertThat(isContinuedBy(2, 20)).isTrue();
    assertThat(isContinuedBy(1, 10)).isTrue();
    assertThat(failStop.reason()).isEmpty();
  }

  @Test
  void stopsTheNodeBeforeItLearnsFromAnotherHistory() {
    apply(1);
    apply(2);

    assertThat(isContinuedBy(2, 21)).isFalse();

    assertThat(failStop.reason().orElseThrow())
        .contains("node 1 and node 3 have different histories")
        .contains("up to slot 2")
        .contains("Stop all nodes and keep their directories");
  }

  @Test
  void comparesNothingWithAPeerThatKnowsNoHash() {
    apply(1);

    assertThat(isContinuedBy(0, 0)).isTrue();
    assertThat(failStop.reason()).isEmpty();
  }

  /** The node was just started, and still applies the decrees in its log. */
  @Test
  void comparesDecreesLaterThatAreNotYetApplied() {
    apply(1);
    assertThat(isContinuedBy(3, 31)).isTrue();
    assertThat(isContinuedBy(4, 40)).isTrue();

    apply(2);
    assertThat(failStop.reason()).isEmpty();
    apply(3);

    assertThat(failStop.reason().orElseThrow()).contains("up to slot 3");
  }

  /** Otherwise the snapshot would replace the hashes with which it must be compared. */
  @Test
  void fetchesNoSnapshotBeforeItHasCompared() {
    Decrees referral = new Decrees(4, List.of(), 90, 80, new PrefixHash(3, 30));
    apply(1);
    assertThat(check.isContinuedBy(PEER, referral)).isFalse();
    assertThat(failStop.reason()).isEmpty();

    apply(2);
    apply(3);

    assertThat(check.isContinuedBy(PEER, referral)).isTrue();
  }

  @Test
  void continuesToCompareAfterAMatch() {
    assertThat(isContinuedBy(1, 10)).isTrue();
    apply(1);
    assertThat(isContinuedBy(2, 21)).isTrue();

    apply(2);

    assertThat(failStop.reason()).isPresent();
  }
}
