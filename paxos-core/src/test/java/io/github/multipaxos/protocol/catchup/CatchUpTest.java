package io.github.multipaxos.protocol.catchup;

import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.RETRANSMIT_TICKS;
import static io.github.multipaxos.protocol.Samples.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.protocol.Samples;
import io.github.multipaxos.protocol.step.Envelope;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules L5 and L9. */
class CatchUpTest {

  private static final long GRACE_TICKS = 2;

  private final Outbox outbox = new Outbox(NODE_1);
  private final SnapshotFetch snapshots =
      new SnapshotFetch(outbox, config(1, 3), PartialSnapshot.NONE);
  private final CatchUp catchUp = new CatchUp(outbox, config(1, 3), snapshots, 0);

  private List<Envelope<Message>> pursue(long chosenThrough, long tick) {
    return pursue(chosenThrough, Long.MAX_VALUE, tick);
  }

  private List<Envelope<Message>> pursue(long chosenThrough, long gapThrough, long tick) {
    catchUp.requestMissing(chosenThrough, gapThrough, tick);
    return outbox.drain().messages();
  }

  private static Envelope<Message> fetch(NodeId from, long firstSlot, long throughSlot) {
    return new Envelope<>(from, new Fetch(firstSlot, throughSlot));
  }

  private static Decrees hundred() {
    return new Decrees(1, Collections.nCopies(100, Samples.NOOP), 500);
  }

  @Test
  void fetchesOnlySlotsThatItLacksAndKnowsToBeChosen() {
    assertThat(pursue(0, 100)).isEmpty();
    catchUp.onPrefix(NODE_2, 5);
    assertThat(pursue(5, 100)).isEmpty();
    assertThat(pursue(6, 200)).isEmpty();
  }

  @Test
  void turnsFromADeadPeerBackToALeaderWhosePrefixKeepsGrowing() {
    List<NodeId> asked = new ArrayList<>();
    for (long tick = 0; asked.size() < 4; tick++) { // nobody answers
      catchUp.onPrefix(NODE_2, 5000 + tick);
      pursue(0, tick).forEach(request -> asked.add(request.to()));
    }

    assertThat(asked).containsExactly(NODE_2, NODE_3, NODE_2, NODE_3);
  }

  /**
   * One letter for each of the nodes 2 to 5: it is Dead, has Nothing, has compacted its log and
   * sends no snapshot (Mute), or has a Snapshot. Each live node is tried as the busy leader.
   */
  @ParameterizedTest
  @ValueSource(strings = {"SDDN", "SNNN", "NSDD", "DDSN", "SDMD", "MDDS", "MMSM", "DNDS", "DSND"})
  void reachesTheOnlyPeerThatCanHelpWhileTheLeadersPrefixKeepsGrowing(String peers) {
    for (int leader = 2; leader <= 5; leader++) {
      if (peers.charAt(leader - 2) != 'D') {
        assertThat(asksForTheSnapshot(peers, NodeId.of(leader))).as("leader %s", leader).isTrue();
      }
    }
  }

  private boolean asksForTheSnapshot(String peers, NodeId leader) {
    SnapshotFetch download = new SnapshotFetch(outbox, config(1, 5), PartialSnapshot.NONE);
    CatchUp lagging = new CatchUp(outbox, config(1, 5), download, 0);
    List<NodeId> ids = List.of(NODE_2, NODE_3, NodeId.of(4), NodeId.of(5));
    for (long tick = 0; tick < 200L * RETRANSMIT_TICKS; tick++) {
      lagging.onPrefix(leader, 5000 + tick);
      lagging.requestMissing(0, Long.MAX_VALUE, tick);
      for (Envelope<Message> request : outbox.drain().messages()) {
        char kind = peers.charAt(ids.indexOf(request.to()));
        if (request.message() instanceof Fetch && kind != 'D') {
          Decrees none = new Decrees(1, List.of(), kind == 'N' ? 0 : 5000, kind == 'N' ? 1 : 100);
          lagging.onDecrees(request.to(), none, 0, tick);
        } else if (kind == 'S') {
          return true;
        }
      }
    }
    return false;
  }

  @Test
  void waitsForAYoungGapToCloseByItself() {
    catchUp.onPrefix(NODE_2, 5);
    assertThat(pursue(0, 10)).isEmpty();
    assertThat(pursue(0, 10 + GRACE_TICKS - 1)).isEmpty();

    assertThat(pursue(0, 10 + GRACE_TICKS)).containsExactly(fetch(NODE_2, 1, 5));
  }

