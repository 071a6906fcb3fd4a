package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.BLUE;
import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.recovered;
import static io.github.multipaxos.protocol.Samples.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.Message.PreVoteRequest;
import io.github.multipaxos.message.Message.PreVoteResponse;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Installed;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Lost;
import io.github.multipaxos.record.LogRecord.Reached;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests rule L11: a node that has lost records continues to serve while it learns them again. */
class ProtocolHealingTest {

  private static final Ballot LEADER = ballot(3, 2);
  private static final LogRecord LOST = new Lost("segment at offset 512");

  /** Slots 2, 3 and 5 are lost. Slots 1, 4 and 6 remain, and all six are known to be chosen. */
  private static List<LogRecord> damaged() {
    return List.of(
        voted(1, LEADER, RED),
        new ChosenThrough(1),
        LOST,
        new Reached(LEADER, 3, 0),
        voted(4, LEADER, RED),
        new ChosenThrough(4),
        LOST,
        new Reached(LEADER, 5, 0),
        voted(6, LEADER, BLUE),
        new ChosenThrough(6));
  }

  private final Solo node = new Solo(config(1, 3), damaged());

  @Test
  void fetchesTheGapsAndTakesTheRestFromItsLog() {
    assertThat(node.core.chosenThrough()).isEqualTo(1);
    node.receive(2, new Heartbeat(LEADER, 1, 1, 6));
    node.ticks(2);
    assertThat(node.saidTo(2, Fetch.class)).containsExactly(new Fetch(2, 3));

    Effects first = node.receive(2, new Decrees(2, List.of(RED, BLUE), 6));
    Effects second = node.receive(2, new Decrees(5, List.of(BLUE), 6));

    assertThat(first.chosen())
        .containsExactly(new Effects.ChosenDecree(2, RED), new Effects.ChosenDecree(3, BLUE));
    assertThat(first.storageTasks()).containsExactly(new StorageTask.Resume(4, 4));
    assertThat(first.records()).contains(new Learnt(2, RED), new Learnt(3, BLUE));
    assertThat(node.saidTo(2, Fetch.class)).endsWith(new Fetch(5, 5));
    assertThat(second.chosen()).containsExactly(new Effects.ChosenDecree(5, BLUE));
    assertThat(second.storageTasks()).containsExactly(new StorageTask.Resume(6, 6));
    assertThat(node.noticed(Notice.Resumes.class))
        .containsExactly(new Notice.Resumes(4, 4), new Notice.Resumes(6, 6));
    assertThat(node.core.chosenThrough()).isEqualTo(6);
  }

  @Test
  void fetchesNothingAgainAfterTheNextStart() {
    node.receive(2, new Heartbeat(LEADER, 1, 1, 6));
    node.receive(2, new Decrees(2, List.of(RED, BLUE), 6));
    node.sync();

    node.crash();
    assertThat(node.core.chosenThrough()).isEqualTo(4);
    node.receive(2, new Decrees(5, List.of(BLUE), 6));
    node.sync();
    node.crash();

    assertThat(node.core.chosenThrough()).isEqualTo(6);
  }

  /** The state machine resumes from the log only when the whole gap is filled. */
  @Test
  void resumesOnlyAfterTheEndOfAGap() {
    node.receive(2, new Heartbeat(LEADER, 1, 1, 6));

    Effects effects = node.receive(2, new Decrees(2, List.of(RED), 6));

    assertThat(effects.storageTasks()).isEmpty();
    assertThat(node.core.chosenThrough()).isEqualTo(2);
  }

  @Test
  void reportsLostSlotsToCandidates() {
    node.receive(3, new Prepare(ballot(4, 3), 2));
    node.sync();

    Promise promise = node.vowedTo(3, Promise.class).get(0);
    assertThat(promise.chosenThrough()).isEqualTo(1);
    assertThat(promise.faultyThrough()).isEqualTo(6);
  }

  @Test
  void sendsNoDecreesOfAGap() {
    node.receive(3, new Fetch(2, 6));

    assertThat(node.readBacks).isEmpty();
    assertThat(node.saidTo(3, Decrees.class)).containsExactly(new Decrees(2, List.of(), 1));
  }

  @Test
  void votesForTheChosenDecreeOfALostSlotWithoutARecord() {
    node.receive(2, new Accept(LEADER, 3, BLUE, 6));
    node.sync();

    assertThat(node.vowedTo(2, Accepted.class)).containsExactly(new Accepted(LEADER, 3));
    assertThat(node.durable).isEqualTo(damaged());
    assertThat(node.core.chosenThrough()).isEqualTo(1);
  }

