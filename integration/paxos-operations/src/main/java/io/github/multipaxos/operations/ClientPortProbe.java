package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.OpenPorts;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.InetAddress;
import java.util.Map;

/**
 * Finds out for {@code /ready?serving} whether this process serves remote clients on the port of
 * {@code serve.listen}. The Helm chart needs both answers from one probe, because its startup probe
 * follows the restore. Thread-safe.
 */
final class ClientPortProbe {

  private static final int NONE = 0;

  private volatile int awaitedPort = NONE;

  /**
   * Awaits the port of {@code PAXOS_SERVE_LISTEN} until settings name another. The chart chooses
   * its probes by that variable, also for a program that starts this server without settings.
   */
  ClientPortProbe(Map<String, String> environment) {
    String listen = environment.get("PAXOS_SERVE_LISTEN");
    if (listen != null) {
      await(Settings.of(Map.of("serve.listen", listen)));
    }
  }

  /** Awaits the port of {@code serve.listen}, if the settings name one. */
  void await(Settings settings) {
    try {
      settings.get("serve.listen", Values::address).ifPresent(it -> awaitedPort = it.getPort());
    } catch (IllegalArgumentException e) {
      // Whoever opens that port reports a bad value. A witness opens none, and ignores it.
      awaitedPort = NONE;
    }
  }

  /**
   * Returns whether a query asks for the port, and the port is not open. Other parameters are
   * ignored, because some balancers add their own.
   *
   * @param local where the request has arrived, and so where its sender would look for the port
   * @throws IllegalArgumentException if {@code serving} is neither true nor false
   */
  boolean holdsBack(String query, InetAddress local) {
    boolean isAsked =
        new QueryStringDecoder(query, /* hasPath= */ false)
            .parameters().entrySet().stream()
                .filter(it -> it.getKey().equalsIgnoreCase("serving"))
                .flatMap(it -> it.getValue().stream())
                .anyMatch(it -> it.isEmpty() || Values.bool(it));
    int port = awaitedPort;
    return isAsked && port != NONE && !OpenPorts.has(local, port);
  }
}
