package io.github.multipaxos.client.port;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The addresses on which this process serves remote clients. Thread-safe. */
public final class OpenPorts {

  private static final Set<InetSocketAddress> OPEN = ConcurrentHashMap.newKeySet();

  private OpenPorts() {}

  /** Notes that a server has begun to listen on an address. */
  public static void add(InetSocketAddress address) {
    OPEN.add(address);
  }

  /** Notes that a server no longer listens on an address. */
  public static void remove(InetSocketAddress address) {
    OPEN.remove(address);
  }

  /** Returns whether a server of this process listens on a port of that interface, or of all. */
  public static boolean has(InetAddress local, int port) {
    return OPEN.stream()
        .filter(it -> it.getPort() == port)
        .anyMatch(it -> it.getAddress().isAnyLocalAddress() || it.getAddress().equals(local));
  }
}
