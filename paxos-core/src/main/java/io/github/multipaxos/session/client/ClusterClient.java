package io.github.multipaxos.session.client;

import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Sends commands to a node of the cluster. A session sends all retries through the same {@code
 * ClusterClient}. To keep sessions usable when a node fails, an implementation can choose a
 * different node for each call.
 *
 * <p>Open and renew sessions through {@link io.github.multipaxos.PaxosNode#urgent}, so that these
 * requests have priority over ordinary commands when the node is overloaded.
 *
 * @param <C> the application's command type
 * @param <R> the application's result type
 */
@FunctionalInterface
public interface ClusterClient<C, R> {

  /**
   * Proposes a command. The future fails with the same exceptions as the future of {@link
   * io.github.multipaxos.PaxosNode#propose}.
   */
  CompletableFuture<SessionReply<R>> propose(SessionCommand<C> command, Duration timeout);

  /**
   * Returns whether this client can fail over to another node. If it cannot, a command is not
   * retried when the client's only node has stopped, was removed from the cluster, or is a witness.
   */
  default boolean hasOtherNodes() {
    return true;
  }
}
