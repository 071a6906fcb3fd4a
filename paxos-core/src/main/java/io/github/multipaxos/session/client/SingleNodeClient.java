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
    return (command instanceof SessionCommand.Exec ? node : node.urgent())
        .propose(command, timeout);
  }

  @Override
  public boolean hasOtherNodes() {
    return false;
  }
}
