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

/** The rules of atomic commit keep their invariants, and each of them is needed for that. */
@Tag("spec")
@Tag("model")
class CommitModelTest {

  private static final Path SPEC = Path.of("../..", "docs", "spec");

  @TempDir private Path folder;

  @Test
  void everyInvariantHoldsInEveryState() throws IOException {
    Tlc.Result result = check("commit", config());

    assertThat(result.isExhausted()).as(result.output()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "fence, Agreement", // a decision is written only while the coordinator's lock is held
    "order, Agreement", // a resolver finds the lock ended before it finds no decision
    "overdue, Agreement", // under a held lock, an abort is recorded before the rollback
    "held, Agreement", // a resolver deletes a decision only after the lock has ended
    "scan, Agreement", // only a scan begun after the decision shows that a branch is done
    "early, Agreement", // a commit is deleted only when every database has confirmed it
    "session, Agreement", // only the session that took the lock writes a commit
    "history, Agreement", // the last read before a rollback finds no restored cluster
    "absent, RolledBackIsTrue", // after sending a commit, a missing decision is no abort
    "mark, NoFalseAlarm", // a resolver marks a branch before it commits it
  })
  void aRuleSwitchedOffBreaksItsInvariant(String bug, String invariant) throws IOException {
    String config = only(invariant).replace("Bugs = {}", "Bugs = {\"" + bug + "\"}");

    Tlc.Result result = check("commit without the rule of " + bug, config);

    assertThat(result.violated()).as(result.output()).contains(invariant);
  }

  /** The invariants would also hold if resolvers did nothing. */
  @Test
  void resolversAloneCanFinish() throws IOException {
    Tlc.Result result = check("commit without its coordinator", only("ResolversNeverFinish"));

    assertThat(result.violated()).as(result.output()).contains("ResolversNeverFinish");
  }

  private static String config() throws IOException {
    return Files.readString(SPEC.resolve("commit.cfg"));
  }

  /** One resolver is enough for each counterexample, and has far fewer states. */
  private static String only(String invariant) throws IOException {
    return config()
        .replace("{r1, r2}", "{r1}")
        .replaceAll("INVARIANTS .*", "INVARIANTS " + invariant);
  }

  private Tlc.Result check(String name, String config) throws IOException {
    Files.copy(SPEC.resolve("AtomicCommit.tla"), folder.resolve("AtomicCommit.tla"));
    Files.writeString(folder.resolve("commit.cfg"), config);
    Tlc.Result result = new Tlc().check(folder, "AtomicCommit", "commit");
    SpecTable.model(name, result);
    return result;
  }
}