  @Test
  void countsTheAgeOfTheGapAtThePrefixOnly() {
    catchUp.onPrefix(NODE_2, 5);
    assertThat(pursue(0, 10)).isEmpty();

    assertThat(pursue(1, 10 + GRACE_TICKS)).isEmpty();
    assertThat(pursue(1, 10 + 2 * GRACE_TICKS)).containsExactly(fetch(NODE_2, 2, 5));
  }

  @Test
  void fetchesTheFirstGapOnly() {
    catchUp.onPrefix(NODE_2, 9);
    pursue(0, 3, 10);

    assertThat(pursue(0, 3, 20)).containsExactly(fetch(NODE_2, 1, 3));
  }

  @Test
  void asksOnePeerAtATimeAndTheNextIfItDoesNotAnswer() {
    catchUp.onPrefix(NODE_2, 5);
    pursue(0, 0);
    assertThat(pursue(0, 10)).containsExactly(fetch(NODE_2, 1, 5));

    assertThat(pursue(0, 10 + RETRANSMIT_TICKS - 1)).isEmpty();
    assertThat(pursue(0, 10 + RETRANSMIT_TICKS)).containsExactly(fetch(NODE_3, 1, 5));
    assertThat(pursue(0, 10 + 3 * RETRANSMIT_TICKS - 1)).isEmpty();
    assertThat(pursue(0, 10 + 3 * RETRANSMIT_TICKS)).containsExactly(fetch(NODE_2, 1, 5));
  }

  @Test
  void sendsTheNextRequestAtOnceWhileAnswersHelp() {
    catchUp.onPrefix(NODE_2, 500);
    pursue(0, 0);
    pursue(0, 10);

    catchUp.onDecrees(NODE_2, hundred(), 0, 10);

    assertThat(pursue(100, 10)).containsExactly(fetch(NODE_2, 101, 500));
  }

  @Test
  void asksAnotherPeerWhenAnAnswerDoesNotHelp() {
    catchUp.onPrefix(NODE_2, 5);
    pursue(0, 0);
    pursue(0, 10);

    catchUp.onNothing();

    assertThat(pursue(0, 11)).containsExactly(fetch(NODE_3, 1, 5));
  }

  @Test
  void sendsNoRequestForARepeatedAnswer() {
    catchUp.onPrefix(NODE_2, 500);
    pursue(0, 0);
    pursue(0, 10);
    catchUp.onDecrees(NODE_2, hundred(), 0, 10);
    pursue(100, 10);

    catchUp.onDecrees(NODE_2, hundred(), 100, 10 + RETRANSMIT_TICKS - 1);

    assertThat(pursue(100, 10 + RETRANSMIT_TICKS)).isEmpty();
  }

  @Test
  void repeatsSoonAfterAnAnswerThatAPauseHasDelayed() {
    catchUp.onPrefix(NODE_2, 105);
    pursue(0, 0);
    pursue(0, 10);
    catchUp.onDecrees(NODE_2, hundred(), 0, 5000);
    pursue(100, 5000);

    assertThat(pursue(100, 5000 + 2 * Samples.ELECTION_TICKS))
        .containsExactly(fetch(NODE_3, 101, 105));
  }

  @Test
  void asksThePeerThatIsFurthestAhead() {
    catchUp.onPrefix(NODE_2, 5);
    catchUp.onPrefix(NODE_3, 7);
    catchUp.onPrefix(NODE_2, 6);
    assertThat(catchUp.targetSlot()).isEqualTo(7);
    pursue(0, 0);

    assertThat(pursue(0, 10)).containsExactly(fetch(NODE_3, 1, 7));
  }

  @Test
  void startsOverWhenItHasCaughtUp() {
    catchUp.onPrefix(NODE_2, 5);
    pursue(0, 0);
    pursue(0, 10);
    assertThat(pursue(5, 11)).isEmpty();

    catchUp.onPrefix(NODE_2, 6);

    assertThat(pursue(5, 12)).isEmpty();
    assertThat(pursue(5, 12 + GRACE_TICKS)).containsExactly(fetch(NODE_2, 6, 6));
  }

  @Test
  void fetchesNothingInAClusterOfOne() {
    SnapshotFetch none = new SnapshotFetch(outbox, config(1, 1), PartialSnapshot.NONE);
    CatchUp alone = new CatchUp(outbox, config(1, 1), none, 0);
    alone.onPrefix(NODE_2, 5);

    alone.requestMissing(0, 5, 100);

    assertThat(outbox.drain().messages()).isEmpty();
  }

  private static Envelope<Message> askSnapshot(NodeId from) {
    return new Envelope<>(from, new SnapshotRequest(0, 0));
  }

