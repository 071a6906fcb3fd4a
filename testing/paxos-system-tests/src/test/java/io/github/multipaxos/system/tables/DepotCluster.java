package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.Depot.outcome;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.system.tables.Depot.Op;
import io.github.multipaxos.system.tables.Depot.Request;
import io.github.multipaxos.system.tables.Depot.Result;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three processes that serve the requests of a {@link Depot}, and a client of them. */
final class DepotCluster implements AutoCloseable {

  static final String EXIT_FLAG = "-XX:+ExitOnOutOfMemoryError";

  /** The members that a test has launched and not killed. One cluster runs at a time. */
  private static final Set<Member> LAUNCHED = ConcurrentHashMap.newKeySet();

  /** One member. Changes of its fields take effect at its next start. */
  final class Member {
    final List<String> options = new ArrayList<>(List.of(EXIT_FLAG));
    final List<String> settings = new ArrayList<>();
    final String address = "127.0.0.1:" + Loopback.freePort();
    Class<?> program = Depot.class;
    boolean isEarlier;
    Child process;
    final Path data;
    final String status = "127.0.0.1:" + Loopback.freePort();
    private final int id;

    private Member(int id, String place) {
      this.id = id;
      data = directory.resolve("data-" + id);
      settings.addAll(
          List.of(
              "id=" + id,
              place,
              "data=" + data,
              "serve.listen=" + address,
              "status.listen=" + status,
              "status.changes=true",
              "segment-bytes=1MiB"));
    }

    /** Chooses {@code heap} or {@code disk} for the next start. */
    void store(String store) {
      settings.addAll(List.of("tables.store=" + store, "tables.memory=16MiB"));
    }

    /** Returns the files in which RocksDB has rows. */
    List<Path> tableFiles() throws IOException {
      try (var files = Files.list(data.resolve("tables/db"))) {
        return files.filter(it -> it.toString().endsWith(".sst")).toList();
      }
    }

    private void kill() {
      LAUNCHED.remove(this);
      if (process != null) {
        process.close();
      }
    }

    /** Starts a new process in place of the present one, and does not wait for it. */
    void launch() throws IOException {
      kill();
      process = run("member-" + id, jvm(isEarlier).addAll(options).main(program).addAll(settings));
      LAUNCHED.add(this);
    }

    void restart() throws IOException {
      launch();
      awaitOutput("READY");
    }

    /** Waits until the present process has printed a match, and returns the first. */
    String awaitOutput(String regex) {
      Pattern pattern = Pattern.compile(regex);
      Wait.await("'" + regex + "' from member " + id)
          .watching(this::progress)
          .until(() -> !process.isAlive() || pattern.matcher(process.output()).find());
      return process.awaitMatch(pattern).group();
    }

    /**
     * Returns how far this member has come with a migration, or with catching up. The slots of a
     * ready member do not count, because they grow under load whatever a test waits for.
     */
    private List<String> progress() {
      try {
        HttpURLConnection request = open("/metrics");
        request.setConnectTimeout(5000);
        request.setReadTimeout(5000);
        String metrics;
        try (var body = request.getInputStream()) {
          metrics = new String(body.readAllBytes(), UTF_8);
        }
        boolean isReady = metrics.lines().anyMatch(it -> it.matches("paxos_ready\\b.* 1(\\.0)?"));
        return metrics
            .lines()
            .filter(
                it ->
                    it.startsWith("paxos_migration_rows_done")
                        || (!isReady && it.startsWith("paxos_slots_applied")))
            .map(it -> "member " + id + " has " + it)
            .toList();
      } catch (IOException e) {
        return List.of("member " + id + " shows no metrics");
      }
    }

    /** Returns what {@code paxos status} prints, without the cost of its JVM. */
    String status() throws IOException {
      return answerOf(open("/status.txt"));
    }

    /** Sends the request of a subcommand of {@code paxos}. */
    String post(String path, String arguments) throws IOException {
      return answerOf(send(path, arguments));
    }

    /** Asks all members in turn, because only the leader accepts a transfer. */
    void takeTheLead() {
      await(
          () -> {
            for (Member member : members) {
              if (member.send("/transfer", String.valueOf(id)).getResponseCode() == 200) {
                return true;
              }
            }
            return false;
          });
    }

