package io.github.multipaxos.transport.netty.mesh;

import static io.github.multipaxos.transport.netty.mesh.TestHosts.OPTIONS;
import static io.github.multipaxos.transport.netty.mesh.TestHosts.until;
import static io.github.multipaxos.transport.netty.mesh.TestNode.CLUSTER;
import static io.github.multipaxos.transport.netty.shared.SharedPort.MAX_INQUIRY_BYTES;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.TestAuthority;
import io.github.multipaxos.transport.netty.mesh.Inquiry.Verdict;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Questions between hosts, and all that counts as silence. */
@Isolated // captures the log
class InquiryTest {

  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final byte[] QUESTION = {1, 2, 3};
  private static final byte[] CALL = Preface.inquiry(Preface.INQUIRY, false).toArray();
  private static final byte[] ACCEPTED = Preface.inquiry(Preface.ACCEPTED, false).toArray();

  private final Queue<Integer> askers = new ConcurrentLinkedQueue<>();
  private final List<Socket> sockets = new ArrayList<>();
  @TempDir private Path directory;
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

  private SharedPort echoing(SharedPort port) {
    port.answerWith(
        (from, question) -> {
          askers.add(from);
          return completedFuture(question);
        });
    return port;
  }

  private Tls tls(TestAuthority authority, X509Bundle certificate) throws IOException {
    return Tls.fromFiles(authority.write(Files.createTempDirectory(directory, "t"), certificate));
  }

  private NettyOptions certified(int id) throws IOException {
    return OPTIONS.withTls(tls(AUTHORITY, AUTHORITY.issue(CLUSTER, id)));
  }

  private static String silence(CompletableFuture<byte[]> answer) {
    Throwable failure = answer.handle((bytes, thrown) -> thrown).join();
    assertThat(failure).isInstanceOf(IOException.class);
    return failure.getMessage();
  }

  private String silence(SharedPort asker, int host) {
    return silence(asker.ask(hosts.host(host), QUESTION));
  }

  private static byte[] frame(byte[] body) {
    return ByteBufUtil.getBytes(Inquiry.frame(body));
  }

  private static byte[] joined(byte[]... parts) {
    return ByteBufUtil.getBytes(Unpooled.wrappedBuffer(parts));
  }

  private Inquiry inquiry(int from, int questionBytes) {
    return new Inquiry(new ClusterId(CLUSTER), from, hosts.host(1), false, questionBytes);
  }

