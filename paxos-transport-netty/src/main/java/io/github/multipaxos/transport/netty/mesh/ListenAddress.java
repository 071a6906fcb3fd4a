package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.node.identity.FoundingPermit;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the addresses that a node listens on, which {@link NettyOptions.Builder#listen}
 * describes. A port without TLS asks for no proof, so it opens only where a setting places it.
 */
final class ListenAddress {

  /**
   * The name of a new pod is unknown at first, or still has the address of the old pod, which the
   * JVM keeps for 30 seconds.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(45);

  private static final long RETRY_MILLIS = 200;

  private ListenAddress() {}

  /** Returns the addresses to bind to, at least one, if the options allow them. */
  static List<InetSocketAddress> of(Member self, Collection<Member> members, NettyOptions options)
      throws IOException {
    return of(self, members, options, InetAddress::getAllByName, PATIENCE);
  }

  /** Returns what gives the present addresses, if they follow from the name of the member. */
  static Optional<AddressWatch.Source> later(
      Member self, Collection<Member> members, NettyOptions options) {
    boolean isFixed =
        options.listen().isPresent()
            || options.tls().isPresent()
            || FoundingPermit.isLoopback(self)
            || NetUtil.createByteArrayFromIpAddressString(self.host()) != null;
    return isFixed
        ? Optional.empty()
        : Optional.of(() -> of(self, members, options, InetAddress::getAllByName, Duration.ZERO));
  }

  static List<InetSocketAddress> of(
      Member self,
      Collection<Member> members,
      NettyOptions options,
      Resolver.Lookup names,
      Duration patience)
      throws IOException {
    if (options.listen().isPresent()) {
      InetSocketAddress address = options.listen().get();
      address = address.getPort() == 0 ? withPort(address, self.port()) : address;
      if (address.isUnresolved()) {
        throw new IOException(
            "cannot listen on %s as node %s: unknown host; check the listen address"
                .formatted(address.getHostString(), self.id()));
      } else if (!address.getAddress().isLoopbackAddress()) {
        requireProtection(address, self, options);
      } else if (address.getHostString().equalsIgnoreCase(self.host())
          && !FoundingPermit.isLoopback(self)
          && isAnyElsewhere(members, names)) {
        throw unreachable(self, address.getAddress());
      }
      return List.of(address);
    } else if (FoundingPermit.isLoopback(self)) {
      return List.of(new InetSocketAddress(self.host(), self.port()));
    } else if (options.tls().isPresent()) {
      return List.of(new InetSocketAddress(self.port()));
    }
    requireProtection(self.address(), self, options);
    return awaitOwn(
            self,
            members,
            names,
            NetUtil.createByteArrayFromIpAddressString(self.host()) == null
                ? patience
                : Duration.ZERO)
        .stream()
        .map(it -> new InetSocketAddress(it, self.port()))
        .toList();
  }

  private static void requireProtection(Object address, Member self, NettyOptions options)
      throws IOException {
    if (options.tls().isEmpty() && !options.trustedNetwork()) {
      throw new IOException(
          "refuses to listen on "
              + address
              + " as node "
              + self.id()
              + ": other machines can reach this address, and connections are neither encrypted nor"
              + " authenticated; set tls.cert-file, tls.key-file and tls.ca-cert-file, or"
              + " trusted-network if only trusted machines can reach this one. In code, add"
              + " withTls(Tls.fromPem(...)) to the NettyOptions, or onTrustedNetwork()");
    }
  }

  /** Returns those addresses of the member's host that belong to this machine. */
  private static List<InetAddress> awaitOwn(
      Member self, Collection<Member> members, Resolver.Lookup names, Duration patience)
      throws IOException {
    long start = System.nanoTime();
    for (boolean isFirst = true; ; isFirst = false) {
      List<InetAddress> all = lookUp(self.host(), names);
      List<InetAddress> own = all.stream().filter(ListenAddress::isLocal).distinct().toList();
      if (own.stream().anyMatch(it -> !it.isLoopbackAddress())) {
        return own;
      } else if (!own.isEmpty()) {
        if (all.stream().allMatch(InetAddress::isLoopbackAddress)
            && !isOwnName(self.host(), own)
            && !isAnyElsewhere(members, names)) {
          return own; // all members are on this machine
        }
        throw unreachable(self, own.get(0));
      }
      String reason =
          all.isEmpty()
              ? "unknown host"
              : all.get(0).getHostAddress() + " is not an address of this machine";
      if (System.nanoTime() - start >= patience.toNanos()) {
        throw new IOException(refusal(self, reason));
      } else if (isFirst) {
        AsyncLogger.of(NettyTransport.class)
            .warn("tries for {} s, but so far {}", patience.toSeconds(), refusal(self, reason));
      }
      try {
        Thread.sleep(RETRY_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException(refusal(self, reason));
      }
    }
  }

  private static boolean isAnyElsewhere(Collection<Member> members, Resolver.Lookup names) {
    return members.stream()
        .map(it -> lookUp(it.host(), names))
        .anyMatch(it -> !it.isEmpty() && it.stream().noneMatch(ListenAddress::isLocal));
  }

  private static IOException unreachable(Member self, InetAddress loopback) {
    return new IOException(
        refusal(
            self,
            "on this machine, that name means %s, which no other machine can reach"
                .formatted(loopback.getHostAddress())));
  }

  private static String refusal(Member self, String reason) {
    return ("cannot listen on %s as node %s: %s. Correct this member's address, or set listen to"
            + " the IP address of this machine in the members' network. In a container whose port is"
            + " published only to that network, set listen=0.0.0.0")
        .formatted(self.address(), self.id(), reason);
  }

  private static List<InetAddress> lookUp(String host, Resolver.Lookup names) {
    try {
      return List.of(names.addressesOf(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  private static boolean isLocal(InetAddress address) {
    try (Socket probe = new Socket()) {
      probe.bind(new InetSocketAddress(address, 0));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns whether a name is that of this machine. Many systems resolve it to a loopback address,
   * and Debian keeps 127.0.1.1 for it, while the peers resolve it to another.
   */
  private static boolean isOwnName(String host, List<InetAddress> addresses) {
    try {
      return addresses.stream().anyMatch(it -> it.getHostAddress().equals("127.0.1.1"))
          || firstLabel(host)
              .equalsIgnoreCase(firstLabel(InetAddress.getLocalHost().getHostName()));
    } catch (UnknownHostException e) {
      return false; // the name of this machine has no address, and this name has one
    }
  }

  private static String firstLabel(String host) {
    return host.split("\\.", 2)[0];
  }

  private static InetSocketAddress withPort(InetSocketAddress address, int port) {
    return address.isUnresolved()
        ? new InetSocketAddress(address.getHostString(), port)
        : new InetSocketAddress(address.getAddress(), port);
  }
}
