package io.github.multipaxos.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.node.identity.VoterDirectories;
import io.github.multipaxos.transport.netty.mesh.TestMemory;
import io.github.multipaxos.transport.netty.mesh.TestReceiver;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.FrameDecoder;
import io.github.multipaxos.transport.netty.wire.FrameReader;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.github.multipaxos.transport.netty.wire.TestHello;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The rules of the core's handshake, as hellos meet them. */
class WireHandshakeTest {

  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);
  private static final int MAX = 1 << 20;

  private static final Versions SUPPORTED = new Versions(Versions.NEWEST_LEVEL, 1);

  private final TestMemory memory = new TestMemory();
  private final TestReceiver node = firstMember();
  private final Set<NodeId> lively = node.lively;
  private final Local local =
      node.local(identity("orders", 1, 11, Boots.latest(1, 111)), "", memory, MAX);

  private static TestReceiver firstMember() {
    return new TestReceiver()
        .withFirstMembers(Set.of(ONE, TWO, NodeId.of(3)))
        .withVersions(SUPPORTED, Versions.FIRST);
  }

  /** One end of a connection, which records what its handshake does. */
  private static final class End implements WireHandshake.Owner {
    final WireHandshake handshake;
    final List<Frame> sent = new ArrayList<>();
    Peer peer;
    Refusal refusal;
    Refusal refusalOfPeer;

    End(Local local, NodeId target) {
      handshake = new WireHandshake(local, target, this);
      handshake.begin();
    }

    End receive(Frame frame) throws MalformedFrameException {
      handshake.receive(frame);
      return this;
    }

    Hello hello() {
      return (Hello) sent.get(0);
    }

    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public void send(Frame frame) {
      sent.add(frame);
    }

    @Override
    public void established(Peer accepted) {
      assertThat(sent).as("the hello precedes the first message").isNotEmpty();
      peer = accepted;
    }

    @Override
    public void refuse(int claimedId, Refusal sentRefusal) {
      refusal = sentRefusal;
    }

    @Override
    public void refusedByPeer(Refusal received) {
      refusalOfPeer = received;
    }

    @Override
    public void dismiss(String detail) {
      throw new AssertionError(detail);
    }
  }

  private static Identity identity(String cluster, int node, long incarnation, Boots boots) {
    return new Identity(new ClusterId(cluster), NodeId.of(node), incarnation, boots);
  }

  /** What a well-behaved node 2 says when it dials node 1. */
  private static Hello fromTwo(long incarnation, long boot, long bootId) {
    return new TestHello().directory(incarnation, boot, bootId).build();
  }

  private End answer(Frame first) throws MalformedFrameException {
    return new End(local, null).receive(first);
  }

  private void refuses(Hello hello, RefusalReason reason, String... words) throws Exception {
    End end = answer(hello);

    assertThat(end.peer).isNull();
    Refusal refusal = end.refusal;
    assertThat(refusal.reason()).isEqualTo(reason);
    assertThat(refusal.detail()).containsIgnoringCase("check");
    for (String word : words) {
      assertThat(refusal.detail()).contains(word);
    }
  }

  @Test
  void letsTwoNodesMeet() throws Exception {
    Local other =
        firstMember()
            .local(identity("orders", 2, 22, Boots.latest(5, 222)), "b:2", new TestMemory(), MAX);
    End dialling = new End(other, ONE);

    End answering = answer(dialling.hello());
    dialling.receive(answering.hello());

    assertThat(answering.sent).hasSize(1);
    assertThat(answering.hello().knownIncarnation()).as("what it knew before").isZero();
    assertThat(answering.peer).isEqualTo(new Peer(other.identity(), MAX, "b:2"));
    assertThat(dialling.peer).isEqualTo(new Peer(local.identity(), MAX, ""));
  }

  @Test
  void namesItsClusterInAKeepAlive() throws Exception {
    node.withClusterId(71);
    End end = answer(new TestHello().build());

    end.handshake.keepAlive();

    assertThat(end.sent).endsWith(new Frame.Alive(LogPosition.NONE, 71));
  }

  @Test
  void agreesOnTheSmallerFrame() throws Exception {
    End small = answer(new TestHello().maxFrameBytes(1000).build());
    End unlimited = answer(new TestHello().maxFrameBytes(-1).build());

    assertThat(small.peer.maxFrameBytes()).isEqualTo(1000);
    assertThat(unlimited.peer.maxFrameBytes()).isEqualTo(MAX);
  }

  @Test
  void refusesAVersionThatItDoesNotSpeak() throws Exception {
    refuses(
        new TestHello().versions(8, 9).build(),
        RefusalReason.UNSUPPORTED_VERSION,
        "8 to 9",
        "7 to 7");
    refuses(new TestHello().versions(8, 7).build(), RefusalReason.UNSUPPORTED_VERSION);
  }

  @Test
  void refusesAnOlderVersionWithTheNextStepAndStopsNobody() throws Exception {
    Refusal refusal = answer(new TestHello().versions(1, 6).build()).refusal;

    assertThat(refusal.reason()).isEqualTo(RefusalReason.UNSUPPORTED_VERSION);
    assertThat(refusal.reason().isPermanent()).isFalse();
    assertThat(refusal.detail()).contains("1 to 6", "stop all members", "6a99f207");
  }

  @Test
  void takesTheHelloOfTheRelease6a99f207() throws Exception {
    assertThat(answer(new TestHello().versions(1, 7).build()).peer).isNotNull();
  }

  @Test
  void refusesANodeThatIsTooOldForTheCluster() throws Exception {
    node.withFirstMembers(Set.of())
        .withVersions(
            new Versions(Versions.NEWEST_LEVEL, 3), new Versions(Versions.NEWEST_LEVEL, 3));

    Versions[] tooOld = {Versions.FIRST, new Versions(Versions.NEWEST_LEVEL, 2)};
    for (Versions supported : tooOld) {
      Refusal refusal = answer(new TestHello().supported(supported).build()).refusal;

      assertThat(refusal.reason()).isEqualTo(RefusalReason.TOO_OLD);
      assertThat(refusal.detail()).contains("node 2", "start the node with the release");
      assertThat(refusal.reason().isCopy()).isFalse();
    }
    Hello newer = new TestHello().supported(new Versions(Versions.NEWEST_LEVEL + 1, 4)).build();
    assertThat(answer(newer).peer).isNotNull();
  }

  @Test
  void takesANewerNodeThatStillSpeaksItsVersion() throws Exception {
    End outcome = answer(new TestHello().versions(1, 9).build());

    assertThat(outcome.peer).isNotNull();
  }

  @Test
  void refusesAnotherCluster() throws Exception {
    refuses(
        new TestHello().cluster("billing").build(),
        RefusalReason.WRONG_CLUSTER,
        "'orders'",
        "'billing'");
  }

  @Test
  void refusesAnUnknownNode() throws Exception {
    refuses(
        new TestHello().nodes(4, 1).members(List.of(1, 4)).build(),
        RefusalReason.UNKNOWN_NODE,
        "node 4",
        "[1, 2, 3]");
    refuses(new TestHello().nodes(-4, 1).build(), RefusalReason.UNKNOWN_NODE, "4294967292");
  }

  /** A node that joins, or that was removed, has no members to compare. */
  @Test
  void acceptsAnUnknownNodeThatStatesNoMembers() throws Exception {
    assertThat(answer(new TestHello().nodes(4, 1).build()).peer).isNotNull();
  }

  @Test
  void refusesACallThatWasMeantForAnother() throws Exception {
    refuses(
        new TestHello().nodes(2, 3).build(),
        RefusalReason.WRONG_TARGET,
        "this is node 1, but the connection was meant for node 3");
  }

  @Test
  void saysWhatToDoIfTheCallIsForALaterReplicaOfThisHost() throws Exception {
    refuses(
        new TestHello().nodes(2, 10_001).build(),
        RefusalReason.WRONG_TARGET,
        "If host 1 was a member, has lost its data, and is in no fleet, replace it");
  }

  @Test
  void refusesAnAnswerFromAnother() throws Exception {
    End dialling = new End(local, NodeId.of(3));

    End outcome = dialling.receive(fromTwo(22, 1, 222));

    Refusal refusal = outcome.refusal;
    assertThat(refusal.reason()).isEqualTo(RefusalReason.WRONG_TARGET);
    assertThat(refusal.detail()).contains("meant for node 3, but node 2 answered");
  }

  @Test
  void refusesItsOwnId() throws Exception {
    refuses(new TestHello().nodes(1, 1).build(), RefusalReason.OWN_ID, "both sides are node 1");
  }

  @Test
  void refusesAnotherIncarnationOfANodeItHasMet() throws Exception {
    answer(fromTwo(0x22, 5, 222));

    refuses(
        fromTwo(0x33, 1, 333),
        RefusalReason.OTHER_INCARNATION,
        "(incarnation 33)",
        "known to node 1 (incarnation 22)");
  }

  @Test
  void refusesALowerBootOfANodeItHasMet() throws Exception {
    answer(fromTwo(22, 5, 222));

    refuses(fromTwo(22, 4, 333), RefusalReason.LOWER_BOOT, "boot 4", "known to node 1 (boot 5)");
  }

  @Test
  void takesARestartedNode() throws Exception {
    answer(fromTwo(22, 5, 222));

    assertThat(answer(fromTwo(22, 6, 333)).peer).isNotNull();
    refuses(fromTwo(22, 5, 222), RefusalReason.LOWER_BOOT);
  }

  @Test
  void refusesASecondProcessWhileTheFirstIsLively() throws Exception {
    answer(fromTwo(22, 5, 222));
    lively.add(TWO);

    refuses(fromTwo(22, 6, 333), RefusalReason.DUPLICATE_ID, "node 2", "copied");
    lively.clear();
    assertThat(answer(fromTwo(22, 6, 333)).peer).isNotNull();
  }

  @Test
  void whatIsCertainIsSaidOfASecondProcessFirst() throws Exception {
    answer(fromTwo(22, 5, 222));
    lively.add(TWO);

    refuses(fromTwo(33, 1, 333), RefusalReason.OTHER_INCARNATION);
    refuses(fromTwo(22, 4, 333), RefusalReason.LOWER_BOOT);
    refuses(fromTwo(22, 5, 333), RefusalReason.COPIED_DIRECTORY);
  }

  @Test
  void refusesASecondProcessOfOneBootAlsoWhenTheFirstIsGone() throws Exception {
    answer(fromTwo(22, 5, 222));

    refuses(
        fromTwo(22, 5, 333), RefusalReason.COPIED_DIRECTORY, "copy", "boot 5", "leave it stopped");
  }

  /** What node 2 says whose boots belonged to these processes, the latest first. */
  private static Hello havingBeen(long boot, Long... bootIds) {
    List<Long> earlier = List.of(bootIds).subList(1, bootIds.length);
    return new TestHello().directory(22, boot, bootIds[0]).earlierBootIds(earlier).build();
  }

  private static Hello havingMet(long incarnationOfOne) {
    return new TestHello().met(incarnationOfOne).build();
  }

  /** Two clusters of one name: it must neither be believed nor noted in place of the right one. */
  @Test
  void refusesACallerThatHasMetAnotherDirectoryUnderThisId() throws Exception {
    refuses(
        havingMet(12),
        RefusalReason.STRANGER,
        "node 2 knows another data directory (incarnation c) of node 1",
        "(incarnation b)");
    assertThat(memory.of(TWO)).isEmpty();
    assertThat(answer(havingMet(11)).peer).isNotNull();
  }

  private static LogPosition at(long counter, long slot) {
    return new LogPosition(new Ballot(counter, TWO), slot);
  }

  private static Hello restartedAt(LogPosition opened) {
    return new TestHello()
        .directory(22, 6, 666)
        .earlierBootIds(List.of(555L))
        .opened(opened)
        .build();
  }

  private void meetTwoAt(LogPosition... positions) throws Exception {
    End met = answer(fromTwo(22, 5, 555));
    for (LogPosition position : positions) {
      met.receive(new Frame.Alive(position, 0));
    }
  }

  /** A copy that was made while the node ran shows the next boot, as a restart does. */
  @Test
  void refusesADirectoryWhoseLogIsShorterThanItWas() throws Exception {
    meetTwoAt(at(7, 41), at(7, 42), at(7, 40)); // the last one was late

    refuses(
        restartedAt(at(7, 41)),
        RefusalReason.SHORTER_LOG,
        "slot 41",
        "slot 42",
        "while the node was running");
    refuses(restartedAt(at(6, 50)), RefusalReason.SHORTER_LOG, "ballot 6.2", "ballot 7.2");
    assertThat(answer(restartedAt(at(7, 42))).peer).isNotNull();
  }

  @Test
  void keepsThePositionOfAProcessThatConnectsAgain() throws Exception {
    meetTwoAt(at(7, 42));
    meetTwoAt();

    refuses(restartedAt(at(7, 41)), RefusalReason.SHORTER_LOG);
  }

  @Test
  void saysWhomItHasMetUnderTheIdThatItCalls() throws Exception {
    assertThat(new End(local, TWO).hello().knownIncarnation()).isZero();

    answer(fromTwo(22, 5, 555));

    assertThat(new End(local, TWO).hello().knownIncarnation()).isEqualTo(22);
  }

  @Test
  void notesForGoodOnlyThatItIsACopyAndOnlyOnTheWordOfWhomItDialled() throws Exception {
    Refusal ofACopy = new Refusal(RefusalReason.LOWER_BOOT, "older");
    answer(ofACopy);
    new End(local, TWO).receive(new Refusal(RefusalReason.OTHER_INCARNATION, "new"));
    new End(local, TWO).receive(new Refusal(RefusalReason.STRANGER, "who"));
    assertThat(memory.isRejected()).isFalse();

    new End(local, TWO).receive(ofACopy);

    assertThat(memory.isRejected()).isTrue();
  }

  @Test
  void refusesAnOldBackupThatWasOpenedAgainAndAgain() throws Exception {
    answer(fromTwo(22, 5, 555));

    refuses(
        havingBeen(8, 8L, 7L, 6L, 5L, 444L, 333L),
        RefusalReason.DIVERGED_DIRECTORY,
        "diverged after boot 4 or earlier",
        "its boot 5 belongs to another process than the one known to node 1",
        "leave it stopped");
    assertThat(answer(havingBeen(8, 888L, 777L, 666L, 555L, 444L, 333L)).peer).isNotNull();
  }

  @Test
  void takesADirectoryThatCannotKnowWhomItHasMet() throws Exception {
    answer(fromTwo(22, 5, 555));

    assertThat(answer(havingBeen(8, 888L, 777L, 666L)).peer).isNotNull();
  }

  @Test
  void tellsAllBootsItKnowsInAFrameThatIsNotTooLarge() throws Exception {
    Boots boots = Boots.NONE;
    for (long boot = 1; boot <= 300; boot++) {
      boots = boots.opened(Long.MIN_VALUE + boot);
    }
    TreeSet<NodeId> members = new TreeSet<>(Set.of(ONE, TWO));
    for (int i = 0; i < 550; i++) {
      members.add(NodeId.of(Integer.MAX_VALUE - i));
    }
    Identity self = identity("c".repeat(64), 1, -1, boots);
    node.withFirstMembers(members);

    Frame opening = new End(node.local(self, "h".repeat(253) + ":65535", memory, MAX), TWO).hello();

    assertThat(((Hello) opening).bootId()).isEqualTo(boots.bootId());
    assertThat(((Hello) opening).earlierBootIds()).isEqualTo(boots.bootIds().subList(1, 256));
    byte[] bytes = EncodedFrame.of(opening).toArray();
    byte[] body = new FrameReader(WireHandshake.MAX_BODY_BYTES).read(ByteBuffer.wrap(bytes));
    assertThat(new FrameDecoder(MAX).decode(body)).isEqualTo(opening);
  }

  @Test
  void takesOfALaterReleaseWhatItKeepsItself() throws Exception {
    End outcome =
        answer(
            new TestHello()
                .directory(22, 999, 1)
                .earlierBootIds(Collections.nCopies(400, 7L))
                .build());

    Boots boots = outcome.peer.identity().boots();
    assertThat(boots.bootIds()).hasSize(Boots.MAX_BOOT_IDS).startsWith(1L, 7L);
  }

  @Test
  void takesMoreBootIdsThanBootsForNoHello() {
    assertThatThrownBy(() -> answer(havingBeen(2, 8L, 7L, 6L)))
        .isInstanceOf(MalformedFrameException.class)
        .hasMessageContaining("more boot ids than boots");
    assertThatThrownBy(() -> answer(fromTwo(22, 0, 1))).isInstanceOf(MalformedFrameException.class);
    assertThatThrownBy(() -> answer(fromTwo(22, -1, 1)))
        .isInstanceOf(MalformedFrameException.class);
  }

  @Test
  void refusesForGoodWhatNoSecondTryMends() {
    assertThat(RefusalReason.values())
        .filteredOn(RefusalReason::isPermanent)
        .containsExactlyInAnyOrder(
            RefusalReason.OTHER_INCARNATION,
            RefusalReason.LOWER_BOOT,
            RefusalReason.COPIED_DIRECTORY,
            RefusalReason.DIVERGED_DIRECTORY,
            RefusalReason.SHORTER_LOG,
            RefusalReason.TOO_OLD);
  }

  @Test
  void refusesWhomItsEarlierProcessHasMetOtherwise() throws Exception {
    answer(fromTwo(22, 5, 222));

    Local afterRestart = firstMember().local(local.identity(), "", memory, MAX);

    for (Hello hello : List.of(fromTwo(33, 1, 333), fromTwo(22, 4, 333), fromTwo(22, 5, 333))) {
      assertThat(new End(afterRestart, null).receive(hello).refusal).isNotNull();
    }
  }

  @Test
  void callsBackOnlyWhenTheDiskHasNotedWhoWasMet() throws Exception {
    memory.holdUp(true);

    End answering = answer(fromTwo(22, 5, 222));

    assertThat(answering.sent).isEmpty();
    assertThat(answering.peer).isNull();
    refuses(fromTwo(33, 1, 333), RefusalReason.OTHER_INCARNATION);
    memory.holdUp(false);
    assertThat(answering.peer).isNotNull();
  }

  @Test
  void refusesANodeThatWasStartedWithOtherMembers() throws Exception {
    refuses(
        new TestHello().members(List.of(1, 2)).build(),
        RefusalReason.OTHER_MEMBERS,
        "node 1 was first started with the members [1, 2, 3]",
        "node 2 with the members [1, 2]");
    refuses(
        new TestHello().nodes(4, 1).members(List.of(1, 2, 4)).build(),
        RefusalReason.UNKNOWN_NODE,
        "first started with [1, 2, 3]",
        "the other side has [1, 2, 4]");
    assertThat(answer(new TestHello().members(List.of(3, 2, 1)).build()).peer).isNotNull();
  }

  @Test
  void saysWhoItsMembersAre() {
    Frame opening = new End(local, TWO).hello();

    assertThat(((Hello) opening).members()).containsExactly(1, 2, 3);
  }

  @Test
  void takesASecondConnectionOfTheSameProcess() throws Exception {
    answer(fromTwo(22, 5, 222));
    lively.add(TWO);

    assertThat(answer(fromTwo(22, 5, 222)).peer).isNotNull();
  }

  @Test
  void remembersNothingOfWhomItRefuses() throws Exception {
    answer(new TestHello().cluster("billing").directory(99, 9, 999).build());

    assertThat(answer(fromTwo(22, 5, 222)).peer).isNotNull();
  }

  @Test
  void remembersWhoAnswersAsItRemembersWhoCalls() throws Exception {
    new End(local, TWO).receive(fromTwo(22, 5, 222));

    refuses(fromTwo(33, 5, 333), RefusalReason.OTHER_INCARNATION);
  }

  /**
   * A member of commit 3bd5dd14 that has never met this node knows it only by its configuration.
   */
  @Test
  void reportsACallerThatHasMetOrNamesAnotherDirectoryOfThisNode() throws Exception {
    answer(new TestHello().met(77).build());
    answer(
        new TestHello().directories(new VoterDirectories(new TreeMap<>(Map.of(ONE, 88L)))).build());
    answer(new TestHello().met(11).build());
    answer(new TestHello().cluster("billing").met(99).build());

    assertThat(node.mistakes).containsExactly(77L, 88L);
  }

  @Test
  void passesOnWhyItWasRefused() throws Exception {
    Refusal refusal = new Refusal(RefusalReason.OWN_ID, "check");

    assertThat(new End(local, TWO).receive(refusal).refusalOfPeer).isEqualTo(refusal);
  }

  @Test
  void takesNothingElseForAHandshake() {
    assertThatThrownBy(() -> answer(new Frame.Alive(LogPosition.NONE, 0)))
        .isInstanceOf(MalformedFrameException.class);
  }
}
