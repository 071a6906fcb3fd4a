package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.TestAuthority;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates name hosts, and the log of node 2 is older than its settings. */
class PeerHostsTest {

  /** The first TLS handshake of a JVM takes seconds on busy cores. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(60);

  @TempDir private Path directory;

  private static Frame answer(Members members, X509Bundle certificate, int claimed)
      throws Exception {
    try (RawPeer peer = RawPeer.over(TlsPeers.dial(TestMembers.port(members, 2), certificate))) {
      return peer.say(RawPeer.hello(claimed, 2, List.of())).hear();
    }
  }

  private static boolean isWrongCertificate(Frame answer) {
    return answer instanceof Refusal refusal && refusal.reason() == RefusalReason.WRONG_CERTIFICATE;
  }

  @Test
  void knowsLaterMembersFromItsSettingsOnly() throws Exception {
    TestAuthority authority = new TestAuthority();
    X509Bundle local = authority.issue(it -> it.addSanIpAddress("127.0.0.1"));
    X509Bundle other = authority.issue(it -> it.addSanDnsName("other"));
    Members members = Loopback.members(3);
    NettyOptions options =
        NettyOptions.builder()
            .handshakeTimeout(MAX_WAIT)
            .build()
            .withTls(Tls.fromFiles(authority.write(directory, local)));

    try (TestNode two = TestNode.join(members, options, 2)) {
      two.transport().setMembers(Members.of(List.of(members.get(NodeId.of(2)).orElseThrow())));

      // Node 1 was removed.
      await().atMost(MAX_WAIT).until(() -> isWrongCertificate(answer(members, local, 1)));
      assertThat(answer(members, other, 3)).matches(PeerHostsTest::isWrongCertificate);
      assertThat(answer(members, local, 4)).matches(PeerHostsTest::isWrongCertificate);
      assertThat(answer(members, local, 3)).isInstanceOf(Hello.class);
    }
  }
}
