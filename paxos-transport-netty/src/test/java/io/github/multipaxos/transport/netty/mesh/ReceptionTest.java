package io.github.multipaxos.transport.netty.mesh;

import static io.github.multipaxos.transport.netty.mesh.TestHosts.problem;
import static io.github.multipaxos.transport.netty.mesh.TestHosts.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The port of a host, and callers that are slow, wrong or many. */
@Isolated // captures the log
class ReceptionTest {

  private static final byte[] CALL = Preface.call("locks").toArray();
  private static final byte[] HELLO = EncodedFrame.of(RawPeer.hello(2, 1, 20, 1)).toArray();
  private static final NettyOptions IMPATIENT =
      NettyOptions.builder().handshakeTimeout(Duration.ofMillis(20)).build();

  private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

  private final AtomicLong nanos = new AtomicLong();
  private final List<Socket> sockets = new ArrayList<>();
  private TestHosts hosts;
  private LogCapture log;

  @BeforeEach
  void begin() throws IOException {
    hosts = new TestHosts();
    log = LogCapture.begin();
  }

  @AfterEach
  void closeAll() throws IOException {
    hosts.close();
    log.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private Socket dial(byte[] first) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), hosts.port(1));
    sockets.add(socket);
    socket.setSoTimeout(60_000);
    socket.setTcpNoDelay(true);
    socket.getOutputStream().write(first);
    return socket;
  }

  private static Preface answerOn(Socket socket) throws IOException {
    return Preface.read(Unpooled.wrappedBuffer(socket.getInputStream().readNBytes(CALL.length)));
  }

  private static void awaitEnd(Socket socket) throws IOException {
    try {
      socket.getInputStream().readAllBytes();
    } catch (SocketException reset) {
      assertThat(reset).hasMessageContaining("reset");
    }
  }

  /** The hello is that of main, so a group shows by its refusal that it has read it. */
  @Test
  void passesOnAllBytesHoweverTheyAreSplit() throws Exception {
    SharedPort one = hosts.open(1);
    hosts.group(one, "first", hosts.replicas(1), 1); // so that the next has another loop
    hosts.group(one, "locks", hosts.replicas(1), 1);
    hosts.main(one, hosts.replicas(1), 1);
    byte[] both = Unpooled.copiedBuffer(CALL, HELLO).array();
    for (int split = 0; split < CALL.length + 5; split++) {
      Socket group = dial(Arrays.copyOf(both, split));
      Socket main = dial(Arrays.copyOf(HELLO, split));
      answerOn(dial(CALL)); // meanwhile the host reads the first parts

      group.getOutputStream().write(both, split, both.length - split);
      main.getOutputStream().write(HELLO, split, HELLO.length - split);

      assertThat(answerOn(group).kind()).isEqualTo(Preface.ACCEPTED);
      assertThat(((Refusal) RawPeer.over(group).hear()).detail()).contains("orders.locks");
      assertThat(RawPeer.over(main).hear()).isInstanceOf(Hello.class);
    }
  }

  @Test
  void closesASocketWhosePrefaceDoesNotEndInTime() throws Exception {
    hosts.open(1, IMPATIENT);

    awaitEnd(dial(Arrays.copyOf(CALL, CALL.length - 1)));

    assertThat(log.lines("no handshake within 20 ms")).hasSize(1);
  }

  @Test
  void isCalledAgainByAGroupThatGetsNoAnswerInTime() throws Exception {
    try (ServerSocket two = new ServerSocket(hosts.port(2), 5, InetAddress.getLoopbackAddress())) {
      TestNode locks =
          TestNode.start(
              hosts.open(1).group("locks", IMPATIENT), "orders.locks", hosts.replicas(1, 2), 1);

      sockets.add(two.accept());
      sockets.add(two.accept());

      assertThat(problem(locks, 2, "no answer within 20 ms").isRefusal()).isFalse();
    }
  }

  @Test
  void answersALaterVersionAndClosesAConnectionForAMissingMain() throws Exception {
    hosts.group(hosts.open(1), "locks", hosts.replicas(1), 1);

    Preface answer = answerOn(dial(new Preface(2, Preface.CALL, 0, "locks").toArray()));
    awaitEnd(dial(HELLO));

    assertThat(answer.kind()).isEqualTo(Preface.UNKNOWN_VERSION);
    assertThat(log.lines("the main group")).isEmpty();
  }

  private HostPort openWithClock() throws IOException {
    RateLimitedLog limited =
        new RateLimitedLog(AsyncLogger.of(NettyTransport.class), LOG_INTERVAL, nanos::get);
    return new HostPort(
        new ClusterId(TestNode.CLUSTER),
        hosts.host(1),
        List.of(),
        TestHosts.OPTIONS,
        false,
        limited);
  }

  /** Calls the main group, and then lets as much time pass as a warning needs. */
  private void callMain() throws IOException {
    awaitEnd(dial(HELLO));
    nanos.addAndGet(LOG_INTERVAL.toNanos());
  }

  @Test
  void warnsIfPeersGoOnCallingAMainGroupThatTheHostDoesNotStart() throws Exception {
    try (HostPort port = openWithClock()) {
      hosts.group(port, "locks", hosts.replicas(1), 1);

      callMain();
      callMain();

      assertThat(log.lines("the main group, which does not run"))
          .singleElement()
          .asString()
          .startsWith("WARN");
    }
  }

  @Test
  void doesNotWarnHoweverLongTheMainGroupIsExpected() throws Exception {
    try (HostPort port = openWithClock()) {
      callMain();
      port.expectMainWhile(() -> true);

      callMain();
      callMain();

      assertThat(log.lines("the main group")).isEmpty();
    }
  }

  @Test
  void doesNotAddACallAfterTheMainGroupHasClosedToOneBeforeItStarted() throws Exception {
    try (HostPort port = openWithClock()) {
      callMain();
      hosts.main(port, hosts.replicas(1), 1).close();

      callMain();

      assertThat(log.lines("the main group")).isEmpty();
    }
  }

  @Test
  void closesTheOldestOfTooManySocketsOfAllGroupsButNoIdentifiedOne() throws Exception {
    SharedPort one = hosts.open(1);
    TestNode first = hosts.group(one, "first", 1);
    hosts.group(one, "locks", hosts.replicas(1), 1);
    hosts.group(hosts.open(2), "first", 2);
    until(() -> first.isConnected(2));
    Socket oldest = dial(CALL);
    answerOn(oldest);

    for (int count = 0; count < Reception.MAX_UNIDENTIFIED; count++) {
      dial(new byte[0]);
    }

    awaitEnd(oldest);
    assertThat(log.lines("connections without a handshake")).hasSize(1);
    assertThat(answerOn(dial(CALL)).kind()).isEqualTo(Preface.ACCEPTED);
    assertThat(log.lines("disconnected")).isEmpty();
  }

  @Test
  void survivesDamagedPrefacesWithFewLogLines() throws Exception {
    SharedPort one = hosts.open(1);
    TestNode locks = hosts.group(one, "locks", 1);
    TestNode main = hosts.main(one, hosts.replicas(1), 1);
    Random random = new Random(1);

    for (int round = 0; round < 200; round++) {
      Preface preface = new Preface(random.nextInt(3), random.nextInt(2), round, "locks");
      try (Socket socket = dial(PrefaceTest.damaged(preface, random))) {
        socket.shutdownOutput();
        awaitEnd(socket);
      }
    }

    hosts.group(hosts.open(2), "locks", 2);
    until(() -> locks.isConnected(2));
    assertThat(locks.errors()).isEmpty();
    assertThat(main.errors()).isEmpty();
    assertThat(log.lines("ERROR")).isEmpty();
    assertThat(log.lines("closes a connection")).hasSizeBetween(1, 8);
  }
}
