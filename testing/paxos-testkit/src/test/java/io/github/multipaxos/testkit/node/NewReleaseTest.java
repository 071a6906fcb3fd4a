package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.watch.FeedReader;
import io.github.multipaxos.watch.Update;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule L21: what callers see of a member whose release has changed. */
class NewReleaseTest {
  private static final Duration SETTLED = Duration.ofSeconds(5);
  private static final Duration ROUND_TRIP = Duration.ofMillis(2);

  /** The new release takes a fee from a deposit of this size. */
  private static final long LARGE = 100;

  /** The command that empties the account. */
  private static final long EMPTY = 0;

  private final Map<Integer, Account> accounts = new HashMap<>();
  private DrivenCluster<Long, Long> cluster;
  private Driver driver;

  private static class Account implements StateMachine<Long, Long> {
    final Feed<Long> feed = Feed.retaining(1 << 20, it -> Long.BYTES);
    long balance;
    Runnable onDigest = () -> {};

    long feeFor(long amount) {
      return 0;
    }

    @Override
    public Long apply(Long amount, Moment at) {
      balance = amount == EMPTY ? 0 : balance + amount - feeFor(amount);
      feed.publish("", balance);
      return amount;
    }

    @Override
    public long digest() {
      onDigest.run();
      return balance;
    }

    @Override
    public Snapshot snapshot() {
      long captured = balance;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      balance = new DataInputStream(in).readLong();
    }
  }

  private static final class WithFee extends Account {
    @Override
    long feeFor(long amount) {
      return amount == LARGE ? 1 : 0;
    }
  }

  private void start(int id, Account release) {
    accounts.put(id, release);
    cluster.kill(id);
    cluster.start(id, PaxosNode.builder(release, Codec.longs()).feed(release.feed));
    cluster.process(id).stopOn(SafetyViolation.class);
  }

  /** Founds a cluster that member 1 leads, with a balance of 10. */
  private void found(int replicas) {
    cluster = new DrivenCluster<>(replicas);
    driver = cluster.driver();
    cluster.delays().roundTrips(Math.max(3, replicas), ROUND_TRIP);
    for (int id = 1; id <= replicas; id++) {
      start(id, new Account());
    }
    driver.elect(1);
    driver.await(cluster.node(1).propose(10L));
    driver.advance(SETTLED);
  }

  private void foundWithWitness() {
    found(2);
    cluster.start(3, PaxosNode.witness());
    driver.await(cluster.node(1).changeMembers(to -> to.addWitness(3, "memory:3")));
    driver.advance(SETTLED);
  }

  private void upgrade(int id) {
    start(id, new WithFee());
    driver.await(cluster.node(id).whenReady());
  }

  private CompletableFuture<Long> read(int id, Consistency level) {
    Account account = accounts.get(id);
    return cluster.node(id).read(level, () -> account.balance);
  }

  private Duration timeOfDeposit(int id) {
    long began = driver.nanos();
    driver.await(cluster.node(id).propose(1L));
    return Duration.ofNanos(driver.nanos() - began);
  }

  /** Has a member take the fee, and reads from it in every way until it has stopped or refuses. */
  private List<CompletableFuture<Long>> callsAfterTheFee(int id) {
    List<CompletableFuture<Long>> calls = new ArrayList<>(List.of(cluster.node(id).propose(LARGE)));
    driver.await(() -> accounts.get(id).balance == 109);
    Stream.of(
            Consistency.LINEARIZABLE,
            Consistency.LEASE,
            Consistency.atMostStale(SETTLED),
            Consistency.LOCAL)
        .forEach(level -> calls.add(read(id, level)));
    driver.advance(SETTLED.multipliedBy(3));
    return calls;
  }

  private void assertShowsNothingOfTheFee(int id) {
    FeedReader<Long> events =
        accounts.get(id).feed.reader("", cluster.node(id).details().appliedSlot(), () -> {});
    List<Object> seen = new ArrayList<>();
    accounts.get(id).onDigest = () -> seen.add(events.poll(it -> true));

    List<CompletableFuture<Long>> calls = callsAfterTheFee(id);

    assertThat(calls).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThatThrownBy(calls.get(0)::join).cause().isInstanceOf(OutcomeUnknownException.class);
    assertThat(seen).isNotEmpty().noneMatch(Update.Events.class::isInstance);
  }

