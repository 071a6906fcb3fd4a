package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Release.NEW;
import static io.github.multipaxos.testkit.node.Release.OLD;
import static io.github.multipaxos.testkit.node.Release.SILENT;
import static io.github.multipaxos.testkit.node.Release.TOLERANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rules C7 and C8. Only the new release can read negative numbers. */
class NameAgreementTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration SETTLING = Duration.ofSeconds(6);

  private DrivenCluster<Long, Long> cluster;
  private PaxosConfig config;
  private History newest;
  private final Map<Integer, Release> releases = new HashMap<>();
  private final Map<Integer, History> histories = new LinkedHashMap<>();

  private static final class History implements StateMachine<Long, Long> {
    final List<Long> applied = new ArrayList<>();

    @Override
    public Long apply(Long command, Moment at) {
      applied.add(command);
      return command;
    }

    @Override
    public Snapshot snapshot() {
      List<Long> copy = List.copyOf(applied);
      return out -> {
        DataOutputStream data = new DataOutputStream(out);
        data.writeInt(copy.size());
        for (long command : copy) {
          data.writeLong(command);
        }
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      DataInputStream data = new DataInputStream(in);
      applied.clear();
      for (int left = data.readInt(); left > 0; left--) {
        applied.add(data.readLong());
      }
    }
  }

  private void start(Duration upgradeDelay, Release... deployed) {
    config = PaxosConfig.builder().tick(Duration.ofMillis(50)).upgradeDelay(upgradeDelay).build();
    cluster = new DrivenCluster<>(deployed.length, this::builder).startAll();
    cluster.advance(SETTLING);
    for (int id = 1; id <= deployed.length; id++) {
      deploy(id, deployed[id - 1]);
    }
  }

  private PaxosNode.Builder<Long, Long> builder(int id) {
    newest = new History();
    return PaxosNode.builder(newest, releases.getOrDefault(id, SILENT)).config(config);
  }

  private void start(Release... deployed) {
    start(Duration.ofMillis(500), deployed);
  }

  private void restart(int id, Release release) {
    cluster.kill(id);
    releases.put(id, release);
    cluster.start(id);
    histories.put(id, newest);
  }

  private void deploy(int id, Release release) {
    restart(id, release);
    cluster.advance(SETTLING);
  }

  private void join(int id, Release release) {
    releases.put(id, release);
    cluster.start(id);
  }

  private CompletableFuture<?> change(int at, Consumer<MembershipEdit> edit) {
    var changed = cluster.node(at).changeMembers(edit);
    cluster.advance(SETTLING);
    return changed;
  }

  private CompletableFuture<Long> propose(int at, long command) {
    CompletableFuture<Long> result = cluster.node(at).propose(command, TIMEOUT);
    for (int tick = 0; tick < 200 && !result.isDone(); tick++) {
      cluster.advance(Duration.ofMillis(50));
    }
    return result;
  }

  private static Throwable failureOf(CompletableFuture<?> result) {
    return result.handle((value, failure) -> failure).getNow(null);
  }

  private static void assertUnreadable(CompletableFuture<?> result, String members) {
    assertThat(failureOf(result))
        .isInstanceOfSatisfying(
            RejectedException.class,
            it -> assertThat(it.code()).isEqualTo(ErrorCodes.UNREADABLE_COMMAND))
        .hasMessageContaining("because " + members + " cannot read negative");
  }

  private void assertRunning(int... ids) {
    cluster.advance(Duration.ofSeconds(1));
    for (int id : ids) {
      assertThat(cluster.node(id).details().failure()).isEmpty();
    }
  }

  @Test
  void rejectsANewNameUntilTheLastMemberIsUpgraded() {
    start(OLD, OLD, NEW);
    long chosen = cluster.node(3).details().chosenSlot();

    assertUnreadable(propose(3, -1), "member 1 and member 2");
    assertRunning(1, 2, 3);
    assertThat(cluster.node(3).details().chosenSlot()).isEqualTo(chosen);
    assertThat(propose(3, 2)).isCompletedWithValue(2L);
    deploy(2, NEW);
    assertUnreadable(propose(2, -3), "member 1");
    deploy(1, NEW);

    for (int id = 1; id <= 3; id++) {
      assertThat(propose(id, -id)).isCompletedWithValue((long) -id);
      assertThat(cluster.node(id).details().pendingOperations()).isZero();
    }
  }

  @Test
  void remembersAMemberThatIsDownAcrossSnapshotsAndRestartsUntilItIsRemoved() {
    start(OLD, OLD, OLD);
    cluster.kill(1);
    deploy(2, NEW);
    deploy(3, NEW);
    var snapshot = cluster.node(3).snapshot();
    cluster.advance(SETTLING);
    assertThat(snapshot).isCompleted();

    restart(3, NEW);

    assertUnreadable(propose(3, -1), "member 1");
    assertThat(change(3, to -> to.remove(1))).isCompleted();
    assertThat(propose(3, -1)).isCompletedWithValue(-1L);
  }

  @Test
  void doesNotWaitForAnUpgradedMemberThatIsDown() {
    start(NEW, NEW, NEW);

    cluster.kill(1);

    assertThat(propose(3, -1)).isCompletedWithValue(-1L);
  }

  @Test
  void checksWhatIsProposedBeforeTheNodeHasCaughtUp() {
    start(OLD, OLD, OLD);

    restart(3, NEW);
    var first = cluster.node(3).propose(1L, TIMEOUT);
    var unreadable = cluster.node(3).propose(-2L, TIMEOUT);
    var last = propose(3, 3);

    assertUnreadable(unreadable, "member 1 and member 2");
    assertThat(List.of(first, last)).allSatisfy(it -> assertThat(it).isCompleted());
    assertThat(newest.applied).containsExactly(1L, 3L);
  }

  @Test
  void rejectsAHeldCommandAtItsDeadline() {
    start(OLD, OLD, OLD);
    cluster.isolate(3);
    restart(3, NEW);

    var result = cluster.node(3).propose(1L, Duration.ofSeconds(1));
    cluster.advance(Duration.ofSeconds(2));

    assertThat(failureOf(result))
        .isInstanceOfSatisfying(
            RejectedException.class, it -> assertThat(it.code()).isEqualTo(ErrorCodes.DEADLINE));
  }

  @Test
  void protectsAMemberThatIsRolledBackBeforeTheNameIsUsed() {
    start(NEW, NEW, NEW);

    deploy(1, OLD);

    assertUnreadable(propose(3, -1), "member 1");
    assertThat(propose(1, 2)).isCompletedWithValue(2L);
    assertThat(propose(3, 3)).isCompletedWithValue(3L);
  }

  @Test
  void keepsUsingANameThatAnOlderJoinerCannotReplay() {
    start(NEW, NEW, NEW);
    assertThat(propose(3, -1)).isCompleted();

    join(4, OLD);
    var _ = change(3, to -> to.add(4, "memory:4"));

    assertThat(cluster.node(4).details().failure())
        .get()
        .asString()
        .contains("need the new release", "member 3 has proposed with another release")
        .doesNotContain("skip-commands");
    assertThat(cluster.node(3).details().members().membership().voters()).hasSize(3);
    assertThat(propose(3, -2)).isCompletedWithValue(-2L);
  }

  @Test
  void protectsAnOlderLearnerAndIgnoresAWitness() {
    start(NEW, NEW, NEW);
    cluster.start(4, PaxosNode.<Long, Long>witness().config(config));
    assertThat(change(3, to -> to.addWitness(4, "memory:4"))).isCompleted();
    join(5, OLD);
    assertThat(change(3, to -> to.addLearner(5, "memory:5"))).isCompleted();

    assertUnreadable(propose(3, -1), "member 5");
    assertThat(change(3, to -> to.remove(5))).isCompleted();
    assertThat(propose(3, -1)).isCompletedWithValue(-1L);
    assertRunning(1, 2, 3, 4);
  }

  @Test
  void presumesThatAMemberWhichNeverSpokeRunsTheEarlierRelease() {
    start(OLD, OLD, OLD);
    assertThat(change(3, to -> to.addLearner(4, "memory:4"))).isCompleted();
    assertThat(propose(3, 1)).isCompleted();

    for (int id = 1; id <= 3; id++) {
      deploy(id, NEW);
    }

    assertUnreadable(propose(3, -1), "member 4");
    join(4, NEW);
    cluster.advance(SETTLING);
    assertThat(propose(3, -1)).isCompletedWithValue(-1L);
  }

  @Test
  void dropsACommandThatWasCheckedBeforeAnOlderMemberJoined() {
    start(NEW, NEW, NEW);
    int leader = cluster.leader();
    int follower = leader % 3 + 1;
    cluster.process(follower).holdStateMachine(true);
    join(4, OLD);
    assertThat(change(leader, to -> to.add(4, "memory:4"))).isCompleted();

    var unreadable = cluster.node(follower).propose(-1L, TIMEOUT);
    var readable = cluster.node(follower).propose(2L, TIMEOUT);
    cluster.advance(SETTLING);
    assertThat(unreadable).isNotDone();
    cluster.process(follower).holdStateMachine(false);
    cluster.advance(SETTLING);

    assertUnreadable(unreadable, "member 4");
    assertThat(readable).isCompletedWithValue(2L);
    assertThat(newest.applied).containsExactly(2L);
    assertRunning(1, 2, 3, 4);
  }

  @Test
  void dropsTheSameCommandsAfterRestoringAFenceFromASnapshot() {
    start(NEW, NEW, NEW);
    int leader = cluster.leader();
    int follower = leader % 3 + 1;
    cluster.process(follower).holdStateMachine(true);
    deploy(follower % 3 + 1, OLD);
    var snapshot = cluster.node(leader).snapshot();
    cluster.advance(SETTLING);
    assertThat(snapshot).isCompleted();
    var unreadable = cluster.node(follower).propose(-1L, TIMEOUT);
    var readable = cluster.node(follower).propose(2L, TIMEOUT);
    cluster.advance(SETTLING);

    deploy(leader, NEW);
    cluster.process(follower).holdStateMachine(false);
    cluster.advance(SETTLING);

    assertUnreadable(unreadable, "member " + (follower % 3 + 1));
    assertThat(readable).isCompletedWithValue(2L);
    assertThat(histories.values()).allSatisfy(it -> assertThat(it.applied).containsExactly(2L));
  }

  @Test
  void liftsTheFenceOfAMemberThatWasDown() {
    start(NEW, NEW, NEW);
    int leader = cluster.leader();
    int rolledBack = leader % 3 + 1;
    cluster.kill(leader);
    deploy(rolledBack, OLD);

    cluster.start(leader);

    assertUnreadable(propose(leader, -1), "member " + rolledBack);
    assertThat(propose(leader, 2)).isCompletedWithValue(2L);
    assertRunning(1, 2, 3);
  }

  @Test
  void forgetsTheNamesOfAMemberWhoseCodecHasNoneAfterARestart() {
    start(OLD, NEW, NEW);
    assertUnreadable(propose(3, -1), "member 1");

    deploy(1, SILENT);

    assertThat(propose(1, 1)).isCompleted();
    assertThat(propose(3, -2)).isCompletedWithValue(-2L);
  }

  static IntStream seeds() {
    return IntStream.range(0, Boolean.getBoolean("tests.full") ? 30 : 6);
  }

  /** Node 1 changes its release again and again, while the others lag, restart and lose links. */
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("full")
  void appliesEachCommandOnceAndNoneThatASettledMemberCannotRead(int seed) {
    start(NEW, NEW, NEW);
    Random random = new Random(seed);
    Map<Long, CompletableFuture<Long>> results = new LinkedHashMap<>();
    long number = 0;

    for (int round = 0; round < 8; round++) {
      boolean isOld = round % 2 == 0;
      restart(1, isOld ? TOLERANT : NEW);
      History first = newest;
      long own = ++number;
      results.put(own, cluster.node(1).propose(own, TIMEOUT));
      for (int step = 0; step < 30; step++) {
        int node = 2 + random.nextInt(2);
        switch (random.nextInt(14)) {
          case 0 -> cluster.isolate(node);
          case 1, 2, 3 -> cluster.network().healAll();
          case 4, 5, 6 -> cluster.process(node).holdStateMachine(random.nextBoolean());
          case 7 -> cluster.process(node).stepped().handOverLeadership();
          case 8 -> restart(node, NEW);
          case 9 -> assertThat(cluster.node(node).snapshot()).isNotCancelled();
          default -> {}
        }
        long command = ++number * (random.nextBoolean() ? 1 : -1);
        results.put(command, cluster.node(node).propose(command, TIMEOUT));
        cluster.advance(Duration.ofMillis(50L * random.nextInt(8)));
      }
      if (isOld && first.applied.contains(own)) {
        assertThat(first.applied.subList(first.applied.indexOf(own), first.applied.size()))
            .allMatch(it -> it > 0);
      }
    }
    cluster.network().healAll();
    cluster.process(2).holdStateMachine(false);
    cluster.process(3).holdStateMachine(false);
    deploy(1, NEW);

    for (int id = 3; id >= 1; id--) {
      assertThat(propose(id, -number - id)).isCompleted();
    }
    assertRunning(1, 2, 3);
    assertThat(histories.values())
        .allSatisfy(it -> assertThat(it.applied).isEqualTo(newest.applied));
    assertThat(newest.applied).doesNotHaveDuplicates();
    results.forEach(
        (command, result) -> {
          if (failureOf(result) instanceof RejectedException rejected) {
            assertThat(newest.applied).doesNotContain(command);
            assertThat(command < 0 || !rejected.code().equals(ErrorCodes.UNREADABLE_COMMAND))
                .isTrue();
          } else if (result.isDone() && !result.isCompletedExceptionally()) {
            assertThat(newest.applied).contains(command);
          }
        });
  }
}
