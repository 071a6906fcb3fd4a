package io.github.multipaxos.testkit.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.StartProgress;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rule E15 in virtual time. Node 1 leads at first, and every node has a snapshot. */
class RestoringVoterTest {

  private final DrivenCluster<Long, Long> cluster = new DrivenCluster<>(3, id -> builder());
  private long silentNanos;
  private Runnable insideRestore = () -> {};
  private long written;
  private int commandVersion = 1;

  private final class Sum implements StateMachine<Long, Long> {
    private final int version = commandVersion;
    private long sum;

    @Override
    public Long apply(Long command, Moment at) {
      sum += command;
      return sum;
    }

    @Override
    public int newestCommandVersion() {
      return version;
    }

    @Override
    public Snapshot snapshot() {
      long copy = sum;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      insideRestore.run();
      sum = new DataInputStream(in).readLong();
    }
  }

  /** Virtual time stands still during a call, so the progress of a restore gets its own clock. */
  private PaxosNode.Builder<Long, Long> builder() {
    PaxosNode.Builder<Long, Long> builder = PaxosNode.builder(new Sum(), Codec.longs());
    try {
      Field clock = StartProgress.class.getDeclaredField("nanos");
      clock.setAccessible(true);
      clock.set(NodeBuilder.of(builder).progress(), (LongSupplier) () -> silentNanos);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
    return builder;
  }

  @BeforeEach
  void start() {
    cluster.startAll().driver().elect(1);
    write(1);
    cluster.advance(ofSeconds(1));
    IntStream.rangeClosed(1, 3).forEach(this::snapshot);
  }

  private void snapshot(int id) {
    cluster.driver().await(cluster.node(id).snapshot());
  }

  /** Proposes a command, which must be answered without a noticeable delay. */
  private void write(int id) {
    CompletableFuture<Long> sum = cluster.node(id).propose(1L);
    cluster.driver().runUntil(sum::isDone, ofMillis(100));
    assertThat(sum).isCompletedWithValue(++written);
  }

  private void writeForSeconds(int id, int seconds) {
    for (int i = 0; i < 4 * seconds; i++) {
      write(id);
      cluster.advance(ofMillis(250));
    }
  }

  private void restart(int id) {
    cluster.kill(id);
    cluster.startRestoring(id);
    cluster.advance(ofSeconds(2));
  }

  private void finish(int id) throws IOException {
    cluster.process(id).stepped().restore();
    cluster.driver().await(cluster.node(id).whenReady());
  }

  private void compactWithoutThird() {
    cluster.kill(3);
    for (int i = 0; i < 3; i++) {
      writeForSeconds(1, 1);
      snapshot(1);
      snapshot(2);
    }
  }

  @Test
  @Tag("full")
  void writesGoOnForTenMinutesWithOnlyARestoringFollower() throws IOException {
    restart(3);
    cluster.kill(2);
    writeForSeconds(1, 600);
    assertThat(cluster.node(3).details().health().isReady()).isFalse();
    assertThat(cluster.node(3).details().health().isLive()).isTrue();

    finish(3);
    cluster.driver().await(cluster.node(1).transferLeadership(NodeId.of(3)));
    write(3);
  }

  @Test
  void theFirstOfThreeToFinishIsElectedByTheOthers() throws IOException {
    IntStream.rangeClosed(1, 3).forEach(this::restart);
    cluster.advance(ofSeconds(10));
    assertThat(cluster.node(2).details().leader()).isEmpty();

    finish(2);
    assertThat(cluster.leader()).isEqualTo(2);
    write(2);
  }

  @Test
  void aTransferToItFailsAndDelaysNoWrite() {
    restart(3);
    CompletableFuture<Void> transfer = cluster.node(1).transferLeadership(NodeId.of(3));
    writeForSeconds(1, 5);

    assertThatThrownBy(transfer::join).hasCauseInstanceOf(RejectedException.class);
    assertThat(cluster.leader()).isEqualTo(1);
  }

  @Test
  void aLeaderHandsOverToTheOtherFollower() {
    restart(2);
    cluster.process(1).stepped().handOverLeadership();
    cluster.advance(ofMillis(300));

    assertThat(cluster.leader()).isEqualTo(3);
  }

  @Test
  @Tag("full")
  void aPreferredMemberLeadsOnlyAfterItsReplay() throws IOException {
    restart(3);
    cluster.driver().await(cluster.node(1).changeMembers(it -> it.priority(3, 1)));
    for (int i = 0; i < 5000; i++) {
      write(1);
    }
    cluster.process(3).holdStateMachine(true);
    cluster.process(3).stepped().restore();
    writeForSeconds(1, 10);
    assertThat(cluster.leader()).isEqualTo(1);

    cluster.process(3).holdStateMachine(false);
    cluster.advance(ofSeconds(10));
    assertThat(cluster.leader()).isEqualTo(3);
  }

  @Test
  @Tag("full")
  void anUpgradeWaitsForTheRestore() throws IOException {
    commandVersion = 2;
    IntStream.rangeClosed(1, 3).forEach(this::restart);
    finish(1);
    finish(2);
    cluster.advance(ofMinutes(6));
    assertThat(cluster.node(1).details().members().versions().commands()).isEqualTo(1);

    finish(3);
    cluster.advance(ofMinutes(6));
    assertThat(cluster.node(1).details().members().versions().commands()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void anUpgradeWaitsForTheReplayOfTheLog(int replaying) throws IOException {
    writeForSeconds(1, 2);
    commandVersion = 2;
    IntStream.rangeClosed(1, 3).forEach(this::restart);
    cluster.process(replaying).holdStateMachine(true);
    cluster.process(replaying).stepped().restore();
    cluster.advance(ofSeconds(5));
    finish(2);
    finish(4 - replaying);

    cluster.advance(ofMinutes(6));
    assertThat(cluster.node(2).details().members().versions().commands()).isEqualTo(1);

    cluster.process(replaying).holdStateMachine(false);
    cluster.advance(ofMinutes(6));
    assertThat(cluster.node(2).details().members().versions().commands()).isEqualTo(2);
  }

  @Test
  void aWitnessSaysThatItHasNoStateMachineWhileItReplaysItsLog() {
    cluster.start(4, PaxosNode.witness());
    cluster.driver().await(cluster.node(1).changeMembers(to -> to.addWitness(4, "memory:4")));
    writeForSeconds(1, 2);
    cluster.kill(4);
    cluster.advance(ofSeconds(5));
    assertThat(cluster.node(1).details().supported().get(NodeId.of(4)).commands()).isOne();

    cluster.start(4, PaxosNode.witness());
    cluster.process(4).holdStateMachine(true);
    cluster.advance(ofSeconds(5));

    assertThat(cluster.node(4).details().appliedSlot())
        .isLessThan(cluster.node(4).details().chosenSlot());
    assertThat(cluster.node(1).details().supported().get(NodeId.of(4)).commands())
        .isEqualTo(Versions.ANY_COMMANDS);
  }

  @Test
  void aNewerSnapshotWaitsForTheRestore() throws IOException {
    long own = cluster.node(3).details().snapshotSlot();
    compactWithoutThird();
    restart(3);
    cluster.kill(2);
    writeForSeconds(1, 5);
    assertThat(cluster.node(3).details().snapshotSlot()).isEqualTo(own);

    finish(3);
    write(3);
    assertThat(cluster.node(3).details().snapshotSlot()).isGreaterThan(own);
  }

  @Test
  void votesButDoesNotLeadWhileItRestoresAFetchedSnapshot() {
    compactWithoutThird();
    cluster.start(3);
    cluster.process(3).holdStateMachine(true);
    cluster.driver().await(cluster.process(3).stepped()::isRestoring);
    cluster.kill(2);
    writeForSeconds(1, 3);

    restart(1);
    cluster.advance(ofSeconds(10));
    assertThat(cluster.node(3).details().leader()).isEmpty();

    cluster.process(3).holdStateMachine(false);
    cluster.driver().await(cluster.node(3).whenReady());
    write(3);
  }

  @Test
  void isNotLiveWhileTheRestoreOfAFetchedSnapshotHangs() {
    compactWithoutThird();
    cluster.start(3);
    List<NodeHealth> seen = new ArrayList<>();
    insideRestore =
        () -> {
          for (int minutes : List.of(20, 1)) {
            silentNanos += ofMinutes(minutes).toNanos();
            seen.add(cluster.node(3).details().health());
          }
        };

    cluster.driver().await(cluster.node(3).whenReady());

    assertThat(seen).extracting(NodeHealth::isLive).containsExactly(true, false);
    assertThat(seen.getLast().reasons().getFirst()).contains("no progress for 21 min, so it hangs");
    assertThat(cluster.node(3).details().health().isLive()).isTrue();
  }

  @Test
  void takesPartInAnErasureAfterTheRestore() throws IOException {
    restart(3);
    var _ = cluster.node(1).erase();
    writeForSeconds(1, 20);
    assertThat(cluster.node(1).details().erasing()).containsExactly(NodeId.of(3));

    finish(3);
    cluster.driver().await(() -> cluster.node(1).details().erasing().isEmpty());
    write(3);
  }

  @Test
  void aLeaderThatRestoresUpgradesNothingAndHandsOverOnceItCan() throws IOException {
    compactWithoutThird();
    commandVersion = 2;
    restart(1);
    restart(2);
    cluster.start(3);
    cluster.process(3).holdStateMachine(true);
    cluster.advance(ofSeconds(20));
    assertThat(cluster.node(3).details().role()).isEqualTo(Role.LEADER);

    cluster.process(1).stepped().restore();
    cluster.process(2).stepped().restore();
    cluster.advance(Duration.ofMillis(300));
    var _ = cluster.node(1).changeMembers(MembershipEdit::upgrade);
    cluster.advance(ofSeconds(20));

    assertThat(cluster.node(3).details().role()).isEqualTo(Role.FOLLOWER);
    assertThat(cluster.node(1).commandVersion()).isOne();
  }
}
