package io.github.multipaxos.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A validator accepts the OpenAPI document, and a client that is generated from it books a seat.
 */
@Tag("full") // only -Pfull tests this module
@Isolated // Spring Boot configures the logging
class GeneratedClientTest {

  private static final String PYTHON = System.getenv().getOrDefault("OPENAPI_PYTHON", "");
  private static final String GENERATOR = System.getenv().getOrDefault("OPENAPI_GENERATOR", "");
  private static final String PASSWORD = "only-for-this-test";

  @TempDir Path scratch;

  @Test
  void booksASeatInPython() throws Exception {
    assumeTrue(
        !PYTHON.isEmpty() && !GENERATOR.isEmpty(),
        "no client is generated: OPENAPI_PYTHON or OPENAPI_GENERATOR is not set");
    String address = "127.0.0.1:" + Loopback.freePort();
    Path document = scratch.resolve("openapi.json");
    Path client = scratch.resolve("client");
    try (ConfigurableApplicationContext member = start(address)) {
      Replica<?, ?, ?> replica = member.getBean(Replica.class);
      replica.whenReady().join();
      download("http://" + address + "/requests/openapi.json", document);

      assertThat(run(new ProcessBuilder(PYTHON, "-m", "openapi_spec_validator", "" + document)))
          .contains(": OK");
      run(
          Jvm.small(512)
              .jar(Path.of(GENERATOR))
              .add("generate", "-g", "python", "-i", document, "-o", client)
              .builder());
      String script = "src/test/resources/openapi/book.py";
      assertThat(
              run(new ProcessBuilder(PYTHON, script, "" + client, "http://" + address, PASSWORD)))
          .contains("the seat is booked");
    }
  }

  /** The next Tomcat of this JVM would create the deleted directory of this one again. */
  @AfterAll
  static void forgetTheDirectoryOfTomcat() {
    System.clearProperty("catalina.home");
  }

  private ConfigurableApplicationContext start(String address) {
    return new SpringApplicationBuilder(SeatsApplication.class)
        .registerShutdownHook(false)
        .run(
            "--server.port=0",
            "--paxos.id=1",
            "--paxos.members=1=127.0.0.1:" + Loopback.freePort(),
            "--paxos.data=" + scratch.resolve("data"),
            "--paxos.segment-bytes=1m",
            "--paxos.serve.http.listen=" + address,
            "--paxos.serve.password=" + PASSWORD);
  }

  private static void download(String url, Path file) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .header("Authorization", "Bearer " + PASSWORD)
            .build();
    HttpResponse<Path> answer =
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofFile(file));
    assertThat(answer.statusCode()).as("%s", Files.readString(file)).isEqualTo(200);
  }

  private String run(ProcessBuilder command) throws Exception {
    Path output = scratch.resolve("output");
    Process process = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(4, TimeUnit.MINUTES)).as("%s", command.command()).isTrue();
      assertThat(process.exitValue()).as("%s", Files.readString(output)).isZero();
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
