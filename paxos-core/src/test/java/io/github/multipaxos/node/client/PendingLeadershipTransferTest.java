package io.github.multipaxos.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Notice;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingLeadershipTransferTest {

  private static final NodeId TARGET = NodeId.of(2);
  private static final long DEADLINE = 100;
  private static final Ballot BALLOT = new Ballot(1, NodeId.of(1));

  private final PendingLeadershipTransfer transfer = new PendingLeadershipTransfer();
  private final CompletableFuture<Void> future = transfer.await(TARGET, BALLOT, DEADLINE);

  private RejectedException rejection() {
    assertThat(future).isCompletedExceptionally();
    return (RejectedException) future.handle((nothing, failure) -> failure).join();
  }

  @Test
  void failsAtOnceIfTooFewVotersAnswer() {
    transfer.observe(new Notice.CannotBeReplaced(BALLOT, TARGET));

    assertThat(rejection().code()).isEqualTo(ErrorCodes.NO_QUORUM);
    assertThat(rejection()).hasMessageContaining("too few voters answer to elect node 2");
  }

  @Test
  void failsAtOnceIfTheLeaderGivesUp() {
    transfer.observe(new Notice.KeepsLeading(BALLOT, TARGET));

    assertThat(rejection().code()).isEqualTo(ErrorCodes.DEADLINE);
    assertThat(rejection()).hasMessageContaining("node 2 does not answer");
  }

  @Test
  void failsAtItsDeadline() {
    transfer.failIfOverdue(DEADLINE - 1);
    assertThat(future).isNotDone();

    transfer.failIfOverdue(DEADLINE);

    assertThat(rejection().code()).isEqualTo(ErrorCodes.DEADLINE);
    assertThat(rejection()).hasMessageContaining("node 2 did not become leader in time");
  }

  @Test
  void doesNotFailARequestAtTheDeadlineOfAnEarlierOne() {
    CompletableFuture<Void> later = transfer.await(TARGET, BALLOT, DEADLINE + 1);

    transfer.failIfOverdue(DEADLINE);

    assertThat(later).isNotDone();
  }

  @Test
  void ignoresWhatHappensToTransfersToOthers() {
    transfer.observe(new Notice.KeepsLeading(BALLOT, NodeId.of(3)));
    transfer.observe(new Notice.CannotBeReplaced(BALLOT, NodeId.of(3)));

    assertThat(future).isNotDone();
  }

  @Test
  void tracksATransferThatACallbackRequests() {
    CompletableFuture<Void> retried =
        future.exceptionallyCompose(e -> transfer.await(TARGET, BALLOT, DEADLINE));

    transfer.observe(new Notice.KeepsLeading(BALLOT, TARGET));
    transfer.observe(new NodeEvent.LeaderChanged(Optional.of(TARGET), new Ballot(2, TARGET)));

    assertThat(retried).isCompleted();
  }
}
