package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The server follows a peer's name. Only Linux has several loopback addresses. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class MovedNameIT {

  /** Less than the JVM keeps a failure by default, and many times what the server needs. */
  private static final int MILLIS = 7000;

  @TempDir private Path directory;

  @Test
  void dialsANameThatAppearsAndThenMoves() throws Exception {
    int port = Loopback.freePort();
    try (Child server =
        Jvm.small(192)
            .add("-Djdk.net.hosts.file=" + hosts(""))
            .jar(KvProcess.JAR)
            .add("--id=1", "--members=1=127.0.0.1:" + Loopback.freePort() + ",2=two:" + port)
            .add("--data=" + directory.resolve("data"), "--port=" + Loopback.freePort())
            .start(directory.resolve("output"))) {
      server.awaitOutput("unknown host two");

      expectHelloAt((byte) 3, port);
      expectHelloAt((byte) 4, port);
    }
  }

  private void expectHelloAt(byte host, int port) throws IOException {
    InetAddress address = InetAddress.getByAddress(new byte[] {127, 0, 0, host});
    try (ServerSocket peer = new ServerSocket(port, 1, address)) {
      peer.setSoTimeout(MILLIS);
      hosts(address.getHostAddress() + " two\n");
      try (Socket attempt = peer.accept()) {
        assertThat(attempt.getInputStream().read()).isNotNegative();
      }
    }
  }

  private Path hosts(String lines) throws IOException {
    Path next = Files.writeString(directory.resolve("next"), "127.0.0.1 localhost\n" + lines);
    return Files.move(next, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
  }
}