  /**
   * Slot 2 may have had a vote that is lost. The ballot of the new vote is not lower, so it counts.
   */
  @Test
  void votesAgainIfItsVoteIsLost() {
    List<LogRecord> log =
        new ArrayList<>(List.of(voted(1, LEADER, RED), LOST, new Reached(LEADER, 2, 0)));
    Solo node = new Solo(config(1, 3), log);

    node.receive(2, new Accept(LEADER, 1, RED, 0));
    node.receive(2, new Accept(LEADER, 2, BLUE, 0));
    node.receive(2, new Heartbeat(LEADER, 1, 1, 2));
    node.sync();

    assertThat(node.vowedTo(2, Accepted.class)).hasSize(2);
    assertThat(node.core.chosenThrough()).isEqualTo(2);
    node.ticks(ELECTION_TICKS - 1); // and its prefix is recorded
    node.sync();
    node.crash();
    assertThat(node.core.chosenThrough()).isEqualTo(2);
  }

  @Test
  void refusesALowerBallotThanTheLostPromise() {
    Solo node = new Solo(config(1, 3), List.of(LOST, new Reached(ballot(9, 3), 0, 0)));

    node.receive(2, new Accept(LEADER, 1, RED, 0));
    node.receive(2, new Prepare(LEADER, 1));
    node.sync();

    assertThat(node.vowed).isEmpty();
    assertThat(node.core.promised()).isEqualTo(ballot(9, 3));
  }

  /**
   * The power failed when the fetched snapshot of slot 5 was durable and its record was not. Later
   * records of a longer chosen prefix must not suggest that the log contains the slots below 5,
   * because the snapshot may be lost later.
   */
  @Test
  void recordsASnapshotThatTheLogDoesNotMention() {
    RecoveredState first = recovered(voted(1, LEADER, RED), new ChosenThrough(1));
    first.restored(5);
    Solo node = new Solo(config(1, 3), List.of(voted(1, LEADER, RED), new ChosenThrough(1)));
    node.core = new ProtocolCore(node.config, first);

    node.receive(3, new Fetch(2, 3)); // the log may contain only votes there
    node.receive(2, new Accept(LEADER, 6, RED, 0));
    node.receive(2, new Heartbeat(LEADER, 1, 1, 6));
    node.ticks(ELECTION_TICKS - 1);
    node.sync();

    assertThat(node.readBacks).containsExactly(new Effects.ReadBack(NODE_3, 2, 1, 5, 6));
    assertThat(node.durable).contains(new Installed(5), new ChosenThrough(6));
    RecoveredState withoutSnapshot = recovered(node.durable);
    withoutSnapshot.restored(0);
    assertThat(withoutSnapshot.chosenThrough()).isEqualTo(1);
  }

  /**
   * The node's own promise contains the highest slot that it knows to be chosen, and may be the
   * last to arrive.
   */
  @Test
  void doesNotLeadBeforeItsPrefixReachesAllKnownChosenSlots() {
    Solo candidate = new Solo(config(1, 3), damaged());
    PreVoteRequest preVote = candidate.untilPreVote();
    Ballot ballot = preVote.ballot();
    candidate.receive(2, new PreVoteResponse(ballot, preVote.attempt(), true, Ballot.NONE));

    candidate.receive(2, Solo.promise(ballot, 1, new TreeMap<>()));
    candidate.receive(3, Solo.promise(ballot, 1, new TreeMap<>()));

    assertThat(candidate.core.role()).isEqualTo(Role.CANDIDATE);
    assertThat(candidate.said(Accept.class)).isEmpty();
  }

  /**
   * Rule L7. Below the slot of the snapshot, the log may contain votes for decrees that were never
   * chosen. If the state machine resumed from the log first, it could apply one of them.
   */
  @Test
  void installsASnapshotBeforeItResumesAboveIt() {
    SnapshotId snapshot = new SnapshotId(3, 10, 33);
    node.receive(2, new Heartbeat(LEADER, 1, 1, 6));
    node.ticks(2);
    node.receive(2, new Decrees(2, List.of(), 6, 4));
    node.receive(3, new Decrees(2, List.of(), 6, 4));
    node.receive(2, new SnapshotPart(snapshot, 0, Bytes.wrap(new byte[10])));

    Effects effects = node.step(new Event.PartStored(snapshot, 10, false));

    assertThat(effects.storageTasks())
        .containsExactly(
            new StorageTask.Install(snapshot),
            new StorageTask.Compact(3),
            new StorageTask.Resume(4, 4));
  }
}
