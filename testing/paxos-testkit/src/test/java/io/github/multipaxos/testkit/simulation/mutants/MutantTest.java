package io.github.multipaxos.testkit.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MutantTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final Path MUTANTS = Path.of("src/test/mutants");

  static Stream<Mutant> mutants() throws IOException {
    return Mutant.in(MUTANTS).stream();
  }

  /** Whether it compiles and is caught, `mvn -Pmutants` shows. */
  @ParameterizedTest
  @MethodSource("mutants")
  void changesLinesThatAreThere(Mutant mutant) throws IOException {
    List<String> source = null;
    List<String> hunk = new ArrayList<>();
    for (String line : Files.readAllLines(mutant.patch())) {
      if (line.startsWith("--- a/")) {
        source = Files.readAllLines(ROOT.resolve(line.substring("--- a/".length())));
      } else if (line.startsWith("@@")) {
        hunk.clear();
      } else if (source != null
          && (line.isEmpty() || line.startsWith("-") || line.startsWith(" "))) {
        hunk.add(line.isEmpty() ? "" : line.substring(1));
        assertThat(source).as(mutant.name()).containsSequence(hunk);
      }
    }
    assertThat(source).isNotNull();
  }

  @Test
  void namesTestsThatAreThere() throws IOException {
    for (Mutant mutant : mutants().filter(Mutant::namesTest).toList()) {
      String[] name = mutant.expected().split("#", 2);
      String file =
          "src/test/java/io/github/multipaxos/host/" + name[0].replace('.', '/') + ".java";
      Path ofHost = ROOT.resolve("services/paxos-host").resolve(file);
      Path test =
          Files.exists(ofHost) ? ofHost : ROOT.resolve("integration/paxos-cli").resolve(file);
      assertThat(Files.readString(test)).as(mutant.name()).contains("void " + name[1] + "(");
    }
  }

  @Test
  void saysWhatAHeaderLacks(@TempDir Path directory) throws IOException {
    Path patch = directory.resolve("X-nothing.patch");
    Files.writeString(patch, "What: nothing\n\ndiff");

    assertThatThrownBy(() -> Mutant.read(patch)).hasMessageContaining("Must be caught");
  }
}