  @Test
  void aFollowerShowsNoWrongStateLongAfterItsFirstComparison() {
    found(3);
    upgrade(2);
    driver.advance(SETTLED);

    assertShowsNothingOfTheFee(2);

    assertThat(cluster.node(2).details().failure()).isPresent();
    assertThat(driver.await(read(1, Consistency.LINEARIZABLE))).isEqualTo(110);
  }

  @Test
  void holdsLargeResultsOnlyWithinTheirPartOfTheHeap() {
    int fitting = (int) (LostResults.MAX_WAITING_BYTES >> 26);
    found(3);
    start(
        2,
        new Account() {
          @Override
          public Long apply(Long amount, Moment at) {
            Long result = super.apply(amount, at);
            LostResults.markSize(result, amount > 1000 ? 1 << 26 : 0);
            return result;
          }
        });
    driver.await(cluster.node(2).whenReady());

    for (int round = 0; round < 2; round++) {
      var held = Stream.generate(() -> cluster.node(2).propose(2000L)).limit(fitting).toList();
      CompletableFuture<Long> beyond = cluster.node(2).propose(2000L);
      CompletableFuture<Long> small = cluster.node(2).propose(1L);
      driver.advance(SETTLED);

      assertThat(held).allSatisfy(it -> assertThat(it).isCompletedWithValue(2000L));
      assertThatThrownBy(() -> beyond.getNow(null)).hasMessageContaining("had no room");
      assertThat(small).isCompletedWithValue(1L);
    }
  }

  @Test
  void aLeaderShowsNoWrongStateEither() {
    found(3);
    upgrade(2);
    driver.await(cluster.node(1).transferLeadership(NodeId.of(2)));

    assertShowsNothingOfTheFee(2);

    assertThat(driver.await(read(1, Consistency.LINEARIZABLE))).isEqualTo(110);
  }

  @Test
  void aReadDoesNotShowAWrongValueThatALaterCommandHasOverwritten() {
    found(3);
    upgrade(2);
    List<CompletableFuture<Long>> reads = new ArrayList<>();

    for (int round = 0; round < 20; round++) {
      var unused = cluster.node(1).propose(LARGE);
      driver.advance(Duration.ofNanos(100_000));
      unused = cluster.node(1).propose(EMPTY);
      for (int step = 0; step < 100; step++) {
        driver.advance(Duration.ofNanos(50_000));
        if (accounts.get(2).balance % 10 == 9) {
          reads.add(read(2, Consistency.LOCAL));
        }
      }
      driver.advance(Duration.ofMillis(37));
    }
    driver.advance(SETTLED);

    assertThat(reads).isNotEmpty().map(it -> it.exceptionally(any -> 0L).join()).containsOnly(0L);
  }

  @Test
  void aTieWithoutTheThirdMemberEndsLocalReadsToo() {
    found(3);
    upgrade(2);
    cluster.kill(3);

    assertThat(callsAfterTheFee(2)).allMatch(CompletableFuture::isCompletedExceptionally);

    assertThat(cluster.node(1).details().failure()).isPresent();
    assertThatThrownBy(() -> driver.await(read(2, Consistency.LOCAL)))
        .hasCauseInstanceOf(PaxosException.class);
  }

  @Test
  void everyReadIsAnsweredWhileComparisonsSkipMostHashes() {
    found(3);
    upgrade(2);
    cluster.delays().roundTrips(3, Duration.ofMillis(200));

    List<CompletableFuture<Long>> reads = new ArrayList<>();
    for (int millis = 0; millis < 3000; millis++) {
      var _ = cluster.node(1).propose(1L);
      if (millis % 100 == 0 && millis < 1000) {
        reads.add(read(2, Consistency.LOCAL));
      }
      driver.advance(Duration.ofMillis(1));
    }

    assertThat(reads).allMatch(it -> it.isDone() && !it.isCompletedExceptionally());
  }

  @Test
  void besideAWitnessTheDisputeRejectsWhatHasWaited() {
    foundWithWitness();
    upgrade(2);

    for (CompletableFuture<Long> call : callsAfterTheFee(2)) {
      assertThatThrownBy(call::join)
          .cause()
          .isInstanceOfSatisfying(
              PaxosException.class,
              it -> assertThat(it.code()).isEqualTo(ErrorCodes.STATE_DISPUTED));
    }
  }

