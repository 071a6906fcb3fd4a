package io.github.multipaxos.examples.kv;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.examples.kv.resp.ClientOptions;
import io.github.multipaxos.examples.kv.resp.RespServer;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.server.Placement;
import io.github.multipaxos.server.RunningServer;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Starts and stops a node together with its server for clients. */
final class ServerLifecycle implements RunningServer {

  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private final Placement place;
  private final KvNode node;
  private final RespServer server;
  private @Nullable OperationsServer statusPage;
  private boolean closed;

  private interface NodeStart {
    KvNode start(NodeListener listener) throws IOException;
  }

  private ServerLifecycle(
      Placement place, NodeStart start, PaxosConfig config, ClientOptions clients)
      throws IOException {
    this.place = place;
    node = start.start(this::onEvent);
    try {
      server = RespServer.start(clients, node, config);
      server.failure().thenAccept(failure::complete);
    } catch (IOException | RuntimeException e) {
      node.close();
      throw e;
    }
  }

  /** Starts the node, then the server for clients. */
  static ServerLifecycle start(
      KvNode.Settings settings, DurableLog log, Transport transport, ClientOptions clients)
      throws IOException {
    return new ServerLifecycle(
        new Placement(node -> {}, Optional.empty(), Settings.of(Map.of())),
        it -> KvNode.start(settings, log, transport, it),
        settings.config(),
        clients);
  }

  static ServerLifecycle start(ServerOptions options, ClientOptions clients) throws IOException {
    Placement place = options.place();
    try {
      return new ServerLifecycle(
          place,
          listener ->
              KvNode.start(
                  options.members(),
                  options.isWitness(),
                  place.options().andThen(it -> it.listener(listener))),
          options.config(),
          clients);
    } catch (IOException | RuntimeException e) {
      place.close();
      throw e;
    }
  }

  private void onEvent(NodeEvent event) {
    if (event instanceof NodeEvent.Stopped stopped) {
      stopped.failure().ifPresent(failure::complete);
    }
  }

  @Override
  public synchronized URI serveStatus(OperationsOptions options) throws IOException {
    OperationsServer started = place.serveStatus(node.paxos(), options);
    statusPage = started;
    return started.page();
  }

  @Override
  public int port() {
    return server.port();
  }

  @Override
  public CompletableFuture<String> failure() {
    return failure;
  }

  /**
   * Stops accepting requests, closes the node after its pending operations, and closes the client
   * connections after their replies are sent.
   */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    server.finish();
    node.close();
    place.close();
    server.close();
    if (statusPage != null) {
      statusPage.close();
    }
  }
}
