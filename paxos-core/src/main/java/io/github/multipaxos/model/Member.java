package io.github.multipaxos.model;

import java.util.regex.Pattern;

/**
 * A member of the cluster and the address on which it listens. A node is identified by its id; its
 * address may change.
 *
 * @param id the id of the member
 * @param host a host name or an IP address
 * @param port 1 to 65535
 */
public record Member(NodeId id, String host, int port) {

  /** A host name or IPv4 address, or an IPv6 address with an optional scope. */
  private static final Pattern HOST =
      Pattern.compile(
          "[\\p{L}\\p{N}._-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*(%[\\p{L}\\p{N}._-]+)?");

  /**
   * Checks that the id is not 0, the host is a name or an IP address, and the port is 1 to 65535.
   */
  public Member {
    if (id.equals(NodeId.NOBODY)) {
      throw new IllegalArgumentException("node id 0 is reserved; number members from 1");
    }
    if (!HOST.matcher(host).matches()) {
      throw new IllegalArgumentException(
          "member " + id + ": '" + host + "' is not a host name or an IP address");
    }
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException(
          "member "
              + id
              + ": port "
              + port
              + " is not between 1 and 65535; the other members must"
              + " know the port, so it cannot be left to the system");
    }
  }

  /**
   * Returns the member with an address such as {@code host:7001} or {@code [fd00::1]:7001}.
   *
   * @throws IllegalArgumentException if the address is malformed
   */
  public static Member parse(NodeId id, String address) {
    String text = address.strip();
    int colon = text.lastIndexOf(':');
    String port = text.substring(colon + 1);
    if (colon < 1 || !port.matches("\\+?0*[0-9]{1,9}")) {
      throw new IllegalArgumentException(
          "'" + text + "' is not an address for node " + id + "; write host:port");
    }
    String host = text.substring(0, colon);
    boolean hasBrackets = host.startsWith("[") && host.endsWith("]");
    return new Member(
        id, hasBrackets ? host.substring(1, colon - 1) : host, Integer.parseInt(port));
  }

  /** Returns whether both members have the same port and the same host name, ignoring case. */
  boolean hasAddressOf(Member other) {
    return port == other.port && host.equalsIgnoreCase(other.host);
  }

  /** Returns {@code host:port}, with an IPv6 address in brackets. */
  public String address() {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }

  @Override
  public String toString() {
    return id + "=" + host + ":" + port;
  }
}
