package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.CertificateNames;
import io.github.multipaxos.transport.netty.credentials.TestAuthority;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Real sockets, real certificates, and peers that present wrong ones. */
@Isolated // captures the log
class TlsTransportTest {

  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final NettyOptions PLAIN =
      NettyOptions.builder()
          .minReconnect(Duration.ofMillis(10))
          .maxReconnect(Duration.ofMillis(100))
          .handshakeTimeout(Duration.ofSeconds(20))
          .build();

  @TempDir private Path directory;
  private final List<TestNode> nodes = new ArrayList<>();
  private volatile Instant now = Instant.now(); // of the nodes
  private final Instant expires = now.plus(Duration.ofHours(24));
  private LogCapture log;
  private Members members;

  @BeforeAll
  static void maxWait() {
    Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
    Awaitility.setDefaultPollInterval(Duration.ofMillis(10));
  }

  @BeforeEach
  void begin() throws IOException {
    log = LogCapture.begin();
    members = Loopback.members(3);
  }

  @AfterEach
  void closeAll() {
    nodes.forEach(TestNode::close);
    log.close();
  }

  private static X509Bundle certificate(int node) {
    return AUTHORITY.issue(TestNode.CLUSTER, node);
  }

  private NettyOptions tls(int node, X509Bundle certificate) throws IOException {
    var files = AUTHORITY.write(directory.resolve("node-" + node), certificate);
    return PLAIN.withTls(
        Tls.fromPem(files.certificateChain(), files.privateKey(), files.authorities())
            .withReload(Duration.ofMillis(50))
            .withClock(() -> now));
  }

  private TestNode start(int node, NettyOptions options) throws IOException {
    TestNode started = TestNode.start(members, options, node, 1);
    nodes.add(started);
    return started;
  }

  private TestNode start(int node) throws IOException {
    return start(node, tls(node, certificate(node)));
  }

  private static void awaitConnected(TestNode one, TestNode two) {
    await().until(() -> one.isConnected(2) && two.isConnected(1));
  }

  private void awaitLog(String text) {
    await().untilAsserted(() -> assertThat(log.lines(text)).isNotEmpty());
  }

  private int port(int node) {
    return TestMembers.port(members, node);
  }

  @Test
  void carriesMessagesBothWays() throws Exception {
    TestNode one = start(1);
    TestNode two = start(2);
    awaitConnected(one, two);

    one.sendNow(2, new ReadIndexRequest(1, 1));
    two.sendNow(1, new ReadIndexRequest(2, 2));

    await().until(() -> one.receivedCount() == 1 && two.receivedCount() == 1);
    assertThat(one.transport().certificateValidity())
        .hasValueSatisfying(left -> assertThat(left).isGreaterThan(Duration.ofDays(28)));
  }

  @Test
  void acceptsACertificateWithTheHostInTheMemberList() throws Exception {
    TestNode one = start(1, tls(1, AUTHORITY.issue(it -> it.addSanIpAddress("127.0.0.1"))));
    TestNode two = start(2, tls(2, AUTHORITY.issue(it -> it.addSanIpAddress("127.0.0.1"))));

    awaitConnected(one, two);
  }

  @Test
  void asksTheFunctionOfTheUserWhomACertificateNames() throws Exception {
    X509Bundle first = AUTHORITY.issue(it -> it.subject("CN=node 1"));
    X509Bundle second = AUTHORITY.issue(it -> it.subject("CN=node 2"));
    start(1, byCommonName(tls(1, first)));
    TestNode two = start(2, byCommonName(tls(2, second)));

    awaitConnected(nodes.get(0), two);
  }

  private static NettyOptions byCommonName(NettyOptions options) {
    return options.withTls(
        options
            .tls()
            .orElseThrow()
            .withNames(
                (certificate, claimed) ->
                    certificate
                        .getSubjectX500Principal()
                        .getName()
                        .equals("CN=node " + claimed.node())));
  }

  @Test
  void usesTheManagersOfTheApplicationBesideFiles() throws Exception {
    X509Bundle own = certificate(1);
    Tls tls =
        Tls.fromManagers(
                own.toKeyManagerFactory().getKeyManagers(),
                own.toTrustManagerFactory().getTrustManagers())
            .withNames(CertificateNames::match)
            .withReload(Duration.ofMillis(50));
    TestNode one = start(1, PLAIN.withTls(tls));
    assertThat(one.transport().certificateValidity()).isEmpty();

    awaitConnected(one, start(2));
    assertThat(one.transport().certificateValidity())
        .hasValueSatisfying(left -> assertThat(left).isGreaterThan(Duration.ofDays(28)));
  }

