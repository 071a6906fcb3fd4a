package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.NotHeldException;
import io.github.multipaxos.transport.netty.Loopback;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** A whole application, seen over HTTP. paxos-frameworks runs this class on Spring Boot 4 too. */
class ApplicationTest {

  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Map<String, RuntimeException> FAILURES =
      Map.of(
          "rejected",
          new RejectedException(ErrorCodes.OVERLOADED, "host-a", Duration.ofMillis(2500)),
          "against",
          new RejectedException(ErrorCodes.MEMBERS_UNCHANGED, "host-a").withCode("VOTED_AGAINST"),
          "removed",
          new RejectedException(ErrorCodes.REMOVED, "host-a"),
          "applied",
          new OutcomeUnknownException(ErrorCodes.RESULT_LOST, "host-a"),
          "large",
          new RejectedException(ErrorCodes.TOO_LARGE, "host-a"),
          "unknown",
          new OutcomeUnknownException(ErrorCodes.DEADLINE, "host-a"),
          "invalid",
          RefusedException.invalid("no such seat"),
          "denied",
          RefusedException.denied("host-a"),
          "handled",
          new NotHeldException("host-a"),
          "wrapped",
          new SoldOut(RefusedException.invalid("no such seat")));

  @TempDir Path data;

  private final int port = Loopback.freePort();

  @ResponseStatus(HttpStatus.GONE)
  static class SoldOut extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SoldOut(Throwable cause) {
      super(cause);
    }
  }

  @RestControllerAdvice
  static class OwnAnswers {
    @ExceptionHandler(NotHeldException.class)
    ResponseEntity<String> locked() {
      return ResponseEntity.status(HttpStatus.LOCKED).build();
    }
  }

  @EnableAutoConfiguration
  @Import(OwnAnswers.class)
  @RestController
  static class Application {
    @Autowired LockProvider provider;

    @SuppressWarnings("rawtypes") // it has a type parameter in Spring Integration 7 only
    @Autowired
    LockRegistry registry;

    @GetMapping("/joined/{name}")
    Object joined(@PathVariable("name") String name) {
      return later(name).join();
    }

    @GetMapping("/later/{name}")
    CompletableFuture<Object> later(@PathVariable("name") String name) {
      return CompletableFuture.failedFuture(FAILURES.get(name));
    }

    @GetMapping("/transactional")
    void transactional() {
      throw new TransactionSystemException("host-a", FAILURES.get("unknown"));
    }

    @GetMapping("/locks")
    String locks() {
      Lock lock = registry.obtain("a");
      boolean isLocked = lock.tryLock();
      lock.unlock();
      var task = new LockConfiguration(Instant.now(), "a", Duration.ofHours(1), Duration.ZERO);
      return isLocked
          + " "
          + provider.lock(task).isPresent()
          + " "
          + provider.lock(task).isPresent();
    }
  }

  @Test
  void servesHealthMetricsLocksAndFailures() throws Exception {
    int status = Loopback.freePort();
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Application.class)
            .registerShutdownHook(false)
            .properties(
                "spring.main.lazy-initialization=true",
                "server.address=127.0.0.1",
                "server.port=" + port,
                "server.tomcat.basedir=" + data.resolve("tomcat").toUri().getPath(),
                "management.endpoints.web.exposure.include=health,metrics",
                "management.endpoint.health.probes.enabled=true",
                "management.endpoint.health.show-details=always",
                "paxos.id=1",
                "paxos.members[0]=1=127.0.0.1:" + Loopback.freePort(),
                "paxos.data=" + data.resolve("node").toUri().getPath(),
                "paxos.segmentBytes=1MB",
                "paxos.maxReconnect=50ms",
                "paxos.client.timeout=1m",
                "paxos.status.listen=127.0.0.1:" + status)
            .run()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> get("/actuator/health/readiness").statusCode() == 200);
      assertThat(get("/actuator/health/paxos").body()).contains("\"UP\"", "\"leader\":1");
      assertThat(get("/actuator/health/liveness").statusCode()).isEqualTo(200);
      assertThat(get("/actuator/metrics/paxos.leading").body()).contains("\"value\":1.0");
      assertThat(get(status, "/ready").statusCode()).isEqualTo(200);
      assertThat(get("/locks").body()).isEqualTo("true true false");
      assertAnswers("/joined/");
      assertAnswers("/later/");
      assertThat(get("/transactional").statusCode()).isEqualTo(504);

      context.getBean(PaxosNode.class).close();

      assertThat(get("/actuator/health/paxos").body()).contains("\"DOWN\"", "the node is closed");
      assertThat(get("/actuator/health/liveness").statusCode()).isEqualTo(503);
      assertThat(get("/actuator/health/readiness").statusCode()).isEqualTo(503);
    }
  }

  private void assertAnswers(String path) throws Exception {
    Map<String, Integer> statuses = new HashMap<>();
    for (String name : FAILURES.keySet()) {
      HttpResponse<String> response = get(path + name);
      assertThat(response.body()).doesNotContain("host-a");
      statuses.put(name, response.statusCode());
    }
    assertThat(statuses)
        .isEqualTo(
            Map.of(
                "rejected",
                503,
                "against",
                409,
                "removed",
                503,
                "applied",
                504,
                "large",
                413,
                "unknown",
                504,
                "invalid",
                400,
                "denied",
                403,
                "handled",
                423,
                "wrapped",
                410));
    assertThat(get(path + "rejected").headers().firstValue("Retry-After")).contains("3");
    for (String name : List.of("against", "removed", "applied")) {
      HttpResponse<String> response = get(path + name);
      assertThat(response.body()).doesNotContain("Retry");
      assertThat(response.headers().firstValue("Retry-After")).isEmpty();
    }
    assertThat(get(path + "against").body()).contains("\"code\":\"VOTED_AGAINST\"");
    assertThat(get(path + "applied").body()).contains("was applied");
    assertThat(get(path + "unknown").body())
        .contains("may still do so", "only if it is idempotent");
    assertThat(get(path + "invalid").body()).contains("no such seat");
  }

  private HttpResponse<String> get(String path) throws Exception {
    return get(port, path);
  }

  private static HttpResponse<String> get(int port, String path) throws Exception {
    URI address = URI.create("http://127.0.0.1:" + port + path);
    return HTTP.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
  }
}
