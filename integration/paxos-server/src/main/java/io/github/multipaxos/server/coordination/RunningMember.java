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
import io.github.multipaxos.server.Placement;
import io.github.multipaxos.server.RunningServer;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Starts and stops a member together with its port for clients and its status page. */
final class RunningMember implements RunningServer {

  private final Placement place;
  private final PaxosNode<?, ?> node;
  private final CompletableFuture<String> failure;
  private final @Nullable ClientServer clients; // null for a witness, as is the next
  private final @Nullable ServiceStatus status;
  private @Nullable OperationsServer statusPage;

  private RunningMember(
      Placement place,
      PaxosNode<?, ?> node,
      CompletableFuture<String> failure,
      @Nullable ClientServer clients,
      @Nullable ServiceStatus status) {
    this.place = place;
    this.node = node;
    this.failure = failure;
    this.clients = clients;
    this.status = status;
  }

  /** Starts the node, then the server for clients. */
  static RunningMember start(Placement place, ClientPort clients) throws IOException {
    CompletableFuture<String> failure = new CompletableFuture<>();
    Endpoint<Request, Reply, Event> endpoint = null;
    try {
      endpoint =
          CoordinationService.start(place.options().andThen(it -> it.listener(reportTo(failure))));
      ClientServer server = clients.start(endpoint);
      return new RunningMember(
          place, endpoint.node(), failure, server, new ServiceStatus(place, endpoint, server));
    } catch (IOException | RuntimeException e) {
      if (endpoint != null) {
        endpoint.close();
      }
      place.close();
      throw e;
    }
  }

  /** Starts a node that only votes, and so has nothing to offer to clients. */
  static RunningMember witness(Placement place) throws IOException {
    CompletableFuture<String> failure = new CompletableFuture<>();
    PaxosNode.Builder<?, ?> builder = PaxosNode.witness().listener(reportTo(failure));
    place.options().accept(builder);
    return new RunningMember(place, builder.start(), failure, null, null);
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
    statusPage = status == null ? place.serveStatus(node, options) : status.serve(options);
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
    place.close();
    if (statusPage != null) {
      statusPage.close();
      statusPage = null;
    }
  }
}
