package io.github.multipaxos.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.retry.StoredResults;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TurnTest {

  private long nanos;
  private int readings;
  private final Turn turn =
      new Turn(
          () -> {
            readings++;
            return nanos;
          });

  /** Takes a whole turn for each command, and answers every third as sessions do a retry. */
  private final class Replica implements StateMachine<String, String>, Outcomes<String> {
    final List<String> outcomes = new ArrayList<>();
    final NodeSettings<String, String> settings = Pages.settings("1=a:1", this);
    final ReplicatedState<String, String> state =
        new ReplicatedState<>(
            settings,
            new UserCode(settings),
            settings.firstConfiguration().withVersions(new Versions(Versions.NEWEST_LEVEL, 1)));

    @Override
    public String apply(String command, Moment at) {
      nanos += 2 * Turn.LIMIT_NANOS;
      StoredResults.current().setRepeated(outcomes.size() % 3 == 0);
      return command + " at " + at;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}

    @Override
    public void applied(CommandRun run, int index, String result) {
      outcomes.add(result);
    }

    @Override
    public void skipped(CommandRun run, int index) {
      outcomes.add("skipped " + run.id(index));
    }
  }

  private static Decree batchOf(int... sequences) {
    return new Decree.CommandBatch(
        5000,
        1,
        IntStream.of(sequences)
            .mapToObj(it -> new Command(new CommandId(NodeId.of(1), 1, it), Bytes.utf8("c" + it)))
            .toList());
  }

  @Test
  void leavesTheSameStateIfEachCommandOfASlotHasAnotherThread() throws Exception {
    Decree decree = batchOf(3, 4, 5, 1, 2, 3, 4, 5, 6, 7, 10, 11, 11);
    Replica whole = new Replica();
    whole.state.apply(1, decree, whole);
    Replica split = new Replica();

    turn.begin(nanos);
    split.state.apply(1, decree, split, turn);
    int turns = 1;
    for (; split.state.isInSlot(); turns++) {
      assertThat(split.state.slot()).isZero();
      turn.begin(nanos);
      FutureTask<Boolean> next =
          new FutureTask<>(
              () -> {
                split.state.resume();
                return true;
              });
      new Thread(next).start();
      assertThat(next.get()).isTrue();
    }

    assertThat(turns).isGreaterThanOrEqualTo(8);
    assertThat(split.outcomes).hasSize(13).isEqualTo(whole.outcomes);
    assertThat(split.state.hashed()).isPresent().isEqualTo(whole.state.hashed());
    assertThat(CheckpointTest.written(split.state.capture()))
        .isEqualTo(CheckpointTest.written(whole.state.capture()));
  }

  private void passQuickCommands(int count) {
    turn.begin(nanos);
    for (int i = 0; i < count; i++) {
      assertThat(turn.isOverBeforeCommand()).isFalse();
    }
  }

  @Test
  void seldomReadsTheClockForQuickCommandsButNoticesSlowOnesAfterThem() {
    passQuickCommands(1000);
    assertThat(readings).isLessThan(25);

    nanos += Turn.LIMIT_NANOS + Turn.MAX_CREDIT_NANOS + 1;

    assertThat(IntStream.range(0, Turn.MAX_STRIDE)).anyMatch(i -> turn.isOverBeforeCommand());
  }

  @ParameterizedTest
  @CsvSource({"2, 10", "100, 2"})
  void lastsLongerForQuickCommands(int microsEach, long millis) {
    turn.begin(0);
    while (!turn.isOverBeforeCommand()) {
      nanos += microsEach * 1000L;
    }

    assertThat(nanos).isBetween(millis * 1_000_000, millis * 1_000_000 + 1_500_000);
  }

  @Test
  void endsAtOnceAfterAnAlarmButNeverBeforeItsFirstCommand() {
    passQuickCommands(1000);
    nanos += Turn.LIMIT_NANOS + Turn.MAX_CREDIT_NANOS + 1;

    turn.alarm();
    assertThat(turn.isOverBeforeCommand()).isTrue();

    turn.begin(0);
    turn.alarm();
    assertThat(turn.isOverBeforeCommand()).isFalse();
  }
}
