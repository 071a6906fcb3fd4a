package io.github.multipaxos.protocol.requests;

import static io.github.multipaxos.protocol.Samples.BOOT;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NOOP;
import static io.github.multipaxos.protocol.Samples.RETRANSMIT_TICKS;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.batch;
import static io.github.multipaxos.protocol.Samples.command;
import static io.github.multipaxos.protocol.Samples.config;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.Outcome;
import io.github.multipaxos.protocol.step.Outcome.Rejected;
import io.github.multipaxos.protocol.step.Outcome.RejectedCode;
import io.github.multipaxos.protocol.step.Outcome.Unknown;
import io.github.multipaxos.protocol.step.Outcome.UnknownCode;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Rules C1, C3, C4 and C5. */
class ProposalsTest {

  private static final Ballot BALLOT = ballot(4, 2);

  private final Outbox outbox = new Outbox(NODE_1);
  private final Proposals proposals = new Proposals(outbox, config(1, 3));

  private void proposed(long sequence, long deadlineTick) {
    proposals.onProposed(CommandList.copyOf(List.of(command(1, sequence))), deadlineTick);
  }

  private Command next() {
    CommandRun run = proposals.peekWaiting();
    return run == null ? null : run.command(0);
  }

  private Command submit(Ballot ballot, long tick) {
    return proposals.submit(1, ballot, tick).command(0);
  }

  private List<List<Command>> overdue(Ballot ballot, long tick, long batchBytes) {
    return proposals.overdue(ballot, tick, batchBytes).stream()
        .<List<Command>>map(runs -> CommandList.join(runs))
        .toList();
  }

  private void given(long sequence, long deadlineTick) {
    proposed(sequence, deadlineTick);
    assertThat(next()).isEqualTo(command(1, sequence));
    assertThat(submit(BALLOT, 0)).isEqualTo(command(1, sequence));
  }

  private void refused(Ballot ballot, long boot, long sequence, Refused.Cause reason) {
    proposals.onRefused(
        new Refused(ballot, List.of(new CommandId(NODE_1, boot, sequence)), reason));
  }

  private List<Outcome> outcomes() {
    return outbox.drain().outcomes();
  }

  @Test
  void returnsCommandsInTheOrderOfTheirProposals() {
    proposed(1, 100);
    proposed(2, 100);

    assertThat(next()).isEqualTo(command(1, 1));
    submit(BALLOT, 0);
    assertThat(next()).isEqualTo(command(1, 2));
    submit(BALLOT, 0);
    assertThat(next()).isNull();
  }

  /** A cluster without a quorum answers every command at its deadline, perhaps for hours. */
  @Test
  void keepsNoCommandInMemoryAfterItsDeadline() {
    proposed(1, 1000);
    WeakReference<CommandRun> expired = proposedOutOfReach();

    proposals.expire(10);

    await()
        .until(
            () -> {
              System.gc();
              return expired.get() == null;
            });
    assertThat(next()).isEqualTo(command(1, 1));
  }

  private WeakReference<CommandRun> proposedOutOfReach() {
    CommandList commands = CommandList.copyOf(List.of(command(1, 2)));
    proposals.onProposed(commands, 10);
    return new WeakReference<>(commands.runs().get(0));
  }

  @Test
  void reportsNoOutcomeForAChosenCommand() {
    given(1, 10);

    proposals.onChosen(batch(command(1, 1)));

    proposals.expire(10);
    proposals.close();
    assertThat(outcomes()).isEmpty();
  }

  /** Commands that a snapshot contains must not delay later commands (rule C2). */
  @Test
  void doesNotCountCommandsThatASnapshotContains() {
    given(1, 10);
    given(2, 10);
    assertThat(proposals.inFlightBytes()).isPositive();

    proposals.onApplied(1);
    proposals.onApplied(2);
    proposals.onApplied(3); // completed long before

    assertThat(proposals.inFlightBytes()).isZero();
    proposals.close();
    assertThat(outcomes()).isEmpty();
  }

  /**
   * A command may be chosen while it waits: it was forwarded and refused, and proposed
   * nevertheless.
   */
  @Test
  void skipsACommandThatIsAlreadyChosen() {
    proposed(1, 100);
    proposed(2, 100);

    proposals.onChosen(batch(command(1, 1)));

    assertThat(next()).isEqualTo(command(1, 2));
  }

