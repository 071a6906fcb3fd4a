package io.github.multipaxos.testkit.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TcpProxyTest {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @AutoClose private final ServerSocket target = new ServerSocket(0, 1, LOOPBACK);
  @AutoClose private final TcpProxy proxy = TcpProxy.to(target.getLocalPort());
  @AutoClose private final Socket client = new Socket(LOOPBACK, proxy.port());
  @AutoClose private final Socket server = target.accept();

  TcpProxyTest() throws IOException {}

  private static int pass(int value, Socket from, Socket to) throws IOException {
    from.getOutputStream().write(value);
    return to.getInputStream().read();
  }

  private static void assertSilent(Socket socket) throws IOException {
    socket.setSoTimeout(50);
    assertThatExceptionOfType(SocketTimeoutException.class)
        .isThrownBy(() -> socket.getInputStream().read());
    socket.setSoTimeout(0);
  }

  @Test
  void dropsOneDirectionAndCutsItsConnectionsWhenItHeals() throws IOException {
    proxy.drop(false, true);
    server.getOutputStream().write(1);
    assertThat(pass(2, client, server)).isEqualTo(2);
    assertSilent(client);

    proxy.heal();

    assertThat(client.getInputStream().read()).isEqualTo(-1);
    try (Socket next = new Socket(LOOPBACK, proxy.port());
        Socket answering = target.accept()) {
      assertThat(pass(3, answering, next)).isEqualTo(3);
    }
  }

  @Test
  void holdsBytesAndTheEndOfAConnectionBackUntilItHeals() throws IOException {
    proxy.hold();
    client.getOutputStream().write(1);
    assertSilent(server);
    proxy.heal();
    assertThat(server.getInputStream().read()).isOne();

    proxy.hold();
    server.close();
    assertSilent(client);
    proxy.heal();
    assertThat(client.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void delaysBothDirectionsAndLimitsTheRequests() throws IOException {
    try (TcpProxy slow = TcpProxy.slow(target.getLocalPort(), 100, Duration.ofMillis(20));
        Socket caller = new Socket(LOOPBACK, slow.port());
        Socket called = target.accept()) {
      long start = System.nanoTime();

      assertThat(pass(pass(1, caller, called), called, caller)).isOne();

      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(50));
      assertThat(slow.carriedBytes()).isOne();
    }
  }
}
