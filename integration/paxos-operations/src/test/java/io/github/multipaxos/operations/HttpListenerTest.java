package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.operations.HttpListener.Kind;
import io.github.multipaxos.testkit.process.Wait;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs with the newest and with the oldest Netty; the pom replaces the jars. */
@Timeout(120)
class HttpListenerTest {

  private static final Duration NEVER = Duration.ofDays(1);
  private static final String POST = "POST /members HTTP/1.1\r\n";
  private static final String LAST = "GET /last HTTP/1.1\r\nConnection: close\r\n\r\n";

  private final RequestThreads threads = new RequestThreads(NEVER);
  private final List<Socket> clients = new ArrayList<>();
  private final List<String> callers = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Exchange> postponed = new CompletableFuture<>();
  private final CallThreads places = new CallThreads();
  private HttpListener server;

  @AfterEach
  void close() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
    if (server != null) {
      server.close();
    }
    threads.close();
    places.close();
  }

  private void serve(Duration limit, Optional<Supplier<SSLContext>> tls) throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = new HttpListener(Kind.STATUS, any, tls, limit, threads);
    server.start(this::answer);
  }

  private void serveCalls(Duration limit, Optional<Supplier<SSLContext>> tls) throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = new HttpListener(Kind.CALLS, any, tls, limit, places.workers);
    server.start(this::answer);
  }

  private void serve() throws IOException {
    serve(NEVER, Optional.empty());
  }

  private void answer(Exchange exchange) {
    callers.add(Thread.currentThread().getName());
    String echo = "<" + exchange.path() + " " + new String(exchange.content(), ISO_8859_1) + ">";
    switch (exchange.path()) {
      case "/later" -> postponed.complete(exchange);
      case "/broken" -> throw new IllegalStateException("the metrics of the application fail");
      default -> exchange.send(new HttpAnswer(200, HttpAnswer.TEXT, echo));
    }
  }

  private Socket send(String request) throws IOException {
    Socket socket = new Socket(server.address().getAddress(), server.address().getPort());
    clients.add(socket);
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write(request.getBytes(ISO_8859_1));
    return socket;
  }

  /** Returns all that the server sends before it closes the connection. */
  private static String rest(Socket socket) throws IOException {
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    try {
      socket.getInputStream().transferTo(read);
    } catch (SocketException e) {
      // A reset: the server has not read everything.
    }
    return read.toString(ISO_8859_1);
  }

  private String ask(String request) throws IOException {
    Socket socket = send(request);
    socket.shutdownOutput();
    return rest(socket);
  }

  @Test
  @EnabledIfSystemProperty(named = "netty.expected", matches = ".+")
  void runsWithTheNettyThatThePomSelects() {
    assertThat(List.of(HttpRequestDecoder.class, Channel.class))
        .extracting(type -> type.getProtectionDomain().getCodeSource().getLocation().toString())
        .allMatch(jar -> jar.contains(System.getProperty("netty.expected")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "content-length:8\n\nremove 3",
        "Expect: 100-continue\r\nContent-Length: 8\r\n\r\nremove 3",
        "Transfer-Encoding: chunked\r\n\r\n6;a=b\r\nremove\r\n2\r\n 3\r\n0\r\n\r\n"
      })
  void readsTheContent(String rest) throws IOException {
    serve();

    assertThat(ask(POST + rest))
        .startsWith(rest.startsWith("Expect") ? "HTTP/1.1 100 " : "HTTP/1.1 200 ")
        .endsWith("</members remove 3>");
    assertThat(callers).containsExactly("paxos-operations");
  }

  @Test
  void passesNoIncompleteRequestOn() throws IOException {
    serve();

    assertThat(ask(POST + "Content-Length: 9\r\n\r\nremove 1")).isEmpty();
    assertThat(callers).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hunter2\r\n\r\n",
        "GET a:hunter2 HTTP/1.1\r\n\r\n",
        "GET /%hunter2 HTTP/1.1\r\n\r\n",
        "GET /hunter2 HTTP/2.0\r\n\r\n",
        POST + "Authorization hunter2\r\n\r\n",
        POST + "Content-Length: -1\r\n\r\n",
        POST + "Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
        POST + "Transfer-Encoding: gzip\r\n\r\n",
        POST + "Transfer-Encoding: chunked\r\n\r\nhunter2\r\n"
      })
  void refusesMalformedRequests(String request) throws IOException {
    serve();

    assertThat(rest(send(request)))
        .startsWith("HTTP/1.1 400 ")
        .contains("malformed")
        .doesNotContain("hunter2");
    assertThat(callers).isEmpty();
  }

  static Stream<String> largeRequests() {
    String most = "a".repeat(100_000);
    return Stream.of(
        "a".repeat(140_000),
        "a: b\r\n".repeat(RequestDecoder.MAX_HEADERS + 1) + "\r\n",
        "Content-Length: 4000000000\r\n\r\n",
        "A: " + most + "\r\nTransfer-Encoding: chunked\r\n\r\n8000\r\n" + "a".repeat(0x8000));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("largeRequests")
  void refusesLargeRequests(String rest) throws IOException {
    serve();

    assertThat(rest(send(POST + rest))).startsWith("HTTP/1.1 413 ").contains("128 KiB");
  }

  @Test
  void letsAClientSendAllOfALargeRequestBeforeItReadsTheRefusal() throws IOException {
    serve();

    Socket client = send(call("Large", 40 << 20));

    assertThat(rest(client)).startsWith("HTTP/1.1 413 ");
  }

  @Test
  void answersTheRequestsOfAConnectionInTheirOrder() throws Exception {
    serve();
    String headers = "a: b\r\n".repeat(RequestDecoder.MAX_HEADERS) + "\r\n";
    Socket client =
        send("GET /later HTTP/1.1\r\n" + headers + "HEAD /head HTTP/1.1\r\n" + headers + LAST);

    postponed.get().send(new HttpAnswer(409, HttpAnswer.TEXT, "first"));

    assertThat(rest(client))
        .containsSubsequence("409", "first", "Content-Length: 8", "Connection: close", "</last >")
        .contains("\r\nDate: ")
        .doesNotContain("/head");
  }

  @Test
  void closesTheConnectionIfTheHandlerFails() throws IOException {
    serve();

    assertThat(rest(send("GET /broken HTTP/1.1\r\n\r\n"))).isEmpty();
    assertThat(ask(LAST)).endsWith("</last >");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "GET / HTTP/1.1\r\n", POST + "Content-Length: 9\r\n\r\nremove"})
  void closesAConnectionAtItsTimeLimit(String sent) throws IOException {
    serve(Duration.ofMillis(20), Optional.empty());

    assertThat(rest(send(sent))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "GET / HTTP/1.1\r\n"})
  void closesTheOldestOfTooManyConnectionsButNoneThatAwaitsItsAnswer(String sent) throws Exception {
    serve();
    Socket patient = send("GET /later HTTP/1.0\r\n\r\n");
    Exchange exchange = postponed.get();
    Socket oldest = send(sent);
    for (int i = 0; i < (sent.isEmpty() ? Kind.STATUS.maxIdle : HttpListener.MAX_SLOW); i++) {
      if (i % 32 == 0) { // the server has then seen the earlier ones, and its backlog is empty
        assertThat(ask(LAST)).endsWith("</last >");
      }
      send(sent);
    }

    assertThat(rest(oldest)).isEmpty();
    assertThat(ask(LAST)).endsWith("</last >");
    exchange.send(new HttpAnswer(200, HttpAnswer.TEXT, "done"));
    assertThat(rest(patient)).endsWith("done");
  }

  @Test
  void closesTheConnectionOfAClientThatTakesNoAnswer() throws Exception {
    serve();
    Socket deaf = send("GET /later HTTP/1.1\r\n\r\n");
    byte[] large = new byte[16 << 20];
    postponed.get().send(new HttpAnswer(200, HttpAnswer.TEXT, large));
    assertThat(deaf.getInputStream().read()).isEqualTo('H');
    for (int i = 0; i < HttpListener.MAX_SLOW; i++) {
      send("GET");
      assertThat(ask(LAST)).endsWith("</last >");
    }

    assertThat(rest(deaf).length()).isLessThan(large.length);
  }

  @Test
  void closesItsConnectionsAndItsPort() throws Exception {
    serve();
    InetSocketAddress address = server.address();
    Socket client = send("GET /later HTTP/1.1\r\n\r\n");
    Exchange exchange = postponed.get();

    server.close();
    exchange.send(new HttpAnswer(200, HttpAnswer.TEXT, "too late"));

    assertThat(rest(client)).isEmpty();
    server = new HttpListener(Kind.STATUS, address, Optional.empty(), NEVER, threads);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
  void answersOneRequestOnAnEncryptedConnection(String protocol) throws Exception {
    X509Bundle identity =
        new CertificateBuilder().subject("CN=a").setIsCertificateAuthority(true).buildSelfSigned();
    SSLContext context = SSLContext.getInstance(protocol);
    context.init(
        identity.toKeyManagerFactory().getKeyManagers(),
        new TrustManager[] {identity.toTrustManager()},
        null);
    serve(
        NEVER,
        Optional.of(
            () -> {
              callers.add(Thread.currentThread().getName());
              return context;
            }));
    Socket plain = send("");
    Socket client = context.getSocketFactory().createSocket(plain, "127.0.0.1", 0, true);

    client.getOutputStream().write("GET /later HTTP/1.1\r\n\r\n".getBytes(ISO_8859_1));
    plain.shutdownOutput();
    Exchange exchange = postponed.get();
    exchange.beginStream(HttpAnswer.TEXT, 2);
    exchange.stream(new byte[] {'o', 'k', '!'}, 2);
    exchange.endStream();

    assertThat(rest(client)).contains("Connection: close").endsWith("\r\n\r\nok");
    assertThat(exchange.session().orElseThrow().getPeerCertificates()).isNotEmpty();
    assertThat(callers).containsExactly("paxos-operations", "paxos-operations");
  }

  private static String call(String name, int bytes) {
    return "POST /requests/%s HTTP/1.1\r\nContent-Length: %s\r\n\r\n%s"
        .formatted(name, bytes, " ".repeat(bytes));
  }

  @Test
  void callsThatFindNoPlaceAreRefused() throws Exception {
    CompletableFuture<Void> release = new CompletableFuture<>();
    serveCalls(NEVER, Optional.empty());
    server.start(
        exchange ->
            places.execute(
                exchange,
                () -> {
                  release.join();
                  answer(exchange);
                }));
    List<Socket> calls = new ArrayList<>();
    try {
      for (int i = 0; i <= CallThreads.PLACES / 2; i++) {
        calls.add(send(call("Slow", CallThreads.BYTES_PER_PLACE)));
        calls.get(i).shutdownOutput();
      }
      Wait.await().until(() -> anyHasAnswer(calls));
    } finally {
      release.complete(null);
    }

    assertThat(calls.stream().map(HttpListenerTest::restUnchecked))
        .filteredOn(it -> !it.startsWith("HTTP/1.1 200"))
        .singleElement()
        .asString()
        .contains("HTTP/1.1 503", "Retry-After: 1", "OVERLOADED", "\"mayBeApplied\":false");
    assertThat(ask(call("Next", 100_000))).startsWith("HTTP/1.1 200");
  }

  @Test
  void anIdleConnectionOutlastsThePoolOfABalancer() throws Exception {
    Duration limit = Duration.ofMillis(200); // It stands for ten seconds.
    serveCalls(limit, Optional.empty());
    long began = System.nanoTime();

    assertThat(rest(send(call("First", 0)))).startsWith("HTTP/1.1 200");

    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(limit.multipliedBy(7));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2 * Exchange.SMALL_BYTES})
  void manyCallersMayBeSlowButFewWithALargeRequest(int sent) throws Exception {
    serveCalls(NEVER, Optional.empty());
    String head = "POST /requests/A HTTP/1.0\r\nContent-Length: %s\r\n\r\n".formatted(sent + 1);
    Socket oldest = send(head + " ".repeat(sent));
    for (int i = 0; i < 2 * HttpListener.MAX_SLOW; i++) {
      assertThat(ask(LAST)).endsWith("</last >"); // The server has then seen the earlier ones.
      send(head + " ".repeat(sent));
    }

    if (sent == 0) {
      oldest.getOutputStream().write('!');
      assertThat(rest(oldest)).endsWith("</requests/A !>");
    } else {
      assertThat(rest(oldest)).isEmpty();
    }
  }

  private static boolean anyHasAnswer(List<Socket> sockets) throws IOException {
    for (Socket socket : sockets) {
      if (socket.getInputStream().available() > 0) {
        return true;
      }
    }
    return false;
  }

  private static String restUnchecked(Socket socket) {
    try {
      return rest(socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void closingTellsEachCallWhetherItsCommandMayBeApplied() throws Exception {
    BlockingQueue<Exchange> begun = new LinkedBlockingQueue<>();
    serveCalls(NEVER, Optional.empty());
    server.start(exchange -> places.execute(exchange, () -> begun.add(exchange)));
    Socket sent = send(call("Sent", 0));
    assertThat(places.beginCommand(begun.take())).isTrue();
    Socket unsent = send(call("Unsent", 0));
    Exchange late = begun.take();

    places.close();
    server.close();

    assertThat(rest(sent)).contains("HTTP/1.1 504", "STOPPED", "\"mayBeApplied\":true");
    assertThat(rest(unsent)).contains("HTTP/1.1 503", "STOPPED", "\"mayBeApplied\":false");
    assertThat(places.beginCommand(late)).isFalse();
  }

  @Test
  void aPortThatRetiresAnswersTheNextCallOfAnOpenConnectionAndSaysThatItEnds() throws Exception {
    serveCalls(NEVER, Optional.empty());
    Socket caller = send(call("First", 0));
    assertThat(caller.getInputStream().read()).isEqualTo('H');

    server.retire();
    caller.getOutputStream().write(call("Second", 0).getBytes(ISO_8859_1));

    assertThat(rest(caller)).containsSubsequence("First", "Connection: close", "Second");
    server.awaitEnd(NEVER);
  }

  @Test
  void anAnswerIsOnItsWayBeforeAPortThatWaitsForItCloses() throws Exception {
    serveCalls(NEVER, Optional.empty());
    Socket caller = send("POST /later HTTP/1.1\r\n\r\n");
    Exchange exchange = postponed.get();
    exchange.whenEnded(server::close);

    exchange.send(HttpAnswer.text("done"));

    assertThat(rest(caller)).endsWith("done");
  }

  @Test
  void anEncryptedConnectionStaysOpenAfterACall() throws Exception {
    X509Bundle identity =
        new CertificateBuilder().subject("CN=a").setIsCertificateAuthority(true).buildSelfSigned();
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {identity.toTrustManager()}, null);
    SSLContext own = SSLContext.getInstance("TLS");
    own.init(identity.toKeyManagerFactory().getKeyManagers(), null, null);
    serveCalls(NEVER, Optional.of(() -> own));
    Socket client = context.getSocketFactory().createSocket(send(""), "127.0.0.1", 0, true);

    String requests = call("One", 0) + LAST;
    client.getOutputStream().write(requests.getBytes(ISO_8859_1));

    assertThat(rest(client)).contains("</requests/One >").endsWith("</last >");
  }
}
