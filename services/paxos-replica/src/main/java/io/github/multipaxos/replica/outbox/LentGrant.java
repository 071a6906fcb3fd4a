package io.github.multipaxos.replica.outbox;

import io.github.multipaxos.Grant;
import io.github.multipaxos.task.TaskRun;
import java.util.concurrent.CompletableFuture;

/**
 * The grant of a term as a consumer gets it. A closed grant removes no rows and is never lost, so
 * the leader would deliver one batch again and again.
 */
record LentGrant(Grant term) implements TaskRun.Lent {

  @Override
  public long token() {
    return term.token();
  }

  @Override
  public boolean isValid() {
    return term.isValid();
  }

  @Override
  public CompletableFuture<Void> lost() {
    return term.lost();
  }

  @Override
  public void close() {
    throw new IllegalStateException(
        "the consumer of an outbox must not close its grant, which later batches need; to end the"
            + " delivery, close the Registration that deliver(…) has returned");
  }
}
