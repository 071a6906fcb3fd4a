package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.client.port.CallSource;
import io.github.multipaxos.client.port.HttpPort;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.operations.json.PlainJson;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large answers of a port whose budget other answers have taken (rule SV14). */
class LargeAnswersTest {
  private static final int LARGE = 100_000;
  private static final Set<String> WRITERS = ConcurrentHashMap.newKeySet();

  record State(Table<Integer, String> texts) {}

  static final class Texts extends TableMachine<State, Request, Object> {
    void keep(String text) {
      state().texts().put(0, text);
    }
  }

  sealed interface Request {}

  /** Notes the threads that encode it, or write its JSON. */
  record Text(String text) {
    @Override
    public String text() {
      WRITERS.add(Thread.currentThread().getName().replaceAll("-\\d+$", ""));
      return text;
    }
  }

  record Write(int length) implements Request, Command<Texts, Text> {
    @Override
    public Text applyTo(Texts machine, Moment at) {
      machine.keep("x".repeat(length));
      return new Text("x".repeat(length));
    }
  }

  record Read(int length) implements Request, Query<State, Text> {
    @Override
    public Text readFrom(State state, Moment at) {
      return new Text("x".repeat(length));
    }
  }

  /** Calls {@link #onRead} when it is encoded or converted. */
  record Row(int id) {
    static volatile Runnable onRead = () -> {};

    @Override
    public int id() {
      onRead.run();
      return id;
    }
  }

  record Rows(List<Row> list, Map<Integer, Row> byId, Map<Row, Row> byRow) {}

  record Collect() implements Request, Command<Texts, Rows> {
    @Override
    public Rows applyTo(Texts machine, Moment at) {
      Row row = new Row(1);
      return new Rows(List.of(row, new Row(2)), Map.of(1, row), Map.of(row, row));
    }
  }

  private final BlockingQueue<Exchange> postponed = new LinkedBlockingQueue<>();
  private final List<Socket> clients = new ArrayList<>();
  private Replica<State, Request, Object> replica;
  private final CallThreads threads = new CallThreads();
  private HttpListener port;

  private final class Anybody implements HttpPort.Callers, HttpPort.Group {
    @Override
    public String principal(String user, byte[] password, X509Certificate certificate) {
      return "anonymous";
    }

    @Override
    public boolean isUnprotected() {
      return true;
    }

    @Override
    public HttpPort.Group group(String name) {
      return this;
    }

    @Override
    public CallSource calls() {
      return Ports.of(replica.node()).calls().orElseThrow();
    }

    @Override
    public void authorize(String principal, Object request) {}
  }

  @BeforeEach
  void start(@TempDir Path data) throws IOException {
    Map<String, Object> settings =
        Map.of(
            "development", true, "data", data, "status.listen", "127.0.0.1:" + Loopback.freePort());
    replica = Replica.start(new Texts(), Settings.of(settings));
    replica.whenReady().join();
    Routes routes =
        (Routes)
            Proxy.newProxyInstance(
                Routes.class.getClassLoader(),
                new Class<?>[] {Routes.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "rows" -> Ports.of(replica.node()).rows().orElseThrow();
                      default -> false;
                    });
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    port =
        new HttpListener(
            HttpListener.Kind.CALLS, any, Optional.empty(), Duration.ofDays(1), Runnable::run);
    var calls = new CallRoutes(new Anybody(), threads, port.answers);
    RowRoutes rows = new RowRoutes();
    rows.switchOn();
    port.start(
        exchange -> {
          if (exchange.path().equals("/requests/Later")) {
            postponed.add(exchange);
          } else if (RowRoutes.serves(exchange.path())) {
            rows.handle(exchange, routes, exchange.path(), Audience.OPERATOR);
          } else {
            threads.execute(exchange, () -> calls.handle(exchange));
          }
        });
  }

