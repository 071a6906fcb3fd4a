package io.github.multipaxos.session.client;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Sends all commands to the same node. If this node stops, commands fail. */
record SingleNodeClient<C, R>(PaxosNode<SessionCommand<C>, SessionReply<R>> node)
    implements ClusterClient<C, R> {

  @Override
  public CompletableFuture<SessionReply<R>> propose(SessionCommand<C> command, Duration timeout) {
    // A Close must not overtake the commands of its session.
    boolean isUrgent =
        command instanceof SessionCommand.Open || command instanceof SessionCommand.KeepAlive;
    return (isUrgent ? node.urgent() : node).propose(command, timeout);
  }

  @Override
  public boolean hasOtherNodes() {
    return false;
  }
}
