package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.json.JSONArray;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Runs the image's training and its entry point, with a directory in place of {@code /opt}. */
@Tag("full")
@Timeout(600)
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.SAME_THREAD)
class ImageArchiveIT {

  private static final Path OPERATIONS = Path.of("../../deploy");
  private static final Path PROGRAMS = Path.of(System.getProperty("java.home"), "bin");

  @TempDir private static Path opt;
  @TempDir private Path directory;

  @BeforeAll
  @Timeout(600)
  static void train(@TempDir Path temporary) throws Exception {
    for (String source : instruction("COPY (deploy/\\S+)", "COPY (\\S+/kv-server.jar)")) {
      Files.copy(Path.of("../..", source), opt.resolve(Path.of(source).getFileName()));
    }
    String command = instruction("RUN (bash .*)").get(0) + " " + Loopback.fleetAddress(3);
    ProcessBuilder builder = new ProcessBuilder(command.split(" ", -1));
    builder.environment().merge("PATH", "" + PROGRAMS, (old, first) -> first + ":" + old);
    builder.environment().put("TMPDIR", temporary.toString());
    builder.environment().put("KV_BOOTSTRAP", "false"); // It must not reach the members.
    builder.environment().put("JDK_JAVA_OPTIONS", "-XX:+UseSerialGC"); // No JVM may get it.
    try (Site site = Site.in(opt)) {
      Child training = site.launch("training", builder);
      assertThat(training.process().waitFor(9, TimeUnit.MINUTES)).isTrue();
      training.awaitSuccess();
    }
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void theArchiveHasNearlyAllClassesOfAMemberOfThree() throws Exception {
    String members = Loopback.members(3).toString();
    Path log = directory.resolve("loaded");
    try (Site site = Site.in(directory)) {
      Child first = start(site, 1, members, "-XX:+UseSerialGC -Xlog:class+load:file=" + log);
      start(site, 2, members, "");
      start(site, 3, members, "");
      Wait.await("an answer")
          .ignoreExceptionsInstanceOf(JedisException.class)
          .until(() -> set(first).equals("OK"));
    }

    List<String> loaded = Files.readAllLines(log);
    assertThat(loaded).hasSizeGreaterThan(4000);
    assertThat(loaded.stream().filter(it -> !it.contains("source: shared objects file")).count())
        .isLessThan(loaded.size() / 10);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:+UseZGC", "-Xmx40g", "-XX:ObjectAlignmentInBytes=16"})
  void optionsThatDoNotFitTheArchiveChangeNoOutput(String options) throws Exception {
    assertStartsAsUsual(options);
  }

  @Test
  void theTrainingNamesAMissingCurlAtOnce() throws Exception {
    String script = OPERATIONS.resolve("archive-classes.sh").toString();
    ProcessBuilder builder = new ProcessBuilder("bash", script, "kv-server.jar", "kv-server.jsa");
    builder.environment().put("PATH", PROGRAMS.toString());
    try (Site site = Site.in(directory)) {
      Child training = site.launch("training", builder);

      assertThat(training.awaitExit()).isOne();
      assertThat(training.errors()).contains("curl is missing");
    }
  }

  @Test
  void anotherTimeOfTheJarChangesNoOutput() throws Exception {
    Path jar = opt.resolve("kv-server.jar");
    FileTime built = Files.getLastModifiedTime(jar);
    Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000_000));
    try {
      assertStartsAsUsual("");
    } finally {
      Files.setLastModifiedTime(jar, built);
    }
  }

  private void assertStartsAsUsual(String options) throws IOException {
    try (Site site = Site.in(directory)) {
      Child server = start(site, 1, Loopback.members(1).toString(), options);
      assertThat(server.awaitOutput("ready id=").output()).startsWith("ready id=1 ");
    }
  }

  private static String set(Child server) {
    String port = server.awaitMatch(Pattern.compile("ready id=1 port=(\\d+)")).group(1);
    try (Jedis client = new Jedis("127.0.0.1", Integer.parseInt(port))) {
      return client.set("key", "value");
    }
  }

  private Child start(Site site, int id, String members, String options) throws IOException {
    List<String> words = new ArrayList<>();
    new JSONArray(instruction("ENTRYPOINT (.*)").get(0)).forEach(it -> words.add("" + it));
    words.set(0, PROGRAMS.resolve(words.get(0)).toString());
    words.addAll(List.of("--id=" + id, "--members=" + members, "--port=0", "--status-port=0"));
    words.addAll(List.of("--data=" + directory.resolve("data" + id), "--segment-size=1MiB"));
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("JAVA_TOOL_OPTIONS", "-Xmx256m -XX:TieredStopAtLevel=1 " + options);
    builder.redirectOutput(directory.resolve(id + ".out").toFile());
    builder.redirectError(directory.resolve(id + ".err").toFile());
    return site.own(() -> Child.start(builder), Child::close);
  }

  /** Returns the group of each pattern, which matches at the start of a line. */
  private static List<String> instruction(String... patterns) throws IOException {
    String text = Files.readString(OPERATIONS.resolve("Containerfile")).replace("/opt/", opt + "/");
    List<String> found = new ArrayList<>();
    for (String pattern : patterns) {
      var matches = Pattern.compile("(?m)^" + pattern).matcher(text).results();
      found.add(matches.findFirst().orElseThrow().group(1));
    }
    return found;
  }
}
