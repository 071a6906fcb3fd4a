package io.github.multipaxos.testkit.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An open loop offers more than a state machine can apply (rule C9). Node 1 leads. */
class AdmissionTest {

  private static final int CAPACITY = 200;
  private static final long COST = 1_000_000_000 / CAPACITY;
  private static final Duration TIMEOUT = ofSeconds(5);

  private final long[] costs = {0, COST, COST, COST};
  private final BitSet[] applied = new BitSet[4];
  private final BitSet rejected = new BitSet();
  private final Random random = new Random(51);
  private final DrivenCluster<Long, Long> cluster =
      new DrivenCluster<>(3, id -> PaxosNode.builder(new Costly(id), Codec.longs()));
  private int numbered;

  private final class Costly implements StateMachine<Long, Long> {
    private final int id;

    Costly(int id) {
      this.id = id;
      applied[id] = new BitSet();
    }

    @Override
    public Long apply(Long command, Moment at) {
      cluster.process(id).spend(costs[id]);
      applied[id].set(command.intValue());
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> out.write(0);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.readAllBytes();
    }
  }

  /** The outcomes of some operations. */
  private final class Tally {
    int offered;
    int done;
    int shed;
    int shedAtOnce;
    int other;
    long slowestNanos;

    void add(CompletableFuture<?> operation) {
      long began = cluster.driver().nanos();
      offered++;
      shedAtOnce += operation.isCompletedExceptionally() ? 1 : 0;
      var _ =
          operation.whenComplete(
              (result, failure) -> {
                if (failure == null) {
                  done++;
                  slowestNanos = Math.max(slowestNanos, cluster.driver().nanos() - began);
                } else if (failure instanceof RejectedException it
                    && it.code().equals(ErrorCodes.OVERLOADED)) {
                  shed++;
                } else {
                  other++;
                }
              });
    }

    void assertAllDoneWithin(Duration limit) {
      cluster.advance(limit);
      assertThat(done).isPositive().isEqualTo(offered);
      assertThat(slowestNanos).isLessThan(limit.toNanos());
    }
  }

  @BeforeEach
  void start() {
    cluster.startAll().driver().elect(1);
    for (int id = 1; id <= 3; id++) {
      cluster.driver().await(cluster.node(id).whenReady());
    }
  }

  @AfterEach
  void nothingRejectedIsApplied() {
    for (int id = 1; id <= 3; id++) {
      assertThat(applied[id].intersects(rejected)).isFalse();
    }
  }

  private CompletableFuture<Long> propose(PaxosNode<Long, Long> node, Duration timeout) {
    int number = numbered++;
    CompletableFuture<Long> result = node.propose((long) number, timeout);
    var _ =
        result.whenComplete(
            (it, failure) -> rejected.set(number, failure instanceof RejectedException));
    return result;
  }

  private CompletableFuture<Long> propose(int id, Duration timeout) {
    return propose(cluster.node(id), timeout);
  }

  /** Offers a rate that varies at random around its mean. */
  private Tally offer(int perSecond, int seconds, IntFunction<CompletableFuture<?>> operation) {
    Tally tally = new Tally();
    for (int millis = 0; millis < seconds * 1000; ) {
      int pause = 1 + random.nextInt(30);
      millis += pause;
      while (tally.offered < (long) perSecond * millis / 1000) {
        tally.add(operation.apply(tally.offered));
      }
      cluster.advance(ofMillis(pause));
    }
    return tally;
  }

  private Tally burst(int id, int count, Duration timeout) {
    Tally tally = new Tally();
    for (int i = 0; i < count; i++) {
      tally.add(propose(id, timeout));
    }
    return tally;
  }

  private boolean warns(int id) {
    return cluster.node(id).details().warnings().stream()
        .anyMatch(it -> it.code().equals(NodeWarning.OVERLOADED));
  }

  @ParameterizedTest
  @CsvSource({"2,5000,1,1", "10,5000,1,1", "2,5000,2,2", "10,5000,1,3", "2,1000,1,1", "10,200,2,2"})
  @Tag("full")
  void servesItsCapacityAndIsNormalSoonAfterwards(int load, int millis, int first, int origins) {
    var ballot = cluster.node(1).details().ballot();
    IntFunction<CompletableFuture<?>> command = i -> propose(first + i % origins, ofMillis(millis));

    Tally flood = offer(load * CAPACITY, 15, command);
    assertThat(flood.done).isGreaterThan(15 * CAPACITY * 95 / 100);
    assertThat(warns(first)).isTrue();
    assertThat(cluster.node(first).details().health().isReady()).isTrue();
    offer(CAPACITY / 2, 2, command);

    offer(CAPACITY / 2, 2, command).assertAllDoneWithin(ofMillis(100));
    assertThat(flood.other).isLessThan(flood.done / 100);
    assertThat(flood.shedAtOnce).isGreaterThan(flood.shed * 8 / 10);
    assertThat(warns(first)).isFalse();
    assertThat(cluster.node(1).details().ballot()).isEqualTo(ballot);
  }

  /** The first windows of three nodes hold more work than fits the timeout. */
  @Test
  void recoversWhenTheOperationsThatItMeasuresTimeOut() {
    Arrays.fill(costs, 100_000_000);
    IntFunction<CompletableFuture<?>> command = i -> propose(1 + i % 3, ofSeconds(2));
    offer(100, 8, command);

    Tally flood = offer(100, 10, command);

    assertThat(flood.done).isGreaterThan(85);
    assertThat(flood.other).isZero();
  }

