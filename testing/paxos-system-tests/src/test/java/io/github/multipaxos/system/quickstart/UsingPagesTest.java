package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compiles the snippets that continue the tutorial's bank, and reads their settings. Runs those of
 * the page on clients, with one member on the loopback interface.
 */
class UsingPagesTest {

  private static final String CLIENTS = "docs/use/clients.md";
  private static final List<String> PAGES =
      List.of(
          CLIENTS,
          "docs/use/configuration.md",
          "docs/use/embedding.md",
          "docs/use/errors.md",
          "docs/use/groups.md",
          "docs/use/plain.md");

  private static final String IMPORTS =
      Stream.concat(
              Stream.of("java.nio.file", "java.time", "java.util", "java.util.concurrent"),
              Stream.of(
                      "",
                      ".client",
                      ".client.member",
                      ".client.remote",
                      ".coordination",
                      ".host",
                      ".log",
                      ".replica",
                      ".text",
                      ".transport.netty")
                  .map(it -> "io.github.multipaxos" + it))
          .map(it -> "import " + it + ".*;\n")
          .collect(Collectors.joining());

  /** Declares what the text around the snippets introduces. */
  private static final List<String> snippets = new ArrayList<>();

  @TempDir private static Path directory;
  private static URLClassLoader loader;

  private final String address = "127.0.0.1:" + Loopback.freePort();

  @BeforeAll
  static void compile() throws Exception {
    StringBuilder source = new StringBuilder(IMPORTS);
    for (String page : PAGES) {
      for (String block : javaBlocks(page)) {
        String code = block.strip().replace("Path.of(\"", "Path.of(\"" + folder());
        String member =
            code.matches("(?s)(public )?static .*")
                ? code
                : "AutoCloseable run(Replica<Bank.State, Bank.Request, Object> given) throws Exception {"
                    + " this.bank = given; %s%n return bank; }".formatted(code);
        source.append(
            code.startsWith("class ")
                ? code
                : """
                class Snippet%d {
                  Replica<Bank.State, Bank.Request, Object> bank;
                  ServiceMachine<Long, Long, Long> machine;
                  Settings settings;
                  Executor executor;
                  void sendReceipt(String account, long balance) {}
                  %s
                }
                """
                    .formatted(snippets.size(), member));
        snippets.add(code);
      }
    }
    Files.writeString(directory.resolve("Snippets.java"), source);
    Files.writeString(
        directory.resolve("Bank.java"), QuickStart.block("docs/use/tutorial.md", "java"));
    QuickStart.compile(directory, "Bank.java", "Snippets.java");
    loader = new URLClassLoader(new URL[] {directory.toUri().toURL()});

    X509Bundle authority =
        new CertificateBuilder().subject("CN=ca").setIsCertificateAuthority(true).buildSelfSigned();
    Files.writeString(directory.resolve("clients-ca.crt"), authority.getCertificatePEM());
    Files.writeString(directory.resolve("password"), "open sesame\n");
    for (String name : List.of("serve", "teller", "auditor")) {
      X509Bundle issued =
          new CertificateBuilder()
              .subject("CN=" + name)
              .addSanIpAddress("127.0.0.1")
              .buildIssuedBy(authority);
      Files.writeString(directory.resolve(name + ".crt"), issued.getCertificatePEM());
      Files.writeString(directory.resolve(name + ".key"), issued.getPrivateKeyPEM());
    }
  }

  @AfterAll
  static void closeLoader() throws IOException {
    loader.close();
  }

  /** Returns the Java blocks that a page marks for this test. Other tests check the rest. */
  private static List<String> javaBlocks(String page) throws IOException {
    return Pattern.compile("(?s)UsingPagesTest -->\\s*```java\n(.*?)```")
        .matcher(Files.readString(QuickStart.root().resolve(page)))
        .results()
        .map(it -> it.group(1))
        .toList();
  }

  private static String folder() {
    return directory.toString().replace('\\', '/') + "/";
  }

  @Test
  void theLibraryKnowsEveryKey() throws IOException {
    for (String page : PAGES) {
      for (String block : QuickStart.blocks(page, "properties")) {
        assertThat(save("any.properties", block).givenKeys())
            .hasSameSizeAs(block.strip().lines().toList());
      }
    }
  }

