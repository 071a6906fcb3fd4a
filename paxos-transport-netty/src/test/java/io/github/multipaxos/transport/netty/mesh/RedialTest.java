package io.github.multipaxos.transport.netty.mesh;

import static io.github.multipaxos.transport.netty.mesh.TestHosts.OPTIONS;
import static io.github.multipaxos.transport.netty.mesh.TestHosts.problem;
import static io.github.multipaxos.transport.netty.mesh.TestHosts.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.github.multipaxos.transport.netty.credentials.TestAuthority;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.github.multipaxos.transport.netty.wire.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a transport reports that a peer is gone. */
class RedialTest {

  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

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

  private NettyOptions options(boolean isEncrypted, int id) throws IOException {
    if (!isEncrypted) {
      return OPTIONS;
    }
    PemFiles files =
        AUTHORITY.write(directory.resolve("node-" + id), AUTHORITY.issue(TestNode.CLUSTER, id));
    return OPTIONS.withTls(
        Tls.fromPem(files.certificateChain(), files.privateKey(), files.authorities()));
  }

  private static void awaitHint(TestNode node) {
    until(() -> !node.hints().isEmpty());
    assertThat(node.hints()).containsExactly(2);
  }

  /** The port of node 2, played by the test. */
  private ServerSocket listen() throws IOException {
    ServerSocket server = new ServerSocket(hosts.port(2), 5, LOOPBACK);
    server.setSoTimeout(60_000);
    return server;
  }

  private RawPeer answer(ServerSocket two) throws IOException {
    RawPeer answered = RawPeer.accept(two);
    answered.hear();
    return answered.say(RawPeer.hello(2, 1, 20, 1));
  }

  private RawPeer call() throws IOException {
    return RawPeer.dial(hosts.port(1)).say(RawPeer.hello(2, 1, 20, 1));
  }

  private void connectAndReset(TestNode one, ServerSocket two) throws IOException {
    RawPeer answered = answer(two);
    RawPeer called = call();
    until(() -> one.isConnected(2));
    called.close();
    until(() -> !one.isConnected(2));
    answered.close();
  }

  @Test
  void reportsAPeerThatClosesWithoutWaitingForTheBackoff() throws Exception {
    NettyOptions slow =
        NettyOptions.builder()
            .maxReconnect(Duration.ofHours(1))
            .minReconnect(Duration.ofHours(1))
            .connectTimeout(Duration.ofSeconds(60))
            .handshakeTimeout(Duration.ofSeconds(60))
            .silenceTimeout(Duration.ofSeconds(60))
            .build();
    TestNode two = hosts.lone(OPTIONS, hosts.members(), 2);
    TestNode one = hosts.lone(slow, hosts.members(), 1);
    until(() -> one.isConnected(2));

    two.close();

    awaitHint(one); // and none about node 3, which has never run
  }

  @Test
  void redialsWithoutALookup() throws Exception {
    Members named = Members.parse("1=127.0.0.1:" + hosts.port(1) + ",2=two:" + hosts.port(2));
    AtomicBoolean isKnown = new AtomicBoolean(true);
    Resolver.Lookup names =
        host -> {
          if (!isKnown.get()) {
            throw new UnknownHostException(host);
          }
          return new InetAddress[] {LOOPBACK};
        };
    try (TestNode receiver = TestNode.join(Loopback.members(1), OPTIONS, 1);
        ServerSocket two = listen()) {
      Network one =
          new Network(
              OPTIONS, TestNode.identity(1, 10, 1), named, new TestMemory(), receiver, names, null);
      try {
        one.listen();
        one.dial();
        RawPeer answered = answer(two);
        RawPeer called = call();
        until(() -> receiver.isConnected(2));

        isKnown.set(false);
        called.close();
        answered.close();
        two.accept().close();

        awaitHint(receiver);
      } finally {
        one.close();
      }
    }
  }

  /** As a proxy does whose backend is down. The peer's own connection may still hold messages. */
  @Test
  void reportsARedialThatIsClosedUnansweredOnceBothConnectionsHaveClosed() throws Exception {
    try (ServerSocket two = listen()) {
      TestNode one = hosts.lone(OPTIONS, hosts.replicas(1, 2), 1);
      RawPeer answered = answer(two);
      RawPeer called = call();
      until(() -> one.isConnected(2));

      answered.close();
      two.accept().close();
      try (Socket next = two.accept()) {
        assertThat(next.getInputStream().read()).isNotNegative();
        assertThat(one.hints()).isEmpty();

        called.close();
        awaitHint(one);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"hello", "refusal", "one byte"})
  void reportsNoPeerThatAnswersTheRedial(String answer) throws Exception {
    try (ServerSocket two = listen()) {
      TestNode one = hosts.lone(OPTIONS, hosts.replicas(1, 2), 1);
      connectAndReset(one, two);

      try (RawPeer redial = RawPeer.accept(two)) {
        redial.hear();
        switch (answer) {
          case "hello" -> redial.say(RawPeer.hello(2, 1, 20, 1));
          case "refusal" -> redial.say(new Refusal(RefusalReason.ENCRYPTION_DIFFERS, "uses TLS"));
          default -> redial.write(new byte[1]);
        }
      }
      two.accept().close(); // only the first attempt counts
      two.accept().close();

      assertThat(one.hints()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void reportsALostHostToEveryGroup(boolean isEncrypted) throws Exception {
    SharedPort one = hosts.open(1, options(isEncrypted, 1));
    SharedPort two = hosts.open(2, options(isEncrypted, 2));
    hosts.main(two, hosts.replicas(1, 2), 2);
    List<TestNode> groups = new ArrayList<>(List.of(hosts.main(one, hosts.replicas(1, 2), 1)));
    for (int number = 0; number < (isEncrypted ? 2 : 40); number++) {
      hosts.group(two, "g" + number, 2);
      groups.add(hosts.group(one, "g" + number, 1));
    }
    until(() -> groups.stream().allMatch(it -> it.isConnected(2)));

    two.close();

    groups.forEach(RedialTest::awaitHint);
  }

  /** A redial that hung on such a socket would give no hint. */
  @Test
  void closesTheSocketsOfAHostWhoseLoopIsInATaskWhenItEnds() throws Exception {
    HostPort two = (HostPort) hosts.open(2);
    EventLoops loop = two.listeningLoop();
    try (Socket silent = new Socket(LOOPBACK, hosts.port(2));
        Socket later = new Socket(LOOPBACK, hosts.port(2))) {
      silent.setSoTimeout(30_000);
      later.getOutputStream().write(Preface.call("none").toArray());
      assertThat(later.getInputStream().readAllBytes()).isNotEmpty(); // so both are accepted
      CountDownLatch isBusy = new CountDownLatch(1);
      loop.execute(
          () -> {
            isBusy.countDown();
            while (!loop.loop().isShuttingDown()) {
              LockSupport.parkNanos(1_000_000);
            }
          });
      isBusy.await();

      two.close();

      assertThat(silent.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void reportsAGroupThatClosesOnALiveHostOnlyToThatGroup() throws Exception {
    SharedPort one = hosts.open(1);
    SharedPort two = hosts.open(2);
    TestNode closing = hosts.group(two, "locks", 2);
    hosts.group(two, "jobs", 2);
    TestNode locks = hosts.group(one, "locks", 1);
    TestNode jobs = hosts.group(one, "jobs", 1);
    until(() -> locks.isConnected(2) && jobs.isConnected(2));

    closing.close();

    awaitHint(locks);
    problem(locks, 2, "does not run");
    assertThat(jobs.isConnected(2)).isTrue();
    assertThat(jobs.hints()).isEmpty();
  }
}
