package io.github.multipaxos.system.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.cli.PaxosCommand;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated clients in Go and TypeScript carry money and ids exactly, through nginx, while leaders
 * are killed (rule SV14). They are older than a component of their result.
 */
@Tag("full")
class GeneratedClientsIT {
  private static final String GENERATOR = System.getenv().getOrDefault("OPENAPI_GENERATOR", "");
  private static final Path SOURCES = Path.of("src/test/resources/generated");
  private static final String GO_OPTIONS =
      "--additional-properties=disallowAdditionalPropertiesIfNotPresent=false,useOneOfDiscriminatorLookup=true";
  private static final String PASSWORD = "only-for-this-test";
  private static final BigDecimal CREDIT = new BigDecimal("1234567890123456.01");
  private static final int KILLS = 6;

  /** A client that runs, with the accounts that it tops up. */
  private record Client(String language, Child process, List<Long> accounts) {
    long count(String start) {
      return process.output().lines().filter(it -> it.startsWith(start)).count();
    }
  }

  private final int balancer = Loopback.freePort();
  private final List<Child> children = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void stop() {
    children.forEach(Child::close);
  }

  @Test
  void eachTopUpIsCreditedOnceAndExactly() throws Exception {
    assumeTrue(
        !GENERATOR.isEmpty()
            && Stream.of("go", "node", "tsc", "nginx").allMatch(GeneratedClientsIT::isInstalled),
        "no client is generated: OPENAPI_GENERATOR is not set, or go, node, tsc or nginx is missing");
    Path document = olderDocument();
    List<String> go = buildInGo(document);
    List<String> typescript = buildInTypeScript(document);

    try (MemberProcesses members =
        new MemberProcesses(Receipts.class, directory, "serve.password=" + PASSWORD)) {
      startNginx(members);
      members.awaitAllReady();
      List<Client> clients =
          List.of(
              startClient("Go", go, (1L << 53) + 1),
              startClient("TypeScript", typescript, Long.MAX_VALUE - 1_000_000_000));

      for (int kill = 0; kill < KILLS; kill++) {
        clients.forEach(GeneratedClientsIT::awaitFurtherTopUps);
        members.restartLeader();
        members.awaitAllReady();
      }
      clients.forEach(GeneratedClientsIT::awaitFurtherTopUps);

      for (Client client : clients) {
        assertThat(client.process().terminate()).as(client.process()::errors).isZero();
        check(client, members);
      }
    }
  }

  private static boolean isInstalled(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(it -> Files.isExecutable(Path.of(it, program)));
  }

  private Path olderDocument() throws IOException {
    Jvm paxos =
        Jvm.small(96)
            .main(PaxosCommand.class)
            .add("openapi", Receipts.class.getName(), "--class-path", "target/test-classes");
    String document = start("paxos", paxos.builder()).awaitSuccess();
    String note = "\"note\":{\"type\":[\"string\",\"null\"]},";
    assertThat(document).contains(note);
    return Files.writeString(directory.resolve("openapi.json"), document.replace(note, ""));
  }

  /** Returns the command that runs the client. */
  private List<String> buildInGo(Path document) throws IOException {
    Path module = generate(document, "go", GO_OPTIONS);
    Path program = Files.createDirectory(module.resolve("topups"));
    Files.copy(SOURCES.resolve("topups.go"), program.resolve("topups.go"));
    ProcessBuilder build = new ProcessBuilder("go", "build").directory(program.toFile());
    var _ = start("go-build", build).awaitSuccess();
    return List.of(program.resolve("topups").toString());
  }

  private List<String> buildInTypeScript(Path document) throws IOException {
    Path module = generate(document, "typescript-fetch");
    Files.copy(SOURCES.resolve("topups.ts"), module.resolve("topups.ts"));
    ProcessBuilder build =
        new ProcessBuilder("tsc", "--strict", "--module", "nodenext", "topups.ts");
    var _ = start("tsc", build.directory(module.toFile())).awaitSuccess();
    return List.of("node", module.resolve("topups.js").toString());
  }

  private Path generate(Path document, String language, String... options) throws IOException {
    Path module = directory.resolve(language);
    Jvm generator =
        Jvm.small(512)
            .jar(Path.of(GENERATOR))
            .add("generate", "-g", language, "-i", document, "-o", module)
            .addAll(List.of(options));
    var _ = start("generate-" + language, generator.builder()).awaitSuccess();
    return module;
  }

  /** Changes only the addresses in the file that users copy. */
  private void startNginx(MemberProcesses members) throws IOException {
    String site =
        Files.readString(Path.of("../../deploy/nginx.conf"))
            .replace("listen 8080", "listen 127.0.0.1:" + balancer);
    for (int id = 1; id <= 3; id++) {
      site = site.replace("member-" + id + ":7201", "127.0.0.1:" + members.port(id));
    }
    String paths =
        Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
            .map(it -> it + "_temp_path " + it + ";")
            .collect(Collectors.joining());
    // Only root heeds the user. The default needs a group that Debian lacks.
    Path file =
        Files.writeString(
            directory.resolve("nginx.conf"),
            "user root; daemon off; master_process off; pid nginx.pid; error_log stderr; events {}"
                + (" http { access_log off; " + paths + "\n" + site + "}"));
    Child nginx =
        start(
            "nginx",
            new ProcessBuilder("nginx", "-e", "stderr", "-p", "" + directory, "-c", "" + file));
    Wait.await("nginx listens")
        .failFast(() -> assertThat(nginx.isAlive()).as(nginx::errors).isTrue())
        .until(() -> Files.exists(directory.resolve("nginx.pid")));
  }

  private Client startClient(String language, List<String> program, long firstAccount)
      throws IOException {
    List<Long> accounts =
        LongStream.range(0, 4).map(it -> firstAccount + it * 100_000_000).boxed().toList();
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("http://127.0.0.1:" + balancer, PASSWORD, CREDIT.toString()));
    accounts.forEach(it -> command.add(it.toString()));
    return new Client(language, start(language, new ProcessBuilder(command)), accounts);
  }

  private Child start(String name, ProcessBuilder command) throws IOException {
    Child child =
        Child.start(
            command
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .redirectError(directory.resolve(name + "-errors.log").toFile()));
    children.add(child);
    return child;
  }

  private static void awaitFurtherTopUps(Client client) {
    long goal = client.count("credited") + 200;
    Child process = client.process();
    Wait.await("further top-ups in " + client.language())
        .failFast(() -> assertThat(process.isAlive()).as(process::errors).isTrue())
        .until(() -> client.count("credited") >= goal);
  }

  /** Compares what a client has counted with what a member has. */
  private static void check(Client client, MemberProcesses members) throws IOException {
    for (long account : client.accounts()) {
      long count = client.count("credited " + account);
      try (Caller caller = new Caller(members.port(1))) {
        String json = "{'account':" + account + "}";
        assertThat(caller.call("LastReceipt", json, "Authorization: Bearer " + PASSWORD).result())
            .contains(
                "'id':'" + (account + count) + "'",
                "'balance':'" + CREDIT.multiply(BigDecimal.valueOf(count)) + "'",
                "'number':'" + account + "'");
      }
    }
    Map<String, Long> doubts =
        client
            .process()
            .output()
            .lines()
            .filter(it -> it.startsWith("in doubt"))
            .collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting()));
    assertThat(doubts).as("attempts in %s", client.language()).containsKey("in doubt 502");
    System.out.println(client.language() + ": " + client.count("credited") + " top-ups, " + doubts);
  }
}
