package io.github.multipaxos.operations;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.development.DevelopmentSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A server that only settings have asked for. An application may read the same settings and start a
 * server of its own, with its tables and metrics, and then gets the open port.
 */
final class ImplicitServer {

  private static final Map<InetSocketAddress, ImplicitServer> OPEN = new ConcurrentHashMap<>();

  private final InetSocketAddress address;
  private final OperationsServer server;
  private final OperationsOptions options;

  /** The node or host whose settings have asked for the server; null if it only shows a start. */
  private final @Nullable Object member;

  /** Starts the server. */
  interface Opening {
    OperationsServer open(OperationsOptions options) throws IOException;
  }

  private ImplicitServer(
      InetSocketAddress address,
      OperationsServer server,
      OperationsOptions options,
      @Nullable Object member) {
    this.address = address;
    this.server = server;
    this.options = options;
    this.member = member;
  }

  /** Serves a node or a host as the settings say, and returns what stops the server. */
  static Runnable serve(Object member, Settings settings, Opening opening) throws IOException {
    OperationsOptions options =
        OperationsOptions.from(settings)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "the status page needs " + settings.nameOf("status.listen")));
    boolean showsRows = DevelopmentSettings.showsRows(settings);
    Opening configured =
        it -> {
          OperationsServer server = opening.open(it);
          server.allowReaders(settings);
          server.clientPort().await(settings);
          if (showsRows) {
            server.showRows();
          }
          return server;
        };
    return start(member, options, configured)::close;
  }

  static synchronized ImplicitServer start(
      @Nullable Object member, OperationsOptions options, Opening opening) throws IOException {
    InetSocketAddress wanted = options.listen();
    ImplicitServer earlier = OPEN.get(wanted);
    if (earlier != null && (member == null || !member.equals(earlier.member))) {
      throw new IOException(
          "cannot listen on %s:%s for the status page, which another host of this process serves; give each its own status.listen"
              .formatted(wanted.getHostString(), wanted.getPort()));
    }
    OperationsServer server = opening.open(options);
    InetSocketAddress bound = new InetSocketAddress(wanted.getAddress(), server.page().getPort());
    ImplicitServer started = new ImplicitServer(bound, server, options, member);
    OPEN.put(bound, started);
    return started;
  }

  /** Returns the server on an address, if there is one. The caller then owns its port. */
  static Optional<OperationsServer> takeOver(OperationsOptions next) {
    ImplicitServer earlier = OPEN.get(next.listen());
    if (earlier != null && earlier.member != null) {
      requireKept("status.password", earlier.options.password(), next.password());
      requireKept("status.tls", earlier.options.tls(), next.tls());
    }
    return Optional.ofNullable(OPEN.remove(next.listen())).map(it -> it.server);
  }

  private static void requireKept(String key, Optional<?> given, Optional<?> next) {
    if (given.isPresent() && next.isEmpty()) {
      throw new IllegalArgumentException(
          key
              + " would have no effect, because the options of this server lack it; remove the"
              + " setting, or take the options from OperationsOptions.from(settings)");
    }
  }

  void close() {
    if (OPEN.remove(address, this)) {
      server.close();
    }
  }
}
