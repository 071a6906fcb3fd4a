package io.github.multipaxos.operations;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A server that only settings have asked for. An application may read the same settings and start a
 * server of its own, with its tables and metrics, and then gets the open port.
 */
final class ImplicitServer {

  private static final Map<InetSocketAddress, ImplicitServer> OPEN = new ConcurrentHashMap<>();

  private final InetSocketAddress address;
  private final OperationsServer server;

  /** Starts the server. */
  interface Opening {
    OperationsServer open() throws IOException;
  }

  private ImplicitServer(InetSocketAddress address, OperationsServer server) {
    this.address = address;
    this.server = server;
  }

  static synchronized ImplicitServer start(OperationsOptions options, Opening opening)
      throws IOException {
    InetSocketAddress wanted = options.listen();
    if (OPEN.containsKey(wanted)) {
      throw new IOException(
          "cannot listen on %s:%s for the status page, which another host of this process serves; give each its own status.listen"
              .formatted(wanted.getHostString(), wanted.getPort()));
    }
    OperationsServer server = opening.open();
    InetSocketAddress bound = new InetSocketAddress(wanted.getAddress(), server.page().getPort());
    ImplicitServer started = new ImplicitServer(bound, server);
    OPEN.put(bound, started);
    return started;
  }

  /** Returns the server on an address, if there is one. The caller then owns its port. */
  static Optional<OperationsServer> takeOver(InetSocketAddress address) {
    return Optional.ofNullable(OPEN.remove(address)).map(it -> it.server);
  }

  void close() {
    if (OPEN.remove(address, this)) {
      server.close();
    }
  }
}
