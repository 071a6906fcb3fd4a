package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ConnectionProblem;
import io.github.multipaxos.spi.ConnectionProblem.Kind;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.TestAuthority;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transport knows why it has no connection with a peer. */
class ConnectionProblemTest {

  private static final Duration MAX_WAIT = Duration.ofSeconds(60);
  private static final NodeId TWO = NodeId.of(2);
  private static final NettyOptions OPTIONS =
      NettyOptions.builder()
          .minReconnect(Duration.ofMillis(10))
          .maxReconnect(Duration.ofMillis(100))
          .build();

  private final List<TestNode> nodes = new ArrayList<>();
  private Members members;

  @BeforeEach
  void begin() throws IOException {
    members = Loopback.members(2);
  }

  @AfterEach
  void closeAll() {
    nodes.forEach(TestNode::close);
  }

  private TestNode start(Members initial, NettyOptions options, int id) throws IOException {
    TestNode node = TestNode.start(initial, options, id, 1);
    nodes.add(node);
    return node;
  }

  private static void awaitProblem(TestNode node, Kind kind, String reason) {
    await()
        .atMost(MAX_WAIT)
        .untilAsserted(
            () ->
                assertThat(node.transport().problem(TWO))
                    .hasValueSatisfying(
                        problem -> {
                          assertThat(problem.kind()).isEqualTo(kind);
                          assertThat(problem.reason()).startsWith(reason);
                        }));
  }

  @Test
  void isThatNobodyListensUntilThePeerIsStarted() throws Exception {
    TestNode one = start(members, OPTIONS, 1);
    awaitProblem(one, Kind.UNREACHABLE, "Connection refused");

    TestNode two = start(members, OPTIONS, 2);
    await().atMost(MAX_WAIT).until(() -> one.isConnected(2));
    assertThat(one.transport().problem(TWO)).isEmpty();

    two.close();
    awaitProblem(one, Kind.UNREACHABLE, "Connection refused");
  }

  @Test
  void isTheReasonOfTheNodeThatRefuses() throws Exception {
    TestNode one = start(members, OPTIONS, 1);
    start(Members.parse(members + ",3=127.0.0.1:1"), OPTIONS, 2);

    await()
        .atMost(MAX_WAIT)
        .until(() -> one.transport().problem(TWO).filter(ConnectionProblem::isRefusal).isPresent());
    assertThat(one.transport().problem(TWO).orElseThrow().describe("node 2"))
        .contains("refuses", "members [1, 2, 3]");
  }

  /** The rejected process exits, and starting it again with that directory cannot help. */
  @Test
  void isAPermanentRejectionUntilThePeerConnects() throws Exception {
    TestNode one = start(members, OPTIONS, 1);
    TestNode two = start(members, OPTIONS, 2);
    await().atMost(MAX_WAIT).until(() -> one.isConnected(2));
    two.close();
    awaitProblem(one, Kind.UNREACHABLE, "Connection refused");

    try (RawPeer emptied = RawPeer.dial(TestMembers.port(members, 1))) {
      assertThat(emptied.say(RawPeer.hello(2, 1, 21, 1)).hear()).isInstanceOf(Refusal.class);
    }
    try (ServerSocket closing =
        new ServerSocket(TestMembers.port(members, 2), 5, InetAddress.getLoopbackAddress())) {
      RawPeer.accept(closing).close();
      RawPeer.accept(closing).close(); // so the first attempt has failed
    }

    assertThat(one.transport().problem(TWO).orElseThrow().describe("node 2"))
        .startsWith("this node refuses node 2: node 2 has a different data directory");

    TestNode restored = TestNode.start(members, OPTIONS, 2, 2);
    nodes.add(restored);
    await().atMost(MAX_WAIT).until(() -> one.isConnected(2));
    assertThat(one.transport().problem(TWO)).isEmpty();
    restored.close();
    awaitProblem(one, Kind.UNREACHABLE, "Connection refused");
  }

  @Test
  void isTheCertificateIfThatIsWrong(@TempDir Path directory) throws Exception {
    TestAuthority authority = new TestAuthority();
    TestNode one =
        start(members, tls(authority, directory, authority.issue(TestNode.CLUSTER, 1)), 1);
    start(members, tls(authority, directory, authority.issue("payments", 2)), 2);

    awaitProblem(one, Kind.REFUSED, "the certificate of the other side does not belong to node 2");
  }

  private static NettyOptions tls(TestAuthority authority, Path directory, X509Bundle certificate)
      throws IOException {
    Path own = directory.resolve(certificate.getCertificate().getSerialNumber().toString());
    var files = authority.write(own, certificate);
    return OPTIONS.withTls(
        Tls.fromPem(files.certificateChain(), files.privateKey(), files.authorities()));
  }

  @Test
  void isThatThePeerOpensNoConnection() throws Exception {
    try (ServerSocket two =
        new ServerSocket(TestMembers.port(members, 2), 5, InetAddress.getLoopbackAddress())) {
      TestNode one = start(members, NettyOptions.defaults(), 1);
      try (RawPeer dialled = RawPeer.accept(two)) {
        assertThat(dialled.hear()).isInstanceOf(Hello.class);
        dialled.say(RawPeer.hello(2, 1, 20, 1));

        awaitProblem(one, Kind.UNREACHABLE, "it accepts connections of this node, but opens none");
      }
    }
  }
}
