package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.bounds.LoneCalls;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules BD6 and BD7. */
class TimerBoundsTest {

  @Test
  void aHandlerThatAsksForARetryIsUndoneAndDueAfterThePause() {
    Scripted.Script script =
        (it, step, at) -> {
          it.count(step);
          if (step.equals("set")) {
            it.state().timers().schedule("due", at.timeMillis());
          } else if (!it.state().rows().containsKey("room")) {
            throw new RefusedException("full")
                .withRetryAfter(Duration.ofSeconds(5))
                .withCode("FULL");
          }
        };
    try (var cluster = new ScriptedCluster(3, script)) {
      cluster.propose("set").join();
      cluster.rest(6);
      cluster.propose("room").join();
      cluster.rest(3);
      assertThat(cluster.state(2).rows()).doesNotContainKey("due");

      cluster.rest(2);

      assertThat(cluster.state(2).rows()).containsEntry("due", "1");
      assertThat(cluster.warnings(2)).isEmpty();
    }
  }

  @Test
  void aPauseMustBePositive() {
    assertThatThrownBy(() -> new RefusedException("no").withRetryAfter(Duration.ZERO))
        .hasMessageContaining("positive pause");
  }

  @ParameterizedTest
  @CsvSource({"true, 0, 1, 101", "false, 0, 1000, 0", "true, 10, 11, 110", "false, 10, 11, 110"})
  void fromLevel11ATimerAdvancesAndAFixedRateStillCatchesUp(
      boolean hasLevel, long period, String calls, long next) {
    Scripted machine =
        new Scripted(
            (it, step, at) -> {
              it.count(step);
              it.state()
                  .timers()
                  .schedule(step, period * Long.parseLong(it.state().rows().get(step)));
            });
    Transactions.of(machine)
        .calls()
        .attach(new LoneCalls(hasLevel, /* mayTimersRepeat= */ false), false);
    machine.state().timers().schedule("tick", 0);

    machine.onTime(new Moment(1, 100));

    assertThat(machine.state().rows()).containsEntry("tick", calls);
    assertThat(machine.nextDeadlineMillis()).isEqualTo(next);
  }

  @Test
  void fromLevel12TimersThatDoNotAdvanceTakeTurnsBehindTheOthersUpToABound() {
    List<String> calls = new ArrayList<>();
    Scripted machine =
        new Scripted(
            (it, step, at) -> {
              calls.add(step);
              if (!step.equals("once")) {
                it.state().timers().schedule(step, at.timeMillis());
              }
              if (calls.size() == 7) {
                it.state().timers().cancel("a");
              }
            });
    Transactions.of(machine).calls().attach(new LoneCalls(true, true), false);
    List.of("a", "b", "once").forEach(it -> machine.state().timers().schedule(it, 100));

    machine.onTime(new Moment(1, 100));
    machine.onTime(new Moment(2, 100));

    assertThat(calls).startsWith("a", "b", "once", "a", "b", "a", "b", "b", "b").hasSize(3 + 256);
    assertThat(machine.nextDeadlineMillis()).isEqualTo(101);
  }

  @Test
  void aJobThatATimerContinuesTakesThousandsOfStepsASecond() {
    Scripted.Script script =
        (it, step, at) -> {
          it.state().rows().merge("steps", "1", (old, one) -> "" + (Integer.parseInt(old) + 1));
          if (!it.state().rows().get("steps").equals("3000")) {
            it.state().timers().schedule("job", at.timeMillis());
          }
        };
    try (var cluster = new ScriptedCluster(3, script)) {
      cluster.propose("begin").join();
      cluster.rest(1);

      assertThat(cluster.state(2).rows()).containsEntry("steps", "3000");
    }
  }

  @Test
  void aTimerThatStaysInThePastHoldsUpNoOtherOnANewCluster() {
    Scripted.Script script =
        (it, step, at) -> {
          it.count(step);
          it.state().timers().schedule("again", 0);
          if (step.equals("set")) {
            it.state().timers().schedule("other", at.timeMillis());
          }
        };
    try (var cluster = new ScriptedCluster(1, script)) {
      List.of(cluster.propose("set"), cluster.propose("next")).forEach(CompletableFuture::join);

      assertThat(cluster.state(1).rows()).containsKey("other");
    }
  }

  @Test
  void timersThatScheduleEachOtherRaiseAWarningWhileThatLasts() {
    Scripted machine =
        new Scripted(
            (it, step, at) -> {
              if (at.slot() < 4) {
                it.state()
                    .timers()
                    .schedule(step.equals("ping") ? "pong" : "ping", at.timeMillis());
              }
            });
    var served = new ServedMachine<>(machine, MachineTypes.of(machine));
    served.apply("set", new Moment(1, 0));
    List<Boolean> warned = new ArrayList<>();

    for (int slot = 2; slot <= 4; slot++) {
      served.onTime(new Moment(slot, slot * 10_000L));
      warned.add(served.runner().warnings().toString().contains(NodeWarning.TIMERS_OVERDUE));
    }

    assertThat(warned).containsExactly(false, true, false);
  }
}
