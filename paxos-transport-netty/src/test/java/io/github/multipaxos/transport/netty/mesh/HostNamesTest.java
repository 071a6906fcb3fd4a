package io.github.multipaxos.transport.netty.mesh;

import static io.github.multipaxos.transport.netty.mesh.TestHosts.OPTIONS;
import static io.github.multipaxos.transport.netty.mesh.TestHosts.until;
import static io.github.multipaxos.transport.netty.mesh.TestNode.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.TestAuthority;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings say where a host is, whatever the logs of its replicas have recorded. */
class HostNamesTest {

  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final X509Bundle WILDCARD = AUTHORITY.issueForName("*.kv.shop.svc");

  @TempDir private Path directory;
  private TestHosts hosts;

  @BeforeEach
  void begin() throws IOException {
    hosts = new TestHosts();
  }

  @AfterEach
  void closeAll() {
    hosts.close();
  }

  private NettyOptions with(X509Bundle certificate) throws IOException {
    return OPTIONS.withTls(Tls.fromFiles(AUTHORITY.write(directory, certificate)));
  }

  private SharedPort located(SharedPort port) {
    port.locateWith(id -> hosts.members().get(NodeId.of(id)).map(Member::address));
    return port;
  }

  private HostNames names(String template, boolean isFleet) throws IOException {
    Member self = Member.parse(NodeId.of(1), template.replace("{}", "0"));
    HostNames names = new HostNames(new ClusterId(CLUSTER), self, isFleet, with(WILDCARD));
    names.locateWith(id -> Optional.of(template.replace("{}", String.valueOf(id - 1))));
    return names;
  }

  private static boolean accepts(HostNames names, X509Bundle certificate) {
    return names.isNamedBy(certificate.getCertificate(), NodeId.of(77), Optional.empty());
  }

  @Test
  void letsAReplicaThatKnowsNoMemberAcceptACertificateThatNamesAHost() throws Exception {
    NettyOptions options = with(AUTHORITY.issue(it -> it.addSanIpAddress("127.0.0.1")));
    SharedPort one = located(hosts.open(1, options));
    SharedPort two = located(hosts.open(2, options));

    hosts.main(two, hosts.replicas(20_002), 20_002);
    hosts.group(two, "locks", hosts.replicas(20_002), 20_002);
    TestNode main = hosts.main(one, hosts.replicas(10_001, 20_002), 10_001);
    TestNode locks = hosts.group(one, "locks", hosts.replicas(10_001, 20_002), 10_001);

    until(() -> main.isConnected(20_002) && locks.isConnected(20_002));
    assertThat(locks.errors()).isEmpty();
  }

  @Test
  void connectsReplicasWhoseHostsHaveAllMoved() throws Exception {
    SharedPort one = located(hosts.open(1));
    SharedPort two = located(hosts.open(2));
    Members recorded =
        Members.parse("10001=127.0.0.1:" + hosts.port(3) + ",10002=localhost:" + hosts.port(3));

    hosts.main(two, recorded, 10_002);
    hosts.group(two, "locks", recorded, 10_002);
    TestNode main = hosts.main(one, recorded, 10_001);
    TestNode locks = hosts.group(one, "locks", recorded, 10_001);

    until(() -> main.isConnected(10_002) && locks.isConnected(10_002));
    assertThat(locks.errors()).isEmpty();
  }

  @Test
  void triesAStaleAddressFirstAndThenTheRecordedOne() throws Exception {
    SharedPort one = hosts.open(1);
    SharedPort two = hosts.open(2);
    one.locateWith(id -> Optional.of(hosts.host(3).address()));
    hosts.main(two, hosts.replicas(10_002), 10_002);

    try (ServerSocket stale =
        new ServerSocket(hosts.port(3), 5, InetAddress.getLoopbackAddress())) {
      TestNode main = hosts.main(one, hosts.replicas(1, 10_002), 1);
      try (Socket first = stale.accept()) {
        assertThat(first.getInputStream().read()).isNotNegative();
        assertThat(main.isConfirmedBy(10_002)).isFalse();
      }

      until(() -> main.isConnected(10_002));
    }
  }

  /** The stale address now takes calls and never answers, for longer than this test waits. */
  @Test
  void sparesOtherGroupsAnAddressThatHasFailed() throws Exception {
    SharedPort one = hosts.open(1);
    SharedPort two = hosts.open(2);
    one.locateWith(id -> Optional.of(hosts.host(3).address()));
    for (String group : List.of("first", "second")) {
      hosts.group(two, group, hosts.replicas(10_002), 10_002);
    }
    TestNode first = hosts.group(one, "first", hosts.replicas(1, 10_002), 1);
    until(() -> first.isConnected(10_002));

    try (ServerSocket stale =
        new ServerSocket(hosts.port(3), 5, InetAddress.getLoopbackAddress())) {
      TestNode second = hosts.group(one, "second", hosts.replicas(1, 10_002), 1);
      until(() -> second.isConnected(10_002));

      stale.setSoTimeout(1);
      assertThatThrownBy(stale::accept).isInstanceOf(IOException.class);
    }
  }

  @Test
  void acceptsAWildcardOnlyInAFleetAndOnlyForTheFirstLabelOfItsOwnDomain() throws Exception {
    HostNames fleet = names("kv-{}.KV.shop.svc.:7001", true);
    X509Bundle elsewhere = AUTHORITY.issueForName("*.example.com");

    assertThat(accepts(fleet, WILDCARD)).isTrue();
    assertThat(accepts(fleet, AUTHORITY.issueForName("kv-76.kv.shop.svc"))).isTrue();
    assertThat(accepts(fleet, AUTHORITY.issueForName("kv-75.kv.shop.svc"))).isFalse();
    assertThat(accepts(fleet, AUTHORITY.issueForName("*.shop.svc"))).isFalse();
    assertThat(accepts(names("kv-{}.kv.shop.svc:7001", false), WILDCARD)).isFalse();
    assertThat(accepts(names("127.0.0.1:70{}", true), AUTHORITY.issueForName("*.0.0.1"))).isFalse();
    assertThat(
            fleet.isNamedBy(elsewhere.getCertificate(), NodeId.of(2), Optional.of("a.example.com")))
        .isFalse();
  }

  @Test
  void locatesNoHostBeyondTheLastPortOfATemplate() throws Exception {
    HostNames names = names("127.0.0.1:700{}", true);

    assertThat(names.locate(NodeId.of(10_003)))
        .hasValue(new Member(NodeId.of(10_003), "127.0.0.1", 7002));
    assertThat(names.locate(NodeId.of(9_999))).isEmpty();
    assertThat(names.locate(NodeId.of(10_000))).isEmpty();
  }
}
