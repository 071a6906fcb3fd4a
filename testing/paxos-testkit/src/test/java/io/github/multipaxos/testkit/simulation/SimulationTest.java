package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.Stateless;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimulationTest {

  /** Enough for a test of the simulator itself, which searches for nothing. */
  private static final Duration SHORT = Duration.ofSeconds(15);

  /** As in the documentation. */
  static final class Counter implements StateMachine<Long, Long> {
    private long total;

    @Override
    public Long apply(Long delta, Moment at) {
      total += delta;
      return total;
    }

    @Override
    public Snapshot snapshot() {
      long captured = total;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      total = new DataInputStream(in).readLong();
    }

    long total() {
      return total;
    }
  }

  private static Simulation<Counter, Long, Long> counters(int nodes) {
    return Simulation.of(nodes, Counter::new)
        .commands(Codec.longs(), random -> random.between(1, 9))
        .digest(Counter::total);
  }

  @Test
  void runsAClusterThroughFaults() {
    Report report = counters(3).seed(42).run();

    assertThat(report.nodes()).isEqualTo(3);
    assertThat(report.answered()).isPositive();
    assertThat(report.simulated()).isGreaterThan(Duration.ofMinutes(1));
    assertThat(report.coverage().counts().keySet()).anyMatch(mark -> mark.startsWith("fault "));
  }

  @Test
  void answersEverythingWhileNothingGoesWrong() {
    Report report = counters(5).seed(1).duration(SHORT).faults(Faults.none()).run();

    assertThat(report.unknown()).isLessThan(report.requested() / 50); // local reads, and the last
    assertThat(report.rejected()).isLessThan(report.requested() / 50);
    assertThat(report.coverage().counts()).doesNotContainKey("node halted");
  }

  /** A sole voter whose disk and state machine are fast does their work on the protocol thread. */
  @ParameterizedTest
  @EnumSource
  void letsTheProtocolThreadSyncAndApply(Tier tier) {
    Report report = counters(1).seed(1).tier(tier).duration(SHORT).faults(Faults.none()).run();

    assertThat(report.coverage().counts())
        .containsKeys(
            "log synced during the iteration",
            "applied during the iteration",
            "applied after the iteration");
  }

  @Test
  void requestsTransfersAsAnApplicationDoes() {
    Faults faults = Faults.none().with(Fault.LEADERSHIP_TRANSFER, 1);

    Report report = counters(3).seed(1).duration(Duration.ofSeconds(15)).faults(faults).run();

    assertThat(report.coverage().counts()).containsKey("transfer completed");
  }

  /** A run fails if either of the two clusters does not pass all its checks at the end. */
  @Test
  void harmsNeitherOfTwoClustersWhoseAddressesAreMixedUp() {
    Faults faults = Faults.none().with(Fault.WRONG_ADDRESS, 1);

    Report report = counters(3).seed(2).tier(Tier.FULL).duration(SHORT).faults(faults).run();

    assertThat(report.coverage().counts()).containsKeys("stranger refused", "fault WRONG_ADDRESS");
  }

  /** Nodes go back to older releases until the cluster is upgraded, and are refused after it. */
  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void upgradesAClusterWhoseNodesRunDifferentReleases(Tier tier) {
    Faults faults = Faults.none().with(Fault.UPGRADE, 1);

    assertThat(marksOfSeeds(tier, faults))
        .contains("notice EntersEpoch", "older release refused", "fault UPGRADE")
        .contains("old data raised");
  }

  /**
   * A run fails if the simulator mistakes the cause for which a node stops or does not start. Each
   * search begins with a seed that is known to hit, and goes on only if a change has moved the hit.
   */
  @ParameterizedTest
  @CsvSource("UPGRADE, older release refused, 1")
  void knowsWhyANodeRefusesToRun(Fault fault, String mark, long first) {
    Faults faults = Faults.none().with(fault, 1).with(Fault.ROLLING_RESTART, 1);

    assertThat(
            LongStream.range(first, first + 60)
                .mapToObj(
                    it -> counters(3).seed(it).tier(Tier.FULL).duration(SHORT).faults(faults).run())
                .anyMatch(it -> it.coverage().counts().containsKey(mark)))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource("LOG_ROT, corrupt log refused, 19")
  @Tag("full")
  void knowsWhyANodeRefusesToRunOnACorruptLog(Fault fault, String mark, long first) {
    knowsWhyANodeRefusesToRun(fault, mark, first);
  }

  /** A transfer takes seconds, during which commands are chosen and other transfers begin. */
  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void catchesUpWithLargeDataOverSlowLinks(Tier tier) {
    Faults faults =
        Faults.none()
            .with(Fault.LARGE_DATA, 0.9)
            .with(Fault.BANDWIDTH, 0.5)
            .with(Fault.ROLLING_RESTART, 1);

    assertThat(marksOfSeeds(tier, faults))
        .contains("notice Installs", "snapshot of more than 64 KiB", "decree of more than 4 KiB");
  }

  /** Runs a few seeds, and returns everything that happened in them. */
  private static Set<String> marksOfSeeds(Tier tier, Faults faults) {
    Set<String> marks = new TreeSet<>();
    for (long seed = 1; seed <= 6; seed++) {
      Simulation<?, ?, ?> run =
          counters(3).seed(seed).tier(tier).duration(Duration.ofSeconds(30)).faults(faults);
      marks.addAll(run.run().coverage().counts().keySet());
    }
    return marks;
  }

  /** Each command takes blocks of the disk for itself. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "seed=3 nodes=1 millis=7200000 clients=1 think=1000 tier=full",
        "seed=3 nodes=3 millis=600000 clients=1 think=1000 tier=full"
      })
  @Tag("full")
  void keepsTheDiskBoundedWhenCommandsArriveOneAtATimeForHours(String line) {
    Report report = counters(0).like(SeedLine.parse(line)).faults(Faults.none()).run();

    assertThat(report.answered()).isGreaterThan(1000);
  }

  /** The state machine of a release that has a second version of commands. */
  static final class Upgraded implements Stateless<Long, Long> {
    @Override
    public int newestCommandVersion() {
      return 2;
    }

    @Override
    public Long apply(Long newest, Moment at) {
      highestVersion = Math.max(highestVersion, at.commandVersion());
      return (long) at.commandVersion();
    }
  }

  private static int highestVersion;

  /** The replicas must agree on the slot from which on the cluster uses the second version. */
  @Test
  @Tag("full")
  void upgradesTheCommandsOfTheStateMachine() {
    highestVersion = 1;

    Simulation.of(3, Upgraded::new)
        .commands(Codec.longs(), random -> 1L)
        .seed(4)
        .clients(1, Duration.ofSeconds(1))
        .duration(Duration.ofMinutes(6))
        .faults(Faults.none())
        .run();

    assertThat(highestVersion).isEqualTo(2);
  }

  @Test
  void doesTheSameForTheSameSeed() {
    Report first = counters(0).seed(7).duration(SHORT).run();
    Report second = counters(0).seed(7).duration(SHORT).run();
    Report other = counters(0).seed(8).duration(SHORT).run();

    assertThat(second.traceHash()).isEqualTo(first.traceHash());
    assertThat(second.events()).isEqualTo(first.events());
    assertThat(other.traceHash()).isNotEqualTo(first.traceHash());
  }

  @Test
  void findsAStateMachineWhoseReplicasAnswerDifferently() {
    Simulation<Straying, Long, Long> simulation =
        Simulation.of(3, Straying::new).commands(Codec.longs(), random -> 1L).seed(1);

    assertThatThrownBy(simulation::run)
        .isInstanceOfSatisfying(
            SimulationFailure.class, failure -> assertThat(failure.invariant()).isEqualTo("I9"))
        .hasMessageContaining("seed=1")
        .hasMessageContaining("the smallest run found");
  }

  /** Depends on something that is not in the log. */
  static final class Straying implements Stateless<Long, Long> {
    private static int made;
    private final int number = made++;

    @Override
    public Long apply(Long delta, Moment at) {
      return (long) number;
    }
  }

  @Test
  void findsAStateMachineWhoseStatesDrift() {
    Simulation<Drifting, Long, Long> simulation =
        Simulation.of(3, Drifting::new)
            .commands(Codec.longs(), random -> 1L)
            .digest(machine -> machine.number)
            .faults(Faults.none());

    assertThat(simulation.attempt().finding().orElseThrow().failure()).hasMessageStartingWith("I9");
  }

  /** Answers alike everywhere, but is not alike. */
  static final class Drifting implements Stateless<Long, Long> {
    private static int made;
    private final int number = made++;

    @Override
    public Long apply(Long delta, Moment at) {
      return delta;
    }
  }

  /** Writes its snapshots from the live state, which later commands change. */
  static final class Live implements StateMachine<Long, Long> {
    private long total;

    @Override
    public Long apply(Long delta, Moment at) {
      return total += delta;
    }

    @Override
    public Snapshot snapshot() {
      return out -> new DataOutputStream(out).writeLong(total);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      total = new DataInputStream(in).readLong();
    }
  }

  @Test
  @Tag("full")
  void findsASnapshotOfLiveState() {
    Simulation<Live, Long, Long> simulation =
        Simulation.of(3, Live::new).commands(Codec.longs(), random -> 1L);

    assertThatThrownBy(
            () -> {
              for (int seed = 1; seed <= 20; seed++) { // about every second run finds it
                simulation.seed(seed).run();
              }
            })
        .hasMessageStartingWith("I9")
        .hasMessageContaining("its snapshot is written from state that later commands change");
  }

  static final class Throwing implements Stateless<Long, Long> {
    @Override
    public Long apply(Long delta, Moment at) {
      throw new IllegalStateException("not today");
    }
  }

  @Test
  void findsAStateMachineThatThrows() {
    Simulation<Throwing, Long, Long> simulation =
        Simulation.of(3, Throwing::new).commands(Codec.longs(), random -> 1L);

    assertThatThrownBy(simulation::run)
        .isInstanceOf(SimulationFailure.class)
        .hasMessageStartingWith("U1: the state machine throws at slot ")
        .hasMessageContaining("not today")
        .hasMessageContaining("seed=1 ")
        .hasMessageContaining("the smallest run found");
  }

  /** A command with two fields, one of which the codecs below forget. */
  record Add(long amount, long bonus) {}

  static final class Adding implements Stateless<Add, Long> {
    @Override
    public Long apply(Add add, Moment at) {
      return add.amount;
    }
  }

  @Test
  void findsACodecThatLosesAField() {
    Codec<Add> forgetful =
        Codec.of(add -> Codec.longs().encode(add.amount), in -> new Add(in.getLong(), 0));
    Simulation<Adding, Add, Long> simulation =
        Simulation.of(3, Adding::new).commands(forgetful, random -> new Add(5, 7));

    assertThatThrownBy(simulation::run)
        .isInstanceOf(SimulationFailure.class)
        .hasMessageStartingWith("U2")
        .hasMessageContaining("Add[amount=5, bonus=7] becomes Add[amount=5, bonus=0]")
        .hasMessageContaining("seed=1 ");
  }

  /** As {@link Add}, but equal only to itself. */
  private static final class Opaque {
    private final long amount;
    private final long bonus;

    private Opaque(long amount, long bonus) {
      this.amount = amount;
      this.bonus = bonus;
    }

    @Override
    public String toString() {
      return "add " + amount + " and " + bonus;
    }
  }

  static final class AddingBoth implements Stateless<Opaque, Long> {
    @Override
    public Long apply(Opaque add, Moment at) {
      return add.amount + add.bonus;
    }
  }

  @Test
  void findsByTheAnswersThatACodecLosesAField() {
    Codec<Opaque> forgetful =
        Codec.of(add -> Codec.longs().encode(add.amount), in -> new Opaque(in.getLong(), 0));
    Simulation<AddingBoth, Opaque, Long> simulation =
        Simulation.of(3, AddingBoth::new).commands(forgetful, random -> new Opaque(5, 7));

    assertThat(simulation.attempt().finding().orElseThrow().failure())
        .hasMessageStartingWith("I9")
        .hasMessageContaining("answers 5 to command #")
        .hasMessageContaining("add 5 and 7, and another replica 12")
        .hasMessageContaining("the codec");
  }

  /** Fails at a certain sum, so some commands are applied before. */
  static final class Fragile implements Stateless<Long, String> {
    private long total;

    @Override
    public String apply(Long delta, Moment at) {
      total += delta;
      if (total > 20) {
        throw new IllegalStateException("too much");
      }
      return "total " + total;
    }
  }

  @Test
  void tellsAFailureInTheApplicationsOwnCommands() {
    Simulation<Fragile, Long, String> simulation =
        Simulation.of(3, Fragile::new).commands(Codec.longs(), random -> 7L).faults(Faults.none());

    assertThat(simulation.attempt().finding().orElseThrow().describe("", ""))
        .contains("too much")
        .containsPattern("slot \\d+ {2}#\\d+ {2}7 {2}-> {2}total 7\n")
        .containsPattern("slot \\d+ {2}#\\d+ {2}7 {2}-> {2}total 14\n");
  }

  @Test
  void coverageShowsItsCounts() {
    Coverage coverage = new Coverage();
    coverage.mark("restart", 3);

    assertThat(coverage).hasToString("{restart=3}");
  }

  @Test
  @Tag("full")
  void shrinksWhatItFinds() {
    SeedLine line = SeedLine.of(1).withDuration(Duration.ofMinutes(1));
    Simulation<Straying, Long, Long> simulation =
        Simulation.of(3, Straying::new).commands(Codec.longs(), random -> 1L).like(line);
    Finding found = simulation.attempt().finding().orElseThrow();

    Finding smallest = simulation.shrink(found);

    assertThat(smallest.line().millis()).isLessThan(10_000);
    assertThat(smallest.line().without()).containsAll(Set.of(Fault.CRASH, Fault.LOSS));
    assertThat(smallest.lastLines()).isNotEmpty();
  }

  @Test
  void asksForCommands() {
    assertThatThrownBy(() -> Simulation.of(3, Counter::new).run())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("commands(…)");
  }
}
