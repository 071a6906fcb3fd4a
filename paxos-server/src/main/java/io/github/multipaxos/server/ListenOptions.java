package io.github.multipaxos.server;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Checks the options that say where a server listens. */
public final class ListenOptions {

  private ListenOptions() {}

  /** Refuses a number that is not a port. */
  public static void requirePort(String option, int port) {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException(option + " must be 0 to 65535, was " + port);
    }
  }

  /** Refuses a port in place of an address, which the JDK would read as an IP address. */
  static void requireNoPort(String option, String address, String portOption) {
    if (address.matches("[1-9][0-9]{0,4}")) {
      throw new IllegalArgumentException(
          option + " takes an address such as 0.0.0.0; give the port with " + portOption);
    }
  }

  /** Returns the address for clients that {@code --bind} and {@code --port} give. */
  public static InetSocketAddress forClients(String bind, int port) {
    requireNoPort("--bind", bind, "--port");
    InetSocketAddress address = new InetSocketAddress(bind, port);
    if (address.isUnresolved()) { // not an invalid option: it may resolve later
      throw new IllegalStateException(
          "cannot listen for clients on '" + bind + "': unknown host; check --bind");
    }
    return address;
  }

  /** Returns whether other machines can connect to a server that listens on this host. */
  public static boolean isReachable(String host) {
    InetAddress address = new InetSocketAddress(host, 0).getAddress(); // null if unknown
    return address != null && !address.isLoopbackAddress();
  }
}
