package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.recovered;
import static io.github.multipaxos.protocol.Samples.voted;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.record.LogRecord;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * No correct replica violates an invariant, so each test shows the checker the states of two
 * different replicas as if they were one.
 */
class InvariantsTest {

  private final Invariants invariants = new Invariants(NODE_1);

  private static ProtocolCore core(LogRecord... log) {
    return new ProtocolCore(config(1, 3), recovered(log));
  }

  private static Effects owes(List<Envelope<Vow>> vows, List<Effects.ChosenDecree> chosen) {
    return new Effects(
        List.of(), List.of(), vows, chosen, List.of(), List.of(), List.of(), List.of(), List.of(),
        List.of(), List.of(), List.of());
  }

  private static Effects nothing() {
    return owes(List.of(), List.of());
  }

  private void breaks(String sentence, ProtocolCore core, Effects effects) {
    assertThatThrownBy(() -> invariants.check(core, effects))
        .isInstanceOf(SafetyViolation.class)
        .hasMessageContaining("node 1: " + sentence);
  }

  @Test
  void holdForAReplicaThatDoesNothing() {
    ProtocolCore core = core(voted(1, ballot(4, 2), RED), new LogRecord.ChosenThrough(1));

    assertThatCode(
            () -> {
              invariants.check(core, nothing());
              invariants.check(core, nothing());
            })
        .doesNotThrowAnyException();
  }

  @Test
  void findAPromiseThatDecreased() {
    invariants.check(core(new LogRecord.Promised(ballot(5, 2))), nothing());

    breaks(
        "the promised ballot decreased from 5.2",
        core(new LogRecord.Promised(ballot(4, 2))),
        nothing());
  }

  @Test
  void findAVowAboveThePromise() {
    ProtocolCore core = core(new LogRecord.Promised(ballot(4, 2)));
    Promise promise = new Promise(ballot(5, 2), 1, Long.MAX_VALUE, 0, 1, new TreeMap<>());

    breaks(
        "sends a Promise for ballot 5.2",
        core,
        owes(List.of(new Envelope<>(NODE_2, promise)), List.of()));
    breaks(
        "sends an Accepted for ballot 5.2",
        core,
        owes(List.of(new Envelope<>(NODE_2, new Accepted(ballot(5, 2), 1))), List.of()));
    Vow fair = new Promise(ballot(4, 2), 1, Long.MAX_VALUE, 0, 1, new TreeMap<>());
    Vow asked = new Prepare(ballot(9, 1), 1);
    assertThatCode(
            () ->
                invariants.check(
                    core,
                    owes(
                        List.of(new Envelope<>(NODE_2, fair), new Envelope<>(NODE_2, asked)),
                        List.of())))
        .doesNotThrowAnyException();
  }

  @Test
  void findADecreeAppliedOutOfOrder() {
    invariants.check(core(), nothing());

    breaks(
        "slot 2 is delivered out of order",
        core(new LogRecord.ChosenThrough(2)),
        owes(List.of(), List.of(new Effects.ChosenDecree(2, RED))));
  }

  @Test
  void findAPrefixThatWasNotApplied() {
    invariants.check(core(), nothing());

    breaks("the chosen prefix is 1", core(new LogRecord.ChosenThrough(1)), nothing());
  }

  @Test
  void findAPrefixThatDecreased() {
    invariants.check(core(new LogRecord.ChosenThrough(3)), nothing());

    breaks("the chosen prefix is 2", core(new LogRecord.ChosenThrough(2)), nothing());
  }

  @Test
  void findALeaderInABallotOfAnotherNode() {
    Solo leader = new Solo(2, 3);
    leader.lead(3);

    breaks("leads in 1.2 of another node", leader.core, nothing());
  }

  @Test
  void findALeaderWhoseNextSlotDecreased() {
    Solo ahead = new Solo(1, 3);
    ahead.lead(2);
    ahead.propose(Samples.command(1, 1));
    Solo behind = new Solo(1, 3);
    behind.lead(2);
    invariants.check(ahead.core, nothing());

    breaks("the next slot decreased to 2", behind.core, nothing());
  }

  @Test
  void holdForALeaderInItsOwnBallot() {
    Solo leader = new Solo(3, 3);
    leader.lead(2);

    assertThatCode(() -> new Invariants(NODE_3).check(leader.core, nothing()))
        .doesNotThrowAnyException();
  }
}
