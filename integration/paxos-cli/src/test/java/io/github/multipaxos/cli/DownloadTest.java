package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.github.multipaxos.Backup;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DownloadTest {

  private HttpServer node;

  /** Sends three of nine bytes, and then nothing, as a machine does that has lost its power. */
  @BeforeEach
  void serve() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 9);
          exchange.getResponseBody().write(new byte[] {1, -2, 3});
          exchange.getResponseBody().flush();
        });
    node.start();
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  private InputStream body() throws IOException, InterruptedException {
    URI page = URI.create("http://127.0.0.1:" + node.getAddress().getPort());
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(page).build(), BodyHandlers.ofInputStream())
        .body();
  }

  @Test
  @Timeout(60)
  void terminationWaitsUntilTheFileIsDeleted(@TempDir Path scratch) throws Exception {
    Thread hook;
    try (Download download = new Download(body(), Duration.ofMinutes(5))) {
      hook = new Thread(download::terminate);
      hook.start();

      assertThatThrownBy(() -> Backup.save(download, scratch.resolve("backup")))
          .hasMessageContaining("interrupted");
      assertThat(scratch).isEmptyDirectory();
      await().until(() -> hook.getState() == Thread.State.TIMED_WAITING);
    }
    hook.join();
  }

  @Test
  @Timeout(60)
  void endsWhenNothingArrivesAnyMore() throws Exception {
    try (InputStream in = new Download(body(), Duration.ofSeconds(1))) {
      assertThat(in.read()).isEqualTo(1);
      assertThat(in.read()).isEqualTo(254);
      assertThat(in.read()).isEqualTo(3);
      assertThatThrownBy(in::read).hasMessageStartingWith("the node has sent nothing for 1 s");
    }
  }
}