  @AfterEach
  void close() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
    Row.onRead = () -> {};
    threads.close();
    port.close();
    replica.close();
  }

  private Socket send(String line, String json) throws IOException {
    Socket socket = new Socket();
    clients.add(socket);
    socket.setReceiveBufferSize(4096);
    socket.connect(port.address());
    String text =
        line
            + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: application/json"
            + "\r\nContent-Length: %s\r\n\r\n%s".formatted(json.length(), json);
    socket.getOutputStream().write(text.getBytes(UTF_8));
    return socket;
  }

  private static String rest(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), UTF_8);
  }

  private String call(String name, int length) throws IOException {
    return rest(send("POST /requests/" + name, "{\"length\":" + length + "}"));
  }

  private String rows() throws IOException {
    return rest(send("GET /tables/texts/rows", ""));
  }

  /** Returns an exchange that has a half of the budget. */
  private Exchange takeAHalf(boolean isOfCommand) throws Exception {
    send("POST /requests/Later", "");
    Exchange exchange = postponed.take();
    assertThat(exchange.reserve(Long.MAX_VALUE, isOfCommand)).isTrue();
    return exchange;
  }

  @Test
  void rejectsLargeReadsUntilTheSocketHasTakenTheOthersAndLeavesRoomForCommands() throws Exception {
    Exchange other = takeAHalf(false);
    Socket slow = clients.get(0);
    other.send(HttpAnswer.text("x".repeat(32 << 20)));
    assertThat(slow.getInputStream().read()).isEqualTo('H');

    assertThat(call("Write", LARGE)).startsWith("HTTP/1.1 200");
    assertThat(call("Read", 10)).startsWith("HTTP/1.1 200");
    assertThat(call("Read", LARGE)).startsWith("HTTP/1.1 503").contains("Retry-After: 1");
    assertThat(rows()).startsWith("HTTP/1.1 503").contains("too many large answers");

    rest(slow);
    assertThat(call("Read", LARGE)).startsWith("HTTP/1.1 200");
    assertThat(rows()).startsWith("HTTP/1.1 200");
    takeAHalf(false);
    takeAHalf(true); // Nothing else is left in the budget.
  }

  @Test
  void sendsNoCommandWhoseResultWouldFindNoRoom() throws Exception {
    takeAHalf(false);
    Exchange other = takeAHalf(true);

    assertThat(call("Write", LARGE)).startsWith("HTTP/1.1 503").contains("\"mayBeApplied\":false");

    assertThat(replica.read(it -> it.texts().size()).join()).isZero();
    other.abort();
    assertThat(call("Write", LARGE)).startsWith("HTTP/1.1 200");
  }

  @Test
  void writesJsonOnlyOnThreadsWhoseNumberIsBounded() throws IOException {
    WRITERS.clear();

    call("Read", LARGE);

    assertThat(WRITERS).isNotEmpty().isSubsetOf("paxos-queries", "paxos-calls");
  }

  @Test
  void chargesTheResultOfACommandBeforeItWaitsForAThread() {
    var write = Ports.of(replica.node()).calls().orElseThrow().requests().get("Write");
    var headers = new CallSource.Headers(null, Duration.ZERO, null, null);
    CompletableFuture<Integer> charged = new CompletableFuture<>();

    var result =
        write.call(
            Map.of("length", (long) LARGE),
            headers,
            request -> {},
            charged::complete,
            task -> {},
            PlainJson::write);

    assertThat(charged.join()).isGreaterThan(LARGE);
    assertThat(result).isNotDone();
  }

  /** Converts the result on this thread, without a context class loader. */
  private CompletableFuture<String> collect(Runnable onRead, Function<Object, String> json) {
    var collect = Ports.of(replica.node()).calls().orElseThrow().requests().get("Collect");
    var headers = new CallSource.Headers(null, Duration.ZERO, null, null);
    CompletableFuture<Runnable> conversion = new CompletableFuture<>();
    var result =
        collect.call(Map.of(), headers, request -> {}, bytes -> {}, conversion::complete, json);
    Runnable task = conversion.join();
    Row.onRead = onRead;
    Daemons.runWith(null, task);
    return result;
  }

  @Test
  void convertsEachRowOnlyWhenItIsWrittenAndWithTheLoaderOfTheRequest() {
    List<ClassLoader> reads = new ArrayList<>();
    List<ClassLoader> readsBeforeWriting = new ArrayList<>();

    var json =
        collect(
            () -> reads.add(Thread.currentThread().getContextClassLoader()),
            tree -> {
              readsBeforeWriting.addAll(reads);
              return PlainJson.write(tree);
            });

    assertThat(json.join().replace('"', '\''))
        .isEqualTo(
            "{'list':[{'id':1},{'id':2}],'byId':{'1':{'id':1}},"
                + "'byRow':[{'key':{'id':1},'value':{'id':1}}]}");
    assertThat(readsBeforeWriting).isEmpty();
    assertThat(reads).hasSize(5).containsOnly(Collect.class.getClassLoader());
  }

  @Test
  void quotesNothingOfARowThatCannotBeConverted() {
    Runnable failing =
        () -> {
          throw new IllegalStateException("secret");
        };

    assertThatThrownBy(collect(failing, PlainJson::write)::join)
        .cause()
        .hasNoCause()
        .hasMessageNotContaining("secret")
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class, it -> assertThat(it.code()).isEqualTo("CODEC_FAILED"));
  }

  @Test
  void displacesNoCallerThatReadsItsAnswerSlowly() throws Exception {
    HttpAnswer answer = HttpAnswer.text("x".repeat(5 << 20));
    for (int i = 0; i <= HttpListener.MAX_SLOW + 1; i++) {
      Socket caller = send("POST /requests/Later", "");
      postponed.take().send(answer);
      assertThat(caller.getInputStream().read()).isEqualTo('H');
    }

    assertThat(rest(clients.get(0)).length()).isGreaterThan(answer.body().length);
  }
}
