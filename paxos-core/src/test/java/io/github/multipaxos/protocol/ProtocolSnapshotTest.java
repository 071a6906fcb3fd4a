package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.Samples.BLUE;
import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.RED;
import static io.github.multipaxos.protocol.Samples.ballot;
import static io.github.multipaxos.protocol.Samples.vote;
import static io.github.multipaxos.protocol.Samples.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message.Accept;
import io.github.multipaxos.message.Message.Chosen;
import io.github.multipaxos.message.Message.Heartbeat;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.StorageTask;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Compacted;
import io.github.multipaxos.record.LogRecord.Installed;
import io.github.multipaxos.record.LogRecord.Promised;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rules L6 to L9 through the interface of the replica. */
class ProtocolSnapshotTest {

  private static final Ballot LEADER = ballot(3, 2);
  private static final Bytes PART = Bytes.wrap(new byte[10]);
  private static final SnapshotId SEVEN = new SnapshotId(7, 10, 77);

  private static Solo withFiveSlots() {
    return Solo.restored(
        1,
        0,
        voted(1, LEADER, RED),
        voted(2, LEADER, RED),
        voted(3, LEADER, RED),
        voted(4, LEADER, RED),
        voted(5, LEADER, BLUE),
        new ChosenThrough(5));
  }

  /** A follower with an empty prefix, whose peers have compacted the decrees that it lacks. */
  private static Solo behind() {
    Solo node = new Solo(1, 3);
    node.receive(2, new Heartbeat(LEADER, 1, 1, 9));
    node.ticks(2);
    return node;
  }

  private static Decrees lacking(long firstSlot) {
    return new Decrees(firstSlot, List.of(), 9, 8);
  }

  /** All peers lack the missing decrees, and node 2 sends a snapshot of slot 7. */
  private static void giveSeven(Solo node) {
    node.receive(2, lacking(1));
    node.receive(3, lacking(1));
    node.receive(2, new SnapshotPart(SEVEN, 0, PART));
  }

  // Rule L8