  @Test
  void demandsTheIdOfPeersWithTheContextOfTheApplication() throws Exception {
    start(1, PLAIN.withTls(Tls.fromContext(TlsPeers.context(certificate(1)))));

    try (RawPeer peer = RawPeer.over(TlsPeers.dial(port(1), certificate(3)))) {
      assertThat(peer.say(RawPeer.hello(2, 1, 22, 1)).hear()).isInstanceOf(Refusal.class);
    }
    awaitLog("does not belong to node 2");
  }

  @Test
  void demandsACertificateWithTheContextOfTheApplication() throws Exception {
    start(1, PLAIN.withTls(Tls.fromContext(TlsPeers.context(certificate(1)))));

    try (RawPeer peer = RawPeer.over(TlsPeers.dial(port(1), (X509Bundle) null))) {
      assertThatThrownBy(() -> peer.say(RawPeer.hello(2, 1, 22, 1)).hear())
          .isInstanceOf(IOException.class);
    }
    awaitLog("the peer has no certificate");
  }

  @Test
  void usesTheLatestContextOfTheApplication() throws Exception {
    AtomicReference<SSLContext> context = new AtomicReference<>(TlsPeers.context(certificate(3)));
    TestNode one =
        start(1, PLAIN.withTls(Tls.fromContext(context::get).withReload(Duration.ofMillis(20))));
    TestNode two = start(2);
    awaitLog("does not belong to node 1");

    context.set(TlsPeers.context(certificate(1)));
    awaitConnected(one, two);
  }

  // ---- peers that must be refused

  @Test
  void tellsAPlainTextPeerTheDifference() throws Exception {
    start(1);

    try (RawPeer plain = RawPeer.dial(port(1))) {
      plain.say(RawPeer.hello(2, 1, 22, 1));
      assertThat(plain.hear())
          .isInstanceOfSatisfying(
              Refusal.class,
              refusal -> {
                assertThat(refusal.reason()).isEqualTo(RefusalReason.ENCRYPTION_DIFFERS);
                assertThat(refusal.detail()).contains("node 1 uses TLS");
              });
    }
  }

  @Test
  void logsTheDifferenceOnBothSides() throws Exception {
    TestNode one = start(1);
    TestNode two = start(2, PLAIN);

    awaitLog("closes a connection peer=unknown"); // both refuse
    awaitLog("node 1 uses TLS, unlike the other side"); // told to node 2
    awaitLog("node 2 does not use TLS, unlike the other side"); // logged by node 2
    awaitLog("peer=2 address=127.0.0.1:" + port(2) + " reason=\"this node uses TLS and the peer");
    assertThat(one.isConnected(2)).isFalse();
    assertThat(two.isConnected(1)).isFalse();
  }

  /** Connects with a certificate that the node must refuse before it reads anything. */
  private void refusesCaller(X509Bundle certificate, String reason) throws Exception {
    start(1);

    try (RawPeer peer = RawPeer.over(TlsPeers.dial(port(1), certificate))) {
      assertThatThrownBy(() -> peer.say(RawPeer.hello(2, 1, 22, 1)).hear())
          .isInstanceOf(IOException.class);
    }
    awaitLog(reason);
  }

  @Test
  void refusesAnExpiredCertificate() throws Exception {
    Instant past = Instant.now().minusSeconds(60);
    refusesCaller(
        AUTHORITY.issue(it -> it.notAfter(past).addSanUriName(URI.create("paxos://orders/2"))),
        "the certificate of the peer has expired");
  }

  @Test
  void refusesToResumeASessionWhoseCertificateHasExpired() throws Exception {
    start(1);
    SSLContext sessions = TlsPeers.context(shortLived(2));
    try (RawPeer peer = RawPeer.over(TlsPeers.dial(port(1), sessions))) {
      assertThat(peer.say(RawPeer.hello(2, 1, 22, 1)).hear()).isInstanceOf(Hello.class);
    }
    now = expires.plusSeconds(1);

    try (RawPeer peer = RawPeer.over(TlsPeers.dial(port(1), sessions))) {
      peer.say(RawPeer.hello(2, 1, 22, 2));
      assertThat(peer.isClosedByOther()).isTrue();
    }
    awaitLog("has expired; replace it");
  }

  @Test
  void refusesACertificateThatIsNotYetValid() throws Exception {
    Instant future = Instant.now().plusSeconds(3600);
    refusesCaller(
        AUTHORITY.issue(it -> it.notBefore(future).addSanUriName(URI.create("paxos://orders/2"))),
        "the certificate of the peer is not valid yet");
  }

  @Test
  void refusesACertificateOfAnotherAuthority() throws Exception {
    refusesCaller(
        new TestAuthority().issue(TestNode.CLUSTER, 2),
        "no authority of this node has issued the certificate of the peer");
  }

  @Test
  void refusesAPeerWithoutACertificate() throws Exception {
    refusesCaller(null, "the peer has no certificate that an authority of this node has issued");
  }