    private HttpURLConnection send(String path, String arguments) throws IOException {
      HttpURLConnection request = open(path);
      request.setRequestProperty("Content-Type", "application/x-paxos");
      request.setDoOutput(true);
      request.getOutputStream().write(arguments.getBytes(UTF_8));
      return request;
    }

    private HttpURLConnection open(String path) throws IOException {
      return (HttpURLConnection) URI.create("http://" + status + path).toURL().openConnection();
    }

    private static String answerOf(HttpURLConnection request) throws IOException {
      int code = request.getResponseCode();
      try (var body = code < 400 ? request.getInputStream() : request.getErrorStream()) {
        String text = new String(body.readAllBytes(), UTF_8);
        assertThat(code).as(text).isEqualTo(200);
        return text;
      }
    }
  }

  final List<Member> members;
  private final Path directory;
  private String earlierClassPath;
  private PaxosClient<Request, Result, Object> client;

  DepotCluster(Path directory) {
    this.directory = directory;
    String all = Loopback.members(3).toString();
    members =
        new ArrayList<>(Stream.of(1, 2, 3).map(id -> new Member(id, "members=" + all)).toList());
  }

  static void await(Callable<Boolean> condition) {
    Wait.await()
        .watching(() -> LAUNCHED.stream().flatMap(it -> it.progress().stream()).toList())
        .until(condition);
  }

  /**
   * Returns a JVM with the classes of the tests, and the library of this or the earlier release.
   */
  Jvm jvm(boolean isEarlier) throws IOException {
    if (isEarlier && earlierClassPath == null) {
      earlierClassPath = EarlierRelease.compile(directory, Depot.class, Till.class);
    }
    return isEarlier ? Jvm.small(96).add("-cp", earlierClassPath) : Jvm.small(96);
  }

  private Child run(String name, Jvm jvm) throws IOException {
    return jvm.start(Files.createTempFile(directory, name + "-", ".log"));
  }

  /** Runs a program that must succeed. */
  String outputOf(Jvm jvm) throws IOException {
    return run("program", jvm).awaitSuccess();
  }

  /** Adds a voter with the program of the first, and waits until it is ready. */
  void join(String store) throws IOException {
    int id = members.size() + 1;
    String address = "127.0.0.1:" + Loopback.freePort();
    Member joining = new Member(id, "join-as=" + address);
    members.add(joining);
    joining.program = member(1).program;
    joining.store(store);
    joining.launch();
    Wait.await("the status of member " + id)
        .ignoreExceptionsInstanceOf(ConnectException.class)
        .untilAsserted(joining::status);
    member(1).post("/members", "add " + id + " " + address);
    joining.awaitOutput("READY");
  }

  Member member(int id) {
    return members.get(id - 1);
  }

  /** Kills all members and the client, and starts the members without waiting for them. */
  void launch() throws IOException {
    close();
    for (Member member : members) {
      member.launch();
    }
  }

  void restart() throws IOException {
    launch();
    members.forEach(it -> it.awaitOutput("READY"));
  }

  String servers() {
    return String.join(",", members.stream().map(it -> it.address).toList());
  }

  PaxosClient<Request, Result, Object> client() {
    if (client == null) {
      client = Depot.connect(servers());
    }
    return client;
  }

  long exec(Request command) {
    return client().exec(command).join().number();
  }

  long query(Op op) {
    return client().query(op.of(0)).join().value().number();
  }

  /** Adds so many rows with each command until one is rejected, and returns how many it added. */
  long fill(int rows) {
    for (long added = 0; ; added += rows) {
      String outcome = outcome(client().exec(Op.ADD.of(rows)));
      if (!outcome.equals("OK")) {
        assertThat(outcome).startsWith("STATE_FULL").contains("tables.max-bytes");
        return added;
      }
    }
  }

  /** Erases, which succeeds only if every member has applied the whole log. */
  void erase() throws IOException {
    List<Integer> ids = IntStream.rangeClosed(1, members.size()).boxed().toList();
    assertThat(member(1).post("/erase", "")).contains("the members " + ids + " have erased");
  }

  void assertAllRun() {
    members.forEach(it -> assertThat(it.process.isAlive()).as(it.process::output).isTrue());
  }

  @Override
  public void close() {
    members.forEach(Member::kill);
    if (client != null) {
      var _ = client.closeAsync();
      client = null;
    }
  }
}