  @Test
  void recordsItsPromiseAgainBeforeTheLogIsCompacted() {
    Solo node = withFiveSlots();

    Effects effects = node.step(new Event.SnapshotTaken(5, 3));

    assertThat(effects.records())
        .containsExactly(new Compacted(3), new Promised(LEADER), new ChosenThrough(5));
    assertThat(effects.storageTasks()).containsExactly(new StorageTask.Compact(3));
    assertThat(effects.notices()).containsExactly(new Notice.Compacts(3));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 2, 3})
  void compactsNothingTwice(long throughSlot) {
    Solo node = withFiveSlots();
    node.step(new Event.SnapshotTaken(5, 3));

    Effects effects = node.step(new Event.SnapshotTaken(5, throughSlot));

    assertThat(effects.records()).isEmpty();
    assertThat(effects.storageTasks()).isEmpty();
  }

  /**
   * A snapshot may reach further than the chosen prefix that this node knows, if its decrees came
   * from a peer.
   */
  @Test
  void keepsWhatLiesAboveItsPrefix() {
    Solo node = withFiveSlots();

    Effects effects = node.step(new Event.SnapshotTaken(8, 6));

    assertThat(effects.records()).isEmpty();
    assertThat(effects.storageTasks()).isEmpty();
  }

  @Test
  void remembersTheFirstRetainedSlotAfterARestart() {
    Solo node = withFiveSlots();
    node.step(new Event.SnapshotTaken(5, 3));
    node.sync();

    node.restart(5);

    node.receive(2, new Fetch(3, 5));
    node.receive(2, new Fetch(4, 5));
    assertThat(node.readBacks)
        .containsExactly(
            new Effects.ReadBack(NODE_2, 3, 2, 5, 4), new Effects.ReadBack(NODE_2, 4, 5, 5, 4));
    assertThat(node.core.promised()).isEqualTo(LEADER);
  }

  // Rules L6 and L9: sending decrees and snapshots

  @Test
  void reportsItsFirstRetainedSlotToRequestsBelowIt() {
    Solo node = withFiveSlots();
    node.step(new Event.SnapshotTaken(5, 3));

    node.receive(3, new Fetch(3, 5));
    node.receive(3, new Fetch(4, 9));

    assertThat(node.readBacks)
        .containsExactly(
            new Effects.ReadBack(NODE_3, 3, 2, 5, 4), new Effects.ReadBack(NODE_3, 4, 5, 5, 4));
  }

  @Test
  void sendsTheRequestedPartOfASnapshot() {
    Solo node = withFiveSlots();

    node.receive(3, new SnapshotRequest(5, 1000));

    assertThat(node.tasks).containsExactly(new StorageTask.SendPart(NODE_3, 5, 1000));
  }

  // Rule L9: fetching a snapshot

  @Test
  void asksEveryPeerInTurnForDecreesBeforeItBeginsASnapshot() {
    Solo node = behind();
    assertThat(node.saidTo(2, Fetch.class)).containsExactly(new Fetch(1, 9));

    node.receive(2, lacking(1));
    assertThat(node.saidTo(3, Fetch.class)).containsExactly(new Fetch(1, 9));
    assertThat(node.said(SnapshotRequest.class)).isEmpty();
    node.receive(3, lacking(1));

    assertThat(node.saidTo(2, SnapshotRequest.class)).containsExactly(new SnapshotRequest(0, 0));
    assertThat(node.saidTo(3, SnapshotRequest.class)).isEmpty();
  }

  @Test
  void needsNoSnapshotWhileOnePeerRetainsTheDecrees() {
    Solo node = behind();
    node.receive(2, lacking(1));

    node.receive(3, new Decrees(1, List.of(RED, RED), 9));
    node.receive(3, new Decrees(3, List.of(RED, RED, RED, RED, RED, RED, RED), 9));

    assertThat(node.said(SnapshotRequest.class)).isEmpty();
    assertThat(node.core.chosenThrough()).isEqualTo(9);
  }

  @Test
  void reportsTheProgressOfATransfer() {
    Solo node = behind();
    assertThat(node.core.fetching()).isEqualTo(SnapshotId.NONE);
    SnapshotId long7 = new SnapshotId(7, 30, 77);

    node.receive(2, lacking(1));
    node.receive(3, lacking(1));
    node.receive(2, new SnapshotPart(long7, 0, PART));
    node.step(new Event.PartStored(long7, 10, false));

    assertThat(node.core.fetching()).isEqualTo(long7);
    assertThat(node.core.fetchedBytes()).isEqualTo(10);
    assertThat(node.saidTo(2, SnapshotRequest.class))
        .containsExactly(
            new SnapshotRequest(0, 0), new SnapshotRequest(7, 10), new SnapshotRequest(7, 20));
  }

  // Rule L7

  @Test
  void installsASnapshotOnlyWhenAllOfItIsStored() {
    Solo node = behind();
    giveSeven(node);
    assertThat(node.tasks).containsExactly(new StorageTask.StorePart(SEVEN, 0, PART));
    assertThat(node.core.chosenThrough()).isZero();

    Effects effects = node.step(new Event.PartStored(SEVEN, 10, false));

    assertThat(effects.records())
        .containsExactly(
            new Installed(7),
            new Compacted(7),
            new Promised(node.core.promised()),
            new ChosenThrough(7));
    assertThat(effects.storageTasks())
        .containsExactly(new StorageTask.Install(SEVEN), new StorageTask.Compact(7));
    assertThat(effects.chosen()).isEmpty();
    assertThat(effects.notices())
        .containsExactly(new Notice.Installs(SEVEN, 0), new Notice.Compacts(7));
    assertThat(node.core.chosenThrough()).isEqualTo(7);
  }

  @Test
  void fetchesDecreesAboveASnapshotFromTheLogsOfPeers() {
    Solo node = behind();
    giveSeven(node);
    node.step(new Event.PartStored(SEVEN, 10, false));
    node.forget();

    node.ticks(2);
    assertThat(node.said(Fetch.class)).containsExactly(new Fetch(8, 9));
    node.receive(2, new Decrees(8, List.of(RED, BLUE), 9));

    assertThat(node.chosen)
        .containsExactly(new Effects.ChosenDecree(8, RED), new Effects.ChosenDecree(9, BLUE));
  }

  @Test
  void keepsItsVotesAboveASnapshotAndForgetsThoseBelow() {
    Solo node = behind();
    for (long slot : List.of(6L, 7L, 8L, 11L)) {
      node.receive(2, new Accept(LEADER, slot, RED, 0));
    }
    giveSeven(node);

    node.step(new Event.PartStored(SEVEN, 10, false));

    assertThat(node.core.votes().inMemory())
        .containsExactly(Map.entry(11L, vote(LEADER, RED))); // slot 8 has joined the prefix
    node.sync();
    node.restart(7);
    assertThat(node.core.votes().inMemory()).containsKey(11L).doesNotContainKeys(6L, 7L);
  }

  /** The node has voted in slot 8, in the ballot of the leader that announces it as chosen. */
  @Test
  void appliesLearntDecreesAboveASnapshot() {
    Solo node = behind();
    node.receive(2, new Accept(LEADER, 8, BLUE, 9));
    assertThat(node.chosen).isEmpty();
    giveSeven(node);

    Effects effects = node.step(new Event.PartStored(SEVEN, 10, false));

    assertThat(effects.chosen()).containsExactly(new Effects.ChosenDecree(8, BLUE));
    assertThat(node.core.chosenThrough()).isEqualTo(8);
  }

  @Test
  void appliesNoDecreeThatASnapshotReplaces() {
    Solo node = behind();
    giveSeven(node);

    Effects effects =
        node.step(
            new Event.Received(NODE_3, new Decrees(1, List.of(RED, BLUE), 9)),
            new Event.PartStored(SEVEN, 10, false));

    assertThat(effects.chosen()).isEmpty();
    assertThat(node.core.chosenThrough()).isEqualTo(7);
  }

  @Test
  void ignoresASnapshotBelowItsPrefix() {
    Solo node = behind();
    giveSeven(node);
    node.receive(3, new Decrees(1, List.of(RED, RED, RED, RED, RED, RED, RED), 9));

    Effects effects = node.step(new Event.PartStored(SEVEN, 10, false));

    assertThat(effects.records()).isEmpty();
    assertThat(effects.storageTasks()).isEmpty();
    assertThat(node.core.chosenThrough()).isEqualTo(7);
    assertThat(node.noticed(Notice.Installs.class)).isEmpty();
  }

  /**
   * Rule P12. Whatever the node has proposed there, another decree was chosen in a higher ballot.
   */
  @Test
  void stepsDownWhenItInstallsASnapshotAsLeader() {
    Solo node = new Solo(1, 3);
    node.leadThroughBarrier(2, 3);
    node.receive(
        3, new Chosen(ballot(0, 3), 9)); // node 3 announces a longer prefix, in an old ballot
    node.ticks(2);
    node.receive(3, lacking(2));
    node.receive(2, lacking(2));
    node.receive(3, new SnapshotPart(SEVEN, 0, PART));
    assertThat(node.core.role()).isEqualTo(Role.LEADER);

    node.step(new Event.PartStored(SEVEN, 10, false));

    assertThat(node.core.role()).isEqualTo(Role.FOLLOWER);
    assertThat(node.noticed(Notice.StepsDown.class)).hasSize(1);
  }

  // The state after a start

  /**
   * A snapshot can be durable when the records of its slots are not. Here another decree was chosen
   * in slot 3 than this node has voted for, and the record of the chosen one was lost in a power
   * failure.
   */
  @Test
  void ignoresItsLogInSlotsThatOnlyItsSnapshotKnowsToBeChosen() {
    Solo node = Solo.restored(1, 5, voted(3, ballot(1, 3), BLUE), new ChosenThrough(2));
    assertThat(node.core.chosenThrough()).isEqualTo(5);

    node.receive(3, new Fetch(3, 5));

    assertThat(node.readBacks).containsExactly(new Effects.ReadBack(NODE_3, 3, 2, 5, 6));
  }

  @Test
  void ignoresThatLogAfterFurtherRestartsToo() {
    Solo node = Solo.restored(1, 5, voted(3, ballot(1, 3), BLUE), new ChosenThrough(2));
    node.receive(2, new Accept(LEADER, 6, RED, 5));
    node.receive(2, new Chosen(LEADER, 6));
    node.ticks(ELECTION_TICKS - 1);
    node.sync();
    assertThat(node.durable).contains(new ChosenThrough(6));

    node.restart(0); // its snapshot is damaged now

    assertThat(node.core.chosenThrough()).isEqualTo(2);
  }

  @Test
  void recordsNothingAboutASnapshotThatItsLogReaches() {
    Solo node = Solo.restored(1, 2, voted(3, ballot(1, 3), BLUE), new ChosenThrough(2));

    assertThat(node.jump(1).records()).isEmpty();
  }
}
