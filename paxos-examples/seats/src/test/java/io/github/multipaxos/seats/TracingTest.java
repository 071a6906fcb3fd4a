package io.github.multipaxos.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.transport.netty.Loopback;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Follows HTTP requests with OpenTelemetry's SDK. Neither application has any code for tracing. */
@Tag("full") // only -Pfull tests this module
@Isolated // Spring Boot configures the logging and the context of OpenTelemetry
class TracingTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final InMemorySpanExporter SPANS = InMemorySpanExporter.create();
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private static final String CALLS = "127.0.0.1:" + Loopback.freePort();

  private static ConfigurableApplicationContext member;
  private static ConfigurableApplicationContext kiosk;

  private final String trace = UUID.randomUUID().toString().replace("-", "");

  static class Exporting {
    @Bean
    SpanProcessor inMemory() {
      return SimpleSpanProcessor.create(SPANS);
    }
  }

  /** Another application, which is a remote client of the seats. */
  @EnableAutoConfiguration
  @Import(Seats.class)
  static class Kiosk {
    @Bean
    RouterFunction<ServerResponse> routes(PaxosClient<Seats.Request, Reply, Change> client) {
      return RouterFunctions.route()
          .POST("/kiosk", request -> ServerResponse.async(holdAndShow(client)))
          .POST(
              "/nowhere",
              request ->
                  ServerResponse.ok()
                      .body(
                          client
                              .call(new Seats.Hold(99, "Bob", 1))
                              .handle((reply, failure) -> "" + failure)
                              .join()))
          .build();
    }

    /** Answers with the thread and the trace id that a log line of the last callback would have. */
    private static CompletableFuture<ServerResponse> holdAndShow(
        PaxosClient<Seats.Request, Reply, Change> client) {
      CompletableFuture<Void> chained = new CompletableFuture<>();
      Replica<?, ?, ?> replica = member.getBean(Replica.class);
      var _ = replica.read(Consistency.LOCAL, state -> chained.join()); // Holds back the replies.
      try {
        return client
            .call(new Seats.Hold(7, "Bob", 600))
            .thenCompose(done -> client.call(new Seats.Show()))
            .thenApply(
                hall ->
                    ServerResponse.ok()
                        .body(Thread.currentThread().getName() + " " + MDC.get("traceId")));
      } finally {
        chained.complete(null);
      }
    }
  }

  @BeforeAll
  static void start(@TempDir Path data) {
    String port = "127.0.0.1:" + Loopback.freePort();
    member =
        run(
            SeatsApplication.class,
            "--paxos.id=1",
            "--paxos.members=1=127.0.0.1:" + Loopback.freePort(),
            "--paxos.data=" + data,
            "--paxos.segment-bytes=1m",
            "--paxos.serve.http.listen=" + CALLS,
            "--paxos.serve.listen=" + port);
    kiosk = run(Kiosk.class, "--spring.config.name=none", "--paxos.servers=" + port);
  }

  private static ConfigurableApplicationContext run(Class<?> application, String... own) {
    Stream<String> common =
        Stream.of(
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--paxos.client.timeout=1m",
            "--paxos.client.ttl=1m",
            "--spring.mvc.async.request-timeout=1m");
    return new SpringApplicationBuilder(application, Exporting.class)
        .registerShutdownHook(false)
        .run(Stream.concat(common, Stream.of(own)).toArray(String[]::new));
  }

  @AfterAll
  static void stop() {
    Stream.of(kiosk, member).filter(it -> it != null).forEach(it -> it.close());
  }

  /** The next Tomcat of this JVM would create the deleted directory of this one again. */
  @AfterAll
  static void forgetTheDirectoryOfTomcat() {
    System.clearProperty("catalina.home");
  }

  private static String originOf(ConfigurableApplicationContext application) {
    return "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");
  }

  private static HttpResponse<String> post(
      ConfigurableApplicationContext to, String path, String trace, String key) throws Exception {
    return HTTP.send(
        HttpRequest.newBuilder(URI.create(originOf(to) + path))
            .header("traceparent", "00-" + trace + "-b7ad6b7169203331-01")
            .header("tracestate", "congo=t61rcWkgMzE")
            .header("Idempotency-Key", key)
            .POST(HttpRequest.BodyPublishers.noBody())
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private List<SpanData> childrenOf(String spanId) {
    return SPANS.getFinishedSpanItems().stream()
        .filter(it -> it.getTraceId().equals(trace) && it.getParentSpanId().equals(spanId))
        .toList();
  }

  /** Waits for the span of the HTTP request, which ends after its response, and returns its own. */
  private List<SpanData> callsInHttpSpan() {
    SpanData http =
        await()
            .atMost(PATIENCE)
            .until(() -> childrenOf("b7ad6b7169203331"), it -> !it.isEmpty())
            .get(0);
    assertThat(http.getName()).startsWith("http post");
    return childrenOf(http.getSpanId());
  }

  private static String describe(SpanData span) {
    return span.getKind()
        + " "
        + span.getName()
        + " "
        + span.getAttributes().get(AttributeKey.stringKey("outcome"));
  }

  @Test
  void aCallIsASpanInsideTheHttpSpan() throws Exception {
    assertThat(post(member, "/seats/1/hold?person=Ada", trace, "k1").statusCode()).isEqualTo(200);

    assertThat(callsInHttpSpan())
        .map(TracingTest::describe)
        .containsExactly("INTERNAL Hold success");
  }

  @Test
  void aCallToTheStatusPortContinuesItsCallersTrace() throws Exception {
    var response =
        HTTP.send(
            HttpRequest.newBuilder(URI.create("http://" + CALLS + "/requests/Hold"))
                .header("traceparent", "00-" + trace + "-b7ad6b7169203331-01")
                .header("Content-Type", "application/json")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"seat\":30,\"person\":\"Eve\",\"seconds\":60}"))
                .build(),
            HttpResponse.BodyHandlers.ofString());

    assertThat(response.body()).contains("Done");
    List<SpanData> served = childrenOf("b7ad6b7169203331");
    assertThat(served).map(TracingTest::describe).containsExactly("SERVER Hold success");
    assertThat(childrenOf(served.get(0).getSpanId()))
        .map(TracingTest::describe)
        .containsExactly("INTERNAL Hold success");
  }

  @Test
  void aRefusalIsAnErrorWithoutTheContentTheKeyOrTheMessage() throws Exception {
    var response = post(member, "/seats/99/hold?person=Zelda", trace, "secret-key");

    assertThat(response.body()).contains("the seats are");
    List<SpanData> calls = callsInHttpSpan();
    assertThat(calls).map(TracingTest::describe).containsExactly("INTERNAL Hold refused");
    assertThat(calls.get(0).getAttributes().get(AttributeKey.stringKey("code")))
        .isEqualTo("INVALID");
    assertThat(calls.get(0).getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
    assertThat(calls.get(0).toString()).doesNotContain("Zelda", "secret-key", "the seats are");
  }

  @Test
  void aRemoteCallHasTheMembersSpanBeneathItAndItsCallbacksKeepTheTrace() throws Exception {
    String seenByCallback = post(kiosk, "/kiosk", trace, "none").body();

    assertThat(seenByCallback).startsWith("paxos-").endsWith(" " + trace);
    List<SpanData> calls = callsInHttpSpan();
    assertThat(calls)
        .map(TracingTest::describe)
        .containsExactly("CLIENT Hold success", "CLIENT Show success");
    for (SpanData call : calls) {
      List<SpanData> served = childrenOf(call.getSpanId());
      assertThat(served)
          .map(TracingTest::describe)
          .contains("SERVER " + call.getName() + " success");
      assertThat(served.get(0).getSpanContext().getTraceState().get("congo"))
          .isEqualTo("t61rcWkgMzE");
    }
  }

  @Test
  void theMembersSpanHasTheRefusalOfApply() throws Exception {
    post(kiosk, "/nowhere", trace, "none");

    assertThat(childrenOf(callsInHttpSpan().get(0).getSpanId()))
        .map(TracingTest::describe)
        .contains("SERVER Hold refused");
  }

  /** With a tracer, Spring MVC needs Reactor for every publisher. */
  @Test
  void aWatchStillBecomesServerSentEvents() throws Exception {
    post(member, "/seats/3/hold?person=Eve", trace, "k5");

    var events =
        HTTP.send(
            HttpRequest.newBuilder(URI.create(originOf(member) + "/events?after=0")).build(),
            HttpResponse.BodyHandlers.ofLines());

    try (Stream<String> lines = events.body()) {
      assertThat(events.statusCode()).isEqualTo(200);
      assertThat(lines.anyMatch(it -> it.startsWith("data:"))).isTrue();
    }
  }

  @Test
  void aRepeatInAnotherTraceGetsTheFirstResult() throws Exception {
    String other = new StringBuilder(trace).reverse().toString();
    post(member, "/seats/2/hold?person=Ada&seconds=600", trace, "k2");

    assertThat(post(member, "/seats/2/book?person=Ada", trace, "k3").statusCode()).isEqualTo(200);
    assertThat(post(member, "/seats/2/book?person=Ada", other, "k3").statusCode()).isEqualTo(200);
    assertThat(post(member, "/seats/2/book?person=Ada", other, "k4").statusCode()).isEqualTo(409);
  }
}
