package io.github.multipaxos.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.port.OpenPorts;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;

class ServerProcessTest {

  private final int port = Loopback.freePort();
  private final int clientPort = Loopback.freePort();
  private int boundPort = clientPort;
  private String seen = "";
  private boolean wasServing;

  /** Looks at the status port where a server would start its node, and then fails. */
  @Command(name = "server")
  final class Server implements Callable<Integer> {
    final ServerProcess process =
        new ServerProcess(this, List.of(Flag.cluster("test")), "TEST", PaxosConfig.defaults());

    @Override
    public Integer call() throws IOException {
      return process.serve(
          options ->
              () -> {
                options.place().options().accept(PaxosNode.witness());
                seen = get("/live") + get("/status.txt");
                throw new IOException("the start has failed");
              });
    }
  }

  /** Looks at the status port where a server would take it over, and then stops. */
  @Command(name = "server")
  final class Started implements Callable<Integer>, RunningServer {
    final ServerProcess process =
        new ServerProcess(this, List.of(Flag.cluster("test")), "TEST", PaxosConfig.defaults());

    @Override
    public Integer call() throws IOException {
      return process.serve(
          options ->
              () -> {
                options.place().options().accept(PaxosNode.witness());
                return this;
              });
    }

    @Override
    public URI serveStatus(OperationsOptions options) throws IOException {
      seen = get("/live");
      wasServing = isServing();
      return URI.create("http://127.0.0.1:" + port);
    }

    @Override
    public int port() {
      return boundPort;
    }

    @Override
    public CompletableFuture<String> failure() {
      return CompletableFuture.completedFuture("the test is over");
    }

    @Override
    public void close() {}
  }

  private String get(String path) throws IOException {
    try (InputStream in = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private boolean isServing() {
    return OpenPorts.has(InetAddress.getLoopbackAddress(), clientPort);
  }

  private int run(ServerProcess process, Path data) {
    return process
        .commandLine()
        .execute(
            "--id=1",
            "--members=" + Loopback.members(1),
            "--data=" + data,
            "--set=serve.listen=127.0.0.1:" + clientPort,
            "--set=status.listen=127.0.0.1:" + port);
  }

  @Test
  void theStatusPortStaysOpenUntilTheServerTakesItOver(@TempDir Path data) {
    int code = run(new Started().process, data);

    assertThat(seen).startsWith("live");
    assertThat(code).isEqualTo(3);
  }

  @Test
  void theClientPortCountsAsOpenOnlyWhileTheServerRuns(@TempDir Path data) {
    run(new Started().process, data);

    assertThat(wasServing).isTrue();
    assertThat(isServing()).isFalse();
  }

  @Test
  void theClientPortDoesNotCountAsOpenIfTheServerListensElsewhere(@TempDir Path data) {
    boundPort = 0;

    run(new Started().process, data);

    assertThat(seen).startsWith("live");
    assertThat(wasServing).isFalse();
  }

  @Test
  void theStatusPortOpensBeforeTheNodeAndClosesIfItsStartFails(@TempDir Path data) {
    int code = run(new Server().process, data);

    assertThat(code).isOne();
    assertThat(seen).startsWith("live").contains("is starting");
    assertThatThrownBy(() -> get("/live")).isInstanceOf(ConnectException.class);
  }
}
