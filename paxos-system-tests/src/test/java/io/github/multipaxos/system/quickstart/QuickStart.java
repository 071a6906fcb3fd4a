package io.github.multipaxos.system.quickstart;

import static io.github.multipaxos.testkit.process.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The class that the README shows, with free ports in place of its own, and its processes. */
final class QuickStart implements AutoCloseable {

  private static final String MEMBERS = "1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003";

  private final Path directory;
  private final Site site;
  private final List<Child> processes = new ArrayList<>();

  /** Saves the class as {@code Bank.java} in the directory where the processes will run. */
  QuickStart(Path directory) throws IOException {
    this.directory = directory;
    String source = block("java");
    assertThat(source).contains(MEMBERS);
    Files.writeString(
        directory.resolve("Bank.java"), source.replace(MEMBERS, Loopback.members(3).toString()));
    site = Site.in(directory);
  }

  static Path root() {
    Path root = Path.of("..").toAbsolutePath().normalize();
    while (!Files.exists(root.resolve("mvnw"))) {
      root = root.getParent();
    }
    return root;
  }

  /** Returns the first block of the README in this language. */
  static String block(String language) throws IOException {
    return block("README.md", language);
  }

  static String block(String page, String language) throws IOException {
    return blocks(page, language).get(0);
  }

  static List<String> blocks(String page, String language) throws IOException {
    String text = Files.readString(root().resolve(page));
    Matcher blocks = Pattern.compile("```(\\w*)\\n(.*?)```", Pattern.DOTALL).matcher(text);
    return blocks
        .results()
        .filter(it -> it.group(1).equals(language))
        .map(it -> it.group(2))
        .toList();
  }

  /** Lengthens the timeout of operations, so that the speed of the machine does not matter. */
  void makePatient() throws IOException {
    Path file = directory.resolve("Bank.java");
    String minute = ", java.time.Duration.ofMinutes(1))";
    Files.writeString(
        file,
        Files.readString(file)
            .replace(", 5))", ", 5)" + minute)
            .replace("MAX_VALUE))", "MAX_VALUE)" + minute)
            .replace(
                "read(State::balances)",
                "read(io.github.multipaxos.Consistency.LINEARIZABLE, State::balances" + minute));
  }

  /** Compiles the class into its directory, with the class path of the test. */
  void compile() {
    compile(directory, "Bank.java");
  }

  static void compile(Path directory, String... files) {
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
    Stream.of(files).forEach(it -> arguments.add(directory.resolve(it).toString()));
    int failed =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, arguments.toArray(String[]::new));
    assertThat(failed).as(errors.toString(StandardCharsets.UTF_8)).isZero();
  }

  /** Starts the next node: runs {@code java} with these arguments and the node's id. */
  void start(String... arguments) throws IOException {
    int id = processes.size() + 1;
    Jvm jvm =
        Jvm.small(256).add("-Djava.io.tmpdir=" + directory).addAll(List.of(arguments)).add(id);
    processes.add(site.launch("node", jvm.builder().directory(directory.toFile())));
  }

  boolean isRunning(int id) {
    return processes.get(id - 1).isAlive();
  }

  void awaitOutput(int id, String text) {
    processes.get(id - 1).awaitOutput(text);
  }

  /** Waits until each of the three nodes has added to the same total. */
  void awaitSums() throws IOException {
    await()
        .until(
            () ->
                outputs().split("balances: ", -1).length > 3
                    || !processes.stream().allMatch(Child::isAlive));
    assertThat(outputs()).contains("deposited 5, now 5", "now 10");
    assertThat(outputs()).contains(block("text").lines().toList());
    assertThat(processes).allMatch(Child::isAlive);
  }

  private String outputs() {
    return String.join("", processes.stream().map(Child::output).toList());
  }

  @Override
  public void close() {
    site.close();
  }
}
