package io.github.multipaxos.operations.setup;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.node.handle.StatusPort;
import io.github.multipaxos.operations.HostOperations;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.text.Settings;
import java.io.IOException;

/**
 * Opens the status port for a node, a host or a replica that has the setting {@code status.listen}.
 */
public final class StatusPorts implements StatusPort.Provider {

  /** Is called by the {@link java.util.ServiceLoader}. */
  public StatusPorts() {}

  @Override
  public void check(Settings settings) throws IOException {
    var _ = OperationsOptions.from(settings);
  }

  @Override
  public Runnable serve(PaxosNode<?, ?> node, Settings settings) throws IOException {
    return OperationsServer.serve(node, settings);
  }

  @Override
  public Runnable serveHost(AutoCloseable host, Settings settings) throws IOException {
    return HostOperations.serve((PaxosHost) host, settings);
  }
}
