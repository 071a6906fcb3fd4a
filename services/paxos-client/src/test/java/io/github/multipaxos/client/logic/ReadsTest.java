package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionReply.Applied;
import io.github.multipaxos.session.SessionResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReadsTest extends WithFakeLink {

  private CompletableFuture<Answer<String>> localRead(long answeredAt) {
    var result = client.query(Consistency.LOCAL, "q", MINUTE);
    link.lastQuery().answer(answeredAt);
    return result;
  }

  @Test
  void neverGoBackBehindAnEarlierRead() {
    assertThat(localRead(10)).isCompleted();
    assertThat(localRead(10)).isCompleted();
    var result = localRead(9);
    clock.advance(20);

    assertThat(link.lastQuery().level()).isEqualTo(Consistency.LINEARIZABLE);
    link.lastQuery().answer(11);
    assertThat(result).isCompletedWithValue(new Answer<>("at 11", 11));
    assertThat(link.proposals).as("a session is not needed").isEmpty();
  }

  @Test
  void seeTheCommandsOfTheirClient() {
    open();
    var _ = client.exec("a");
    link.only(Exec.class).result().complete(new SessionResponse<>(20, new Applied<>("done")));

    assertThat(localRead(19)).isNotDone();
  }

  @Test
  void areRepeatedAndHaveNoUnknownOutcome() {
    var result = client.query("q");
    clock.advance(5000);

    assertThat(link.queries).hasSizeGreaterThan(1);
    assertThat(rejectionOf(result)).isEqualTo(ErrorCodes.DEADLINE);
  }

  @Test
  void acceptTheLowerSlotsOfAnotherCluster() {
    assertThat(localRead(100)).isCompleted();
    var begunBefore = client.query("q");
    link.lastQuery()
        .result()
        .completeExceptionally(
            new RejectedException(ErrorCodes.NO_SESSION, "another cluster", Duration.ZERO));
    link.onOtherCluster.run();
    clock.advance(20);
    link.lastQuery().answer(5);

    assertThat(begunBefore).isCompleted();
    assertThat(localRead(4)).isNotDone();
  }

  @Test
  void awaitOneMemberUntilTheirDeadline() {
    link.noticesLoss = true;
    var result = client.query(Consistency.LINEARIZABLE, "q", MINUTE.multipliedBy(3));
    clock.advance(170_000);

    assertThat(link.queries).hasSize(1);
    assertThat(result).isNotDone();
  }
}
