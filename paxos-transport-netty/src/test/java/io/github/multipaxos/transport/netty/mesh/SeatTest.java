package io.github.multipaxos.transport.netty.mesh;

import static io.github.multipaxos.transport.netty.mesh.TestHosts.OPTIONS;
import static io.github.multipaxos.transport.netty.mesh.TestHosts.problem;
import static io.github.multipaxos.transport.netty.mesh.TestHosts.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.github.multipaxos.transport.netty.credentials.TestAuthority;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What a replica does unlike a lone node: it has the certificate of its host, and rests. */
@Isolated // captures the log
class SeatTest {

  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final long HALF_SECOND = 500_000_000;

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

  private NettyOptions certified(int id) throws IOException {
    PemFiles files =
        AUTHORITY.write(directory.resolve("node-" + id), AUTHORITY.issue(TestNode.CLUSTER, id));
    return OPTIONS.withTls(
        Tls.fromPem(files.certificateChain(), files.privateKey(), files.authorities()));
  }

  @Test
  void acceptsTheCertificateOfAHostForItsReplicasOfAnyGeneration() throws Exception {
    SharedPort one = hosts.open(1, certified(1));
    SharedPort two = hosts.open(2, certified(2));
    Members replicas = hosts.replicas(10_001, 30_002);

    hosts.main(two, replicas, 30_002);
    hosts.group(two, "locks", replicas, 30_002);
    TestNode main = hosts.main(one, replicas, 10_001);
    TestNode locks = hosts.group(one, "locks", replicas, 10_001);

    until(() -> main.isConnected(30_002) && locks.isConnected(30_002));
    assertThat(locks.transport().certificateValidity()).isPresent();
  }

  @Test
  void refusesTheCertificateOfAnotherHostAndInAGroupThatOfAReplica() throws Exception {
    SharedPort one = hosts.open(1, certified(1));
    Members replicas = hosts.replicas(1, 10_002, 10_003);

    hosts.group(hosts.open(2, certified(3)), "locks", replicas, 10_002);
    hosts.group(hosts.open(3, certified(10_003)), "locks", hosts.replicas(10_003), 10_003);
    TestNode locks = hosts.group(one, "locks", replicas, 1);

    problem(locks, 10_002, "with the URI paxos://orders/2,");
    problem(locks, 10_003, "with the URI paxos://orders/3,");
  }

  @Test
  void letsMainAcceptALoneNodeWithAHighId() throws Exception {
    Members replicas = hosts.replicas(1, 10_002);

    hosts.lone(certified(10_002), replicas, 10_002);
    TestNode main = hosts.main(hosts.open(1, certified(1)), replicas, 1);

    until(() -> main.isConnected(10_002));
    assertThat(main.isConfirmedBy(10_002)).isTrue();
  }

  @Test
  void doesNotMakeALoneNodeAcceptTheCertificateOfAHost() throws Exception {
    Members replicas = hosts.replicas(1, 10_002);

    hosts.main(hosts.open(2, certified(2)), replicas, 10_002);
    TestNode lone = hosts.lone(certified(1), replicas, 1);

    assertThat(problem(lone, 10_002, "URI paxos://orders/10002,").isRefusal()).isTrue();
  }

  @Test
  @Tag("full")
  void connectsManyGroupsOfThreeHostsWithoutClosingAConnection() throws Exception {
    List<TestNode> replicas = new ArrayList<>();
    try (LogCapture log = LogCapture.begin()) {
      for (int host = 1; host <= 3; host++) {
        SharedPort port = hosts.open(host);
        for (int group = 0; group < 256; group++) {
          replicas.add(hosts.group(port, "g" + group, hosts.members(), host));
        }
      }

      for (int index = 0; index < replicas.size(); index++) {
        TestNode replica = replicas.get(index);
        int host = index / 256 + 1;
        until(() -> replica.isConnected(host % 3 + 1));
      }
      assertThat(log.lines("closes a connection")).isEmpty();
    }
  }

  @Test
  void checksTheConnectionsOfAGroupRarelyWhileItsLogStandsStill() throws Exception {
    HostPort port = (HostPort) hosts.open(1);
    Seat group = new Seat(port, "locks", NettyOptions.defaults());
    Seat main = new Seat(port, null, NettyOptions.defaults());
    LogPosition moved = new LogPosition(new Ballot(1, NodeId.of(1)), 1);
    long start = System.nanoTime();

    assertThat(
            LongStream.range(0, 20).filter(it -> group.isCheckDue(moved, start + it * HALF_SECOND)))
        .containsExactly(0L, 1L, 2L, 3L, 4L, 9L, 14L, 19L);
    assertThat(group.isCheckDue(LogPosition.NONE, start + 20 * HALF_SECOND)).isTrue();
    assertThat(LongStream.range(0, 20))
        .allMatch(it -> main.isCheckDue(moved, start + it * HALF_SECOND));
  }
}
