package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slot of slow commands leaves the protocol thread. The test plays the apply thread. */
class SlowSlotTest {

  private static final long SLOW_NANOS = 5_000_000;
  private static final List<Long> BATCH = LongStream.rangeClosed(1, 1000).boxed().toList();

  private Slow machine = new Slow();
  private final DrivenCluster<Long, Long> cluster =
      new DrivenCluster<>(
          3, id -> PaxosNode.builder(id == 1 ? machine : new Quick(), Codec.longs()));

  private static final class Quick implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  /** Lets time pass for each positive command, during which everybody else works. */
  private final class Slow implements Stateless<Long, Long> {
    final List<Long> applied = new ArrayList<>();
    final Set<Long> slots = new HashSet<>();

    @Override
    public Long apply(Long command, Moment at) {
      if (command > 0) {
        applied.add(command);
        slots.add(at.slot());
        cluster.process(1).holdStateMachine(true);
        Timeline timeline = cluster.driver().timeline();
        long end = timeline.nanos() + SLOW_NANOS;
        timeline.after(SLOW_NANOS, () -> {});
        while (timeline.runNext(end)) {
          // The node itself steps too, unless this is its step.
        }
      }
      return command;
    }
  }

  /** Bypasses admission, which would spread the commands over several slots. */
  private List<CompletableFuture<Long>> propose(int id, List<Long> commands) {
    return commands.stream()
        .map(it -> cluster.node(id).urgent().propose(it, Duration.ofMinutes(1)))
        .toList();
  }

  /** Returns how many slow commands each turn has applied. */
  private List<Integer> applyTheRest() {
    List<Integer> turns = new ArrayList<>();
    for (int before = machine.applied.size();
        cluster.process(1).stepped().apply();
        before = machine.applied.size()) {
      turns.add(machine.applied.size() - before);
    }
    return turns;
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1, 5000", "2, 0", "2, 5000"})
  void appliesEachCommandOnceWhileHeartbeatsContinue(int leader, int quickBefore) {
    cluster.startAll().driver().elect(leader);
    propose(1, LongStream.range(-quickBefore, 0).boxed().toList()).forEach(CompletableFuture::join);
    Ballot ballot = cluster.node(1).details().ballot();

    List<CompletableFuture<Long>> results = propose(1, BATCH);
    cluster.driver().await(() -> !machine.applied.isEmpty());
    int inline = machine.applied.size();
    CompletableFuture<Integer> read =
        cluster
            .node(1)
            .read(Consistency.LOCAL, at -> machine.applied.size(), Duration.ofMinutes(1));
    applyTheRest();

    assertThat(inline).isEqualTo(1);
    assertThat(machine.slots).hasSize(1);
    assertThat(machine.applied).isEqualTo(BATCH);
    assertThat(results.stream().map(it -> it.getNow(0L))).isEqualTo(BATCH);
    assertThat(read).isCompletedWithValue(BATCH.size());
    assertThat(cluster.node(3).details().ballot()).isEqualTo(ballot);
  }

  @Test
  void replaysTheLogInTurnsToo() {
    cluster.startAll().driver().elect(2);
    cluster.process(1).holdStateMachine(true);
    for (int from = 0; from < 40; from += 10) {
      propose(2, BATCH.subList(from, from + 10)).forEach(CompletableFuture::join);
    }
    cluster.advance(Duration.ofSeconds(1));
    cluster.kill(1);
    machine = new Slow();
    cluster.start(1);
    cluster.process(1).holdStateMachine(true);
    cluster.advance(Duration.ofSeconds(3));

    List<Integer> turns = applyTheRest();

    assertThat(turns).allMatch(commands -> commands <= 1);
    assertThat(machine.applied).isEqualTo(BATCH.subList(0, 40));
    assertThat(machine.slots).hasSize(4);
  }
}