  /** Fetches from node 2 and then from node 3, which both lack the requested decrees. */
  private List<Envelope<Message>> findThatAllLack(long tick) {
    catchUp.onPrefix(NODE_2, 5);
    pursue(0, tick - GRACE_TICKS);
    assertThat(pursue(0, tick)).containsExactly(fetch(NODE_2, 1, 5));
    catchUp.onLacking(NODE_2);
    assertThat(pursue(0, tick)).containsExactly(fetch(NODE_3, 1, 5));
    catchUp.onLacking(NODE_3);
    return pursue(0, tick);
  }

  @Test
  void beginsASnapshotOnlyWhenEveryPeerLacksWhatIsMissing() {
    assertThat(findThatAllLack(10)).containsExactly(askSnapshot(NODE_2));
  }

  @Test
  void fetchesNoDecreesDuringASnapshotTransfer() {
    findThatAllLack(10);
    catchUp.onPrefix(NODE_3, 90);

    assertThat(pursue(0, 11)).isEmpty();
    receiveFirstPart(11);
    assertThat(pursue(0, 11 + 4 * RETRANSMIT_TICKS))
        .containsExactly(new Envelope<>(NODE_2, new SnapshotRequest(3, 8)));
  }

  private void receiveFirstPart(long tick) {
    SnapshotId three = new SnapshotId(3, 16, 1);
    snapshots.onPart(NODE_2, new SnapshotPart(three, 0, Bytes.wrap(new byte[8])), 0, tick);
    snapshots.onStored(three, 8, false, tick);
    outbox.drain();
  }

  /** Large parts can delay the reports of routes, so a source that sends is not left at once. */
  @Test
  void leavesASourceWithoutARouteWhenAPartIsOverdue() {
    findThatAllLack(10);
    receiveFirstPart(10);
    catchUp.onUnreachable(Set.of(NODE_2));

    assertThat(pursue(0, 11)).isEmpty();
    assertThat(pursue(0, 10 + RETRANSMIT_TICKS)).endsWith(fetch(NODE_3, 1, 5));
  }

  /** Returns the peers that are asked for slot 1, while all answer that they do not have it. */
  private List<Integer> askedInVain(int times) {
    List<Integer> asked = new ArrayList<>();
    for (long tick = 0; asked.size() < times; tick++) {
      for (Envelope<Message> request : pursue(0, tick)) {
        asked.add(request.to().value());
        catchUp.onNothing();
      }
    }
    return asked;
  }

  @Test
  void passesOverAPeerWithoutARouteButNotForEver() {
    catchUp.onPrefix(NODE_2, 5);
    catchUp.onUnreachable(Set.of(NODE_2));

    assertThat(askedInVain(5)).containsExactly(3, 3, 3, 2, 3);
    pursue(1, 100);
    assertThat(pursue(1, 200)).containsExactly(fetch(NODE_3, 2, 5));
  }

  @Test
  void asksAllPeersInTurnIfItHasNoRouteToAny() {
    catchUp.onPrefix(NODE_2, 5);
    catchUp.onUnreachable(Set.of(NODE_2, NODE_3));

    assertThat(askedInVain(3)).containsExactly(2, 3, 2);
  }

  @Test
  void pausesAfterTheLastPeerToWhichItHasARoute() {
    catchUp.onPrefix(NODE_2, 5);
    catchUp.onUnreachable(Set.of(NODE_3));
    pursue(0, 0);
    pursue(0, 10);

    catchUp.onNothing();

    assertThat(pursue(0, 10 + RETRANSMIT_TICKS - 1)).isEmpty();
    assertThat(pursue(0, 10 + RETRANSMIT_TICKS)).containsExactly(fetch(NODE_2, 1, 5));
  }

  @Test
  void staysWithAPeerThatAnswersAlthoughItHasNoRoute() {
    catchUp.onPrefix(NODE_2, 500);
    pursue(0, 0);
    pursue(0, 10);
    catchUp.onUnreachable(Set.of(NODE_2));

    catchUp.onDecrees(NODE_2, hundred(), 0, 10);

    assertThat(pursue(100, 10)).containsExactly(fetch(NODE_2, 101, 500));
  }

  @Test
  void asksTheSourceOfASnapshotForTheSlotsAboveIt() {
    findThatAllLack(10);
    SnapshotId three = new SnapshotId(3, 8, 1);
    snapshots.onPart(NODE_2, new SnapshotPart(three, 0, Bytes.wrap(new byte[8])), 0, 10);
    assertThat(pursue(0, 10)).isEmpty();

    assertThat(snapshots.onStored(three, 8, false, 11)).isTrue();
    pursue(3, 11);

    assertThat(pursue(3, 11 + GRACE_TICKS)).containsExactly(fetch(NODE_2, 4, 5));
  }