  @Test
  void aWrongReleaseAnswersNothingHoweverOftenItIsStarted() {
    found(3);
    cluster.kill(2);
    driver.await(cluster.node(1).propose(LARGE));

    for (int start = 0; start < 2; start++) {
      start(2, new WithFee());
      CompletableFuture<Void> ready = cluster.node(2).whenReady();
      CompletableFuture<Long> balance = read(2, Consistency.LINEARIZABLE);
      driver.await(() -> cluster.node(2).details().failure().isPresent());
      driver.advance(SETTLED);

      assertThat(List.of(ready, balance)).allMatch(CompletableFuture::isCompletedExceptionally);
    }
  }

  @Test
  void rightAnswersAndEventsCostAFewRoundTripsUntilAMajorityHasTheRelease() {
    found(3);
    Duration usual = timeOfDeposit(2);
    upgrade(2);
    FeedReader<Long> events =
        accounts.get(2).feed.reader("", cluster.node(2).details().appliedSlot(), () -> {});

    assertThat(timeOfDeposit(2)).isGreaterThan(usual).isLessThan(ROUND_TRIP.multipliedBy(10));
    assertThat(events.poll(it -> true)).isInstanceOf(Update.Events.class);
    assertThat(timeOfDeposit(3)).isEqualTo(usual);

    upgrade(3);
    driver.advance(SETTLED);
    assertThat(List.of(timeOfDeposit(2), timeOfDeposit(3))).containsOnly(usual);
  }

  /** Calls member 2, which takes the fee, beside a member that starts and applies nothing. */
  private CompletableFuture<Long> largeDepositBesideAStart() {
    found(3);
    cluster.kill(3);
    start(1, new Account());
    cluster.process(1).holdStateMachine(true);
    start(2, new WithFee());
    driver.advance(SETTLED);
    return cluster.node(2).propose(LARGE, Duration.ofMinutes(2));
  }

  @Test
  void theFirstAnswerWaitsForAReplicaThatIsStarting() {
    CompletableFuture<Long> deposit = largeDepositBesideAStart();
    driver.advance(SETTLED);
    assertThat(deposit).isNotDone();

    cluster.process(1).holdStateMachine(false);
    driver.advance(SETTLED.multipliedBy(3));

    assertThat(deposit).isCompletedExceptionally();
  }

  @Test
  void aStartThatNeverEndsHoldsBackTheFirstAnswerOnlyForHalfAMinute() {
    CompletableFuture<Long> deposit = largeDepositBesideAStart();

    driver.advance(Duration.ofSeconds(35));

    assertThat(deposit).isCompletedWithValue(LARGE);
  }

  @Test
  void theFirstAnswerWaitsThroughTheStopOfTheOthersAndTheirRollback() {
    CompletableFuture<Long> deposit = largeDepositBesideAStart();
    driver.advance(SETTLED);

    cluster.kill(1);
    driver.advance(Duration.ofMinutes(1));
    assertThat(deposit).isNotCompleted();
    start(1, new Account());
    cluster.process(1).holdStateMachine(true);
    driver.advance(SETTLED.multipliedBy(2));

    assertThat(deposit).isNotCompleted();
    assertThat(cluster.node(2).details().health().isReady()).isFalse();
  }

  @Test
  void aLeaderThatHasLostItsQuorumDoesNotGiveTheFirstAnswer() {
    CompletableFuture<Long> deposit = largeDepositBesideAStart();
    driver.await(() -> accounts.get(2).balance == 109);
    assertThat(cluster.leader()).isEqualTo(2);

    cluster.kill(1);
    driver.advance(SETTLED);

    assertThat(deposit).isNotCompleted();
  }

