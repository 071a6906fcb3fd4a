package io.github.multipaxos.testkit.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule C12 keeps its invariants, and each of its parts is needed for that. */
@Tag("spec")
@Tag("model")
class GrantModelTest {

  private static final Path SPEC = Path.of("../..", "docs", "spec");

  @TempDir private Path folder;

  @Test
  void everyInvariantHoldsInEveryState() throws IOException {
    Tlc.Result result = check("grants", "", "Prefix Ordered WithinTerm");

    assertThat(result.isExhausted()).as(result.output()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "term, WithinTerm", // a third leader revives a vote of the first behind the second's barrier
    "term, Ordered", // and behind the second's command
    "chain, Prefix", // a slot between two commands gets another decree, or a call has failed
    "quorum, Prefix", // two leaders take one no-op for their barriers, and get the same token
    "nothing, NeverTwoTerms", // the rule lets commands of two leaders count
  })
  void aPartSwitchedOffBreaksItsInvariant(String bug, String invariant) throws IOException {
    Tlc.Result result = check("grants without " + bug, '"' + bug + '"', invariant);

    assertThat(result.violated()).as(result.output()).contains(invariant);
  }

  private Tlc.Result check(String name, String bugs, String invariants) throws IOException {
    Files.copy(SPEC.resolve("Grants.tla"), folder.resolve("Grants.tla"));
    Files.writeString(
        folder.resolve("grants.cfg"),
        Files.readString(SPEC.resolve("grants.cfg"))
            .replace("Bugs = {}", "Bugs = {" + bugs + "}")
            .replaceAll("INVARIANTS .*", "INVARIANTS " + invariants));
    Tlc.Result result = new Tlc().check(folder, "Grants", "grants");
    SpecTable.model(name, result);
    return result;
  }
}