  @Test
  void asksAPeerAgainAfterAnotherHasHelped() {
    catchUp.onPrefix(NODE_2, 500);
    pursue(0, 0);
    pursue(0, 10);
    catchUp.onLacking(NODE_2);
    assertThat(pursue(0, 10)).containsExactly(fetch(NODE_3, 1, 500));

    catchUp.onDecrees(NODE_3, hundred(), 0, 10);
    assertThat(pursue(100, 10)).containsExactly(fetch(NODE_3, 101, 500));
    assertThat(pursue(100, 10 + 4 * RETRANSMIT_TICKS)).containsExactly(fetch(NODE_2, 101, 500));
  }

  /** A peer may have compacted its log and then lost its snapshots. Another peer has them. */
  @Test
  void asksAnotherPeerWhenOneHasNoSnapshot() {
    assertThat(findThatAllLack(10)).containsExactly(askSnapshot(NODE_2));

    snapshots.onPart(NODE_2, new SnapshotPart(SnapshotId.NONE, 0, Bytes.EMPTY), 0, 10);

    assertThat(nextAsked(11)).isEqualTo(NODE_3);
  }

  @Test
  void asksAnotherPeerWhenASnapshotIsDamaged() {
    assertThat(findThatAllLack(10)).containsExactly(askSnapshot(NODE_2));
    SnapshotId rotten = new SnapshotId(3, 8, 1);

    snapshots.onPart(NODE_2, new SnapshotPart(rotten, 0, Bytes.wrap(new byte[8])), 0, 10);
    snapshots.onStored(rotten, 0, true, 10);

    assertThat(nextAsked(10)).isEqualTo(NODE_3);
  }

  /** Lets time pass, while all peers lack the requested decrees, until a snapshot is requested. */
  private NodeId nextAsked(long firstTick) {
    for (long tick = firstTick; tick < firstTick + 100; tick++) {
      for (Envelope<Message> sent : pursue(0, tick)) {
        if (sent.message() instanceof SnapshotRequest) {
          return sent.to();
        }
        catchUp.onLacking(sent.to());
      }
    }
    throw new AssertionError("no snapshot was requested");
  }

  @Test
  void pausesWhenNoPeerHasASnapshot() {
    List<Envelope<Message>> sent = findThatAllLack(10);
    int asked = 0;
    for (int answered = 0; answered < 1000 && !sent.isEmpty(); answered++) {
      NodeId to = sent.get(0).to();
      asked++;
      if (sent.get(0).message() instanceof SnapshotRequest) {
        snapshots.onPart(to, new SnapshotPart(SnapshotId.NONE, 0, Bytes.EMPTY), 0, 10);
      } else {
        catchUp.onLacking(to);
      }
      sent = pursue(0, 10);
    }

    assertThat(asked).isLessThan(10);
  }

  /**
   * If a node has lost its snapshot, its own promise tells it which slot the snapshot of a peer
   * must reach.
   */
  @Test
  void neverFetchesFromItself() {
    CatchUp lost = new CatchUp(outbox, config(1, 3), snapshots, 5);

    lost.onPrefixNeeded(NODE_1, 5);
    lost.requestMissing(0, 5, 10);

    assertThat(outbox.nextLocal()).isNull();
    assertThat(outbox.drain().messages()).containsExactly(fetch(NODE_2, 1, 5));
  }

  @Test
  void fetchesFromAnUnknownPeerThatIsAhead() {
    NodeId unknown = NodeId.of(7);
    catchUp.addIfAhead(unknown, 0, 0);
    assertThat(pursue(0, 20)).isEmpty();

    catchUp.addIfAhead(unknown, 8, 0);
    assertThat(pursue(0, 30)).containsExactly(fetch(unknown, 1, 1));
  }

  @Test
  void pollsUnknownPeersOnlyWhileItKnowsNoLeader() {
    NodeId unknown = NodeId.of(7);
    catchUp.onUnknownPeer(unknown);
    catchUp.probe(true, 0, 1000);
    assertThat(outbox.drain().messages()).isEmpty();

    catchUp.onUnknownPeer(unknown);
    catchUp.probe(false, 0, 2000);
    assertThat(outbox.drain().messages()).contains(fetch(unknown, 1, 1));
  }

  @Test
  void pollsEveryPeerAlthoughOneAnswersWithoutDecrees() {
    catchUp.probe(false, 0, 1000);
    catchUp.onPrefix(NODE_2, 0);
    catchUp.onNothing();
    catchUp.probe(false, 0, 2000);

    assertThat(outbox.drain().messages()).containsExactly(fetch(NODE_2, 1, 1), fetch(NODE_3, 1, 1));
  }
}
