package io.github.multipaxos.node.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.SkippedCommand;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.AppliedCommands;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.erase.ErasureNote;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.node.state.names.Announcement;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.skip.Skips;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommandTrailTest {

  private static final NodeId ONE = NodeId.of(1);

  private CommandTrail trail;

  private void begin(Checkpoint... snapshots) {
    trail = new CommandTrail(List.of(snapshots), Optional::of);
  }

  private static Command command(long sequence, int content) {
    return new Command(new CommandId(ONE, 1, sequence), Bytes.wrap(new byte[] {(byte) content}));
  }

  private static Command announcement(long sequence, String name) {
    byte[] said = new Announcement(0, 0, Set.of(name)).encode();
    return new Command(new CommandId(ONE, -1, sequence), Bytes.wrap(said));
  }

  private static Checkpoint snapshot(long slot, long time, Skips skips, Command... applied) {
    AppliedCommands ids = new AppliedCommands();
    List.of(applied).forEach(it -> ids.add(it.id()));
    return new Checkpoint(
        ClusterConfiguration.first(List.of(ONE)),
        slot,
        time,
        0,
        new PrefixHashes(),
        new AppliedResults.Mark(0, false, 0),
        ids,
        skips,
        MemberNames.NONE,
        Snapshot.NONE);
  }

  private String follow(long slot, long clock, long elapsed, Command... commands) {
    List<CommandTrail.Fate> fates = new ArrayList<>();
    trail.follow(
        slot,
        new Decree.CommandBatch(clock, elapsed, List.of(commands)),
        (command, fate) -> fates.add(fate));
    return (trail.isExact() ? "" : ">=") + trail.timeMillis() + " " + fates;
  }

  @Test
  void keepsTheClockRunningWhenWallClocksAreSetBack() {
    begin();

    assertThat(follow(1, 1000, 0, command(1, 1))).isEqualTo("1000 [PASSED]");
    assertThat(follow(2, 500, 30, command(1, 1), command(2, 2)))
        .isEqualTo("1030 [DUPLICATE, PASSED]");
  }

  @Test
  void isExactOnlyFromASnapshotUntilASlotIsMissing() {
    begin(snapshot(5, 9000, Skips.NONE, command(1, 1), command(2, 2)));

    assertThat(follow(5, 1000, 10, command(2, 2))).isEqualTo(">=1000 [UNKNOWN]");
    assertThat(follow(6, 1010, 10, command(1, 1), command(3, 3)))
        .isEqualTo("9010 [DUPLICATE, PASSED]");
    assertThat(follow(8, 1020, 10, command(4, 4))).isEqualTo(">=9020 [UNKNOWN]");
  }

  @Test
  void findsTheCommandsThatAFenceDrops() {
    begin(snapshot(1, 0, Skips.NONE));

    assertThat(follow(2, 1, 0, announcement(1, "a"), command(1, 1))).isEqualTo("1 [PASSED]");
    assertThat(follow(3, 1, 0, announcement(2, "b"), command(1, 1), command(2, 2)))
        .isEqualTo("1 [DUPLICATE, DROPPED]");
    assertThat(trail.namesOf(ONE)).containsExactly("b");
  }

  @Test
  void takesNoNamesFromANoteOnAnErasure() {
    begin(snapshot(1, 0, Skips.NONE));
    Command note =
        new Command(
            new CommandId(ONE, Long.MIN_VALUE, 1), Bytes.wrap(ErasureNote.request(false).encode()));

    assertThat(follow(2, 1, 0, announcement(1, "a"), note, command(1, 1))).isEqualTo("1 [PASSED]");
    assertThat(trail.namesOf(ONE)).containsExactly("a");
  }

  @Test
  void findsASkippedCommandAndOnlyItsLaterRetries() {
    SkippedCommand skipped = SkippedCommand.of(2, command(2, 7).id(), "bad");
    begin(
        snapshot(
            3, 1, Skips.NONE.with(new Skips.Skip(skipped, 0, ByteBuffer.wrap(new byte[] {7})))));

    assertThat(follow(1, 1, 0, command(1, 7))).isEqualTo("1 [PASSED]");
    assertThat(follow(2, 1, 0, command(2, 7), command(3, 8))).isEqualTo("1 [SKIPPED, PASSED]");
    assertThat(follow(3, 1, 0, command(4, 7))).isEqualTo("1 [SKIPPED]");
  }
}