  /** Sends a hello as node 2 with a certificate that the same authority issued for another name. */
  private void refusesImpostor(X509Bundle certificate) throws Exception {
    start(1);

    try (RawPeer peer = RawPeer.over(TlsPeers.dial(port(1), certificate))) {
      peer.say(RawPeer.hello(2, 1, 22, 1));
      assertThat(peer.hear())
          .isInstanceOfSatisfying(
              Refusal.class,
              refusal -> assertThat(refusal.reason()).isEqualTo(RefusalReason.WRONG_CERTIFICATE));
      assertThat(peer.isClosedByOther()).isTrue();
    }
    awaitLog("does not belong to node 2 of cluster 'orders'");
  }

  @Test
  void refusesTheCertificateOfAnotherNode() throws Exception {
    refusesImpostor(certificate(3));
  }

  @Test
  void refusesTheCertificateOfAnotherCluster() throws Exception {
    refusesImpostor(AUTHORITY.issue("payments", 2));
  }

  @Test
  void tellsNothingToAnotherNodeAtTheAddressOfAPeer() throws Exception {
    try (ServerSocket server = TlsPeers.listen(port(2), certificate(3))) {
      start(1);

      try (RawPeer impostor = RawPeer.accept(server)) {
        assertThat(impostor.hear())
            .isInstanceOfSatisfying(
                Refusal.class,
                refusal -> assertThat(refusal.reason()).isEqualTo(RefusalReason.WRONG_CERTIFICATE));
        assertThat(impostor.isClosedByOther()).isTrue();
      }
    }
  }

  // ---- addresses

  @Test
  void listensForOtherMachinesOnlyWithTlsOrOnATrustedNetwork() throws Exception {
    NettyOptions everywhere =
        NettyOptions.builder().listen(new InetSocketAddress("0.0.0.0", 0)).build();

    assertThatThrownBy(() -> start(1, everywhere))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("refuses to listen on")
        .hasMessageContaining("add withTls(Tls.fromPem(...)) to the NettyOptions")
        .hasMessageContaining("onTrustedNetwork()");
    start(1, everywhere.onTrustedNetwork());
    start(2, everywhere.withTls(tls(2, certificate(2)).tls().orElseThrow()));
  }

  // ---- certificates that are replaced while they are in use

  @Test
  @Tag("full")
  void renewsConnectionsUnderLoadWithoutLosingOrReorderingMessages() throws Exception {
    TestNode one = start(1, tls(1, shortLived(1)));
    TestNode two = start(2, tls(2, shortLived(2)));
    awaitConnected(one, two);
    for (TestNode node : nodes) {
      int id = nodes.indexOf(node) + 1;
      tls(id, certificate(id));
      await().until(() -> node.transport().certificateValidity().orElseThrow().toDays() > 1);
    }

    long sent = 0;
    for (int roundsAfter = 0; roundsAfter < 100; ) {
      boolean isRenewed = log.lines("renewed the connection").size() >= 2;
      roundsAfter += isRenewed ? 1 : 0;
      now = isRenewed ? expires.plusSeconds(1) : expires.minusSeconds(60);
      for (int i = 0; i < 50; i++) {
        one.send(2, new ReadIndexRequest(1, sent));
        two.send(1, new ReadIndexRequest(2, sent++));
      }
      one.transport().flush();
      two.transport().flush();
      long all = sent;
      await()
          .pollDelay(Duration.ofMillis(1))
          .until(() -> one.receivedCount() > all - 2000 && two.receivedCount() > all - 2000);
    }

    long all = sent;
    await().until(() -> one.receivedCount() == all && two.receivedCount() == all);
    assertThat(two.receivedFrom(1)).isEqualTo(requests(1, all));
    assertThat(one.receivedFrom(2)).isEqualTo(requests(2, all));
    assertThat(log.lines("renewed the connection")).hasSize(2);
    assertThat(log.lines("renewed the connection to peer=1")).hasSize(1);
  }

  private static List<Message> requests(long boot, long count) {
    List<Message> requests = new ArrayList<>();
    for (long sequence = 0; sequence < count; sequence++) {
      requests.add(new ReadIndexRequest(boot, sequence));
    }
    return requests;
  }

  private X509Bundle shortLived(int node) {
    return AUTHORITY.issue(
        it ->
            it.notBefore(now.minusSeconds(60))
                .notAfter(expires)
                .addSanUriName(URI.create("paxos://" + TestNode.CLUSTER + "/" + node)));
  }

  @Test
  void keepsAConnectionWhoseCertificateHasExpired() throws Exception {
    TestNode one = start(1, tls(1, shortLived(1)));
    TestNode two = start(2, tls(2, shortLived(2)));
    awaitConnected(one, two);

    now = expires.plusSeconds(1);
    awaitLog("has expired; replace it"); // a renewal has failed
    one.sendNow(2, new ReadIndexRequest(1, 1));

    await().until(() -> two.receivedCount() == 1);
    assertThat(one.transport().certificateValidity().orElseThrow()).isNegative();
  }
}
