package io.github.multipaxos.transport.netty;

import io.github.multipaxos.model.Member;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * Chooses the address that a node listens on. Peers connect to the address in the member list. The
 * node cannot simply bind to its address in the member list: that address may be translated (NAT),
 * and Debian resolves a machine's own name to a loopback address.
 */
final class ListenAddress {

  private ListenAddress() {}

  /**
   * Returns the address to bind to: {@code configured} if present, with port 0 replaced by the port
   * of {@code self}. Without {@code configured}, the default is the port of {@code self} on all
   * interfaces. If {@code self} has a loopback address, the default is that address only.
   */
  static InetSocketAddress of(Member self, Optional<InetSocketAddress> configured) {
    if (configured.isPresent()) {
      InetSocketAddress address = configured.get();
      return address.getPort() == 0 ? withPort(address, self.port()) : address;
    }
    return isLoopback(self.host())
        ? new InetSocketAddress(self.host(), self.port())
        : new InetSocketAddress(self.port());
  }

  private static InetSocketAddress withPort(InetSocketAddress address, int port) {
    return address.isUnresolved()
        ? new InetSocketAddress(address.getHostString(), port)
        : new InetSocketAddress(address.getAddress(), port);
  }

  /**
   * Returns whether {@code host} is {@code localhost} or a literal loopback address. Does not
   * resolve names, because this machine may resolve its own name to a different address than its
   * peers do.
   */
  private static boolean isLoopback(String host) {
    byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
    if (literal == null) {
      return host.equalsIgnoreCase("localhost");
    }
    try {
      return InetAddress.getByAddress(literal).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("not an IP address: " + host, e);
    }
  }
}
