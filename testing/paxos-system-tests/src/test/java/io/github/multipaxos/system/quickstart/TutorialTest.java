package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.system.processes.BankReleases;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the classes and the settings of the tutorial, with threads in place of its machines. */
class TutorialTest {

  private static final String PAGE = "docs/use/tutorial.md";
  private static final List<String> CLASSES =
      List.of("Bank", "BankTest", "Server", "Teller", "ReleasesTest");
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  /** Stands in for {@code System.out}, which other tests share. */
  private static final String OUTPUT =
      "class Output { static final java.util.Queue<String> LINES ="
          + " new java.util.concurrent.ConcurrentLinkedQueue<>(); }";

  @TempDir private static Path directory;
  private static URLClassLoader loader;

  @BeforeAll
  static void compile() throws IOException {
    List<String> sources = QuickStart.blocks(PAGE, "java");
    assertThat(sources).hasSameSizeAs(CLASSES);
    for (int i = 0; i < sources.size(); i++) {
      Files.writeString(
          directory.resolve(CLASSES.get(i) + ".java"),
          sources.get(i).replace("System.out.println", "Output.LINES.add"));
    }
    Files.writeString(directory.resolve("Output.java"), OUTPUT);
    QuickStart.compile(
        directory,
        Stream.concat(CLASSES.stream(), Stream.of("Output"))
            .map(it -> it + ".java")
            .toArray(String[]::new));
    loader = new URLClassLoader(new URL[] {directory.toUri().toURL()});
  }

  @AfterAll
  static void closeLoader() throws IOException {
    loader.close();
  }

  @Test
  void passesItsOwnTest() throws Exception {
    Constructor<?> test = loader.loadClass("BankTest").getDeclaredConstructor();
    Method method = test.getDeclaringClass().getDeclaredMethod("keepsTheMoneyWhenAReplicaFails");
    test.setAccessible(true);
    method.setAccessible(true);

    method.invoke(test.newInstance());
  }

  @Test
  void refusesTheHarmfulChangeAndPassesTheRemedy(@TempDir Path project) throws Throwable {
    List<String> sources = QuickStart.blocks(PAGE, "java");
    List<String> diffs = QuickStart.blocks(PAGE, "diff");
    Path releases = project.resolve("releases");
    String checking = BankReleases.patch(sources.get(4), diffs.get(0));
    String harmful = BankReleases.patch(sources.get(0), diffs.get(1));
    String repaired = BankReleases.patch(harmful, diffs.get(2));

    runReleasesTest(releases, sources.get(0), sources.get(4));
    runReleasesTest(releases, sources.get(0), checking);
    assertThatThrownBy(() -> runReleasesTest(releases, harmful, checking))
        .isInstanceOf(AssertionError.class)
        .extracting(it -> withoutPlaces(it.getMessage()), STRING)
        .startsWith(withoutPlaces(QuickStart.block(PAGE, "text")));
    runReleasesTest(releases, repaired, checking);
    runReleasesTest(releases, repaired, checking.replace("\"1.0\"", "\"1.1\""));

    assertThat(releases.toFile().list()).containsExactlyInAnyOrder("1.0", "1.1");
  }

  private static String withoutPlaces(String report) {
    return report.replaceFirst("release in .*", "").replaceFirst("slot \\d+", "");
  }

