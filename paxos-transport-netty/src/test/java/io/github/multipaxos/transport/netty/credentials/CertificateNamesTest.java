package io.github.multipaxos.transport.netty.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.tls.ClaimedNode;
import io.netty.pkitesting.CertificateBuilder;
import java.net.URI;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class CertificateNamesTest {

  private static final TestAuthority AUTHORITY = new TestAuthority();

  private static boolean names(UnaryOperator<CertificateBuilder> names, int node, String host) {
    ClaimedNode claimed =
        new ClaimedNode(new ClusterId("orders"), NodeId.of(node), Optional.ofNullable(host));
    return CertificateNames.match(AUTHORITY.issue(names).getCertificate(), claimed);
  }

  @Test
  void comparesTheUriWithClusterAndNode() {
    UnaryOperator<CertificateBuilder> two = it -> it.addSanUriName(URI.create("paxos://orders/2"));

    assertThat(names(two, 2, null)).isTrue();
    assertThat(names(two, 22, null)).isFalse();
    assertThat(names(it -> it.addSanUriName(URI.create("paxos://other/2")), 2, null)).isFalse();
  }

  @Test
  void ignoresTheHostIfThereIsAUriOfANode() {
    UnaryOperator<CertificateBuilder> both =
        it -> it.addSanUriName(URI.create("paxos://orders/2")).addSanDnsName("host-a");

    assertThat(names(both, 1, "host-a")).isFalse();
  }

  @Test
  void comparesTheHostInTheMemberListOtherwise() {
    UnaryOperator<CertificateBuilder> host =
        it -> it.addSanDnsName("Host-A").addSanUriName(URI.create("spiffe://x/y"));

    assertThat(names(host, 1, "host-a")).isTrue();
    assertThat(names(host, 1, "host-a.")).isTrue();
    assertThat(names(host, 1, "host-b")).isFalse();
    assertThat(names(host, 1, null)).isFalse();
  }

  @Test
  void comparesAddressesByValue() {
    assertThat(names(it -> it.addSanIpAddress("10.0.0.1"), 1, "10.0.0.1")).isTrue();
    assertThat(names(it -> it.addSanIpAddress("10.0.0.1"), 1, "10.0.0.2")).isFalse();
    assertThat(names(it -> it.addSanIpAddress("2001:db8::1"), 1, "2001:DB8:0::1")).isTrue();
    assertThat(names(it -> it.addSanIpAddress("fe80::1"), 1, "fe80::1%eth0")).isTrue();
    assertThat(names(it -> it.addSanDnsName("10.0.0.1"), 1, "10.0.0.1")).isFalse();
  }

  @Test
  void namesNobodyWithoutNames() {
    assertThat(names(it -> it, 1, "host-a")).isFalse();
  }
}