  /** Returns a socket whose preface host 1 has accepted. */
  private Socket call() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), hosts.port(1));
    sockets.add(socket);
    socket.setTcpNoDelay(true);
    socket.getOutputStream().write(CALL);
    assertThat(socket.getInputStream().readNBytes(ACCEPTED.length)).isEqualTo(ACCEPTED);
    return socket;
  }

  private Verdict verdictOn(Inquiry inquiry) throws IOException {
    Socket socket = call();
    socket.getOutputStream().write(frame(inquiry.toArray()));
    byte[] frame = socket.getInputStream().readNBytes(13);
    return Verdict.read(Arrays.copyOfRange(frame, 12, 13));
  }

  private static void awaitEnd(Socket socket) throws IOException {
    try {
      socket.getInputStream().readAllBytes();
    } catch (SocketException reset) {
      assertThat(reset).hasMessageContaining("reset");
    }
  }

  private ServerSocket listen(int host) throws IOException {
    return new ServerSocket(hosts.port(host), 5, InetAddress.getLoopbackAddress());
  }

  @Test
  void carriesQuestionsAndAnswersOfAnyAllowedSizeWithoutAGroup() throws Exception {
    echoing(hosts.open(1, certified(1)));
    SharedPort two = hosts.open(2, certified(2));
    byte[] largest = new byte[MAX_INQUIRY_BYTES];
    new Random(1).nextBytes(largest);

    assertThat(two.ask(hosts.host(1), new byte[0]).join()).isEmpty();
    assertThat(Arrays.mismatch(two.ask(hosts.host(1), largest).join(), largest)).isNegative();
    assertThat(silence(two.ask(hosts.host(1), new byte[MAX_INQUIRY_BYTES + 1])))
        .contains("more than");
    assertThat(askers).containsExactly(2, 2);
    assertThat(log.lines("WARN")).isEmpty();
  }

  @Test
  void isSilentUntilItHasAnAnswererAndWhenThatFails() throws Exception {
    SharedPort one = hosts.open(1);
    SharedPort two = hosts.open(2);

    assertThat(silence(two, 1)).isEqualTo("it is starting");
    one.answerWith((from, question) -> CompletableFuture.failedFuture(new IOException()));
    assertThat(silence(two, 1)).contains("gives no answer");
    one.answerWith((from, question) -> completedFuture(new byte[MAX_INQUIRY_BYTES + 1]));
    assertThat(silence(two, 1)).contains("gives no answer");
    one.answerWith(
        (from, question) -> {
          throw new IllegalStateException();
        });
    assertThat(silence(two, 1)).contains("gives no answer");
    echoing(one);
    assertThat(two.ask(hosts.host(1), QUESTION).join()).isEqualTo(QUESTION);
  }

  @Test
  void givesOneReasonAndNoLogLineForAHostThatIsDown() throws Exception {
    SharedPort one = hosts.open(1);

    for (int round = 0; round < 20; round++) {
      assertThat(silence(one, 2)).isEqualTo("it is not reachable");
    }

    assertThat(log.lines("")).allMatch(line -> line.contains("listening"));
  }

  @Test
  void failsOpenAndLaterQuestionsWhenThePortCloses() throws Exception {
    hosts.open(1).answerWith((from, question) -> new CompletableFuture<>());
    SharedPort two = hosts.open(2);
    CompletableFuture<byte[]> open = two.ask(hosts.host(1), QUESTION);

    two.close();

    assertThat(silence(open)).isEqualTo("this host is closed");
    assertThat(silence(two, 1)).isEqualTo("this host is closed");
  }

  @Test
  void isRefusedByAnotherClusterAndAnotherHost() throws Exception {
    echoing(hosts.open(1));
    SharedPort two = hosts.open(2);
    SharedPort stranger = hosts.open("other", hosts.host(3), OPTIONS, false);
    Member misplaced = new Member(NodeId.of(3), "127.0.0.1", hosts.port(1));

    for (int round = 0; round < 3; round++) {
      assertThat(silence(stranger, 1)).contains("another name");
      assertThat(silence(two.ask(misplaced, QUESTION))).contains("another host");
    }

    assertThat(askers).isEmpty();
    assertThat(log.lines("refuses an inquiry")).hasSize(2);
  }

  @Test
  void needsTheAddressOfTheHostsOwnSettingsOnlyIfOneOfThemIsInAFleet() throws Exception {
    Member named = new Member(NodeId.of(1), "kv-0.kv.other.svc", hosts.port(1));
    echoing(hosts.open(CLUSTER, named, OPTIONS, false));
    SharedPort listed = echoing(hosts.open(2));
    Member three = new Member(NodeId.of(3), "kv-2.kv.shop.svc", hosts.port(3));
    SharedPort fleet = echoing(hosts.open(CLUSTER, three, OPTIONS, true));

    assertThat(listed.ask(hosts.host(1), QUESTION).join()).isEqualTo(QUESTION);
    assertThat(fleet.ask(hosts.host(2), QUESTION).join()).isEqualTo(QUESTION);
    assertThat(silence(fleet, 1)).contains("another address");
    assertThat(silence(listed, 3)).contains("another address");
  }

  @Test
  void checksTheCertificatesOfBothHosts() throws Exception {
    echoing(hosts.open(1, certified(1)));
    Tls ofThree = certified(3).tls().orElseThrow().withNames((certificate, claim) -> true);
    SharedPort impostor = echoing(hosts.open(2, OPTIONS.withTls(ofThree)));
    SharedPort three = hosts.open(3, certified(3));

    assertThat(silence(impostor, 1)).contains("refuses the certificate of this host");
    assertThat(silence(three, 2))
        .isEqualTo(
            "its certificate does not belong to host 2 of cluster 'orders', it names"
                + " paxos://orders/3");
    assertThat(askers).isEmpty();
  }

  @Test
  void isRefusedWithAnotherAuthorityOrWithoutTls() throws Exception {
    TestAuthority other = new TestAuthority();
    SharedPort one = echoing(hosts.open(1, certified(1)));
    SharedPort two = hosts.open(2, OPTIONS.withTls(tls(other, other.issue(CLUSTER, 2))));
    SharedPort plain = echoing(hosts.open(3));

    assertThat(silence(two, 1)).startsWith("no authority of this node").doesNotContain("(");
    assertThat(silence(plain, 1)).contains("only one of the two hosts uses TLS");
    assertThat(silence(one, 3)).contains("only one of the two hosts uses TLS");
    assertThat(askers).isEmpty();
  }

  @Test
  void refusesACertificateThatHasExpiredInBothDirections() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    Tls late = certified(1).tls().orElseThrow().withClock(now::get);
    SharedPort one = echoing(hosts.open(1, OPTIONS.withTls(late)));
    SharedPort two = echoing(hosts.open(2, certified(2)));

    now.set(now.get().plus(Duration.ofDays(31)));

    assertThat(silence(one, 2)).contains("has expired");
    assertThat(silence(two, 1)).contains("refuses the certificate of this host");
  }

  @Test
  void knowsAnAskerWithACertificateForANameFromTheSettingsOrFromAGroup() throws Exception {
    X509Bundle local = AUTHORITY.issue(it -> it.addSanIpAddress("127.0.0.1"));
    NettyOptions options = OPTIONS.withTls(tls(AUTHORITY, local));
    SharedPort one = echoing(hosts.open(1, options));
    SharedPort two = hosts.open(2, options);
    SharedPort three = hosts.open(3, options);
    TestNode locks = hosts.group(one, "locks", hosts.replicas(1), 1);
    assertThat(silence(two, 1)).contains("refuses the certificate");

    one.locateWith(id -> id == 2 ? Optional.of(hosts.host(2).address()) : Optional.empty());
    assertThat(two.ask(hosts.host(1), QUESTION).join()).isEqualTo(QUESTION);
    assertThat(silence(three, 1)).contains("refuses the certificate");

    locks.transport().setMembers(hosts.replicas(1, 10_003));
    assertThat(three.ask(hosts.host(1), QUESTION).join()).isEqualTo(QUESTION);
  }

  /** The names do not resolve, so hosts are dialled by IP address, which is compared last. */
  @Test
  void passesWithAWildcardOnlyBetweenHostsOfAFleet() throws Exception {
    NettyOptions options = OPTIONS.withTls(tls(AUTHORITY, AUTHORITY.issueForName("*.kv.svc")));
    List<SharedPort> ports = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      Member self = new Member(NodeId.of(id), "kv-" + id + ".kv.svc", hosts.port(id));
      SharedPort port = echoing(hosts.open(CLUSTER, self, options, id < 3));
      port.locateWith(host -> Optional.of("kv-" + host + ".kv.svc:7001"));
      ports.add(port);
    }

    assertThat(silence(ports.get(0), 2)).contains("another address");
    assertThat(silence(ports.get(0), 3)).contains("refuses the certificate of this host");
    assertThat(silence(ports.get(2), 1)).contains("does not belong to host 1");
    assertThat(log.lines("does not name this node")).hasSize(1);
  }

  @Test
  void getsSilenceFromALoneNode() throws Exception {
    SharedPort one = hosts.open(1);
    TestNode lone = hosts.lone(OPTIONS, hosts.replicas(2), 2);
    assertThat(silence(one, 2)).contains("like a node without groups");
    assertThat(lone.errors()).isEmpty();
  }

  @Test
  void limitsTheOpenInquiriesOfOneHostAndOfAllAndTheirBytes() throws Exception {
    echoing(hosts.open(1));

    for (int count = 0; count < InquiryDesk.MAX_BYTES / MAX_INQUIRY_BYTES; count++) {
      assertThat(verdictOn(inquiry(100, MAX_INQUIRY_BYTES))).isEqualTo(Verdict.PROCEED);
    }
    int open = sockets.size();
    assertThat(verdictOn(inquiry(2, 1))).isEqualTo(Verdict.BUSY);
    for (int count = 0; count < InquiryDesk.MAX_PER_HOST; count++, open++) {
      assertThat(verdictOn(inquiry(2, 0))).isEqualTo(Verdict.PROCEED);
    }
    assertThat(verdictOn(inquiry(2, 0))).isEqualTo(Verdict.BUSY);
    for (; open < InquiryDesk.MAX_OPEN; open++) {
      assertThat(verdictOn(inquiry(200 + open, 0))).isEqualTo(Verdict.PROCEED);
    }
    assertThat(verdictOn(inquiry(3, 0))).isEqualTo(Verdict.BUSY);

    sockets.get(0).close();
    until(() -> verdictOn(inquiry(3, MAX_INQUIRY_BYTES)) == Verdict.PROCEED);
  }

  @Test
  void givesACallerThatIsNotAuthenticatedOneSmallFrameAndNoLastingSocket() throws Exception {
    echoing(hosts.open(1));
    Socket oldest = call();
    Socket large = call();

    large.getOutputStream().write(frame(new byte[Inquiry.MAX_BYTES + 1]), 0, 12);
    awaitEnd(large);
    for (int count = 0; count < Reception.MAX_UNIDENTIFIED; count++) {
      call();
    }
    awaitEnd(oldest);

    assertThat(log.lines("more than the limit of 1024")).hasSize(1);
    assertThat(log.lines("connections without a handshake")).hasSize(1);
  }

  @Test
  @Tag("full")
  void endsAtBothHostsWhenTheOtherStalls() throws Exception {
    SharedPort one = echoing(hosts.open(1, NettyOptions.defaults()));
    try (ServerSocket mute = listen(2)) {
      CompletableFuture<byte[]> answer = one.ask(hosts.host(2), QUESTION);
      Socket anonymous = call();
      Socket known = call();
      known.getOutputStream().write(frame(inquiry(2, 1).toArray()));

      awaitEnd(anonymous);
      awaitEnd(known);
      assertThat(silence(answer)).containsAnyOf("does not answer in time", "not reachable");
      assertThat(mute.isClosed()).isFalse();
    }
  }

  /** Changes a few bytes, or cuts the end off, or extends it. */
  private static byte[] damaged(byte[] valid, Random random) {
    int length = random.nextInt(4) == 0 ? 1 + random.nextInt(2 * valid.length) : valid.length;
    byte[] bytes = Arrays.copyOf(valid, length);
    for (int changes = random.nextInt(3); changes > 0; changes--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    }
    return bytes;
  }

  @Test
  void readsAnyFirstFrameAsAnInquiryThatCanBeLoggedOrAsMalformed() throws Exception {
    Member to = new Member(NodeId.of(2), "fd00::1", 7001);
    Inquiry valid = new Inquiry(new ClusterId(CLUSTER), 9_999, to, true, 300);
    Random random = new Random(1);
    assertThat(Inquiry.read(valid.toArray())).isEqualTo(valid);
    assertThatThrownBy(() -> Inquiry.read(inquiry(10_002, 0).toArray()))
        .isInstanceOf(MalformedFrameException.class);

    for (int round = 0; round < 5_000; round++) {
      try {
        Inquiry read = Inquiry.read(damaged(valid.toArray(), random));
        assertThat(read.questionBytes()).isBetween(0, MAX_INQUIRY_BYTES);
        assertThat(read.toString()).doesNotContainPattern("[\\p{Cntrl}\"]");
      } catch (MalformedFrameException e) {
        assertThat(e.getMessage()).startsWith("an inquiry");
      }
    }
  }

  @Test
  void answersNoDamagedQuestionAndLogsFewLines() throws Exception {
    Queue<byte[]> questions = new ConcurrentLinkedQueue<>();
    SharedPort one = hosts.open(1);
    one.answerWith(
        (from, question) -> {
          questions.add(question);
          return completedFuture(question);
        });
    byte[] first = inquiry(2, QUESTION.length).toArray();
    Random random = new Random(1);

    for (int round = 0; round < 200; round++) {
      byte[] bytes =
          round % 2 == 0
              ? damaged(joined(frame(first), frame(QUESTION)), random)
              : joined(frame(damaged(first, random)), frame(QUESTION));
      try (Socket socket = call()) {
        socket.getOutputStream().write(bytes);
        socket.setSoLinger(round % 3 == 0, 0);
      }
    }

    SharedPort three = hosts.open(3);
    until(() -> three.ask(hosts.host(1), QUESTION).handle((it, failure) -> it != null).join());
    assertThat(questions).allSatisfy(it -> assertThat(it).isEqualTo(QUESTION));
    assertThat(log.lines("ERROR")).isEmpty();
    assertThat(log.lines("closes a connection")).hasSizeBetween(1, 8);
  }

  @Test
  void takesNoDamagedAnswer() throws Exception {
    SharedPort one = hosts.open(1);
    byte[] frames = joined(frame(Verdict.PROCEED.toArray()), frame(new byte[] {7}));
    int introduction =
        frame(inquiry(1, 0).toArray()).length
            - hosts.host(1).address().length()
            + hosts.host(2).address().length();
    Random random = new Random(1);

    try (ServerSocket two = listen(2)) {
      for (int round = 0; round < 200; round++) {
        byte[] reply = round % 4 == 0 ? damaged(ACCEPTED, random) : ACCEPTED;
        byte[] bytes = damaged(frames, random);
        CompletableFuture<byte[]> answer = one.ask(hosts.host(2), QUESTION);
        try (Socket socket = two.accept()) {
          assertThat(socket.getInputStream().readNBytes(CALL.length)).isEqualTo(CALL);
          socket.getOutputStream().write(reply);
          boolean isAccepted = Arrays.equals(reply, ACCEPTED);
          if (isAccepted) {
            assertThat(socket.getInputStream().readNBytes(introduction)).hasSize(introduction);
            socket.getOutputStream().write(bytes);
          }
          if (isAccepted && Arrays.equals(Arrays.copyOf(bytes, frames.length), frames)) {
            assertThat(answer.join()).as("round " + round).containsExactly(7);
            continue;
          }
        }
        assertThat(silence(answer)).as("round " + round).startsWith("it ");
      }
    }
    assertThat(log.lines("ERROR")).isEmpty();
  }
}
