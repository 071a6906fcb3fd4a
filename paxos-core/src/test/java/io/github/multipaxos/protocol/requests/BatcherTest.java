package io.github.multipaxos.protocol.requests;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.batch;
import static io.github.multipaxos.protocol.Samples.command;
import static io.github.multipaxos.protocol.Samples.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.protocol.Samples;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatcherTest {

  private static final Ballot BALLOT = ballot(4, 1);

  private final Outbox outbox = new Outbox(NODE_1);
  private final Proposals proposals = new Proposals(outbox, config(1, 3));
  private final ForwardedCommands forwardedCommands = new ForwardedCommands(outbox, 1 << 16);
  private final Batcher batcher = new Batcher(config(1, 3), proposals, forwardedCommands);

  private void own(Command... commands) {
    proposals.onProposed(CommandList.copyOf(List.of(commands)), 100);
  }

  private static List<Command> commands(List<CommandRun> runs) {
    return CommandList.join(runs);
  }

  private void forwarded(Command... commands) {
    forwardedCommands.begin(BALLOT);
    forwardedCommands.onForward(NODE_2, new Forward(BALLOT, List.of(commands)));
  }

  @Test
  void returnsNothingIfNoCommandWaits() {
    assertThat(commands(batcher.forSlot(BALLOT, 0))).isEmpty();
    assertThat(commands(batcher.forLeader(BALLOT, 0))).isEmpty();
  }

  /** A batch has 312 bytes. A command of 36 bytes takes 156, one of 37 bytes takes 157. */
  @Test
  void fillsABatchExactlyUpToItsLimit() {
    own(command(1, 1, 36), command(1, 2, 36), command(1, 3, 36), command(1, 4, 37));

    assertThat(commands(batcher.forLeader(BALLOT, 0)))
        .containsExactly(command(1, 1, 36), command(1, 2, 36));
    assertThat(commands(batcher.forLeader(BALLOT, 0))).containsExactly(command(1, 3, 36));
    assertThat(commands(batcher.forLeader(BALLOT, 0))).containsExactly(command(1, 4, 37));
    assertThat(commands(batcher.forLeader(BALLOT, 0))).isEmpty();
  }

  @Test
  void givesACommandLargerThanABatchByItself() {
    own(command(1, 1, 5000), command(1, 2));

    assertThat(commands(batcher.forSlot(BALLOT, 0))).containsExactly(command(1, 1, 5000));
    assertThat(commands(batcher.forSlot(BALLOT, 0))).containsExactly(command(1, 2));
  }

  @Test
  void alternatesBetweenOwnAndForwardedCommands() {
    own(command(1, 1), command(1, 2), command(1, 3));
    forwarded(command(2, 1), command(2, 2), command(2, 3));

    assertThat(commands(batcher.forSlot(BALLOT, 0))).containsExactly(command(2, 1), command(2, 2));
    assertThat(commands(batcher.forSlot(BALLOT, 0))).containsExactly(command(1, 1), command(1, 2));
    assertThat(commands(batcher.forSlot(BALLOT, 0))).containsExactly(command(2, 3), command(1, 3));
    assertThat(commands(batcher.forSlot(BALLOT, 0))).isEmpty();
  }

  @Test
  void forwardsOwnCommandsOnly() {
    forwarded(command(2, 1));
    own(command(1, 1));

    assertThat(commands(batcher.forLeader(BALLOT, 0))).containsExactly(command(1, 1));
    assertThat(commands(batcher.forLeader(BALLOT, 0))).isEmpty();
  }

  @Test
  void forwardsNoMoreThanAWindowAtATime() {
    ProtocolConfig small = config(1, Samples.members(3), 8, 624);
    Batcher careful = new Batcher(small, proposals, forwardedCommands);
    for (int sequence = 1; sequence <= 8; sequence++) {
      own(command(1, sequence, 36));
    }

    assertThat(commands(careful.forLeader(BALLOT, 0))).hasSize(2);
    assertThat(commands(careful.forLeader(BALLOT, 0))).hasSize(2);
    assertThat(commands(careful.forLeader(BALLOT, 0))).isEmpty();
    proposals.onChosen(batch(command(1, 2, 36)));

    assertThat(commands(careful.forLeader(BALLOT, 0)))
        .containsExactly(command(1, 5, 36), command(1, 6, 36));
    assertThat(commands(careful.forLeader(BALLOT, 0))).isEmpty();
  }
}
