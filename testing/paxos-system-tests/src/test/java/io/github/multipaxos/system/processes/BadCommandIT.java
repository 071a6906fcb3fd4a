package io.github.multipaxos.system.processes;

import static io.github.multipaxos.testkit.process.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.examples.kv.KvServer;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.server.coordination.CoordinationServer;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.watch.Feed;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator who knows only the error and the runbook revives processes that a command stops. */
@Tag("full")
class BadCommandIT {

  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Service<Long, Long, Long> SERVICE =
      Service.of("shares", Codec.longs(), Codec.longs(), Codec.longs());

  @TempDir Path directory;
  private final List<Child> children = new ArrayList<>();

  /** An application that counts its commands, and then divides by them. */
  static final class Shares implements ServiceMachine<Long, Long, Long> {
    private final Feed<Long> feed = Feed.retaining(1024, event -> Long.BYTES);
    private long count;

    public static void main(String[] arguments) throws IOException {
      Settings settings = Settings.of(System.getenv(), "paxos");
      CompletableFuture<String> failure = new CompletableFuture<>();
      FileLog log = FileLog.from(settings);
      Endpoint<Long, Long, Long> endpoint =
          Endpoint.start(
              SERVICE,
              new Shares(),
              node ->
                  node.settings(settings)
                      .log(log)
                      .transport(NettyTransport.create(NettyOptions.defaults().with(settings)))
                      .listener(
                          event -> {
                            if (event instanceof NodeEvent.Stopped stopped) {
                              failure.complete(stopped.failure().orElse(""));
                            }
                          }));
      ClientServer.builder(endpoint).settings(settings).start();
      OperationsServer.start(
          endpoint.node(),
          OperationsOptions.onPort(
              settings
                  .get("status.listen", it -> Integer.valueOf(it.split(":", -1)[1]))
                  .orElseThrow()));
      System.err.println(failure.join());
      System.exit(1);
    }

    @Override
    public Long apply(Long divisor, Moment at) {
      return ++count / divisor;
    }

    @Override
    public Long query(Long query, Moment at) {
      return count;
    }

