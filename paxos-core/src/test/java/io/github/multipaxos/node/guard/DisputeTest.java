package io.github.multipaxos.node.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.guard.ClusterNote.Kind;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.node.state.hash.StateHashes;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.epoch.Tie;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DisputeTest {

  private static final Tie TIE = Tie.of(10, Set.of(HashPart.DIGEST));
  private static final StateHash COMMANDS = StateHashes.ofCommands(20, 1, 0);
  private static final StateHash WITH_DIGEST = HashPart.DIGEST.addTo(COMMANDS, -1, -1);

  private static Dispute loggedAtSlot12() {
    Dispute dispute = new Dispute(new AppliedResults(0, 0, false));
    dispute.onNote(new ClusterNote(Kind.DISPUTED, TIE.slot(), TIE.bits()), 12);
    return dispute;
  }

  @Test
  void isSettledOnlyByAComparedSampleFromAfterItsNote() {
    Dispute dispute = loggedAtSlot12();

    dispute.onHashed(WITH_DIGEST, 5);
    assertThat(dispute.isSettledBy(WITH_DIGEST, Set.of())).isFalse();

    dispute.onHashed(WITH_DIGEST, 13);
    assertThat(dispute.isSettledBy(COMMANDS, Set.of())).isFalse();
    assertThat(dispute.isSettledBy(WITH_DIGEST, Set.of(HashPart.DIGEST))).isFalse();
    assertThat(dispute.isSettledBy(WITH_DIGEST, Set.of())).isTrue();
  }

  @Test
  void ignoresTheSettlementOfAnotherTieAndTiesThatAreSettled() {
    Dispute dispute = loggedAtSlot12();

    dispute.onNote(new ClusterNote(Kind.SETTLED, 3, 4), 13);
    assertThat(dispute.isOpen()).isTrue();

    dispute.onNote(new ClusterNote(Kind.SETTLED, TIE.slot(), 13), 15);
    dispute.onSeen(new Tie(13, TIE.bits()));
    assertThat(dispute.isOpen()).isFalse();

    dispute.onSeen(new Tie(14, TIE.bits()));
    assertThat(dispute.isOpen()).isTrue();
  }
}
