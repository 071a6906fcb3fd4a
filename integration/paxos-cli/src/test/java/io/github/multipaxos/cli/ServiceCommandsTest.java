package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the subcommands for coordination servers against one that all tests share. */
@DisabledOnOs(OS.WINDOWS)
class ServiceCommandsTest {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  @TempDir private Path directory;
  private final Terminal terminal = new Terminal();
  private static Coordination cluster;
  private static ClientServer server;

  @BeforeAll
  static void start() throws IOException {
    cluster =
        Coordination.start(
            ClientOptions.defaults().withTimeout(MAX_WAIT).withTtl(MAX_WAIT),
            ClusterFixture::alone);
    cluster.endpoint().orElseThrow().node().whenReady().join();
    server = ClientServer.builder(cluster.endpoint().orElseThrow()).port(0).start();
  }

  @AfterAll
  static void stop() {
    server.close();
    cluster.close();
  }

  private Object[] words(String line, Object... command) {
    List<Object> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.add("--servers=127.0.0.1:" + server.port());
    words.add("--timeout=1m");
    if (command.length > 0) {
      words.add("--");
      words.addAll(List.of(command));
    }
    return words.toArray();
  }

  private int run(String line, Object... command) {
    return terminal.run(words(line, command));
  }

  private Future<Integer> inBackground(Callable<Integer> command) {
    FutureTask<Integer> task = new FutureTask<>(command);
    new Thread(task).start();
    return task;
  }

