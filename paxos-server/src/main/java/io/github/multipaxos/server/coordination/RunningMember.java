package io.github.multipaxos.server.coordination;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.server.RunningServer;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts and stops a member together with its port for clients and its status page. */
final class RunningMember implements RunningServer {

  private final PaxosNode<?, ?> node;
  private final CompletableFuture<String> failure;
  private final @Nullable ClientServer clients; // null for a witness, as is the next
  private final @Nullable ServiceStatus status;
  private @Nullable OperationsServer statusPage;

  private RunningMember(
      PaxosNode<?, ?> node,
      CompletableFuture<String> failure,
      @Nullable ClientServer clients,
      @Nullable ServiceStatus status) {
    this.node = node;
    this.failure = failure;
    this.clients = clients;
    this.status = status;
  }

  /** Starts the node, then the server for clients. */
  static RunningMember start(Consumer<PaxosNode.Builder<?, ?>> node, ClientPort clients)
      throws IOException {
    CompletableFuture<String> failure = new CompletableFuture<>();
    Endpoint<Request, Reply, Event> endpoint =
        CoordinationService.start(node.andThen(it -> it.listener(reportTo(failure))));
    try {
      ClientServer server = clients.start(endpoint);
      return new RunningMember(
          endpoint.node(), failure, server, new ServiceStatus(endpoint, server));
    } catch (IOException | RuntimeException e) {
      endpoint.close();
      throw e;
    }
  }

  /** Starts a node that only votes, and so has nothing to offer to clients. */
  static RunningMember witness(Consumer<PaxosNode.Builder<?, ?>> node) throws IOException {
    CompletableFuture<String> failure = new CompletableFuture<>();
    PaxosNode.Builder<?, ?> builder = PaxosNode.witness().listener(reportTo(failure));
    node.accept(builder);
    return new RunningMember(builder.start(), failure, null, null);
  }

  private static NodeListener reportTo(CompletableFuture<String> failure) {
    return event -> {
      if (event instanceof NodeEvent.Stopped stopped) {
        stopped.failure().ifPresent(failure::complete);
      }
    };
  }

  @Override
  public int port() {
    return clients == null ? 0 : clients.port();
  }

  @Override
  public synchronized URI serveStatus(OperationsOptions options) throws IOException {
    statusPage = status == null ? OperationsServer.start(node, options) : status.serve(options);
    return statusPage.page();
  }

  @Override
  public CompletableFuture<String> failure() {
    return failure;
  }

  /** Sends the clients away first, so that they renew their sessions elsewhere in time. */
  @Override
  public synchronized void close() {
    if (clients != null) {
      clients.close();
    }
    if (status != null) {
      status.close();
    }
    node.close();
    if (statusPage != null) {
      statusPage.close();
      statusPage = null;
    }
  }
}
