package io.github.multipaxos.operations;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Map;

/**
 * Finds out for {@code /ready?serving} whether the port of {@code serve.listen} has been opened.
 * The Helm chart needs both answers from one probe, because its startup probe follows the restore.
 *
 * <p>This class connects to the port, since an application may open it with a server of its own. It
 * uses the address at which the request has arrived, as a TCP probe of the same caller would, and
 * never a port that the request names. Thread-safe.
 */
final class ClientPortProbe {

  private static final int NONE = 0;
  private static final int CONNECT_MILLIS = 1000;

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

  /** Returns whether the request asks for the port, and the port has never been found open. */
  boolean holdsBack(String query, InetAddress local) {
    int port = awaitedPort;
    if (port == NONE || !query.equalsIgnoreCase("serving")) {
      return false;
    }
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(local, port), CONNECT_MILLIS);
      awaitedPort = NONE;
      return false;
    } catch (IOException e) {
      return true;
    }
  }
}