  private static void eventually(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(10)).atMost(MAX_WAIT).until(condition);
  }

  private Permit hold(String name) {
    return cluster.lock(name).withOwner("alice").acquire(MAX_WAIT).join().orElseThrow();
  }

  @Test
  void listsTransactionsInDoubt() {
    assertThat(run("in-doubt")).isZero();
    assertThat(terminal.out()).isEmpty();
    assertThat(terminal.err()).contains("no transaction is in doubt");

    var entries = cluster.config(Codec.strings());
    entries.put("xa/open/tx/one", "1 commit 1000 a:5f0c1e7a92b4:P b:77d01c3be856:D").join();
    entries.put("xa/open/tx/two", "1 abort 2000 \u001b[2J:5f0c1e7a92b4:C").join();
    try {
      assertThat(run("in-doubt")).isZero();
      assertThat(terminal.out())
          .containsPattern("DECISION.*\\Rone +commit +a +1970-01-01T00:00:01Z +-\\Rtwo +abort")
          .contains("heuristic: \\u001b[2J committed on its own")
          .doesNotContain("\u001b");
      assertThat(run("in-doubt --json")).isZero();
      assertThat(terminal.out().replace(" ", ""))
          .contains("\"id\":\"one\",\"decision\":\"commit\",\"resources\":[\"a\"]")
          .contains("\"needsOperator\":true");
    } finally {
      entries.delete("xa/open/tx/one").join();
      entries.delete("xa/open/tx/two").join();
    }
  }

  @Test
  void waitsForTheHolderAndRunsTheCommandWithAHigherToken() throws Exception {
    Permit first = hold("billing");
    Path file = Files.writeString(directory.resolve("file"), "not options");
    assertThat(run("lock billing --wait 0", "false")).isEqualTo(73);
    assertThat(terminal.err()).contains("the lock 'billing' is held by alice since ");
    assertThat(run("lock billing --wait 300ms", "false")).isEqualTo(73);

    Terminal other = new Terminal();
    String script = "echo $PAXOS_LOCK_TOKEN $PAXOS_LOCK_NAME $1 >$0; exit 9";
    var waiter =
        inBackground(
            () ->
                other.run(
                    words(
                        "lock billing --owner bob --ttl 1h",
                        "sh",
                        "-c",
                        script,
                        file,
                        "@" + file)));
    eventually(() -> run("locks") == 0 && terminal.out().contains("bob"));
    assertThat(terminal.out())
        .containsPattern("billing +holds +alice +" + first.token() + " .*\nbilling +waits +bob +-");
    assertThat(run("locks bill --json")).isZero();
    assertThat(terminal.out()).contains("\"waiters\":[{\"owner\":\"bob\"", "\"waiting\":1");
    assertThat(other.err()).contains("is held by alice", "; waiting");
    first.close();

    assertThat(waiter.get()).isEqualTo(9);
    String[] seen = Files.readString(file).strip().split(" ", -1);
    assertThat(Long.parseLong(seen[0])).isGreaterThan(first.token());
    assertThat(seen).endsWith("billing", "@" + file);
    eventually(() -> cluster.locks("billing").join().isEmpty());
  }

  @Test
  void revokesALockAndEndsItsCommand() throws Exception {
    Path file = directory.resolve("token");
    String script = "echo $PAXOS_LOCK_TOKEN >$0.new; mv $0.new $0; exec sleep 600";
    Terminal other = new Terminal();
    var stuck =
        inBackground(() -> other.run(words("lock stuck --ttl 1h", "sh", "-c", script, file)));
    eventually(() -> Files.exists(file));
    String token = Files.readString(file).strip();

    assertThat(run("revoke 0")).isEqualTo(64);
    assertThat(run("revoke stuck")).isEqualTo(64);
    assertThat(terminal.err()).contains("not 'stuck'; 'paxos locks' shows the tokens");
    assertThat(run("revoke " + token + " --name other")).isEqualTo(1);
    assertThat(terminal.err()).contains("nobody holds the lock 'other' with token " + token);
    assertThat(run("revoke --json " + token)).isZero();

    assertThat(terminal.out()).contains("\"revoked\":true");
    assertThat(stuck.get()).isEqualTo(74);
    assertThat(other.err()).contains("revoked");
    assertThat(hold("stuck").token()).isGreaterThan(Long.parseLong(token));
  }

  /** The rules in the Javadoc of {@code Coordination}. */
  private static final class OwnNames implements Authorizer<Request> {
    @Override
    public boolean mayExec(String user, Request request) {
      return request.getName().startsWith(user + "/");
    }

    @Override
    public boolean mayQuery(String user, Request request) {
      return mayExec(user, request) || request.hasListGrants() || request.hasCheckToken();
    }

    @Override
    public boolean mayWatch(String user, String prefix) {
      return prefix.startsWith("session/");
    }
  }

  private static final class OnlyQueries implements Authorizer<Request> {
    @Override
    public boolean mayExec(String user, Request request) {
      return false;
    }

    @Override
    public boolean mayQuery(String user, Request request) {
      return true;
    }

    @Override
    public boolean mayWatch(String user, String prefix) {
      return true;
    }
  }

  @Test
  void aCandidateThatIsDeniedEndsWithAnError() throws IOException {
    try (var guarded =
        ClientServer.builder(cluster.endpoint().orElseThrow())
            .port(0)
            .authorizer(new OnlyQueries())
            .start()) {
      String servers = "--servers=127.0.0.1:" + guarded.port();

      assertThat(terminal.run("elect", "cron", servers, "--timeout=1m")).isEqualTo(1);
      assertThat(inBackground(() -> terminal.run("elect", "cron", "--value=a", servers)))
          .succeedsWithin(Duration.ofMinutes(1))
          .isEqualTo(77);
    }
  }

  @Test
  void logsInAsAUserWhoMayUseOnlyItsOwnNames() throws IOException {
    Path password = Files.writeString(directory.resolve("password"), "secret");
    try (var guarded =
            ClientServer.builder(cluster.endpoint().orElseThrow())
                .port(0)
                .password("ann", Secret.of("secret"))
                .authorizer(new OwnNames())
                .start();
        Permit taken = hold("ann/taken")) {
      String login =
          " --servers=127.0.0.1:" + guarded.port() + " --timeout=1m --password-file=" + password;
      ToIntFunction<String> paxos =
          line -> terminal.run((Object[]) line.replace(" LOGIN", login).split(" "));

      assertThat(paxos.applyAsInt("lock ann/free LOGIN -- true")).isEqualTo(77);
      assertThat(terminal.err()).contains("--user");
      assertThat(paxos.applyAsInt("lock ann/free --user=ann LOGIN -- true")).isZero();
      assertThat(paxos.applyAsInt("lock bob/free --user=ann LOGIN -- true")).isEqualTo(77);
      assertThat(paxos.applyAsInt("lock ann/taken --wait=0 --user=ann LOGIN -- true"))
          .isEqualTo(73);
      assertThat(inBackground(() -> paxos.applyAsInt("elect ann/free --watch --user=ann LOGIN")))
          .succeedsWithin(Duration.ofMinutes(1))
          .isEqualTo(77);
      String revoke = "revoke " + taken.token() + " --user=ann LOGIN";
      assertThat(paxos.applyAsInt(revoke)).isEqualTo(77);
      assertThat(paxos.applyAsInt(revoke + " --name=ann/taken")).isZero();
    }
  }

  @Test
  void waitsForServersThatStartLate() throws Exception {
    int port = Loopback.freePort();
    String late = " --servers=127.0.0.1:" + port + " --timeout=300ms --ttl=1h -- true";
    assertThat(terminal.run((Object[]) ("lock late --wait=1ms" + late).split(" "))).isEqualTo(69);
    List<Future<Integer>> waiting = new ArrayList<>();
    for (String line : List.of("lock late --wait=1h", "elect later --value=a")) {
      Terminal own = new Terminal();
      var command = inBackground(() -> own.run((Object[]) (line + late).split(" ")));
      eventually(() -> command.isDone() || own.err().contains("; waiting"));
      waiting.add(command);
    }

    try (var started = ClientServer.builder(cluster.endpoint().orElseThrow()).port(port).start()) {
      assertThat(started.port()).isEqualTo(port);
      for (Future<Integer> command : waiting) {
        assertThat(command.get()).isZero();
      }
    }
  }

  @Test
  void sharesASemaphore() {
    assertThat(cluster.semaphore("exports", 2).acquire(MAX_WAIT).join()).isPresent();

    assertThat(run("lock exports --permits 2 --wait 1ms", "true")).isZero();
    assertThat(run("lock exports", "true")).isEqualTo(64);
    assertThat(terminal.err()).contains("in use with 2 permits");
    assertThat(run("elect exports --value a")).isEqualTo(64);
  }

  @Test
  void tellsItsOwnFailuresApart() throws IOException {
    assertThat(run("lock a --ttl 1h", directory.resolve("missing"))).isEqualTo(127);
    assertThat(run("lock a --ttl 1h", Files.createFile(directory.resolve("text")))).isEqualTo(126);
    assertThat(run("lock a")).isEqualTo(64);
    assertThat(run("lock a true --ttl 5s")).isEqualTo(64);
    assertThat(terminal.err()).contains("write -- before the command");
    assertThat(run("lock a --ttl 10ms", "true")).isEqualTo(64);
    assertThat(run("lock a --permits 0", "true")).isEqualTo(64);
    assertThat(run("lock b" + (char) 0xFFFD + "ro", "true")).isEqualTo(64);
    assertThat(terminal.err()).contains("LC_ALL");
    eventually(() -> cluster.locks("a").join().isEmpty());

    String nobody = "--servers=127.0.0.1:" + Loopback.freePort();
    assertThat(terminal.run("lock", "a", nobody, "--timeout=200ms", "--", "true")).isEqualTo(69);
    assertThat(terminal.err()).startsWith("paxos: cannot reach a server");
    assertThat(terminal.run("locks", nobody, "--timeout=200ms", "--json")).isEqualTo(69);
    assertThat(terminal.err()).startsWith("{").contains("\"DEADLINE\"", "cannot reach a server");
  }

  @Test
  void leadsUntilItsCommandEnds() throws Exception {
    assertThat(run("elect cron")).isEqualTo(1);
    Path stop = directory.resolve("stop");
    String script = "while [ -d $1 -a ! -e $0 ]; do sleep 0.05; done; exit 4";
    var candidate =
        inBackground(
            () ->
                new Terminal()
                    .run(
                        words(
                            "elect cron --value host-a --ttl 1h",
                            "sh",
                            "-c",
                            script,
                            stop,
                            directory)));

    eventually(() -> run("elect cron") == 0);
    assertThat(terminal.out().lines()).containsExactly("host-a");
    Files.createFile(stop);

    assertThat(candidate.get()).isEqualTo(4);
    eventually(() -> cluster.election("cron").leader().join().isEmpty());
  }

  @Test
  void writesOnlyIfTheConditionsHold() {
    assertThat(run("config get k")).isEqualTo(1);
    assertThat(run("config put k one --if-version 0")).isZero();
    String version = terminal.out().strip();
    assertThat(run("config put k two --if-version 0")).isEqualTo(73);
    assertThat(run("config put k two --if-held 5")).isEqualTo(74);
    assertThat(run("config delete k --if-held 5")).isEqualTo(74);
    assertThat(run("config get k --with-version")).isZero();
    assertThat(terminal.out()).isEqualTo(version + " one\n");

    String conditions = " --if-version " + version + " --if-held " + hold("writer").token();
    assertThat(run("config put k" + conditions, "-two\nlines")).isZero();
    assertThat(run("config delete k" + conditions)).isEqualTo(73);
    assertThat(run("config list k")).isZero();
    assertThat(terminal.out()).matches("k\t\\d+\t-two\\\\nlines\\R");
    assertThat(run("config delete k")).isZero();
    assertThat(run("config delete k")).isEqualTo(1);
    assertThat(run("config get k --json")).isEqualTo(1);
    assertThat(terminal.out().strip()).isEqualTo("{\"key\":\"k\",\"version\":0}");
  }

  @Test
  void neverChangesOrLosesAValueSilently() throws Exception {
    Path file = Files.writeString(directory.resolve("private"), "secret");
    assertThat(run("config put at @" + file)).isZero();
    assertThat(cluster.config(Codec.strings()).get("at").join().orElseThrow().value())
        .isEqualTo("@" + file);

    cluster.config(Codec.bytes()).put("binary", new byte[] {(byte) 0xE9}).join();
    assertThat(run("config get binary")).isEqualTo(64);
    assertThat(terminal.err()).contains("'binary' is not text in UTF-8");

    PrintWriter broken = new PrintWriter(new StringWriter());
    broken.close();
    String[] words = Stream.of(words("config get at")).map(Object::toString).toArray(String[]::new);
    assertThat(PaxosCommand.commandLine().setOut(broken).execute(words)).isEqualTo(66);
  }

  @Test
  void watchesUntilNobodyReads() throws Exception {
    long version = cluster.config(Codec.strings()).put("shop/a", "1").join();
    StringWriter seen = new StringWriter();
    PrintWriter out = new PrintWriter(seen);
    String[] words =
        Stream.of(words("config watch shop/")).map(Object::toString).toArray(String[]::new);
    var watch = inBackground(() -> PaxosCommand.commandLine().setOut(out).execute(words));
    eventually(() -> seen.toString().contains("put\tshop/a\t" + version + "\t1"));

    assertThat(run("config put other 2")).isZero();
    assertThat(run("config put shop/b 3 --ttl 50ms")).isZero();
    eventually(() -> seen.toString().contains("delete\tshop/b"));
    assertThat(seen.toString().lines()).hasSize(3);

    out.close();
    assertThat(run("config delete shop/a")).isZero();
    assertThat(watch.get()).isZero();
  }
}
