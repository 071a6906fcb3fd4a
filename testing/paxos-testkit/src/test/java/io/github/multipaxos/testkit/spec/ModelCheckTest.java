package io.github.multipaxos.testkit.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The specification keeps its invariants in every state of every configuration; and with any one
 * rule switched off it does not, so that each rule is shown to matter and each invariant to look.
 */
@Tag("spec")
@Tag("model")
@Execution(ExecutionMode.CONCURRENT) // Each check is a process with one worker.
class ModelCheckTest {

  private static final Path SPEC = Path.of("../..", "docs", "spec");

  @TempDir Path folder;

  @BeforeEach
  void copySpecification() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(SPEC, "*.{tla,cfg}")) {
      for (Path file : files) {
        Files.copy(file, folder.resolve(file.getFileName()));
      }
    }
  }

  /** Returns the module that a configuration is for. */
  private static String module(String config) {
    return config.equals("story") ? "Story" : "Models";
  }

  static List<String> withFixedMembers() {
    return List.of("log", "disk", "ballots", "reads", "five", "snapshots", "rot");
  }

  static List<String> withStopSigns() {
    return List.of(
        "entering",
        "joins",
        "signreads",
        "signs",
        "moves",
        "restarts",
        "weights",
        "signrot",
        "signsnapshots",
        "story");
  }

  @ParameterizedTest
  @MethodSource({"withFixedMembers", "withStopSigns"})
  void everyInvariantHoldsInEveryState(String config) throws IOException {
    Tlc.Result result = new Tlc().check(folder, module(config), config);

    SpecTable.model(config, result);
    assertThat(result.violated()).as(result.output()).isEmpty();
    assertThat(result.isExhausted()).as(result.output()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "M01, disk, Agreement",
    "M02, disk, Agreement",
    "M03, disk, PrefixesAgree",
    "M05, ballots, Agreement",
    "M06, disk, Validity",
    "M07, log, Agreement",
    "M08, log, Agreement",
    "M11, log, Agreement",
    "M12, ballots, Agreement",
    "M13, log, PrefixesAgree",
    "M21, log, PrefixesAgree",
    "A7, disk, LogHoldsPrefix",
    "D4, disk, PrefixesAgree",
    "P12, five, PrefixesAgree",
    "M28, reads, ReadsAreSafe",
    "M29, reads, ReadsAreSafe",
    "M30, reads, ReadsAreSafe",
    "L7, snapshots, Stability",
    "L8, snapshots, Sanity",
    "stale, snapshots, OnlyChosen",
    "M15, rot, Agreement",
    "D5, rot, PrefixesAgree",
    "D6, rot, Agreement",
    "M1 M6, story, Agreement",
    "M2, moves, Kept",
    "mark, restarts, Kept",
    "order, entering, InOneEpoch",
    "M3, moves, Sealed",
    "M4, signs, Sealed",
    "M5, signs, Sealed",
    "M10, weights, Agreement",
  })
  void aRuleSwitchedOffBreaksItsInvariant(String bug, String config, String invariant)
      throws IOException {
    Tlc.Result result = check(config, invariant, bug.split(" "));

    SpecTable.model(config + " without the rule of " + bug, result);
    assertThat(result.violated()).as(result.output()).contains(invariant);
  }

  @ParameterizedTest
  @ValueSource(strings = {"M1", "M6"})
  void oneOfTheTwoRulesAgainstVotesOfEarlierEpochsIsEnough(String bug) throws IOException {
    Tlc.Result result = check("story", "Agreement", bug);

    SpecTable.model("story without the rule of " + bug, result);
    assertThat(result.isExhausted()).as(result.output()).isTrue();
  }

  /** The invariants would also hold in a configuration that gets stuck before its last epoch. */
  @ParameterizedTest
  @MethodSource("withStopSigns")
  void theLastBallotCanChooseADecree(String config) throws IOException {
    Tlc.Result result = check(config, "LastBallotIsIdle");

    assertThat(result.violated()).as(result.output()).contains("LastBallotIsIdle");
  }

  /** Checks a single invariant of a configuration, with these rules switched off. */
  private Tlc.Result check(String config, String invariant, String... bugs) throws IOException {
    String names = bugs.length == 0 ? "" : "\"" + String.join("\", \"", bugs) + "\"";
    String text = Files.readString(folder.resolve(config + ".cfg"));
    Files.writeString(
        folder.resolve("changed.cfg"),
        text.replace("Bugs = {}", "Bugs = {" + names + "}")
            .replaceAll("INVARIANTS .*", "INVARIANTS " + invariant));
    return new Tlc().check(folder, module(config), "changed");
  }
}
