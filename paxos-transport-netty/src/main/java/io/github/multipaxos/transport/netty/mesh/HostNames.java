package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.tls.ClaimedNode;
import io.netty.util.NetUtil;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;

/** Knows where the hosts of a cluster are, and which certificates belong to them. Thread-safe. */
final class HostNames {

  private final ClusterId cluster;
  private final Member self;
  private final boolean isFleet;
  private final NettyOptions options;
  private volatile IntFunction<Optional<String>> addresses = host -> Optional.empty();

  HostNames(ClusterId cluster, Member self, boolean isFleet, NettyOptions options) {
    this.cluster = cluster;
    this.self = self;
    this.isFleet = isFleet;
    this.options = options;
  }

  Member self() {
    return self;
  }

  boolean isFleet() {
    return isFleet;
  }

  void locateWith(IntFunction<Optional<String>> addressOfHost) {
    addresses = addressOfHost;
  }

  /** Returns a replica with the address that the settings give its host. */
  Optional<Member> locate(NodeId replica) {
    int host = Seat.hostOf(replica);
    try {
      return host == 0
          ? Optional.empty()
          : addresses.apply(host).map(address -> Member.parse(replica, address));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // a template with the ordinal in its port ends at some id
    }
  }

  /** Returns whether an address is spelled like that of this host. */
  boolean isOwn(Member address) {
    return address.port() == self.port() && plain(address.host()).equals(plain(self.host()));
  }

  /**
   * Returns whether a certificate belongs to a host.
   *
   * @param known a name of that host, which counts beside the one in the settings
   */
  boolean isNamedBy(X509Certificate certificate, NodeId host, Optional<String> known) {
    Optional<String> located = locate(host).map(Member::host);
    return hasName(certificate, host, known)
        || (located.isPresent() && !located.equals(known) && hasName(certificate, host, located));
  }

  private boolean hasName(X509Certificate certificate, NodeId host, Optional<String> name) {
    Tls tls = options.tls().orElseThrow();
    if (tls.names().test(certificate, new ClaimedNode(cluster, host, name))) {
      return true;
    }
    // Only the fleet's own domain: a member that was recorded elsewhere must not bring in another.
    Optional<String> wildcard = name.flatMap(HostNames::wildcardOf);
    return isFleet
        && wildcard.isPresent()
        && wildcard.equals(wildcardOf(self.host()))
        && tls.names().test(certificate, new ClaimedNode(cluster, host, wildcard));
  }

  private static Optional<String> wildcardOf(String host) {
    String name = plain(host);
    int dot = name.indexOf('.');
    return dot < 1 || NetUtil.createByteArrayFromIpAddressString(name) != null
        ? Optional.empty()
        : Optional.of("*" + name.substring(dot));
  }

  private static String plain(String host) {
    String relative = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    return relative.toLowerCase(Locale.ROOT);
  }
}
