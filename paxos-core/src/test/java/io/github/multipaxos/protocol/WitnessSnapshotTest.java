package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests rule L14: node 1 has learnt three slots, and its last snapshot is of slot 1. */
class WitnessSnapshotTest {

  private static final Ballot LEADER = ballot(3, 2);
  private static final Bytes PART = Bytes.wrap(new byte[10]);

  private final Solo node =
      Solo.restored(
          1,
          0,
          voted(1, LEADER, RED),
          voted(2, LEADER, RED),
          voted(3, LEADER, RED),
          new ChosenThrough(3));

  private void due() {
    node.receive(2, new Heartbeat(LEADER, 1, 1, 3));
    node.step(new Event.SnapshotDue(1));
    node.ticks(1);
  }

  @Test
  void keepsASnapshotOfSlotsThatItHasLearnt() {
    SnapshotId two = new SnapshotId(2, 10, 77);
    due();
    assertThat(node.saidTo(2, SnapshotRequest.class)).containsExactly(new SnapshotRequest(0, 0));

    node.receive(2, new SnapshotPart(two, 0, PART));
    Effects effects = node.step(new Event.PartStored(two, 10, false));

    assertThat(effects.storageTasks()).containsExactly(new StorageTask.Adopt(two));
    assertThat(effects.records()).as("the log is compacted later").isEmpty();
    assertThat(node.core.chosenThrough()).isEqualTo(3);
  }

  @Test
  void asksAgainLaterIfTheLeaderHasNoNewerSnapshot() {
    due();
    node.receive(2, new SnapshotPart(new SnapshotId(1, 10, 77), 0, PART));
    node.forget();

    node.ticks(1);
    assertThat(node.said(SnapshotRequest.class)).isEmpty();
    for (int i = 0; i < 200 && node.said(SnapshotRequest.class).isEmpty(); i++) {
      node.receive(2, new Heartbeat(LEADER, 2 + i, 1, 3));
      node.ticks(1);
    }

    assertThat(node.saidTo(2, SnapshotRequest.class)).isNotEmpty();
    assertThat(node.tasks).isEmpty();
  }

  @Test
  void catchesUpWhileItFetchesASnapshot() {
    due();
    node.receive(2, new Heartbeat(LEADER, 2, 1, 4));

    node.ticks(3);
    assertThat(node.said(Fetch.class)).contains(new Fetch(4, 4));
    node.receive(2, new Decrees(4, List.of(RED), 4));

    assertThat(node.core.chosenThrough()).isEqualTo(4);
  }
}
