package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.cli.PaxosCommand;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs the shipped {@code paxos.jar}. */
final class PaxosTool {

  static final Path JAR = shipped("paxos.jar");

  /** A line that the command prints if it takes longer than two seconds. */
  private static final Pattern PROGRESS = Pattern.compile("\\d+ % of \\d+ MiB .*");

  private PaxosTool() {}

  /** Returns a jar in the directory that contains the classes or the jar used by this test. */
  private static Path shipped(String name) {
    URL classes = PaxosCommand.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(classes.toString())).resolveSibling(name);
  }

  /**
   * Runs the jar and returns its output. Fails if it prints errors or exits with another code.
   *
   * @param directory where the output may be written
   */
  static List<String> run(Path directory, String... arguments) {
    Child paxos = finish("", directory, arguments);
    assertThat(paxos.errors().lines().filter(line -> !PROGRESS.matcher(line).matches()))
        .as("errors of %s", List.of(arguments))
        .isEmpty();
    return paxos.output().lines().toList();
  }

  /**
   * Runs the jar as {@link #run} does, for a running node. It may also print its progress.
   *
   * @param endpoint the address of the node's status page
   */
  static List<String> ask(String endpoint, Path directory, String... arguments) {
    return finish(endpoint, directory, arguments).output().lines().toList();
  }

  private static Child finish(String endpoint, Path directory, String... arguments) {
    Jvm jvm =
        Jvm.small(64)
            .jar(JAR)
            .addAll(List.of(arguments))
            .environment(Map.of("PAXOS_ENDPOINT", endpoint));
    try (Child paxos =
        jvm.start(directory.resolve("paxos-out.txt"), directory.resolve("paxos-err.txt"))) {
      int code = paxos.awaitExit();
      assertThat(code).as("exit code of %s: %s", List.of(arguments), paxos.errors()).isZero();
      return paxos;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
