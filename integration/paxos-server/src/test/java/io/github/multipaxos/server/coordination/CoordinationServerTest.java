package io.github.multipaxos.server.coordination;

import static io.github.multipaxos.server.coordination.Programs.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.DistributedLock;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.server.RunningServer;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Runs servers in this process, from their command lines. */
class CoordinationServerTest {

  private static final String PASSWORD = "a long password";

  @TempDir private Path directory;
  private final Members members = Loopback.members(1);
  private final List<AutoCloseable> open = new ArrayList<>();
  private final HttpClient http = HttpClient.newHttpClient();

  @AfterEach
  void close() throws Exception {
    Collections.reverse(open);
    for (AutoCloseable next : open) {
      next.close();
    }
  }

  private String[] words(String more) {
    return ("--id=1 --segment-size=1MiB --set=max-reconnect=50ms --members="
            + members
            + " --data="
            + directory.resolve("data")
            + " "
            + more)
        .split(" +", 0);
  }

  private static ServerOptions read(Map<String, String> environment, String... words)
      throws IOException {
    CommandLine line = CoordinationServer.commandLine();
    line.parseArgs(words);
    return line.<CoordinationServer>getCommand().options(environment);
  }

  private RunningServer start(Map<String, String> environment, String... words) throws IOException {
    RunningServer running = CoordinationServer.prepare(read(environment, words)).start();
    open.add(running);
    return running;
  }

  private static RemoteClient.Builder<Request, Reply, Event> client(RunningServer server) {
    return RemoteClient.builder(CoordinationService.SERVICE)
        .seeds("localhost:" + server.port())
        .options(ClientOptions.defaults().withTimeout(Programs.MAX_WAIT));
  }

  private Coordination connect(RemoteClient.Builder<Request, Reply, Event> client) {
    Coordination cluster = Coordination.over(client.start());
    open.add(cluster);
    return cluster;
  }

  private String get(URI page, String path) throws Exception {
    return http.send(HttpRequest.newBuilder(page.resolve(path)).build(), BodyHandlers.ofString())
        .body();
  }

