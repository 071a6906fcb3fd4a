package io.github.multipaxos.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs the programs of Kubernetes, without the user's variables and files. Thread-safe. */
final class Programs {

  /** The system property that names the directory of the programs. */
  static final String DIRECTORY = "kubernetes.bin";

  static final Path OPERATIONS = Path.of("../../deploy").toAbsolutePath().normalize();
  static final Path CHART = OPERATIONS.resolve("chart");

  /** How a program has ended. */
  record Result(int code, String output) {

    /** Returns the output, or fails with it. */
    String orFail() {
      if (code != 0) {
        throw new AssertionError("exit code " + code + ": " + output);
      }
      return output;
    }

    /** Asserts that the program has failed, and has said all these words. */
    void assertRefused(String... words) {
      assertThat(output).contains(words);
      assertThat(code).as(output).isNotZero();
    }

    /** Returns the value with which a refusal of the chart can be overridden. */
    String force() {
      return output.replaceFirst("(?s).*(force=\\S+).*", "$1");
    }
  }

  private final Site site;

  Programs(Site site) {
    this.site = site;
  }

  /** Runs a command to its end. Spaces separate the words of the line, but not the further ones. */
  Result run(String line, Object... more) {
    Child child = start(line, more);
    return new Result(child.awaitExit(), child.output());
  }

  /** Starts such a command. */
  Child start(String line, Object... more) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    List.of(more).forEach(it -> words.add(it.toString()));
    String name = words.get(0);
    words.set(0, Path.of(System.getProperty(DIRECTORY), name).toString());
    ProcessBuilder builder = new ProcessBuilder(words).directory(site.directory().toFile());
    String home = site.directory().toString();
    isolate(builder, Map.of("HOME", home, "TMPDIR", home, "KUBECONFIG", home + "/kubeconfig"));
    try {
      return site.launch(name, builder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Leaves a process only the path, the mark of the build, and the given variables. */
  static void isolate(ProcessBuilder builder, Map<String, String> variables) {
    builder.environment().keySet().retainAll(List.of("PATH", "MULTIPAXOS_BUILD"));
    builder.environment().putAll(variables);
  }
}
