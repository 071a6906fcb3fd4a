package io.github.multipaxos.examples.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.operations.OperationsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the shipped {@code paxos.jar}. */
final class PaxosTool {

  static final Path JAR = shipped("paxos.jar");

  /** A line that the command prints if it takes longer than two seconds. */
  private static final Pattern PROGRESS = Pattern.compile("\\d+ % of \\d+ MiB .*");

  private PaxosTool() {}

  /** Returns a jar in the directory that contains the classes or the jar used by this test. */
  private static Path shipped(String name) {
    URL classes = OperationsServer.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(classes.toString())).resolveSibling(name);
  }

  /**
   * Runs the jar and returns its output. Fails if it prints errors or exits with another code.
   *
   * @param directory where the output may be written
   */
  static List<String> run(Path directory, String... arguments) {
    List<String> printed = ask("", directory, arguments);
    try (Stream<String> errors = Files.lines(errors(directory))) {
      assertThat(errors.filter(line -> !PROGRESS.matcher(line).matches()))
          .as("errors of %s", List.of(arguments))
          .isEmpty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return printed;
  }

  private static Path errors(Path directory) {
    return directory.resolve("paxos-err.txt");
  }

  /**
   * Runs the jar as {@link #run} does, for a running node. It may also print its progress.
   *
   * @param endpoint the address of the node's status page
   */
  static List<String> ask(String endpoint, Path directory, String... arguments) {
    try {
      return runNow(endpoint, directory, arguments);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<String> runNow(String endpoint, Path directory, String... arguments)
      throws IOException, InterruptedException {
    Path out = directory.resolve("paxos-out.txt");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx64m", "-jar", JAR.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(out.toFile())
            .redirectError(errors(directory).toFile());
    builder.environment().put("PAXOS_ENDPOINT", endpoint);
    Process process = builder.start();
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue())
        .as("exit code of %s: %s", command, Files.readString(errors(directory)))
        .isZero();
    return Files.readAllLines(out);
  }
}