  @Test
  void aLeaderThatHasLostItsQuorumKeepsWhatItHoldsAfterItsFirstComparisonToo() {
    found(3);
    upgrade(2);
    driver.await(cluster.node(1).transferLeadership(NodeId.of(2)));
    CompletableFuture<Long> deposit = cluster.node(2).propose(LARGE);
    driver.await(() -> accounts.get(2).balance == 109);

    cluster.kill(1);
    cluster.kill(3);
    driver.advance(SETTLED);

    assertThat(deposit).isNotCompleted();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberThatHasAnsweredAloneDoesNotWaitForALaterStart(boolean hasOnlyRead) {
    foundWithWitness();
    cluster.kill(1);
    upgrade(2);
    driver.advance(SETTLED);
    driver.await(hasOnlyRead ? read(2, Consistency.LINEARIZABLE) : cluster.node(2).propose(1L));

    start(1, new Account());
    cluster.process(1).holdStateMachine(true);
    driver.advance(SETTLED);

    assertThat(timeOfDeposit(2)).isLessThan(ROUND_TRIP.multipliedBy(10));
  }

  @Test
  void theNewMemberIsNotReadyBeforeItsFirstComparison() {
    found(3);
    cluster.kill(3);
    driver.await(cluster.node(1).propose(1L));
    cluster.process(1).holdStateMachine(true);
    cluster.kill(2);
    start(2, new WithFee());
    CompletableFuture<Void> ready = cluster.node(2).whenReady();

    driver.await(
        () -> cluster.node(2).details().warnings().toString().contains("has been compared"));

    assertThat(cluster.node(2).details().health().isReady()).isFalse();
    assertThat(ready).isNotDone();
    cluster.process(1).holdStateMachine(false);
    driver.await(ready);
  }

  @Test
  void anUnchangedReleaseDoesNotWaitAndARollbackOnlyOnce() {
    found(3);
    Duration usual = timeOfDeposit(2);

    start(2, new Account());
    assertThat(driver.await(read(2, Consistency.LINEARIZABLE))).isEqualTo(11);
    assertThat(timeOfDeposit(2)).isEqualTo(usual);

    upgrade(2);
    start(2, new Account());
    driver.await(cluster.node(2).whenReady());
    driver.advance(Duration.ofMillis(500));
    assertThat(timeOfDeposit(2)).isEqualTo(usual);
  }

  @Test
  void aRollbackDoesNotShowTheSnapshotOfTheWrongRelease() {
    found(3);
    upgrade(2);
    var _ = cluster.node(2).propose(LARGE);
    driver.await(() -> accounts.get(2).balance == 109);
    driver.await(cluster.node(2).snapshot());

    start(2, new Account());
    CompletableFuture<Long> balance = read(2, Consistency.LOCAL);
    driver.advance(SETTLED);

    assertThat(accounts.get(2).balance).isEqualTo(109);
    assertThat(balance).isCompletedExceptionally();
  }

  @Test
  void aMajorityWithAWitnessDoesNotWait() {
    foundWithWitness();
    Duration usual = timeOfDeposit(1);
    cluster.kill(1);

    upgrade(2);

    assertThat(timeOfDeposit(2)).isEqualTo(usual);
  }

  @Test
  void whatHasWaitedIsAnsweredWhenTheOtherReplicaLeavesOrFallsBehind() {
    foundWithWitness();
    upgrade(2);
    driver.await(cluster.node(1).transferLeadership(NodeId.of(2)));
    cluster.process(1).holdStateMachine(true);

    assertThat(driver.await(cluster.node(2).propose(1L))).isEqualTo(1);

    cluster.process(1).holdStateMachine(false);
    driver.advance(SETTLED);
    CompletableFuture<Long> deposit = cluster.node(2).propose(1L);
    cluster.kill(1);
    assertThat(driver.await(deposit)).isEqualTo(1);
  }

  @Test
  void aPartitionDoesNotEndLocalReads() {
    found(3);
    upgrade(2);
    driver.await(cluster.node(1).propose(1L));
    driver.await(() -> accounts.get(2).balance == 11);

    cluster.isolate(2);

    assertThat(driver.await(read(2, Consistency.LOCAL))).isEqualTo(11);
  }

  @Test
  void aMemberWithoutPeersAnswersLocalReads() {
    found(3);
    cluster.kill(1);
    cluster.kill(3);

    start(2, new WithFee());

    assertThat(driver.await(read(2, Consistency.LOCAL))).isIn(0L, 10L);
  }

  @Test
  void aSoleMemberStopsAtAnotherReplayBeforeItAnswers() {
    found(1);
    driver.await(cluster.node(1).propose(LARGE));
    driver.advance(SETTLED);

    start(1, new WithFee());
    CompletableFuture<Long> balance = read(1, Consistency.LOCAL);
    driver.advance(SETTLED);

    assertThat(balance).isCompletedExceptionally();
    assertThat(cluster.node(1).details().failure().orElseThrow()).contains("gives another state");
    start(1, new Account());
    assertThat(driver.await(read(1, Consistency.LINEARIZABLE))).isEqualTo(110);
  }
}