  @Test
  void ignoresCommandsOfOtherNodesAndOfEarlierBoots() {
    given(1, 10);

    proposals.onChosen(batch(command(2, 1)));
    proposals.onChosen(batch(new Command(new CommandId(NODE_1, BOOT - 1, 1), Bytes.EMPTY)));
    proposals.onChosen(NOOP);

    proposals.expire(10);
    assertThat(outcomes()).containsExactly(new Unknown(1, UnknownCode.DEADLINE));
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        Arguments.of(
            Refused.Cause.OVERLOADED, List.of(new Rejected(1, RejectedCode.OVERLOADED)), false),
        Arguments.of(Refused.Cause.NOT_LEADING, List.of(), true),
        Arguments.of(Refused.Cause.UNKNOWN_BALLOT, List.of(), true));
  }

  /** Rule C3. */
  @ParameterizedTest
  @MethodSource("refusals")
  void handlesEachReasonForARefusal(
      Refused.Cause reason, List<Outcome> expected, boolean waitsAgain) {
    given(1, 100);

    refused(BALLOT, BOOT, 1, reason);

    assertThat(outcomes()).isEqualTo(expected);
    assertThat(next()).isEqualTo(waitsAgain ? command(1, 1) : null);
    refused(BALLOT, BOOT, 1, reason);
    assertThat(outcomes()).isEmpty();
    if (waitsAgain) {
      submit(BALLOT, 0);
      assertThat(next()).isNull();
    }
  }

  @ParameterizedTest
  @EnumSource(Refused.Cause.class)
  void ignoresRefusalsForOtherBallotsAndBoots(Refused.Cause reason) {
    given(1, 100);
    proposed(2, 100);

    refused(ballot(3, 2), BOOT, 1, reason);
    refused(ballot(5, 2), BOOT, 1, reason);
    refused(BALLOT, BOOT - 1, 1, reason);
    refused(BALLOT, BOOT, 2, reason);
    refused(BALLOT, BOOT, 3, reason);
    refused(Ballot.NONE, BOOT, 2, Refused.Cause.NOT_LEADING);

    assertThat(outcomes()).isEmpty();
    proposals.expire(100);
    assertThat(outcomes())
        .containsExactly(
            new Unknown(1, UnknownCode.DEADLINE), new Rejected(2, RejectedCode.DEADLINE));
  }

  /**
   * A refusal that arrives twice, the second time after the command was given to the next leader.
   */
  @Test
  void isNotMisledByALateRefusalOfAnEarlierBallot() {
    given(1, 100);
    refused(BALLOT, BOOT, 1, Refused.Cause.NOT_LEADING);
    next();
    submit(ballot(5, 3), 0);

    refused(BALLOT, BOOT, 1, Refused.Cause.NOT_LEADING);
    refused(BALLOT, BOOT, 1, Refused.Cause.OVERLOADED);

    assertThat(next()).isNull();
    assertThat(outcomes()).isEmpty();
  }

  /** Rule C4. */
  @Test
  void forwardsCommandsAgainWhenALaterLeaderHasRecovered() {
    given(1, 100);
    proposed(2, 100);

    proposals.onRecovered(ballot(4, 1));
    proposals.onRecovered(BALLOT);
    assertThat(outcomes()).isEmpty();
    proposals.onRecovered(ballot(4, 3));

    assertThat(outcomes()).isEmpty();
    assertThat(next()).isEqualTo(command(1, 1));
    submit(ballot(4, 3), 0);
    assertThat(next()).isEqualTo(command(1, 2));
  }

  /**
   * Rule C3. An earlier leader may have proposed the command, whatever a later one says about its
   * own ballot.
   */
  @ParameterizedTest
  @EnumSource(
      value = Refused.Cause.class,
      names = {"OVERLOADED", "NOT_LEADING"})
  void neverRejectsWhatAnEarlierLeaderMayHaveProposed(Refused.Cause reason) {
    given(1, 100);
    proposals.onRecovered(ballot(4, 3));
    submit(ballot(4, 3), 0);

    refused(ballot(4, 3), BOOT, 1, reason);
    proposals.expire(100);

    assertThat(outcomes()).hasSize(1).first().isInstanceOf(Unknown.class);
  }

  @Test
  void forgetsAWaitingCommandWhenItIsChosen() {
    given(1, 100);
    proposals.onRecovered(ballot(4, 3));

    proposals.onChosen(batch(command(1, 1)));

    assertThat(next()).isNull();
    proposals.expire(100);
    assertThat(outcomes()).isEmpty();
  }

  /** Rule C5. */
  @Test
  void rejectsOnlyWaitingCommandsAtTheirDeadline() {
    given(1, 10);
    proposed(2, 10);
    proposed(3, 11);

    proposals.expire(9);
    assertThat(outcomes()).isEmpty();
    proposals.expire(10);
    assertThat(outcomes())
        .containsExactly(
            new Unknown(1, UnknownCode.DEADLINE), new Rejected(2, RejectedCode.DEADLINE));
    assertThat(next()).isEqualTo(command(1, 3));
    proposals.expire(11);
    assertThat(outcomes()).containsExactly(new Rejected(3, RejectedCode.DEADLINE));
    assertThat(next()).isNull();
  }

  @Test
  void completesEveryCommandOnClosing() {
    given(1, 100);
    proposed(2, 100);

    proposals.close();

    assertThat(outcomes())
        .containsExactly(
            new Unknown(1, UnknownCode.STOPPED), new Rejected(2, RejectedCode.STOPPED));
    assertThat(next()).isNull();
  }

  @Test
  void repeatsOldForwardsInTheSameBallot() {
    given(1, 100);
    given(2, 100);
    proposed(3, 100);

    assertThat(overdue(BALLOT, RETRANSMIT_TICKS - 1, 1000)).isEmpty();
    long later = 2L * RETRANSMIT_TICKS;
    assertThat(overdue(BALLOT, later, 1000)).containsExactly(List.of(command(1, 1), command(1, 2)));
    assertThat(overdue(BALLOT, later + 1, 1000)).isEmpty();
    assertThat(overdue(ballot(5, 3), 2 * later, 1000)).isEmpty();
  }

  @Test
  void repeatsAForwardAfterOneRetransmissionInterval() {
    given(1, 100);
    proposed(2, 100);
    proposals.onChosen(batch(command(1, 1)));
    submit(BALLOT, 1);

    assertThat(overdue(BALLOT, RETRANSMIT_TICKS, 1000)).isEmpty();
    assertThat(overdue(BALLOT, RETRANSMIT_TICKS + 1, 1000)).containsExactly(List.of(command(1, 2)));
  }

  /** They may all wait at the leader, which then gets two copies of one batch, not of a window. */
  @Test
  void repeatsOnlyTheNewestForwardsWhileNoneIsAnswered() {
    for (long sequence = 1; sequence <= 5; sequence++) {
      given(sequence, 100);
    }

    for (long tick = RETRANSMIT_TICKS; tick <= 5L * RETRANSMIT_TICKS; tick += RETRANSMIT_TICKS) {
      assertThat(overdue(BALLOT, tick, 300)).containsExactly(List.of(command(1, 5)));
    }
  }

  /** A link was broken for a moment, and works again. */
  @Test
  void repeatsAllLostForwardsAtOnceWhenALaterOneIsAnswered() {
    for (long sequence = 1; sequence <= 5; sequence++) {
      given(sequence, 100);
    }
    overdue(BALLOT, RETRANSMIT_TICKS, 300);
    proposed(6, 100);
    submit(BALLOT, RETRANSMIT_TICKS); // its answer is not due yet

    proposals.onChosen(batch(command(1, 5)));

    assertThat(overdue(BALLOT, RETRANSMIT_TICKS, 300))
        .containsExactly(
            List.of(command(1, 1), command(1, 2)), List.of(command(1, 3), command(1, 4)));
    assertThat(overdue(BALLOT, RETRANSMIT_TICKS, 300)).isEmpty();
  }

  static Stream<Consumer<Proposals>> endsOfAllThatWasGiven() {
    return Stream.of(
        proposals -> proposals.onChosen(batch(command(1, 1), command(1, 2))),
        proposals -> refuse(proposals, Refused.Cause.OVERLOADED),
        proposals -> refuse(proposals, Refused.Cause.NOT_LEADING),
        proposals -> refuse(proposals, Refused.Cause.UNKNOWN_BALLOT),
        proposals -> proposals.onRecovered(ballot(5, 3)),
        proposals -> proposals.expire(10),
        Proposals::close);
  }

  private static void refuse(Proposals proposals, Refused.Cause reason) {
    List<CommandId> ids = List.of(command(1, 1).id(), command(1, 2).id());
    proposals.onRefused(new Refused(BALLOT, ids, reason));
  }

  @ParameterizedTest
  @MethodSource("endsOfAllThatWasGiven")
  void countsForwardedBytesUntilTheyAreDone(Consumer<Proposals> end) {
    given(1, 10);
    given(2, 10);
    proposed(3, 10);
    assertThat(proposals.inFlightBytes()).isEqualTo(2 * command(1, 1).bytes());

    end.accept(proposals);
    assertThat(proposals.inFlightBytes()).isZero();

    end.accept(proposals);
    proposals.onChosen(batch(command(1, 1), command(1, 2), command(1, 3)));
    proposals.close();
    assertThat(proposals.inFlightBytes()).isZero();
  }
}
