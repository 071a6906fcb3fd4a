package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.github.multipaxos.transport.netty.credentials.TestAuthority;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.RandomMessages;
import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Sends damaged TLS handshakes, hellos and messages to a node that serves another one meanwhile. A
 * longer run: {@code -Dfuzz.seconds=600}, and {@code -Dfuzz.seed} repeats the input of a run.
 */
@Tag("full")
@Isolated // captures the log
class TlsFuzzTest {

  private static final int SECONDS = Integer.getInteger("fuzz.seconds", 3);
  private static final long SEED = Long.getLong("fuzz.seed", 1);
  private static final int WAIT_MILLIS = 50;
  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final NettyOptions OPTIONS =
      NettyOptions.builder()
          .minReconnect(Duration.ofMillis(10))
          .handshakeTimeout(Duration.ofSeconds(20))
          .build();

  @TempDir private Path directory;
  private final SplittableRandom random = new SplittableRandom(SEED);
  private final X509Bundle third = AUTHORITY.issue(TestNode.CLUSTER, 3);
  private Members members;
  private TestNode one;
  private TestNode two;
  private LogCapture log;
  private long sent;

  @BeforeEach
  void start() throws IOException {
    log = LogCapture.begin();
    members = Loopback.members(3);
    one = start(1);
    two = start(2);
  }

  private TestNode start(int id) throws IOException {
    PemFiles files =
        AUTHORITY.write(directory.resolve("node-" + id), AUTHORITY.issue(TestNode.CLUSTER, id));
    Tls tls = Tls.fromPem(files.certificateChain(), files.privateKey(), files.authorities());
    return TestNode.start(members, OPTIONS.withTls(tls), id, 1);
  }

  @AfterEach
  void close() {
    one.close();
    two.close();
    log.close();
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void servesItsPeersWhateverOthersSend() throws Exception {
    long begin = System.nanoTime();
    long inputs = 0;
    while (inputs < 100 || System.nanoTime() - begin < TimeUnit.SECONDS.toNanos(SECONDS)) {
      if (random.nextInt(3) == 0) {
        attackHandshake();
      } else {
        attackFrames();
      }
      if (++inputs % 50 == 0) {
        othersAreServed();
      }
    }

    othersAreServed();
    assertThat(one.errors()).isEmpty();
    assertThat(log.lines("unexpected error")).isEmpty();
    assertThat(log.lines("a task failed")).isEmpty();
    System.out.println("fuzz.seed=" + SEED + " inputs=" + inputs);
  }

  private void othersAreServed() {
    await().atMost(Duration.ofMinutes(1)).until(() -> one.isConnected(2) && two.isConnected(1));
    two.sendNow(1, new ReadIndexRequest(1, ++sent));
    await().atMost(Duration.ofMinutes(1)).until(() -> one.receivedFrom(2).size() == sent);
  }

  /** Sends a damaged first message of a TLS handshake, in pieces. */
  private void attackHandshake() throws Exception {
    byte[] hello = damaged(clientHello(), 5);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
      socket.setSoTimeout(WAIT_MILLIS);
      int cut = random.nextInt(hello.length + 1);
      socket.getOutputStream().write(hello, 0, cut);
      socket.getOutputStream().write(hello, cut, hello.length - cut);
      readSome(socket);
    } catch (IOException e) {
      // closed by the node, as it should be
    }
  }

  private static byte[] clientHello() throws Exception {
    SSLEngine engine = SSLContext.getDefault().createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), record);
    byte[] bytes = new byte[record.flip().remaining()];
    record.get(bytes);
    return bytes;
  }

  /** Sends a damaged hello, or messages after a good one, over a good TLS connection. */
  private void attackFrames() throws Exception {
    byte[] hello = EncodedFrame.of(RawPeer.hello(3, 1, 33, 5)).toArray();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    if (random.nextBoolean()) {
      bytes.write(damaged(hello, 0));
    } else {
      bytes.write(hello);
      for (var message : new RandomMessages(random.nextLong(), 500).oneOfEach()) {
        byte[] frame = EncodedFrame.of(message).toArray();
        bytes.write(random.nextInt(8) == 0 ? damaged(frame, 0) : frame);
      }
    }
    try (SSLSocket socket = TlsPeers.dial(port(), third)) {
      socket.setSoTimeout(5_000);
      socket.startHandshake();
      socket.setSoTimeout(WAIT_MILLIS);
      socket.getOutputStream().write(bytes.toByteArray());
      readSome(socket);
    } catch (IOException e) {
      // closed by the node, as it should be
    }
  }

  private static void readSome(Socket socket) throws IOException {
    while (socket.getInputStream().read(new byte[1 << 14]) > 0) {
      // until the node closes the connection, or says nothing more
    }
  }

  /** Changes, removes or repeats some bytes after the first {@code kept}. */
  private byte[] damaged(byte[] good, int kept) {
    byte[] bytes = good.clone();
    for (int i = random.nextInt(4); i >= 0; i--) {
      bytes[kept + random.nextInt(bytes.length - kept)] = (byte) random.nextInt(256);
    }
    if (random.nextInt(4) > 0) {
      return bytes;
    }
    int length = kept + random.nextInt(2 * (bytes.length - kept));
    return java.util.Arrays.copyOf(bytes, length);
  }

  private int port() {
    return TestMembers.port(members, 1);
  }
}
