package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Deploys each {@link TypeChange} (rules RL1 and RL2). A safe one keeps the state. Any other is
 * refused with its place and a remedy, and the previous release then starts with all its data.
 */
class TypeChangesTest {

  @TempDir private static Path classes;
  private static CompiledReleases releases;

  @BeforeAll
  static void compile() throws IOException {
    releases = new CompiledReleases(classes, TypeChange.sources());
  }

  @AfterAll
  static void close() throws IOException {
    releases.close();
  }

  static List<TypeChange> changes() {
    return TypeChange.ALL;
  }

  static List<TypeChange> sampledChanges() {
    int oneIn = Integer.getInteger("tests.oneIn", 1);
    return TypeChange.ALL.stream().filter(it -> TypeChange.ALL.indexOf(it) % oneIn == 0).toList();
  }

  /** The build refuses what a member refuses, and with the same words (rule RL7). */
  @ParameterizedTest
  @MethodSource("changes")
  @Tag("full")
  @SuppressWarnings("unchecked") // the classes are compiled while the test runs
  void theCheckOfSavedReleases(TypeChange change, @TempDir Path directory) {
    try (var cluster =
        TestCluster.start(
            () -> (ReplicaMachine<Object, Object, Object>) releases.machine(change.oldClass()))) {
      cluster.propose(releases.create(change.oldClass() + "$Fill")).join();
      cluster.saveRelease(directory.resolve("old"));
    }

    String refusal = null;
    try {
      TestCluster.checkReleases(
          directory,
          () -> (ReplicaMachine<Object, Object, Object>) releases.machine(change.newClass()));
    } catch (AssertionError | IllegalArgumentException e) {
      refusal = e.getMessage();
    }

    assertOutcome(change, refusal);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aSoleMemberThatHasOnlyALog(TypeChange change) {
    deploy(change, 1, List.of(1), /* hasSnapshot= */ false);
  }

  @ParameterizedTest
  @MethodSource("sampledChanges")
  void aSoleMemberWithASnapshot(TypeChange change) {
    deploy(change, 1, List.of(1), /* hasSnapshot= */ true);
  }

  @ParameterizedTest
  @MethodSource("changes")
  @Tag("full")
  void theFirstOfThreeMembers(TypeChange change) {
    deploy(change, 3, List.of(3), /* hasSnapshot= */ false);
  }

  @ParameterizedTest
  @MethodSource("changes")
  @Tag("full")
  void allMembersAtOnce(TypeChange change) {
    deploy(change, 3, List.of(1, 2, 3), /* hasSnapshot= */ false);
  }

  @ParameterizedTest
  @MethodSource("changes")
  @Tag("full")
  void aBackup(TypeChange change, @TempDir Path directory) throws IOException {
    try (var cluster = new Replicas(3, id -> releases.machine(change.oldClass()))) {
      cluster.propose(releases.create(change.oldClass() + "$Fill"));
      Object before = cluster.replica(1).read(Meaning::of).join();
      cluster.node(1).backup(directory.resolve("backup")).join();
      cluster.deploy(id -> releases.machine(change.newClass()));
      try {
        cluster.restore(directory.resolve("backup"), directory.resolve("data"));
      } catch (IOException e) {
        assertOutcome(change, e.getMessage());
        return;
      }

      var after = cluster.replica(4).read(Meaning::of);
      cluster.restUntil(after::isDone);
      if (after.isCompletedExceptionally()) {
        assertOutcome(change, cluster.node(4).details().failure().orElseThrow());
      } else { // A backup has no commands, and may lack the values that have become unreadable.
        if (change.refusal() != null) {
          assertThat(change.name()).containsPattern("^request:|remove a constant|lose a nullable");
        }
        Meaning.assertKept(before, after.join(), "state");
      }
    }
  }

  private static void deploy(TypeChange change, int size, List<Integer> ids, boolean hasSnapshot) {
    try (var cluster = new DrivenReplicas(size, () -> releases.machine(change.oldClass()))) {
      cluster.propose(1, releases.create(change.oldClass() + "$Fill"));
      cluster.rest(); // The members agree on a hash, which a replay must reach.
      Object before = state(cluster, 1);
      if (hasSnapshot) {
        ids.forEach(id -> cluster.node(id).snapshot().join());
      }

      String refusal = releases.deploy(cluster, change.newClass(), ids);

      // A sole member refuses only what affects the commands of its log.
      if (size == 1
          && change
              .name()
              .matches(
                  hasSnapshot ? "request:.*" : "request: (remove.*|a query changes a default)")) {
        assertThat(refusal).isNull();
      } else {
        assertOutcome(change, refusal);
      }
      if (refusal != null) {
        assertThat(releases.deploy(cluster, change.oldClass(), ids)).isNull();
      }
      ids.forEach(id -> Meaning.assertKept(before, state(cluster, id), "state"));
      String running = refusal == null ? change.newClass() : change.oldClass();
      cluster.propose(size, releases.create(running + "$Fill"));
      cluster.rest();
      assertThat(cluster.failed()).isEmpty();
    }
  }

  private static void assertOutcome(TypeChange change, String refusal) {
    if (change.refusal() == null) {
      assertThat(refusal).isNull();
    } else {
      assertThat(refusal).containsPattern(change.refusal());
    }
  }

  private static Object state(DrivenReplicas cluster, int id) {
    return cluster.replica(id).read(Meaning::of).join();
  }
}