  private int post(URI page, String path, String words) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(page.resolve(path))
            .header("Content-Type", "application/x-paxos")
            .POST(HttpRequest.BodyPublishers.ofString(words))
            .build();
    return http.send(request, BodyHandlers.discarding()).statusCode();
  }

  @Test
  void showsHoldersAndWaitersAndCountsThem() throws Exception {
    RunningServer server = start(Map.of(), words("--port=0"));
    URI page = server.serveStatus(OperationsOptions.onPort(0).withData(directory));
    Coordination cluster = connect(client(server));
    DistributedLock lock = cluster.lock("billing");
    long token = lock.withOwner("alice").acquire(Programs.MAX_WAIT).join().orElseThrow().token();
    for (int i = 0; i < 12; i++) {
      var _ = lock.withOwner("bob").acquire(Programs.MAX_WAIT);
    }
    cluster.config(Codec.strings()).put("key", "value").join();

    eventually()
        .untilAsserted(
            () ->
                assertThat(get(page, "status.txt"))
                    .containsPattern("billing +holds +alice +" + token)
                    .containsPattern("(billing +waits +bob .*\n){10}billing +waits +2 more"));
    String tags = "{cluster=\"coordination\",node=\"1\"} ";
    eventually()
        .untilAsserted(
            () ->
                assertThat(get(page, "metrics"))
                    .contains(
                        "paxos_sessions" + tags + "1.0",
                        "paxos_locks_held" + tags + "1.0",
                        "paxos_locks_waiters" + tags + "12.0",
                        "paxos_config_entries" + tags + "1.0",
                        "paxos_clients_connections" + tags + "1.0",
                        "paxos_clients_refusals_total" + tags + "0.0",
                        "paxos_leading" + tags + "1.0",
                        "disk_free_bytes"));
  }

  @Test
  void showsTransactionsInDoubt() throws Exception {
    RunningServer server = start(Map.of(), words("--port=0"));
    URI page = server.serveStatus(OperationsOptions.onPort(0));
    connect(client(server))
        .config(Codec.strings())
        .put("xa/open/tx/one", "1 commit 1000 orders:5f0c1e7a92b4:P")
        .join();

    eventually()
        .untilAsserted(
            () -> assertThat(get(page, "status.txt")).containsPattern("one +commit +orders"));
    eventually()
        .untilAsserted(
            () ->
                assertThat(get(page, "metrics"))
                    .contains(
                        "paxos_transactions_in_doubt{cluster=\"coordination\",node=\"1\"} 1.0"));
  }

  @Test
  @Tag("full")
  void growsByAMemberAndAWitness() throws Exception {
    RunningServer first = start(Map.of(), words("--port=0"));
    URI page = first.serveStatus(OperationsOptions.onPort(0).withChanges());
    connect(client(first)).config(Codec.strings()).put("key", "value").join();
    String two = "127.0.0.1:" + Loopback.freePort();
    String three = "127.0.0.1:" + Loopback.freePort();
    RunningServer second =
        start(
            Map.of(), "--id=2", "--join-as=" + two, "--data=" + directory.resolve("2"), "--port=0");
    RunningServer witness =
        start(
            Map.of(),
            "--id=3",
            "--join-as=" + three,
            "--data=" + directory.resolve("3"),
            "--witness");

    assertThat(post(page, "members", "add 2 " + two + " witness 3 " + three)).isEqualTo(200);

    assertThat(witness.port()).isZero();
    assertThat(
            connect(client(second).stayWithFirstSeed()).config(Codec.strings()).get("key").join())
        .isPresent();
    assertThat(post(page, "backup", "")).isEqualTo(200);
  }

  @Test
  void keepsItsDirectoryApartFromClustersWithTheDefaultName() throws Exception {
    start(Map.of(), words("--port=0")).close();

    assertThatThrownBy(() -> start(Map.of(), words("--port=0 --cluster=default")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("coordination");
  }

  @Test
  void encryptsThePasswordWithTheCertificateOfTheNode() throws Exception {
    PemFiles node = issue("node", authority("members"));
    RunningServer server =
        start(Map.of("PAXOS_PASSWORD", PASSWORD), words("--port=0 " + options("--tls", node)));

    assertAdmitted(client(server).tls(node.authorities()).password(Secret.of(PASSWORD)));
    assertDenied(client(server).tls(node.authorities()).password(Secret.of("another password")));
    assertDenied(client(server).tls(node));
  }

  @Test
  void admitsCertificatesOfTheAuthorityOfClients() throws Exception {
    X509Bundle clients = authority("clients");
    PemFiles node = issue("node", authority("members"));
    PemFiles port = issue("port", clients);
    RunningServer server =
        start(
            Map.of(),
            words("--port=0 " + options("--tls", node) + " " + options("--client-tls", port)));

    assertAdmitted(client(server).tls(issue("client", clients)));
    assertDenied(client(server).tls(port.authorities()));
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                start(
                    Map.of(), words(options("--tls", node) + " " + options("--client-tls", node))))
        .withMessageContaining("an authority of their own");
  }

  private void assertAdmitted(RemoteClient.Builder<Request, Reply, Event> client) {
    assertThat(connect(client).isHeld(1).join()).isFalse();
  }

  private void assertDenied(RemoteClient.Builder<Request, Reply, Event> client) {
    assertThatThrownBy(connect(client).isHeld(1)::join).hasCauseInstanceOf(RefusedException.class);
  }

  private static X509Bundle authority(String name) throws Exception {
    return new CertificateBuilder()
        .subject("CN=" + name)
        .setIsCertificateAuthority(true)
        .buildSelfSigned();
  }

  private PemFiles issue(String name, X509Bundle issuer) throws Exception {
    X509Bundle issued =
        new CertificateBuilder()
            .subject("CN=" + name)
            .addSanUriName("paxos://coordination/1")
            .addSanDnsName("localhost")
            .buildIssuedBy(issuer);
    return new PemFiles(
        Files.writeString(directory.resolve(name + ".crt"), issued.getCertificatePEM()),
        Files.writeString(directory.resolve(name + ".key"), issued.getPrivateKeyPEM()),
        Files.writeString(directory.resolve(name + ".ca"), issuer.getCertificatePEM()));
  }

  private static String options(String prefix, PemFiles files) {
    return "%1$s-cert-file=%2$s %1$s-key-file=%3$s %1$s-ca-cert-file=%4$s"
        .formatted(prefix, files.certificateChain(), files.privateKey(), files.authorities());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--port=70000            | --port must be 0 to 65535",
        "--bind=7101             | give the port with --port",
        "--bind=0.0.0.0          | lets other machines connect",
        "--max-clients=0         | --max-clients: expected a number of at least 1",
        "--advertise=a:7101      | write id=host:port",
        "--client-tls-key-file=k | requires all of --client-tls-cert-file",
        "--set=maxWatches=0      | --set maxWatches: maxWatches in total must be",
        "--set=heartbeat=1s      | electionTimeout must be at least three heartbeats of 1s",
        "--set=electon-timeout=1s | the nearest known key is 'election-timeout'",
        "--set=election-timeout  | takes KEY=VALUE",
        "--set=id=2              | --id and --set id give one setting two values",
        "--set=groups.a.tick=1s  | is for a host with several groups",
        "--set=client.ttl=5s     | is for clients",
        "--set=password=secret-word | set password-file, or the variable PAXOS_PASSWORD",
        "--set=serve.listen=127.0.0.1:1 --port=2 | give one address",
        "--set status.password secret-word== | set status.password-file",
        "--set status.password = secret-word== | set status.password-file",
        "--set status.pasword:secret-word== | takes KEY=VALUE",
        "--set status.pasword secret-word== | takes KEY=VALUE",
        "--set tick=20ms,heartbeat=1s | its own --set",
        "--set tick=20ms @absent | '@absent'; the option file does not exist",
        "--election-timeout 2s   | --set KEY=VALUE",
        "--set max-command-bytes=8m --set max-frame-bytes=2m | --set max-frame-bytes must exceed",
        "--bind=$(POD_IP)        | --bind has the unresolved placeholder '$(POD_IP)'",
        "--password-file=~/word  | write the path in full",
        "--password=secret-word  | the rest is not shown"
      })
  void refusesAnOptionInOneLineBeforeItStoresAnything(String option, String message) {
    StringWriter err = new StringWriter();

    int exitCode =
        CoordinationServer.commandLine().setErr(new PrintWriter(err)).execute(words(option));

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement()
        .asString()
        .startsWith("coordination-server: ")
        .contains(message)
        .doesNotContain("secret-word");
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1=a:7001,2=b:7002 |                    | 7101 | ''",
        "1=a:7001,2=a:7002 |                    | 7102 | 1=a:7101,2=a:7102",
        "1=a:7001,2=a:7002 | --port=9002        | 9002 | 1=a:9001,2=a:9002",
        "1=a:7001,2=a:7002 | --port=0           | 0    | ''",
        "1=a:7001,2=b:7001 | --advertise=1=x:80 | 7101 | ''"
      })
  void tellsClientsWhereTheMembersAre(String list, String option, int port, String addresses)
      throws IOException {
    String line = "--id=2 --data=d --members=" + list + " " + Objects.toString(option, "");
    ClientPort clients = new ClientPort(read(Map.of(), line.split(" ", 0)));

    assertThat(clients.port()).isEqualTo(port);
    assertThat(clients.addresses()).isEqualTo(addresses);
  }

  @Test
  void aFlagOrAnOptionFileOverridesAVariable() throws IOException {
    Path file = Files.writeString(directory.resolve("options"), "--set electionTimeout='4 s'\r\n");
    Map<String, String> variables =
        Map.of(
            "PAXOS_ELECTION_TIMEOUT", "2s",
            "PAXOS_HEARTBEAT", "1s",
            "PAXOS_HOME", "/opt/paxos",
            "PAXOS_PORT", "tcp://127.0.0.1:7101",
            "PAXOS_SERVERS", "");

    PaxosConfig config = read(variables, words("@" + file)).config();

    assertThat(config.electionTimeout()).hasSeconds(4);
    assertThat(config.heartbeat()).hasSeconds(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos_cluster", "paxos.cluster", "Paxos-Cluster"})
  void readsAVariableInEverySpelling(String name) throws IOException {
    String line = "--id=1 --data=d --members=" + members;

    ServerOptions options = read(Map.of(name, "x", "paxos_id", "7"), line.split(" ", 0));

    assertThat(options.settings().get("cluster", it -> it)).contains("x");
    assertThat(options.settings().get("id", it -> it)).contains("1");
  }

  @Test
  void theVariablesOfTheCommandOpenOnlyAServerThatVariablesDescribe() throws IOException {
    Map<String, String> variables =
        Map.of(
            "PAXOS_TRUSTED_NETWORK",
            "true",
            "PAXOS_ID",
            "1",
            "PAXOS_DATA",
            "d",
            "PAXOS_STATUS_PASSWORD",
            "of the command");

    assertThat(read(variables, words("")).trustsClients()).isFalse();
    assertThat(read(variables, "--members=" + members).trustsClients()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "${UNSET}", "secret$(UNSET)word"})
  void aPasswordThatIsNoneStopsTheStart(String text) {
    for (String variable : List.of("PAXOS_PASSWORD", "PAXOS_STATUS_PASSWORD")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> start(Map.of(variable, text), words("--port=0 --status-port=0")))
          .withMessageStartingWith(variable)
          .withMessageNotContaining("secret");
    }
  }

  @Test
  void aWholeCommandLineStartsBesideTheVariablesOfItsScript() throws IOException {
    Map<String, String> variables =
        Map.of(
            "PAXOS_JAVA_OPTS",
            "-Xmx1g",
            "PAXOS_PORT",
            "7001",
            "PAXOS_CLIENT_PASSWORD",
            "of a client",
            "PAXOS_STATUS_PASSWORD",
            "of the command");

    ServerOptions options = read(variables, words("--port=7001"));

    assertThat(options.settings().has("status.listen")).isFalse();
    assertThat(options.password()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--status-changes", "--status-tls", "--status-bind"})
  void refusesAFlagOfAStatusPortThatStaysClosed(String flag) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(Map.of(), words(flag + (flag.endsWith("bind") ? "=0.0.0.0" : ""))))
        .withMessageStartingWith(flag + " has no effect without --status-port");
  }

  @Test
  void takesTheVariablesOfTlsBesideAWholeCommandLine() throws IOException {
    Map<String, String> variables =
        Map.of(
            "PAXOS_TLS_CERT_FILE", "a", "PAXOS_TLS_KEY_FILE", "b", "PAXOS_TLS_CA_CERT_FILE", "c");

    assertThat(read(variables, words("")).settings().givenKeys()).contains("tls.cert-file");
  }

  @ParameterizedTest
  @CsvSource({
    "PAXOS_JOIN,''",
    "PAXOS_TLS_CERT,a",
    "PAXOS_ADMIN_PASSWORD,word",
    "PAXOS_SERVE_PASSWORD,''",
    "PAXOS_SERVE_PASWORD,word",
    "PAXOS_EXISTING,${UNSET}"
  })
  void aWholeCommandLineDoesNotExcuseALostProtection(String variable, String value) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(Map.of(variable, value), words("")).password())
        .withMessageContaining(variable);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void servesPlainTextOnlyInTheNetworkOfItsMembers(boolean haveMembersTls) throws Exception {
    String tls = haveMembersTls ? options("--tls", issue("node", authority("members"))) + " " : "";
    String line =
        tls
            + "--id=1 --segment-size=1MiB --trusted-network --port=0 --listen=127.0.0.2 --members=1=a:%s --data=%s/data";
    int port = start(Map.of(), line.formatted(Loopback.freePort(), directory).split(" ", 0)).port();

    new Socket("127.0.0.2", port).close();
    assertThatThrownBy(() -> new Socket("127.0.0.3", port).close()).isInstanceOf(IOException.class);
  }

  @Test
  void obeysALimitOfTheClientPort() throws IOException {
    RunningServer server = start(Map.of(), words("--port=0 --set maxRequestBytes=1KiB"));

    assertThatThrownBy(
            connect(client(server)).config(Codec.strings()).put("key", "x".repeat(2000))::join)
        .hasMessageContaining("maxRequestBytes");
  }
}
