package io.github.multipaxos.system.stored;

import static io.github.multipaxos.system.stored.Reopened.LONG;
import static io.github.multipaxos.system.stored.Reopened.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.commit.AtomicCommit;
import io.github.multipaxos.commit.InDoubt;
import io.github.multipaxos.commit.participant.ClusterResource;
import io.github.multipaxos.commit.participant.ParticipantCommand;
import io.github.multipaxos.commit.participant.ParticipantMachine;
import io.github.multipaxos.commit.participant.ParticipantReply;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.LockInfo;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts killed clusters of plain nodes: a counter in files, the lock service and a participant.
 */
class StoredServicesTest {

  private static final String OLD = "022ffe1c/directories/services-5.zip";
  private static final String FIRST = "6a99f207/directories/services-1.zip";
  private static final String BASELINE = "6a99f207/directories/services-14.zip";
  private static final String NEWEST = "level-15/directories/services-15.zip";

  @TempDir private Path directory;

  /** The numbers 1 to 70 were added. Member 1 loses its store, and member 3 lacks the last five. */
  @ParameterizedTest
  @ValueSource(strings = {OLD, FIRST, BASELINE, NEWEST})
  void aCounterInFilesContinues(String name) throws Exception {
    try (var sample = new Reopened(name, directory)) {
      Files.delete(sample.path("counter-1"));
      Members members = Loopback.members(3);
      List<PaxosNode<Long, Long>> all = new ArrayList<>();

      for (int id = 1; id <= 3; id++) {
        all.add(startCounter(sample, "files", id, members));
      }

      for (var node : all) {
        assertThat(node.propose(0L).get()).isEqualTo(70 * 71 / 2);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {OLD, BASELINE, NEWEST})
  void theBackupWithFilesIsRestored(String name) throws Exception {
    try (var sample = new Reopened(name, directory)) {
      sample.restore("files.backup", "restored-4");

      var node = startCounter(sample, "restored", 4, alone());

      assertThat(node.propose(0L).get()).isEqualTo(60 * 61 / 2);
    }
  }

  /** Member 1 has the lock "early" in its snapshot, and the lock "late" in its log. */
  @ParameterizedTest
  @ValueSource(strings = {OLD, FIRST, BASELINE, NEWEST})
  void locksStayHeldAndTransactionsInDoubtEnd(String name) throws Exception {
    try (var sample = new Reopened(name, directory)) {
      Members ofLocks = Loopback.members(3);
      Members ofWallet = Loopback.members(3);
      List<Coordination> locks = new ArrayList<>();
      List<PaxosNode<ParticipantCommand<Long>, ParticipantReply<String>>> wallets =
          new ArrayList<>();
      for (int id = 1; id <= 3; id++) {
        locks.add(startLocks(sample, "locks", id, ofLocks));
        var machine = new ParticipantMachine<>(new Wallet(), Codec.longs());
        var builder = PaxosNode.builder(machine, ParticipantCommand.codec(Codec.longs()));
        var wallet = sample.place(builder, "wallet", id, ofWallet).start();
        sample.closeLater(wallet::close);
        wallets.add(wallet);
      }

      for (Coordination member : locks) {
        assertHoldsTheLocks(member, sample.lines("tokens.txt"));
        assertThat(AtomicCommit.inDoubt(member).get())
            .extracting(InDoubt::decision)
            .contains(InDoubt.Decision.COMMIT);
      }
      for (var wallet : wallets) {
        assertThat(stateOf(wallet)).isEqualTo("balance 3, promised 330");
      }

      // The transaction of 30 has a verdict. That of 300 has none, and its coordinator is gone.
      var commit =
          AtomicCommit.builder(locks.get(0))
              .resource("east", ClusterResource.of(wallets.get(0), LONG))
              .resource("west", ClusterResource.of(wallets.get(1), LONG))
              .start();
      sample.closeLater(commit::close);
      for (var wallet : wallets) {
        patiently()
            .untilAsserted(() -> assertThat(stateOf(wallet)).isEqualTo("balance 33, promised 0"));
      }

      assertThat(locks.get(2).lock("new").acquire(LONG).get().orElseThrow().token())
          .isGreaterThan(Long.parseLong(sample.lines("tokens.txt").get(1)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {OLD, FIRST, BASELINE, NEWEST})
  void theBackupOfTheLockServiceIsRestored(String name) throws Exception {
    try (var sample = new Reopened(name, directory)) {
      sample.restore("locks.backup", "restored-4");

      Coordination member = startLocks(sample, "restored", 4, alone());

      assertThat(member.config(Codec.strings()).get("colour").get().orElseThrow().value())
          .isEqualTo("green");
      assertThat(member.lock("new").acquire(LONG).get().orElseThrow().token())
          .isGreaterThan(Long.parseLong(sample.lines("tokens.txt").get(1)));
    }
  }

  private static void assertHoldsTheLocks(Coordination member, List<String> tokens)
      throws Exception {
    LockInfo early = member.locks("early").get().get(0);
    LockInfo late = member.locks("late").get().get(0);

    assertThat(List.of(early, late))
        .flatExtracting(LockInfo::holders)
        .extracting(it -> it.owner() + " " + it.token())
        .containsExactly("holder " + tokens.get(0), "holder " + tokens.get(1));
    assertThat(early.waiters()).extracting(LockInfo.Claimant::owner).containsExactly("waiter");
    assertThat(member.lock("late").acquire(Duration.ZERO).get()).isEmpty();
    assertThat(member.config(Codec.strings()).get("colour").get().orElseThrow().value())
        .isEqualTo("green");
  }

  private static String stateOf(PaxosNode<ParticipantCommand<Long>, ParticipantReply<String>> node)
      throws Exception {
    return node.propose(ParticipantCommand.of(0L)).get().result();
  }

  private static Members alone() {
    return Members.parse("4=127.0.0.1:" + Loopback.freePort());
  }

  private static PaxosNode<Long, Long> startCounter(
      Reopened sample, String cluster, int id, Members members) throws IOException {
    FileCounter counter = new FileCounter(sample.path("counter-" + id));
    var builder = PaxosNode.builder(counter, Codec.longs()).diskState(counter);
    PaxosNode<Long, Long> node = sample.place(builder, cluster, id, members).start();
    sample.closeLater(node::close);
    return node;
  }

  private static Coordination startLocks(Reopened sample, String cluster, int id, Members members)
      throws IOException {
    Coordination member =
        Coordination.start(
            ClientOptions.defaults().withTtl(LONG).withTimeout(LONG),
            node -> sample.place(node, cluster, id, members));
    sample.closeLater(member::close);
    return member;
  }
}
