package io.github.multipaxos.protocol.requests;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.command;
import static io.github.multipaxos.protocol.Samples.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Whatever happens to a run must be what would happen to its commands one by one. */
class RunsOfCommandsTest {

  private static List<Command> commands(int origin, long first, int count) {
    return LongStream.range(first, first + count)
        .mapToObj(sequence -> command(origin, sequence, (int) (sequence % 5)))
        .toList();
  }

  private static void pass(List<Command> commands, boolean isWhole, Consumer<CommandList> to) {
    if (isWhole) {
      to.accept(CommandList.copyOf(commands));
    } else {
      commands.forEach(command -> to.accept(CommandList.copyOf(List.of(command))));
    }
  }

  @Test
  void proposalsHaveTheSameOutcomes() {
    for (long seed = 0; seed < 300; seed++) {
      assertThat(propose(seed, true)).as("seed " + seed).isEqualTo(propose(seed, false));
    }
  }

  private static List<Object> propose(long seed, boolean isWhole) {
    Random random = new Random(seed);
    Outbox outbox = new Outbox(NODE_1);
    Proposals proposals = new Proposals(outbox, config(1, 3));
    Batcher batcher = new Batcher(config(1, 3), proposals, new ForwardedCommands(outbox, 1));
    List<Object> seen = new ArrayList<>();
    long next = 1;
    int counter = 1;
    for (long tick = 0; tick < 100; tick++) {
      Ballot ballot = ballot(counter, 2);
      int count = 1 + random.nextInt(6);
      List<Command> some = commands(1, Math.max(1, next - random.nextInt(20)), count);
      switch (random.nextInt(9)) {
        case 0, 1 -> {
          long deadline = tick + random.nextInt(60);
          pass(commands(1, next, count), isWhole, list -> proposals.onProposed(list, deadline));
          next += count;
        }
        case 2, 3, 4 -> seen.add(CommandList.join(batcher.forLeader(ballot, tick)));
        case 5 -> pass(some, isWhole, it -> proposals.onChosen(new Decree.CommandBatch(0, 0, it)));
        case 6 -> {
          Refused.Cause cause = List.of(Refused.Cause.values()).get(random.nextInt(3));
          proposals.onRefused(new Refused(ballot, some.stream().map(Command::id).toList(), cause));
        }
        case 7 -> proposals.onRecovered(ballot(++counter, 2));
        default -> {
          for (List<CommandRun> runs : proposals.overdue(ballot, tick, Long.MAX_VALUE)) {
            seen.add(CommandList.join(runs));
          }
        }
      }
      proposals.expire(tick);
      seen.add(proposals.inFlightBytes());
      seen.addAll(outbox.drain().outcomes());
    }
    proposals.close();
    seen.addAll(outbox.drain().outcomes());
    return seen;
  }

  @Test
  void aLeaderQueuesAndRefusesTheSameCommands() {
    for (long seed = 0; seed < 300; seed++) {
      assertThat(forward(seed, true)).as("seed " + seed).isEqualTo(forward(seed, false));
    }
  }

  private static List<Object> forward(long seed, boolean isWhole) {
    Random random = new Random(seed);
    Ballot ballot = ballot(1, 1);
    Outbox outbox = new Outbox(NODE_1);
    ForwardedCommands forwarded = new ForwardedCommands(outbox, 1000);
    Batcher batcher = new Batcher(config(1, 3), new Proposals(outbox, config(1, 3)), forwarded);
    List<Object> seen = new ArrayList<>();
    forwarded.begin(ballot);
    for (int step = 0; step < 60; step++) {
      if (step == 50) {
        forwarded.end();
      } else if (random.nextInt(3) == 0) {
        List<Command> some = commands(2, 1 + step + random.nextInt(8), 1 + random.nextInt(5));
        pass(some, isWhole, list -> forwarded.onForward(NODE_2, new Forward(ballot, list)));
      } else {
        seen.add(CommandList.join(batcher.forSlot(ballot, step)));
      }
      outbox.drain().messages().forEach(it -> seen.addAll(((Refused) it.message()).ids()));
    }
    return seen;
  }
}