    @Override
    public Feed<Long> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      long captured = count;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      count = new DataInputStream(in).readLong();
    }
  }

  /** An application that accepts what no server can decode. */
  private static final class Careless implements StateMachine<String, String> {
    @Override
    public String apply(String command, Moment at) {
      throw new IllegalStateException("no");
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  @AfterEach
  void stop() {
    children.forEach(Child::close);
  }

  @Test
  void aServiceUnderLoadServesAgainAndLosesNothing() throws Exception {
    String members = Loopback.members(3).toString();
    List<String> ports = Stream.generate(BadCommandIT::address).limit(3).toList();
    List<String> pages = Stream.generate(BadCommandIT::address).limit(3).toList();
    List<Map<String, String>> variables = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      variables.add(
          Map.of(
              "PAXOS_ID",
              "" + id,
              "PAXOS_MEMBERS",
              members,
              "PAXOS_DATA",
              directory.resolve("data" + id).toString(),
              "PAXOS_SEGMENT_BYTES",
              "1MiB",
              "PAXOS_SERVE_LISTEN",
              ports.get(id - 1),
              "PAXOS_STATUS_LISTEN",
              pages.get(id - 1)));
    }
    List<Child> first = startAll(variables, Map.of());
    ClientOptions patient =
        ClientOptions.defaults()
            .with(
                Settings.of(
                    Map.of("client.ttl", "10m", "client.timeout", "3m", "client.grace", "3m")));
    try (PaxosClient<Long, Long, Long> client =
        RemoteClient.builder(SERVICE).seeds(String.join(",", ports)).options(patient).start()) {
      AtomicLong acknowledged = new AtomicLong();
      AtomicBoolean isOver = new AtomicBoolean();
      List<CompletableFuture<Void>> load =
          Stream.generate(() -> keepWriting(client, acknowledged, isOver)).limit(8).toList();
      for (int round = 1; round <= 2; round++) {
        long written = acknowledged.get();
        await().watching(acknowledged::get).until(() -> acknowledged.get() > written + 200);

        CompletableFuture<Long> bad = client.exec(0L);
        first.forEach(Child::awaitExit);
        String error = first.get(0).errors();
        List<Child> second =
            startAll(variables, Map.of(inRunbook("`(PAXOS_\\w+)=VALUE`"), valueIn(error)));

        assertThat(error)
            .contains("/ by zero")
            .containsPattern("The command: sequence .*, Long \\(\\d+ bytes\\)\\. ");
        assertThat(bad.handle((it, e) -> e).join())
            .isInstanceOfSatisfying(
                PaxosException.class,
                it -> assertThat(it.code()).isEqualTo(ErrorCodes.COMMAND_SKIPPED))
            .isInstanceOf(RejectedException.class);
        long before = acknowledged.get();
        await().watching(acknowledged::get).until(() -> acknowledged.get() > before + 200);
        for (String page : pages) {
          await().until(() -> showsAStoredSkip(page));
        }
        assertThat(PaxosTool.ask(pages.get(0), directory, "status"))
            .anyMatch(
                Pattern.compile(inRunbook("shows `(\\w+:)`") + " slot .*, Long ").asPredicate());
        second.forEach(Child::kill);
        first = startAll(variables, Map.of());
      }
      isOver.set(true);
      load.forEach(CompletableFuture::join);
      assertThat(client.query(0L).join().value()).isEqualTo(acknowledged.get());
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {KvServer.class, CoordinationServer.class})
  void aServerPassesACommandThatItCannotDecode(Class<?> server) throws Exception {
    String members = Loopback.members(1).toString();
    Path data = directory.resolve("data");
    Settings settings =
        Settings.of(
            Map.of(
                "id",
                1,
                "cluster",
                "c",
                "members",
                members,
                "data",
                data,
                "segment-bytes",
                "1MiB"));
    try (PaxosNode<String, String> node =
        PaxosNode.builder(new Careless(), textInTheWrapperOf(server))
            .settings(settings)
            .log(FileLog.from(settings))
            .transport(
                NettyTransport.create(
                    NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build()))
            .start()) {
      assertThat(node.propose("hunter2", PATIENCE).handle((it, e) -> e).join())
          .as("what the proposer learns")
          .isInstanceOf(OutcomeUnknownException.class)
          .hasMessageContaining("the state machine threw")
          .hasMessageNotContaining("hunter2");
    }
    String page = address();
    List<Object> flags =
        List.of(
            "--id=1",
            "--cluster=c",
            "--members=" + members,
            "--data=" + data,
            "--segment-size=1MiB",
            "--port=0",
            "--set=status.listen=" + page);

    Child stopped = start(Jvm.small(128).main(server).addAll(flags));
    assertThat(stopped.awaitExit()).isNotZero();
    String value = valueIn(stopped.errors());
    Child revived =
        start(Jvm.small(128).main(server).addAll(flags).add(inRunbook("`(--\\S+) VALUE`"), value));

    assertThat(stopped.errors()).contains("could not decode").doesNotContain("hunter2");
    await().until(() -> showsAStoredSkip(page));
    await().until(() -> (revived.output() + revived.errors()).contains("skips a command"));
  }

  /** Puts a text into the server's wrapper, so that only the application cannot read it. */
  private static Codec<String> textInTheWrapperOf(Class<?> server) {
    Function<String, byte[]> encode =
        text -> {
          SessionCommand<String> plain = new SessionCommand.Plain<>(text);
          return server == KvServer.class
              ? SessionCommand.codec(Codec.strings()).encode(plain)
              : SessionRequest.codec(Codec.strings()).encode(SessionRequest.of(0, plain));
        };
    int header = encode.apply("").length;
    return Codec.of(encode, in -> Codec.strings().decode(in.position(in.position() + header)));
  }

  private static CompletableFuture<Void> keepWriting(
      PaxosClient<Long, Long, Long> client, AtomicLong acknowledged, AtomicBoolean isOver) {
    return CompletableFuture.runAsync(
        () -> {
          while (!isOver.get()) {
            client.exec(1L).join();
            acknowledged.incrementAndGet();
          }
        },
        task -> new Thread(task).start());
  }

  private List<Child> startAll(List<Map<String, String>> variables, Map<String, String> more)
      throws IOException {
    List<Child> started = new ArrayList<>();
    for (Map<String, String> own : variables) {
      Map<String, String> all = new HashMap<>(own);
      all.putAll(more);
      started.add(start(Jvm.small(128).main(Shares.class).environment(all)));
    }
    return started;
  }

  private Child start(Jvm jvm) throws IOException {
    int number = children.size();
    jvm.environment(KvProcess.QUICK_FOUNDING);
    children.add(jvm.start(directory.resolve(number + ".out"), directory.resolve(number + ".err")));
    return children.get(number);
  }

  private static boolean showsAStoredSkip(String page) throws IOException {
    try (InputStream in = URI.create("http://" + page + "/status").toURL().openStream()) {
      String status = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return status.contains("\"skipped\"")
          && !status.contains(NodeWarning.SKIP_NOT_STORED)
          && status.matches("(?s).*\"ready\": ?true.*");
    } catch (ConnectException e) { // it does not listen yet
      return false;
    }
  }

  private static String address() {
    return "127.0.0.1:" + Loopback.freePort();
  }

  private static String valueIn(String error) throws IOException {
    return find(error, inRunbook("Copy the value of `(\\S+)`") + "(\\S+)");
  }

  private static String inRunbook(String pattern) throws IOException {
    String runbook = Files.readString(Path.of("../..", "docs", "operate", "runbook.md"));
    return find(find(runbook, "(?s)### The application failed on a command(.*?)\n### "), pattern);
  }

  private static String find(String text, String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher.group(1);
  }
}
