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

/** A program of the README, with free ports in place of its own, and its processes. */
final class QuickStart implements AutoCloseable {

  /** The programs, in the order of the README. */
  enum Program {
    COUNTER("Counter", "added 5, now "),
    BANK("Bank", "ann has ");

    private final String className;
    private final String beforeTotal;

    Program(String className, String beforeTotal) {
      this.className = className;
      this.beforeTotal = beforeTotal;
    }

    String className() {
      return className;
    }

    String file() {
      return className + ".java";
    }

    String source() throws IOException {
      return blocks("README.md", "java").stream()
          .filter(it -> it.contains("class " + className + " "))
          .findFirst()
          .orElseThrow();
    }

    /** Returns the line with which a node reports this total. */
    String line(int total) {
      return beforeTotal + total;
    }
  }

  private static final Pattern MEMBERS = Pattern.compile("(,?[123]=127\\.0\\.0\\.1:\\d+){3}");

  private final Program program;
  private final Path directory;
  private final Site site;
  private final List<Child> processes = new ArrayList<>();

  /** Saves the program in the directory where the processes will run. */
  QuickStart(Program program, Path directory) throws IOException {
    this.program = program;
    this.directory = directory;
    String source = program.source();
    assertThat(source).containsPattern(MEMBERS);
    Files.writeString(
        directory.resolve(program.file()),
        MEMBERS.matcher(source).replaceFirst(Loopback.members(3).toString()));
    site = Site.in(directory);
  }

  static Path root() {
    Path root = Path.of("../..").toAbsolutePath().normalize();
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
    Path file = directory.resolve(program.file());
    String minute = "java.time.Duration.ofMinutes(1)";
    String options =
        "io.github.multipaxos.client.ClientOptions.defaults().withTimeout(%s).withTtl(%s)"
            .formatted(minute, minute);
    String source = Files.readString(file);
    String patient =
        source
            .replace("propose(5L)", "propose(5L, " + minute + ")")
            .replace(".client()", ".endpoint().client(" + options + ")");
    assertThat(patient).isNotEqualTo(source);
    Files.writeString(file, patient);
  }

  /** Compiles the class into its directory, with the class path of the test. */
  void compile() {
    compile(directory, program.file());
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

  /** Waits until each of the three nodes has reported a total, and checks the highest one. */
  void awaitTotal(int expected) {
    Pattern line = Pattern.compile(program.beforeTotal + "(\\d+)\\R");
    await()
        .until(
            () ->
                line.matcher(outputs()).results().count() == 3
                    || !processes.stream().allMatch(Child::isAlive));
    assertThat(processes).allMatch(Child::isAlive);
    assertThat(
            line.matcher(outputs()).results().mapToInt(it -> Integer.parseInt(it.group(1))).max())
        .hasValue(expected);
  }

  /** Kills the nodes, so that the next start is that of node 1 again. */
  void killAll() {
    processes.forEach(Child::kill);
    processes.clear();
  }

  private String outputs() {
    return String.join("", processes.stream().map(Child::output).toList());
  }

  @Override
  public void close() {
    site.close();
  }
}