  /** Compiles a release of the bank, and runs each test of the class {@code ReleasesTest}. */
  private static void runReleasesTest(Path releases, String bank, String test) throws Throwable {
    Path classes = Files.createTempDirectory(directory, "release");
    Files.writeString(classes.resolve("Bank.java"), bank);
    Files.writeString(
        classes.resolve("ReleasesTest.java"),
        test.replace("src/test/releases", releases.toString().replace('\\', '/')));
    QuickStart.compile(classes, "Bank.java", "ReleasesTest.java");
    try (var own = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      Constructor<?> constructor = own.loadClass("ReleasesTest").getDeclaredConstructor();
      constructor.setAccessible(true);
      for (Method method : constructor.getDeclaringClass().getDeclaredMethods()) {
        if (method.isAnnotationPresent(Test.class)) {
          method.setAccessible(true);
          method.invoke(constructor.newInstance());
        }
      }
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  @Test
  void letsVariablesOverrideTheFileButReplacesNoPlaceholder() throws IOException {
    String server = QuickStart.block(PAGE, "properties");
    Path file = Files.writeString(directory.resolve("plain.properties"), server);
    Path withPlaceholder =
        Files.writeString(
            directory.resolve("placeholder.properties"), server.replace("/var/lib", "${HOME}"));

    Settings settings = Settings.of(Map.of("PAXOS_ID", "2"), "paxos").or(Settings.read(file, ""));

    assertThat(settings.get("id", String::valueOf)).contains("2");
    assertThat(settings.isOn("status.changes")).isTrue();
    assertThatThrownBy(() -> Settings.read(withPlaceholder, "")).hasMessageContaining("HOME");
  }

  @Test
  @Tag("full")
  @Timeout(300)
  void servesTheTellerBeforeAndAfterAServerStops() throws Exception {
    List<String> settings = QuickStart.blocks(PAGE, "properties");
    String members = Loopback.members(3).toString();
    List<String> clientPorts = Stream.generate(TutorialTest::freeAddress).limit(3).toList();
    List<String> statusPorts = Stream.generate(TutorialTest::freeAddress).limit(3).toList();
    List<String> callPorts = Stream.generate(TutorialTest::freeAddress).limit(3).toList();
    String teller =
        settings
                .get(1)
                .replace("a:7101,b:7101,c:7101", String.join(",", clientPorts))
                .replace("=30s", "=90s")
            + "client.ttl=5m\n"; // so that the machine's speed does not matter
    List<Future<?>> servers = new ArrayList<>();
    List<ExecutorService> machines =
        Stream.generate(Executors::newSingleThreadExecutor).limit(3).toList();
    try {
      for (int i = 0; i < 3; i++) {
        String server =
            (settings.get(0) + settings.get(2))
                .replace("0.0.0.0:7201", callPorts.get(i))
                .replace("id=1", "id=" + (i + 1))
                .replace("1=a:7001,2=b:7001,3=c:7001", members)
                .replace(
                    "/var/lib/bank", directory.resolve("bank-" + i).toString().replace('\\', '/'))
                .replace("0.0.0.0:7101", clientPorts.get(i))
                .replace("127.0.0.1:8081", statusPorts.get(i));
        servers.add(machines.get(i).submit(() -> run("Server", server)));
      }
      for (String status : statusPorts) {
        await().atMost(PATIENCE).until(() -> isReady(status, servers));
      }

      run("Teller", teller);
      depositOverHttp(callPorts.get(0));
      stop(machines.get(0));
      run("Teller", teller);
      depositOverHttp(callPorts.get(1));
    } finally {
      for (ExecutorService machine : machines) {
        stop(machine);
      }
    }

    assertThat(output()).endsWith("bob has 30\nbob has 60");
    assertThat(Files.readString(QuickStart.root().resolve(PAGE)))
        .contains("`bob has 30`", "`bob has 60`");
  }

  /** Every server gives the same answers, because the keys are the same. */
  private static void depositOverHttp(String server) {
    assertThat(deposit(server, "eve:7f3a9c", 5)).isEqualTo("200 5");
    assertThat(deposit(server, "eve:7f3a9c", 5)).isEqualTo("200 5");
    assertThat(deposit(server, "eve:new", 5)).isEqualTo("200 10");
  }

  /** Repeats the deposit with its key, as a caller must while the cluster elects a leader. */
  private static String deposit(String server, String key, int amount) {
    return await()
        .atMost(PATIENCE)
        .until(() -> post(server, key, amount), it -> !it.matches("(?s)50[34] .*"));
  }

  private static String post(String server, String key, int amount) throws IOException {
    URI uri = URI.create("http://" + server + "/requests/Deposit");
    var http = (HttpURLConnection) uri.toURL().openConnection();
    http.setDoOutput(true);
    http.setRequestProperty("Content-Type", "application/json");
    http.setRequestProperty("Idempotency-Key", key);
    try (var out = http.getOutputStream()) {
      out.write(
          ("{\"account\":\"eve\",\"amount\":" + amount + "}").getBytes(StandardCharsets.UTF_8));
    }
    int status = http.getResponseCode();
    try (var body = status == 200 ? http.getInputStream() : http.getErrorStream()) {
      return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8).strip();
    } finally {
      http.disconnect();
    }
  }

  /** Interrupts the main method, which then closes its replica. */
  private static void stop(ExecutorService machine) throws InterruptedException {
    machine.shutdownNow();
    assertThat(machine.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  private static String freeAddress() {
    return "127.0.0.1:" + Loopback.freePort();
  }

  /** Calls the main method with a file of these settings, and returns that file. */
  private static Path run(String program, String settings) throws Exception {
    Path file =
        Files.writeString(Files.createTempFile(directory, program, ".properties"), settings);
    Method main = loader.loadClass(program).getMethod("main", String[].class);
    main.setAccessible(true);
    main.invoke(null, (Object) new String[] {file.toString()});
    return file;
  }

  static boolean isReady(String status, List<Future<?>> servers) throws Exception {
    for (Future<?> server : servers) {
      if (server.isDone()) {
        throw new AssertionError("a server has ended: " + server.get());
      }
    }
    var probe =
        (HttpURLConnection) URI.create("http://" + status + "/ready").toURL().openConnection();
    try {
      return probe.getResponseCode() == 200;
    } catch (ConnectException notListeningYet) {
      return false;
    } finally {
      probe.disconnect();
    }
  }

  private static String output() throws ReflectiveOperationException {
    Field lines = loader.loadClass("Output").getDeclaredField("LINES");
    lines.setAccessible(true);
    return ((Queue<?>) lines.get(null))
        .stream().map(String::valueOf).collect(Collectors.joining("\n"));
  }
}
