package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Uses plain sockets, because an HTTP client would repeat a request whose connection was reset. */
@Isolated // a process that another test starts holds a copy of the socket for a moment
class SwitchablePortTest {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);
  private static final String READY = "HTTP/1.1 200";
  private static final String NOT_READY = "HTTP/1.1 503";

  private final OperationsOptions options = OperationsOptions.onPort(Loopback.freePort());
  private final Total.Cluster cluster = Total.cluster(1);
  private Runnable closeEarly = () -> {};

  @AfterEach
  void close() {
    closeEarly.run();
    cluster.close();
  }

  private void showAStart() {
    closeEarly = OperationsServer.whileStarting(PaxosNode.witness(), options);
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(options.listen().getAddress(), options.listen().getPort());
    socket.setSoTimeout((int) MAX_WAIT.toMillis());
    return socket;
  }

  private static void ask(Socket socket) throws IOException {
    socket
        .getOutputStream()
        .write("GET /ready HTTP/1.1\r\nConnection: close\r\n\r\n".getBytes(UTF_8));
  }

  private static String answer(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), UTF_8);
  }

  private String probe() throws IOException {
    try (Socket socket = connect()) {
      ask(socket);
      return answer(socket);
    }
  }

  @Test
  void answersARequestForRowsDuringTheStartAsOneThatMayBeRepeated() throws IOException {
    showAStart();

    try (OperationsServer early = ImplicitServer.takeOver(options).orElseThrow();
        Socket socket = connect()) {
      early.showRows();
      socket
          .getOutputStream()
          .write("GET /tables HTTP/1.1\r\nConnection: close\r\n\r\n".getBytes(UTF_8));

      assertThat(answer(socket)).startsWith(NOT_READY).contains("still starting");
    }
  }

  @Test
  void answersEveryProbeWhileTheServerOfTheNodeTakesOver() throws Exception {
    cluster.node(1).propose(1L).join();
    showAStart();
    List<String> answers = new CopyOnWriteArrayList<>(List.of(probe()));
    AtomicBoolean isOver = new AtomicBoolean();
    FutureTask<Boolean> polling =
        new FutureTask<>(
            () -> {
              while (!isOver.get()) {
                answers.add(probe());
              }
              return answers.add(probe());
            });
    new Thread(polling).start();

    try (Socket open = connect();
        OperationsServer server = OperationsServer.start(cluster.node(1), options)) {
      closeEarly.run();
      isOver.set(true);
      assertThat(polling.get()).isTrue();
      ask(open);

      assertThat(answer(open)).startsWith(READY);
      assertThat(server.page()).hasPort(options.listen().getPort());
    } finally {
      isOver.set(true);
    }
    assertThat(answers).allMatch(it -> it.startsWith(NOT_READY) || it.startsWith(READY));
    assertThat(answers.get(0)).startsWith(NOT_READY);
    assertThat(answers.get(answers.size() - 1)).startsWith(READY);
    assertThatThrownBy(this::probe).isInstanceOf(ConnectException.class);
  }

  @Test
  void releasesAReplacedHandlerAfterItsLastRequest() throws Exception {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    CompletableFuture<HttpAnswer> late = new CompletableFuture<>();
    AtomicInteger firstReleases = new AtomicInteger();
    AtomicInteger secondReleases = new AtomicInteger();
    try (SwitchablePort port = new SwitchablePort(options);
        Socket slow = connect()) {
      port.serve(
          options,
          exchange -> {
            begun.complete(true);
            exchange.send(late.join());
          },
          firstReleases::incrementAndGet);
      ask(slow);
      assertThat(begun).succeedsWithin(MAX_WAIT);

      port.serve(
          options, it -> it.send(HttpAnswer.text("second")), secondReleases::incrementAndGet);

      assertThat(probe()).endsWith("second");
      assertThat(firstReleases).hasValue(0);
      late.complete(HttpAnswer.text("first"));
      assertThat(answer(slow)).endsWith("first");
      await().atMost(MAX_WAIT).until(() -> firstReleases.get() == 1);
      assertThat(secondReleases).hasValue(0);
    } finally {
      late.cancel(false);
    }
    assertThat(secondReleases).hasValue(1);
  }

  @Test
  void demandsThePasswordOfTheLaterServerOnAnOpenConnection() throws Exception {
    showAStart();
    var guarded = new OperationsOptions(options.listen(), Optional.of("correct horse"));

    try (Socket open = accepted();
        OperationsServer server = OperationsServer.start(cluster.node(1), guarded)) {
      open.getOutputStream()
          .write("GET /status HTTP/1.1\r\nConnection: close\r\n\r\n".getBytes(UTF_8));

      assertThat(server.page()).hasScheme("http");
      assertThat(answer(open)).startsWith("HTTP/1.1 401");
    }
  }

  @Test
  void answersNothingInClearTextOnceTheLaterServerHasTls() throws Exception {
    showAStart();
    SSLContext context = SSLContext.getDefault();
    CompletableFuture<Boolean> isAsked = new CompletableFuture<>();
    OperationsOptions encrypted =
        options.withTls(
            () -> {
              isAsked.complete(true);
              return context;
            });

    try (Socket open = accepted();
        OperationsServer server = OperationsServer.start(cluster.node(1), encrypted);
        Socket later = connect()) {
      ask(open);
      ask(later);

      assertThat(server.page()).hasScheme("https");
      assertThat(answer(open)).isEmpty();
      assertThat(isAsked).succeedsWithin(MAX_WAIT);
    }
  }

  /** Returns a connection that the port has accepted, because it has answered a later one. */
  private Socket accepted() throws IOException {
    Socket socket = connect();
    assertThat(probe()).startsWith(NOT_READY);
    return socket;
  }
}
