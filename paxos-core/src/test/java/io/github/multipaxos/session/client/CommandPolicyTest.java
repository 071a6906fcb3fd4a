package io.github.multipaxos.session.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.retry.RetryTimer;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CommandPolicyTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Time stands still, and a pause ends at once. */
  private static final RetryTimer TIMER =
      new RetryTimer() {
        @Override
        public long nanos() {
          return 0;
        }

        @Override
        public void after(long nanos, Runnable task) {
          task.run();
        }
      };

  /** Returns the timeout of the attempt that follows this answer. */
  private static Duration attemptAfter(CompletableFuture<SessionReply<String>> answer) {
    List<Duration> attempts = new ArrayList<>();
    ClusterClient<String, String> cluster =
        (command, timeout) -> {
          attempts.add(timeout);
          return attempts.size() == 1 ? answer : new CompletableFuture<>();
        };
    CommandPolicy.retry(
        cluster, TIMER, () -> new SessionCommand.Plain<>("c"), TIMEOUT, false, null);
    return attempts.get(1);
  }

  @Test
  void doesNotBlameTheMemberForTheWindowOfTheSession() {
    SessionReply<String> reply = new SessionReply.Rejected<>(RejectionCause.TOO_MANY_IN_FLIGHT);

    assertThat(attemptAfter(CompletableFuture.completedFuture(reply)))
        .isEqualTo(TIMEOUT.dividedBy(2));
  }

  @Test
  void givesAllTheTimeToAnOverloadedMemberWhateverItSays() {
    RejectedException shed =
        new RejectedException(
            ErrorCodes.OVERLOADED, "too many commands of this session are in flight");

    assertThat(attemptAfter(CompletableFuture.failedFuture(shed))).isEqualTo(TIMEOUT);
  }
}
