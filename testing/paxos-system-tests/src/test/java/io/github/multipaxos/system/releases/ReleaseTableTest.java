package io.github.multipaxos.system.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.releases.Release.Digest;
import io.github.multipaxos.system.releases.Release.Part;
import io.github.multipaxos.system.releases.Release.Use;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each change of each part of an application, in each rollout. In every cell nothing acknowledged
 * is lost, replicas do not differ unnoticed, and the old members serve every old command. The table
 * has what else an operator and the callers see; docs/operate/upgrading.md sums it up.
 *
 * <pre>
 * S  the new release stops with an error that says why, and can be rolled back
 * A  the same, if the application has clients; the other letters are for one that has none
 * W  a new command waits for the last member
 * O  on upgraded members, so does an old command
 * R  upgraded members refuse the command before it is proposed
 * P  upgraded members put off their snapshots until the last member
 * U  the status warns that results or digests are not compared
 * C  a client of the other release gets an error
 * L  a client of the other release takes a component for empty, and nothing says so
 * E  the events of the two releases differ, and nothing says so
 * F  the change is final: the old release stops with an error that says why
 * .  none of these
 * -  there is no such change, or it would show nothing new
 * </pre>
 *
 * A small letter shows only after the last member has been upgraded.
 */
@Tag("full")
class ReleaseTableTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);

  /** The last three columns are for the state with another {@link Digest}. */
  private static final String TABLE =
      """
      change                    used by          command  result  event  state  OLD_PARTS  NOTHING  RAISED
      ADD_RECORD                NEW_COMMAND      Wf       WUcf    Wcf    Wf     -          Wf       -
      ADD_RECORD                OLD_COMMAND      -        UC      C      S      Pf         Pf       -
      ADD_CONSTANT              NEW_COMMAND      Wf       WUcf    Wcf    Wf     -          -        -
      ADD_CONSTANT              OLD_COMMAND      -        UC      C      S      Pf         -        -
      ADD_OPTIONAL              NEVER            .        U       .      .      -          .        U
      ADD_OPTIONAL              NEW_COMMAND      Wf       WUf     Wf     Wf     -          Wf       -
      ADD_OPTIONAL              OLD_COMMAND      -        U       .      S      .          Pf       -
      ADD_OPTIONAL              VERSION          -        Uf      f      f      -          f        -
      ADD_WITH_DEFAULT          NEW_COMMAND      Wf       WUf     Wf     Wf     -          -        -
      ADD_WITH_DEFAULT          OLD_COMMAND      -        U       .      S      .          Pf       -
      ADD_REQUIRED              NEVER            S        UC      C      S      -          S        -
      REMOVE_RECORD             NEVER            S        UC      C      S      -          S        -
      REMOVE_RECORD_DECLARED    NEVER            .        U       .      .      -          -        -
      REMOVE_CONSTANT           NEVER            S        UC      C      S      -          -        -
      REMOVE_CONSTANT_DECLARED  NEVER            .        U       .      .      -          -        -
      REMOVE_OPTIONAL           NEVER            S        AU      A      S      -          -        -
      REMOVE_OPTIONAL_DECLARED  NEVER            .        U       .      S      Pf         Pf       UPf
      REMOVE_REQUIRED           NEVER            S        AU      A      S      -          -        -
      REMOVE_REQUIRED_DECLARED  NEVER            Of       UC      C      S      Pf         Pf       UPf
      RENAME_RECORD             NEVER            S        UC      C      S      -          S        -
      RENAME_RECORD_DECLARED    NEVER            .        U       .      .      -          -        -
      RENAME_CONSTANT           NEVER            S        UC      C      S      -          -        -
      RENAME_CONSTANT_DECLARED  NEVER            .        U       .      .      -          -        -
      RENAME_OPTIONAL           NEVER            S        AU      A      S      -          S        -
      RENAME_OPTIONAL_DECLARED  NEVER            .        U       .      .      -          -        -
      RENAME_REQUIRED           NEVER            S        AU      A      S      -          -        -
      RENAME_REQUIRED_DECLARED  NEVER            .        U       .      .      -          -        -
      INT_TO_LONG               NEW_COMMAND      Wf       WUcf    Wcf    Wf     -          -        -
      INT_TO_LONG               OLD_COMMAND      -        UC      C      S      Pf         -        -
      TO_OPTIONAL               NEW_COMMAND      Wf       WUcf    Wcf    Wf     -          -        -
      TO_OPTIONAL               OLD_COMMAND      -        UC      C      S      Pf         -        -
      STRING_TO_INT             NEVER            S        AU      A      S      -          -        -
      NULL                      NEW_COMMAND      R        Wf      Wf     Wf     -          -        -
      NULL                      OLD_COMMAND      -        S       .      S      .          .        -
      NULL_DECLARED             NEW_COMMAND      Wf       -       -      -      -          -        -
      VALIDATION                NEVER            S        S       S      S      -          -        -
      VALIDATOR                 NEVER            R        -       -      -      -          -        -
      BEHAVIOUR                 OLD_COMMAND      -        S       E      S      -          S        -
      BEHAVIOUR                 OLD_AND_NEW      -        S       WEf    S      -          S        -
      BEHAVIOUR                 VERSION          -        f       f      f      -          f        -
      BEHAVIOUR                 VERSION_AND_NEW  -        Wf      Wf     Wf     -          Wf       -
      """;

  @TempDir private static Path directory;
  private static Map<Change, Types> compiled;

  enum Rollout {
    /** The log of the canary has no command, so its replay shows nothing. It is then shut down. */
    CANARY,
    /** In the end, one member is given the old release again. */
    COMPLETE,
    ROLLED_BACK_BEFORE_ANY_SNAPSHOT,
    ROLLED_BACK_AFTER_A_SNAPSHOT,
    OLD_MEMBER_FETCHES;

    boolean hasMixedSnapshots() {
      return this == ROLLED_BACK_AFTER_A_SNAPSHOT || this == OLD_MEMBER_FETCHES;
    }
  }

  record Cell(
      Change change,
      Use use,
      Part part,
      Digest digest,
      boolean isService,
      Rollout rollout,
      String letters) {

    /** Returns the letters that this form and this rollout can show. */
    Set<Character> expected() {
      Set<Character> expected = new TreeSet<>();
      letters.chars().filter(Character::isLetter).forEach(it -> expected.add((char) it));
      if (expected.remove('A') && isService) {
        return new TreeSet<>(Set.of('S'));
      }
      expected.removeIf(it -> Character.isLowerCase(it) && rollout != Rollout.COMPLETE);
      expected.removeIf(it -> (it == 'C' || it == 'c' || it == 'L') && !isService);
      expected.removeIf(it -> it == 'P' && !rollout.hasMixedSnapshots());
      return expected;
    }

    @Override
    public String toString() {
      String form = isService ? "service" : "plain";
      return "%s of %s used by %s, digest of %s, %s, %s"
          .formatted(change, part, use, digest, form, rollout);
    }
  }

  @BeforeAll
  static void compile() throws Exception {
    compiled = Change.compile(directory);
  }

  static Stream<Cell> cells() {
    List<Cell> cells = new ArrayList<>();
    for (String line : TABLE.lines().skip(1).toList()) {
      String[] words = line.split(" +", -1);
      Change change = Change.valueOf(words[0]);
      Use use = Use.valueOf(words[1]);
      for (int column = 0; column < 7; column++) {
        Part part = List.of(Part.values()).get(Math.min(column, 3));
        Digest digest = List.of(Digest.values()).get(Math.max(0, column - 3));
        for (Rollout rollout : Rollout.values()) {
          cells.add(new Cell(change, use, part, digest, true, rollout, words[2 + column]));
          if (part != Part.EVENT && change != Change.VALIDATOR) {
            cells.add(new Cell(change, use, part, digest, false, rollout, words[2 + column]));
          }
        }
      }
    }
    cells.removeIf(it -> it.letters.equals("-"));
    // Up to the stop of the first member, these rollouts are the complete one.
    cells.removeIf(it -> it.letters.equals("S") && it.rollout.hasMixedSnapshots());
    return IntStream.range(0, cells.size()).filter(it -> it % ONE_IN == 0).mapToObj(cells::get);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cells")
  void losesNothingAndKeepsServing(Cell cell) {
    var next = new Release(compiled, cell.change, cell.part, cell.use, cell.digest);
    var cluster = new Deployment(next, cell.isService);
    if (cell.rollout != Rollout.ROLLED_BACK_BEFORE_ANY_SNAPSHOT) {
      cluster.snapshot();
    }
    if (cell.rollout != Rollout.CANARY) {
      cluster.fillLog();
    }

    switch (cell.rollout) {
      case CANARY -> {
        if (cluster.upgrade(3)) {
          cluster.shutDown(3);
          cluster.serve();
          cluster.rollBack(3);
        }
      }
      case COMPLETE -> {
        if (cluster.upgrade(3, 2, 1)) {
          cluster.finalizeUpgrade();
          cluster.snapshot();
          cluster.call(1);
          cluster.rollBackLate(3);
        }
      }
      case ROLLED_BACK_BEFORE_ANY_SNAPSHOT, ROLLED_BACK_AFTER_A_SNAPSHOT -> {
        if (cluster.upgrade(3, 2)) {
          if (cell.rollout == Rollout.ROLLED_BACK_AFTER_A_SNAPSHOT) {
            cluster.snapshot();
          }
          cluster.rollBack(2);
          cluster.rollBack(3);
        }
      }
      case OLD_MEMBER_FETCHES -> {
        if (cluster.upgrade(3, 2)) {
          long before = cluster.snapshotSlot(1);
          cluster.shutDown(1);
          cluster.serve();
          cluster.snapshot();
          cluster.serve();
          cluster.waitForCompaction();
          boolean isCompacted = cluster.snapshot(); // up to the snapshot before
          cluster.rollBack(1);
          assertThat(cluster.snapshotSlot(1) > before).as("it fetched").isEqualTo(isCompacted);
        }
      }
    }

    assertThat(cluster.seen()).isEqualTo(cell.expected());
  }
}
