package io.github.multipaxos.server;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.operations.HostOperations;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where the node of a server runs: alone, or in a fleet as the main group of a host.
 *
 * @param options sets all options of the node
 * @param settings those of the server
 */
public record Placement(
    Consumer<PaxosNode.Builder<?, ?>> options, Optional<PaxosHost> host, Settings settings)
    implements AutoCloseable {

  /** Starts the status page of the node, which the caller closes. */
  public OperationsServer serveStatus(PaxosNode<?, ?> node, OperationsOptions status)
      throws IOException {
    OperationsServer page =
        host.isPresent()
            ? HostOperations.start(host.get(), status)
            : OperationsServer.start(node, status);
    page.allowReaders(settings);
    return page;
  }

  /** Closes the host, if there is one. */
  @Override
  public void close() {
    host.ifPresent(PaxosHost::close);
  }
}