  /**
   * The pages have the server's and the teller's settings for no TLS, a password and certificates.
   */
  @ParameterizedTest
  @ValueSource(ints = {0, 2, 4})
  @Tag("full")
  void theTellerReachesTheBank(int firstBlock, @TempDir Path data) throws Exception {
    try (var bank = start(data, save("server.properties", settings(firstBlock)))) {
      callTheBank(bank, settings(firstBlock + 1));
    }
  }

  @Test
  @Tag("full")
  void theAuthorizerLetsOnlyTheTellerSendCommands(@TempDir Path data) throws Exception {
    saveServer(data, settings(4));
    try (var bank = (Replica<?, ?, ?>) run("new Permissions()", null)) {
      callTheBank(bank, settings(5));

      assertThatThrownBy(() -> callTheBank(bank, settings(5).replace("teller.", "auditor.")))
          .rootCause()
          .isInstanceOfSatisfying(
              RefusedException.class, it -> assertThat(it.code()).isEqualTo("DENIED"));
    }
  }

  @Test
  @Tag("full")
  void theTellerSelectsAGroup(@TempDir Path data) throws Exception {
    saveServer(data, settings(0));
    try (var bank = (Replica<?, ?, ?>) run("savings.get().endpoint()", null)) {
      callTheBank(bank, settings(1) + "client.group=savings");

      assertThat(bank.read(Object::toString).join()).doesNotContain("ann");
    }
  }

  private static void saveServer(Path data, String port) throws IOException {
    String member =
        "%nid=1%nmembers=%s%ndata=%s%noperation-timeout=90s%n".formatted(Loopback.members(1), data);
    save("server.properties", port + member.replace('\\', '/'));
  }

  private String settings(int block) throws IOException {
    List<String> blocks = new ArrayList<>(QuickStart.blocks(CLIENTS, "properties"));
    // The page leaves the settings for certificates to the two changes of the page on TLS.
    List<String> diffs = QuickStart.blocks("docs/operate/tls.md", "diff");
    blocks.add(blocks.get(0).lines().findFirst().orElseThrow() + added(diffs.get(0), "serve."));
    blocks.add(blocks.get(1).lines().findFirst().orElseThrow() + added(diffs.get(1), "tls."));
    return blocks
        .get(block)
        .replace("/clients.", block % 2 == 0 ? "/serve." : "/teller.") // each machine has its own
        .replace("/etc/bank/", folder())
        .replace("0.0.0.0:7101", address)
        .replace("a:7101,b:7101,c:7101", address);
  }

  /** Returns the settings with a prefix that a diff adds. */
  private static String added(String diff, String prefix) {
    return diff.lines()
        .map(String::strip)
        .filter(it -> it.startsWith("+" + prefix))
        .map(it -> it.substring(1))
        .collect(Collectors.joining("\n", "\n", "\n"));
  }

  private static Settings save(String file, String text) throws IOException {
    return Settings.read(Files.writeString(directory.resolve(file), text), "");
  }

  private static Replica<?, ?, ?> start(Path data, Settings more) throws Exception {
    var member =
        Map.of("id", 1, "members", Loopback.members(1), "data", data, "operation-timeout", "90s");
    return Replica.start((TableMachine<?, ?, ?>) create("Bank"), more.or(Settings.of(member)));
  }

  /** Lengthens the timeouts, so that the speed of the machine does not matter. */
  private static void callTheBank(Replica<?, ?, ?> bank, String settings) throws Exception {
    save("teller.properties", settings + "\nclient.timeout=90s\nclient.ttl=5m\n");
    run("RemoteClient.builder", bank);
  }

  /** Runs the first snippet that contains a text, and returns its replica. */
  private static AutoCloseable run(String text, Replica<?, ?, ?> bank) throws Exception {
    String code = snippets.stream().filter(it -> it.contains(text)).findFirst().orElseThrow();
    Object snippet = create("Snippet" + snippets.indexOf(code));
    Method run = snippet.getClass().getDeclaredMethod("run", Replica.class);
    run.setAccessible(true);
    return (AutoCloseable) run.invoke(snippet, bank);
  }

  private static Object create(String name) throws ReflectiveOperationException {
    Constructor<?> constructor = loader.loadClass(name).getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance();
  }
}