  @Test
  void servesItsCapacityOfSlowQueriesAndStillWrites() {
    Tally writes = new Tally();
    Tally flood =
        offer(
            10 * CAPACITY,
            15,
            i -> {
              if (i % 400 == 0) {
                writes.add(propose(2, TIMEOUT));
              }
              return cluster.node(2).read(Consistency.LINEARIZABLE, this::slowQuery);
            });

    assertThat(flood.done).isGreaterThan(15 * CAPACITY * 9 / 10);
    writes.assertAllDoneWithin(ofSeconds(1));
    assertThat(flood.done + flood.shed).isEqualTo(flood.offered);
  }

  private long slowQuery(Moment at) {
    cluster.process(2).spend(COST);
    return at.slot();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void takesABurstThatFitsItsTimeoutInOrderAndLetsUrgentWorkPass(boolean isInElection) {
    if (isInElection) {
      cluster.process(1).pause();
    }
    List<Long> order = new ArrayList<>();
    for (int i = 0; i < 30 * CAPACITY; i++) {
      var _ = propose(2, ofSeconds(60)).thenAccept(order::add);
    }
    cluster.advance(ofSeconds(5));

    offer(2, 10, i -> propose(cluster.node(2).urgent(), TIMEOUT)).assertAllDoneWithin(ofSeconds(1));
    offer(20, 5, i -> propose(3, TIMEOUT)).assertAllDoneWithin(ofSeconds(1));
    cluster.advance(ofSeconds(15));

    assertThat(order).hasSize(30 * CAPACITY).isSorted();
  }

  @Test
  void answersCheapReadsWhileItShedsCommands() {
    Tally reads = new Tally();
    Tally flood =
        offer(
            10 * CAPACITY,
            8,
            i -> {
              reads.add(cluster.node(2).read(Consistency.LINEARIZABLE, Moment::slot));
              return propose(2, ofSeconds(2));
            });

    assertThat(flood.shed).isPositive();
    reads.assertAllDoneWithin(ofSeconds(2));
  }

  @ParameterizedTest
  @CsvSource({"1,0", "64,0", "2000,2000"})
  void keepsTheBacklogShortWhenSlowCommandsFollowCheapOnes(int atOnce, int idleMillis) {
    Arrays.fill(costs, 1000);
    for (int i = 0; i < 3; i++) {
      burst(1, atOnce, TIMEOUT).assertAllDoneWithin(ofMillis(100));
    }
    cluster.advance(ofMillis(idleMillis));
    Arrays.fill(costs, COST);
    Tally batch = burst(1, 10 * CAPACITY, ofSeconds(60));

    offer(2, 5, i -> propose(cluster.node(1).urgent(), TIMEOUT)).assertAllDoneWithin(ofSeconds(1));
    batch.assertAllDoneWithin(ofSeconds(11));
  }

  @Test
  void forgetsOneSlowCommand() {
    costs[1] = 10_000_000_000L;
    var _ = propose(1, TIMEOUT);
    cluster.advance(ofMillis(100));
    costs[1] = COST;
    offer(CAPACITY / 2, 14, i -> propose(1, TIMEOUT));

    offer(CAPACITY / 2, 2, i -> propose(1, TIMEOUT)).assertAllDoneWithin(ofMillis(100));
  }

  @Test
  void countsCommandsThatHaveTimedOut() {
    costs[1] = 1_000_000_000;
    offer(20, 60, i -> propose(1, ofMillis(200)));

    assertThat(applied[2].cardinality() - applied[1].cardinality()).isBetween(0, 3);
  }

  @Test
  void aSlowFollowerRejectsOnlyItsOwnCallers() {
    costs[3] = 10 * COST;
    Tally own = new Tally();
    Tally others =
        offer(
            CAPACITY / 2,
            15,
            i -> {
              own.add(propose(3, TIMEOUT));
              return propose(1 + i % 2, TIMEOUT);
            });

    others.assertAllDoneWithin(ofSeconds(1));
    assertThat(own.shed).isGreaterThan(own.offered / 2);
  }

  @Test
  void blamesNoOverloadForAMissingQuorumAndStillReadsLocally() {
    cluster.isolate(2);
    Tally commands = burst(2, 100, TIMEOUT);
    Tally reads = offer(100, 1, i -> cluster.node(2).read(Consistency.LINEARIZABLE, Moment::slot));

    offer(100, 1, i -> cluster.node(2).read(Consistency.LOCAL, Moment::slot))
        .assertAllDoneWithin(ofMillis(1));
    cluster.advance(TIMEOUT);
    assertThat(commands.other).isEqualTo(commands.offered);
    assertThat(reads.other).isEqualTo(reads.offered);
    assertThat(cluster.node(2).details().pendingOperations()).isZero();
  }

  @Test
  void rejectsWhatWaitsWhenItStops() {
    Tally waiting = burst(2, 1000, ofSeconds(60));

    cluster.kill(2);

    assertThat(waiting.other).isEqualTo(1000);
    assertThat(rejected.cardinality()).isGreaterThan(900);
  }
}
