package io.github.multipaxos.testkit.erase;

import static io.github.multipaxos.testkit.erase.NotesCluster.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.Erasure.Remainder;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.text.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule L19. */
class ErasureTest {

  private static final Map<String, String> KEPT = Map.of("bob", "stays");

  private static List<Tuple> remaindersOf(Erasure erasure) {
    return erasure.remainders().stream().map(it -> tuple(it.member().value(), it.code())).toList();
  }

  private static NotesCluster withSetting(int size, String key, String value) {
    var cluster = new NotesCluster(size, 1);
    cluster.settings = builder -> builder.settings(Settings.of(Map.of(key, value)));
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void leavesTheDeletedTextInNoFileAndKeepsTheState(int size) {
    var cluster = new NotesCluster(size, 1).found().writeAndForget();
    assertThat(String.join(" ", cluster.filesWith(SECRET, 1)))
        .contains("snapshot-", "segment-", "reserve-");

    Erasure erasure = cluster.node(size).erase().join();

    assertThat(erasure.isComplete()).isTrue();
    assertThat(erasure.erased()).hasSize(size);
    for (int id = 1; id <= size; id++) {
      assertThat(cluster.filesWith(SECRET, id)).isEmpty();
      assertThat(cluster.snapshotsOf(id)).hasSize(2);
      cluster.crash(id, true);
    }
    cluster.found().pass(30);
    for (int id = 1; id <= size; id++) {
      assertThat(cluster.textsOf(id)).isEqualTo(KEPT);
      assertThat(cluster.node(id).details().snapshotSlot()).isLessThan(erasure.slot() + 20);
      assertThat(cluster.node(id).details().warnings()).isEmpty();
    }
  }

  @Test
  void comparesTheResultsOfAStateMachineWithoutADigest() {
    var cluster = new NotesCluster(3, 1);
    cluster.machines =
        id ->
            new Notes() {
              @Override
              public long digest() {
                return StateMachine.NO_DIGEST;
              }
            };

    Erasure erasure = cluster.found().writeAndForget().node(2).erase().join();

    assertThat(erasure.isComplete()).isTrue();
  }

  @Test
  void namesAMemberThatIsDownWhichErasesWhenItReturns() {
    var cluster = new NotesCluster(3, 1).found().writeAndForget();
    cluster.driver.elect(1);
    cluster.crash(3, false);

    Erasure erasure = cluster.node(2).erase().join();

    assertThat(remaindersOf(erasure)).containsExactly(tuple(3, Remainder.DOWN));
    assertThat(erasure.erased()).containsExactly(NodeId.of(1), NodeId.of(2));
    assertThat(cluster.node(1).details().erasing()).containsExactly(NodeId.of(3));
    // Only snapshots know of the request now.
    for (int id = 1; id <= 2; id++) {
      cluster.crash(id, true);
      cluster.start(id);
    }
    cluster.start(3);
    cluster.pass(15);
    assertThat(cluster.filesWith(SECRET, 3)).isEmpty();
    assertThat(cluster.node(1).details().erasing()).isEmpty();
    assertThat(cluster.textsOf(3)).isEqualTo(KEPT);
  }

  @Test
  void namesAMemberThatIsConnectedAndDoesNotBegin() {
    var cluster = new NotesCluster(3, 1).found().writeAndForget();
    cluster.driver.elect(1);
    cluster.nodes.process(3).holdStateMachine(true);

    Erasure erasure = cluster.node(1).erase().join();

    assertThat(remaindersOf(erasure)).containsExactly(tuple(3, Remainder.UNFINISHED));
  }

  @Test
  void waitsForAMemberThatIsLongAtWorkOnAnEarlierErasure() {
    var cluster = new NotesCluster(3, 1).found().writeAndForget();
    cluster.driver.elect(1);
    CompletableFuture<Erasure> earlier = cluster.node(1).erase();
    cluster.driver.await("a new snapshot", () -> cluster.snapshotsOf(3).size() == 3);
    cluster.nodes.process(3).holdStateMachine(true);

    CompletableFuture<Erasure> later = cluster.node(1).erase();
    cluster.pass(30);
    assertThat(later).isNotDone();
    cluster.nodes.process(3).holdStateMachine(false);

    assertThat(earlier.join().remainders()).isEmpty();
    assertThat(later.join().remainders()).isEmpty();
    assertThat(later.join().slot()).isGreaterThan(earlier.join().slot());
  }

  @Test
  void answersAtTheTimeoutAndGoesOn() {
    var cluster = new NotesCluster(3, 1).found().writeAndForget();

    var options = ErasureOptions.defaults().withTimeout(Duration.ofMillis(1));
    Erasure erasure = cluster.node(1).erase(options).join();

    assertThat(erasure.remainders()).hasSize(3).allMatch(it -> it.code().equals("UNFINISHED"));
    cluster.pass(5);
    assertThat(cluster.filesWith(SECRET, 1)).isEmpty();
  }

  private static NotesCluster withWitness() {
    var cluster = new NotesCluster(2, 1);
    cluster.machines = id -> id == 3 ? null : new Notes();
    cluster.found().start(3);
    cluster.node(1).changeMembers(to -> to.addWitness(3, "memory:3")).join();
    return cluster.writeAndForget();
  }

  @Test
  void hasTheLeaderTakeTheSnapshotsThatAWitnessNeeds() {
    var cluster = withWitness();
    assertThat(cluster.filesWith(SECRET, 3)).isNotEmpty();

    Erasure erasure = cluster.node(2).erase().join();

    assertThat(erasure.remainders()).isEmpty();
    assertThat(cluster.filesWith(SECRET, 3)).isEmpty();
    assertThat(cluster.snapshotsOf(3)).hasSize(2);
    assertThatThrownBy(() -> cluster.node(3).erase().join())
        .hasCauseInstanceOf(RejectedException.class);
  }

  @Test
  void deletesNothingUntilAMajorityOfTheStatesAgrees() {
    var cluster = withWitness();
    cluster.driver.elect(1);
    cluster.crash(2, false);
    cluster.pass(1);
    List<String> before =
        cluster.disk(1).names().stream().filter(it -> !it.endsWith(".tmp")).toList();

    Erasure erasure = cluster.node(1).erase().join();

    assertThat(remaindersOf(erasure))
        .containsExactly(
            tuple(1, Remainder.BLOCKED), tuple(2, Remainder.DOWN), tuple(3, Remainder.UNFINISHED));
    assertThat(cluster.disk(1).names()).containsAll(before);
    assertThat(cluster.filesWith(SECRET, 3)).isNotEmpty();
    assertThat(cluster.node(1).details().warnings())
        .extracting(NodeWarning::code)
        .contains(NodeWarning.NOT_ERASED);
    cluster.pass(60);
    assertThat(cluster.node(3).details().warnings())
        .extracting(NodeWarning::code)
        .contains(NodeWarning.NOT_ERASED);
    cluster.start(2);
    cluster.pass(20);
    assertThat(cluster.node(1).details().erasing()).isEmpty();
    assertThat(List.of(1, 3))
        .flatMap(id -> cluster.node(id).details().warnings())
        .extracting(NodeWarning::code)
        .doesNotContain(NodeWarning.NOT_ERASED);
  }

  private static Notes forgetful() {
    return new Notes() {
      @Override
      public Integer apply(String command, Moment at) {
        return super.apply(command.replace("stays", "lost"), at);
      }
    };
  }

  @Test
  void leavesADivergedMemberItsFiles() {
    var cluster = new NotesCluster(3, 1);
    cluster.machines = id -> id == 3 ? forgetful() : new Notes();
    cluster.found().driver.elect(1);
    List<String> before = cluster.writeAndForget().snapshotsOf(3);

    Erasure erasure = cluster.node(1).erase().join();

    assertThat(erasure.erased()).containsExactly(NodeId.of(1), NodeId.of(2));
    assertThat(cluster.node(3).details().role()).isEqualTo(Role.STOPPED);
    assertThat(cluster.snapshotsOf(3)).isEqualTo(before);
  }

  @Test
  void keepsTheLogOfASoleReplicaWhoseNewReleaseReplaysItDifferently() {
    var cluster = new NotesCluster(1, 1).found().writeAndForget();
    cluster.pass(3);
    cluster.crash(1, false);
    cluster.machines = id -> forgetful();

    assertThatThrownBy(() -> cluster.found().node(1).erase().join())
        .hasMessageContaining("the replay of the log gives another state");

    cluster.crash(1, false);
    cluster.machines = id -> new Notes();
    cluster.found().pass(5);
    assertThat(cluster.textsOf(1)).isEqualTo(KEPT);
  }

  @Test
  void waitsForTheEndOfADeploymentThatChangesTheDigest() {
    var cluster = new NotesCluster(3, 1).found().writeAndForget();
    cluster.machines =
        id ->
            new Notes() {
              @Override
              public int digestVersion() {
                return 2;
              }
            };
    cluster.driver.elect(1);
    cluster.crash(3, false);
    cluster.start(3);

    Erasure during = cluster.node(1).erase().join();

    assertThat(remaindersOf(during)).containsExactly(tuple(3, Remainder.BLOCKED));
    for (int id = 1; id <= 2; id++) {
      cluster.crash(id, false);
      cluster.start(id);
    }
    cluster.pass(30);
    assertThat(cluster.filesWith(SECRET, 3)).isEmpty();
  }

  @Test
  void keepsTheOldSnapshotsIfANewOneIsDamagedAndTriesAgain() {
    var cluster = new NotesCluster(1, 1).found().writeAndForget();
    List<String> before = cluster.snapshotsOf(1);
    CompletableFuture<Erasure> answer = cluster.node(1).erase();
    cluster.driver.await("a new snapshot", () -> cluster.snapshotsOf(1).size() == 3);
    cluster.driver.advance(Duration.ofMillis(1));
    String name = cluster.snapshotsOf(1).get(2);
    byte[] bytes = cluster.disk(1).bytes(name);
    bytes[bytes.length - 1] ^= 1;
    cluster.disk(1).damage(name, bytes);

    Erasure erasure = answer.join();

    assertThat(remaindersOf(erasure)).containsExactly(tuple(1, Remainder.BLOCKED));
    assertThat(cluster.snapshotsOf(1)).containsAll(before).doesNotContain(name);
    cluster.pass(15);
    assertThat(cluster.filesWith(SECRET, 1)).isEmpty();
    assertThat(cluster.snapshotsOf(1)).hasSize(2);
  }

  @Test
  void goesOnServingOnADiskWithoutRoomForTheErasure() {
    var cluster = new NotesCluster(1, 1).found();
    cluster.write("ann", SECRET.repeat(3));
    cluster.write("ann", "");
    cluster.write("large", "x".repeat(60_000));
    cluster.pass(1);
    cluster.disk(1).capacityBytes(cluster.disk(1).bytes() + 50_000);

    Erasure erasure = cluster.node(1).erase().join();

    assertThat(remaindersOf(erasure)).containsExactly(tuple(1, Remainder.BLOCKED));
    cluster.write("bob", "stays");
    cluster.disk(1).capacityBytes(Long.MAX_VALUE);
    cluster.pass(30);
    assertThat(cluster.filesWith(SECRET, 1)).isEmpty();
  }

  @Test
  void includesANodeThatHasFetchedTheLogBeforeItIsAdded() {
    var cluster = new NotesCluster(3, 1).found().writeAndForget();
    cluster.start(4);
    cluster.pass(20);
    cluster.node(1).erase().join();
    assertThat(cluster.filesWith(SECRET, 4)).isNotEmpty();

    cluster.node(1).changeMembers(to -> to.add(4, "memory:4")).join();
    cluster.pass(10);

    assertThat(cluster.filesWith(SECRET, 4)).isEmpty();
    assertThat(cluster.node(1).details().erasing()).isEmpty();
  }

  @Test
  void dropsTheTextOfASkippedCommandAndKeepsTheSkip() {
    var cluster = new NotesCluster(1, 1).found();
    assertThatThrownBy(() -> cluster.node(1).propose(SECRET).join()); // it has no equals sign
    cluster.pass(1);
    Matcher name =
        Pattern.compile("[0-9]+-[0-9a-f]{16}").matcher(cluster.node(1).details().toString());
    assertThat(name.find()).isTrue();
    cluster.crash(1, false);
    cluster.settings = builder -> builder.skipCommands(name.group());
    cluster.found().pass(10);
    assertThat(cluster.node(1).details().skippedCommands().toString()).contains(SECRET);

    assertThat(cluster.node(1).erase().join().isComplete()).isTrue();

    assertThat(cluster.filesWith(SECRET, 1)).isEmpty();
    assertThat(cluster.node(1).details().skippedCommands()).hasSize(1);
  }

  @Test
  void takesAnotherSnapshotIfANewOneCannotBeRead() {
    var cluster = new NotesCluster(1, 1).found().writeAndForget();
    CompletableFuture<Erasure> answer = cluster.node(1).erase();
    cluster.driver.await("a new snapshot", () -> cluster.snapshotsOf(1).size() == 3);
    cluster.driver.advance(Duration.ofMillis(1));
    cluster.disk(1).failReads(cluster.snapshotsOf(1).get(2), 200);

    assertThat(remaindersOf(answer.join())).containsExactly(tuple(1, Remainder.BLOCKED));
    cluster.pass(15);

    assertThat(cluster.filesWith(SECRET, 1)).isEmpty();
  }

  @Test
  void repeatsASnapshotForAWitnessThatHasFailed() {
    var cluster = withSetting(1, "snapshot-bytes", "0");
    boolean[] hasFailed = {false};
    Notes failsOnce =
        new Notes() {
          @Override
          public Snapshot snapshot() {
            boolean isForWitness = cluster.node(1).details().erasing().equals(Set.of(NodeId.of(2)));
            if (isForWitness && !hasFailed[0]) {
              hasFailed[0] = true;
              throw new IllegalStateException("only this time");
            }
            return super.snapshot();
          }
        };
    cluster.machines = id -> id == 1 ? failsOnce : null;
    cluster.found().start(2);
    cluster.node(1).changeMembers(to -> to.addWitness(2, "memory:2")).join();

    Erasure erasure = cluster.writeAndForget().node(1).erase().join();

    assertThat(hasFailed[0]).isTrue();
    assertThat(erasure.remainders()).isEmpty();
  }

  @Test
  void isRejectedWithoutAQuorum() {
    var alone = new NotesCluster(3, 1).found();
    alone.nodes.isolate(1);

    assertThatThrownBy(() -> alone.node(1).erase().join())
        .hasCauseInstanceOf(RejectedException.class);
  }

  @Test
  void hasAnUnknownOutcomeIfTheNodeCloses() {
    var cluster = new NotesCluster(3, 1).found().writeAndForget();
    CompletableFuture<Erasure> answer = cluster.node(2).erase();
    cluster.driver.await("the request", () -> !cluster.node(2).details().erasing().isEmpty());

    cluster.node(2).close();

    assertThatThrownBy(answer::join).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void erasesByItselfAfterTheSettingsTimeAndThenRests() {
    var cluster = withSetting(3, "erase-after", "1m").found();
    cluster.pass(70);
    assertThat(cluster.snapshotsOf(1)).as("a cluster without commands").isEmpty();
    cluster.writeAndForget().pass(30);
    for (int id = 1; id <= 3; id++) { // a restart does not begin the time again
      cluster.node(id).snapshot().join();
      cluster.crash(id, false);
      cluster.start(id);
    }

    cluster.pass(25);
    assertThat(cluster.filesWith(SECRET, 1)).isNotEmpty();
    cluster.pass(10);

    for (int id = 1; id <= 3; id++) {
      assertThat(cluster.filesWith(SECRET, id)).isEmpty();
    }
    long slot = cluster.node(1).details().chosenSlot();
    cluster.pass(130);
    assertThat(cluster.node(1).details().chosenSlot()).isEqualTo(slot);
  }

  @Test
  void erasesNothingByItselfByDefault() {
    var cluster = new NotesCluster(1, 1).found().writeAndForget();

    cluster.pass(300);

    assertThat(cluster.filesWith(SECRET, 1)).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1s", "500ms", "soon"})
  void refusesASettingThatCannotBeKept(String value) {
    assertThatThrownBy(() -> withSetting(1, "erase-after", value).found())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("erase-after: ");
  }
}
