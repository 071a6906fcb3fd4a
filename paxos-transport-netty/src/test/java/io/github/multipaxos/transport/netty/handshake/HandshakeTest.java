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
import io.github.multipaxos.model.VoterDirectories;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.TestMemory;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.FrameDecoder;
import io.github.multipaxos.transport.netty.wire.FrameReader;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.github.multipaxos.transport.netty.wire.Refusal.Reason;
import io.github.multipaxos.transport.netty.wire.TestHello;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HandshakeTest {

  private static final NodeId ONE = NodeId.of(1);
  private static final NodeId TWO = NodeId.of(2);
  private static final int MAX = 1 << 20;

  private static final Versions SUPPORTED = new Versions(2, 1);

  private final Set<NodeId> lively = new HashSet<>();
  private final TestMemory memory = new TestMemory();
  private final KnownPeers known = known(memory);
  private final Local local = local("orders", 1, 11, 1, 111);

  private static Local local(String cluster, int node, long incarnation, long boot, long bootId) {
    Identity identity = identity(cluster, node, incarnation, Boots.latest(boot, bootId));
    return new Local(
        identity,
        () -> new TreeSet<>(Set.of(ONE, TWO, NodeId.of(3))),
        () -> VoterDirectories.NONE,
        () -> 0,
        (peer, clusterId) -> {},
        SUPPORTED,
        () -> Versions.FIRST,
        "",
        MAX,
        Optional.empty());
  }

  private static Identity identity(String cluster, int node, long incarnation, Boots boots) {
    return new Identity(new ClusterId(cluster), NodeId.of(node), incarnation, boots);
  }

  private KnownPeers known(TestMemory memory) {
    return new KnownPeers(ONE, memory, lively::contains, Runnable::run, () -> LogPosition.NONE);
  }

  /** What a well-behaved node 2 says when it dials node 1. */
  private static Hello fromTwo(long incarnation, long boot, long bootId) {
    return new TestHello().directory(incarnation, boot, bootId).build();
  }

  private HandshakeResult answer(Hello hello) throws MalformedFrameException {
    return outcome(Handshake.inbound(local, known), hello);
  }

  /** As a connection does: an accepted peer is recorded before anything else. */
  private static HandshakeResult outcome(Handshake handshake, Hello hello)
      throws MalformedFrameException {
    HandshakeResult outcome = handshake.receive(hello);
    if (outcome instanceof HandshakeResult.Established established) {
      handshake.persistIdentity(established.peer(), () -> {});
    }
    return outcome;
  }

  private void refuses(Hello hello, Reason reason, String... words) throws Exception {
    HandshakeResult outcome = answer(hello);

    assertThat(outcome).isInstanceOf(HandshakeResult.RefusedLocally.class);
    Refusal refusal = ((HandshakeResult.RefusedLocally) outcome).refusal();
    assertThat(refusal.reason()).isEqualTo(reason);
    assertThat(refusal.detail()).containsIgnoringCase("check");
    for (String word : words) {
      assertThat(refusal.detail()).contains(word);
    }
  }

  @Test
  void letsTwoNodesMeet() throws Exception {
    Local other = local("orders", 2, 22, 5, 222);
    Handshake dialling = Handshake.outbound(other, known(new TestMemory()), ONE);
    Handshake answering = Handshake.inbound(local, known);

    HandshakeResult first = answering.receive(dialling.opening().orElseThrow());
    Frame reply = ((HandshakeResult.Established) first).reply().orElseThrow();
    HandshakeResult second = dialling.receive(reply);

    assertThat(answering.opening()).isEmpty();
    assertThat(((HandshakeResult.Established) first).peer())
        .isEqualTo(new Peer(other.identity(), 2, MAX, "", other.supported()));
    assertThat(second)
        .isEqualTo(
            new HandshakeResult.Established(
                new Peer(local.identity(), 2, MAX, "", local.supported()), Optional.empty()));
  }

  @Test
  void agreesOnTheSmallerFrame() throws Exception {
    HandshakeResult small = answer(new TestHello().maxFrameBytes(1000).build());
    HandshakeResult unlimited = answer(new TestHello().maxFrameBytes(-1).build());

    assertThat(((HandshakeResult.Established) small).peer().maxFrameBytes()).isEqualTo(1000);
    assertThat(((HandshakeResult.Established) unlimited).peer().maxFrameBytes()).isEqualTo(MAX);
  }

  @Test
  void refusesAVersionThatItDoesNotSpeak() throws Exception {
    refuses(new TestHello().versions(8, 9).build(), Reason.UNSUPPORTED_VERSION, "8 to 9", "1 to 2");
    refuses(new TestHello().versions(0, 0).build(), Reason.UNSUPPORTED_VERSION);
  }

  @Test
  void usesTheVersionOfAnOlderNode() throws Exception {
    HandshakeResult outcome = answer(new TestHello().versions(1, 1).build());

    assertThat(((HandshakeResult.Established) outcome).peer().version()).isEqualTo(1);
  }

  @Test
  void refusesANodeThatIsTooOldForTheCluster() throws Exception {
    Local upgraded =
        new Local(
            local.identity(),
            TreeSet::new,
            () -> VoterDirectories.NONE,
            () -> 0,
            (peer, clusterId) -> {},
            new Versions(2, 3),
            () -> new Versions(2, 3),
            "",
            MAX,
            Optional.empty());

    Versions[] tooOld = {Versions.FIRST, new Versions(2, 2)};
    for (Versions supported : tooOld) {
      HandshakeResult outcome =
          outcome(Handshake.inbound(upgraded, known), new TestHello().supported(supported).build());

      Refusal refusal = ((HandshakeResult.RefusedLocally) outcome).refusal();
      assertThat(refusal.reason()).isEqualTo(Reason.TOO_OLD);
      assertThat(refusal.detail()).contains("node 2", "start the node with the release");
      assertThat(refusal.reason().isCopy()).isFalse();
    }
    Hello newer = new TestHello().supported(new Versions(3, 4)).build();
    assertThat(outcome(Handshake.inbound(upgraded, known), newer))
        .isInstanceOf(HandshakeResult.Established.class);
  }

  @Test
  void takesANewerNodeThatStillSpeaksItsVersion() throws Exception {
    HandshakeResult outcome = answer(new TestHello().versions(1, 9).build());

    assertThat(((HandshakeResult.Established) outcome).peer().version()).isEqualTo(2);
  }

  @Test
  void refusesAnotherCluster() throws Exception {
    refuses(
        new TestHello().cluster("billing").build(), Reason.WRONG_CLUSTER, "'orders'", "'billing'");
  }

  @Test
  void refusesAnUnknownNode() throws Exception {
    refuses(
        new TestHello().nodes(4, 1).members(List.of(1, 4)).build(),
        Reason.UNKNOWN_NODE,
        "node 4",
        "[1, 2, 3]");
    refuses(new TestHello().nodes(-4, 1).build(), Reason.UNKNOWN_NODE, "4294967292");
  }

  /** A node that joins, or that was removed, has no members to compare. */
  @Test
  void acceptsAnUnknownNodeThatStatesNoMembers() throws Exception {
    assertThat(answer(new TestHello().nodes(4, 1).build()))
        .isInstanceOf(HandshakeResult.Established.class);
  }

  @Test
  void refusesACallThatWasMeantForAnother() throws Exception {
    refuses(
        new TestHello().nodes(2, 3).build(),
        Reason.WRONG_TARGET,
        "this is node 1, but the connection was meant for node 3");
  }

  @Test
  void refusesAnAnswerFromAnother() throws Exception {
    Handshake dialling = Handshake.outbound(local, known, NodeId.of(3));

    HandshakeResult outcome = dialling.receive(fromTwo(22, 1, 222));

    Refusal refusal = ((HandshakeResult.RefusedLocally) outcome).refusal();
    assertThat(refusal.reason()).isEqualTo(Reason.WRONG_TARGET);
    assertThat(refusal.detail()).contains("meant for node 3, but node 2 answered");
  }

  @Test
  void refusesItsOwnId() throws Exception {
    refuses(new TestHello().nodes(1, 1).build(), Reason.OWN_ID, "both sides are node 1");
  }

  @Test
  void refusesAnotherIncarnationOfANodeItHasMet() throws Exception {
    answer(fromTwo(0x22, 5, 222));

    refuses(
        fromTwo(0x33, 1, 333),
        Reason.OTHER_INCARNATION,
        "(incarnation 33)",
        "known to node 1 (incarnation 22)");
  }

  @Test
  void refusesALowerBootOfANodeItHasMet() throws Exception {
    answer(fromTwo(22, 5, 222));

    refuses(fromTwo(22, 4, 333), Reason.LOWER_BOOT, "boot 4", "known to node 1 (boot 5)");
  }

  @Test
  void takesARestartedNode() throws Exception {
    answer(fromTwo(22, 5, 222));

    assertThat(answer(fromTwo(22, 6, 333))).isInstanceOf(HandshakeResult.Established.class);
    refuses(fromTwo(22, 5, 222), Reason.LOWER_BOOT);
  }

  @Test
  void refusesASecondProcessWhileTheFirstIsLively() throws Exception {
    answer(fromTwo(22, 5, 222));
    lively.add(TWO);

    refuses(fromTwo(22, 6, 333), Reason.DUPLICATE_ID, "node 2", "copied");
    lively.clear();
    assertThat(answer(fromTwo(22, 6, 333))).isInstanceOf(HandshakeResult.Established.class);
  }

  @Test
  void whatIsCertainIsSaidOfASecondProcessFirst() throws Exception {
    answer(fromTwo(22, 5, 222));
    lively.add(TWO);

    refuses(fromTwo(33, 1, 333), Reason.OTHER_INCARNATION);
    refuses(fromTwo(22, 4, 333), Reason.LOWER_BOOT);
    refuses(fromTwo(22, 5, 333), Reason.COPIED_DIRECTORY);
  }

  @Test
  void refusesASecondProcessOfOneBootAlsoWhenTheFirstIsGone() throws Exception {
    answer(fromTwo(22, 5, 222));

    refuses(fromTwo(22, 5, 333), Reason.COPIED_DIRECTORY, "copy", "boot 5", "leave it stopped");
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
        Reason.STRANGER,
        "node 2 knows another data directory (incarnation c) of node 1",
        "(incarnation b)");
    assertThat(memory.of(TWO)).isEmpty();
    assertThat(answer(havingMet(11))).isInstanceOf(HandshakeResult.Established.class);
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
    Handshake handshake = Handshake.inbound(local, known);
    HandshakeResult.Established met =
        (HandshakeResult.Established) outcome(handshake, fromTwo(22, 5, 555));
    for (LogPosition position : positions) {
      handshake.receiveAlive(met.peer(), new Frame.Alive(position));
    }
  }

  /** A copy that was made while the node ran shows the next boot, as a restart does. */
  @Test
  void refusesADirectoryWhoseLogIsShorterThanItWas() throws Exception {
    meetTwoAt(at(7, 41), at(7, 42), at(7, 40)); // the last one was late

    refuses(
        restartedAt(at(7, 41)),
        Reason.SHORTER_LOG,
        "slot 41",
        "slot 42",
        "while the node was running");
    refuses(restartedAt(at(6, 50)), Reason.SHORTER_LOG, "ballot 6.2", "ballot 7.2");
    assertThat(answer(restartedAt(at(7, 42)))).isInstanceOf(HandshakeResult.Established.class);
  }

  @Test
  void keepsThePositionOfAProcessThatConnectsAgain() throws Exception {
    meetTwoAt(at(7, 42));
    meetTwoAt();

    refuses(restartedAt(at(7, 41)), Reason.SHORTER_LOG);
  }

  @Test
  void saysWhomItHasMetUnderTheIdThatItCalls() throws Exception {
    assertThat(((Hello) Handshake.outbound(local, known, TWO).opening().get()).knownIncarnation())
        .isZero();

    answer(fromTwo(22, 5, 555));

    assertThat(((Hello) Handshake.outbound(local, known, TWO).opening().get()).knownIncarnation())
        .isEqualTo(22);
  }

  @Test
  void notesForGoodOnlyThatItIsACopyAndOnlyOnTheWordOfWhomItDialled() {
    Refusal ofACopy = new Refusal(Reason.LOWER_BOOT, "older");
    Handshake.inbound(local, known).refusedByPeer(ofACopy);
    Handshake.outbound(local, known, TWO)
        .refusedByPeer(new Refusal(Reason.OTHER_INCARNATION, "new"));
    Handshake.outbound(local, known, TWO).refusedByPeer(new Refusal(Reason.STRANGER, "who"));
    assertThat(memory.isRejected()).isFalse();

    Handshake.outbound(local, known, TWO).refusedByPeer(ofACopy);

    assertThat(memory.isRejected()).isTrue();
  }

  @Test
  void refusesAnOldBackupThatWasOpenedAgainAndAgain() throws Exception {
    answer(fromTwo(22, 5, 555));

    refuses(
        havingBeen(8, 8L, 7L, 6L, 5L, 444L, 333L),
        Reason.DIVERGED_DIRECTORY,
        "diverged after boot 4 or earlier",
        "its boot 5 belongs to another process than the one known to node 1",
        "leave it stopped");
    assertThat(answer(havingBeen(8, 888L, 777L, 666L, 555L, 444L, 333L)))
        .isInstanceOf(HandshakeResult.Established.class);
  }

  @Test
  void takesADirectoryThatCannotKnowWhomItHasMet() throws Exception {
    answer(fromTwo(22, 5, 555));

    assertThat(answer(havingBeen(8, 888L, 777L, 666L)))
        .isInstanceOf(HandshakeResult.Established.class);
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
    Handshake dialling =
        Handshake.outbound(
            new Local(
                self,
                () -> members,
                () -> VoterDirectories.NONE,
                () -> 0,
                (peer, clusterId) -> {},
                SUPPORTED,
                () -> Versions.FIRST,
                "h".repeat(253) + ":65535",
                MAX,
                Optional.empty()),
            known,
            TWO);

    Frame opening = dialling.opening().orElseThrow();

    assertThat(((Hello) opening).bootId()).isEqualTo(boots.bootId());
    assertThat(((Hello) opening).earlierBootIds()).isEqualTo(boots.bootIds().subList(1, 256));
    byte[] bytes = EncodedFrame.of(opening).toArray();
    byte[] body = new FrameReader(Handshake.MAX_BODY_BYTES).read(ByteBuffer.wrap(bytes));
    assertThat(new FrameDecoder(MAX).decode(body)).isEqualTo(opening);
  }

  @Test
  void takesOfALaterReleaseWhatItKeepsItself() throws Exception {
    HandshakeResult outcome =
        answer(
            new TestHello()
                .directory(22, 999, 1)
                .earlierBootIds(Collections.nCopies(400, 7L))
                .build());

    Boots boots = ((HandshakeResult.Established) outcome).peer().identity().boots();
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
    assertThat(Reason.values())
        .filteredOn(Reason::isPermanent)
        .containsExactlyInAnyOrder(
            Reason.OTHER_INCARNATION,
            Reason.LOWER_BOOT,
            Reason.COPIED_DIRECTORY,
            Reason.DIVERGED_DIRECTORY,
            Reason.SHORTER_LOG,
            Reason.TOO_OLD);
  }

  @Test
  void refusesWhomItsEarlierProcessHasMetOtherwise() throws Exception {
    answer(fromTwo(22, 5, 222));

    KnownPeers afterRestart = known(memory);

    for (Hello hello : List.of(fromTwo(33, 1, 333), fromTwo(22, 4, 333), fromTwo(22, 5, 333))) {
      assertThat(Handshake.inbound(local, afterRestart).receive(hello))
          .isInstanceOf(HandshakeResult.RefusedLocally.class);
    }
  }

  @Test
  void callsBackOnlyWhenTheDiskHasNotedWhoWasMet() throws Exception {
    Handshake answering = Handshake.inbound(local, known);
    memory.holdUp(true);
    List<String> told = new ArrayList<>();

    HandshakeResult.Established established =
        (HandshakeResult.Established) answering.receive(fromTwo(22, 5, 222));
    answering.persistIdentity(established.peer(), () -> told.add("noted"));

    assertThat(told).isEmpty();
    refuses(fromTwo(33, 1, 333), Reason.OTHER_INCARNATION);
    memory.holdUp(false);
    assertThat(told).containsExactly("noted");
  }

  @Test
  void refusesANodeThatWasStartedWithOtherMembers() throws Exception {
    refuses(
        new TestHello().members(List.of(1, 2)).build(),
        Reason.OTHER_MEMBERS,
        "node 1 was first started with the members [1, 2, 3]",
        "node 2 with the members [1, 2]");
    refuses(
        new TestHello().nodes(4, 1).members(List.of(1, 2, 4)).build(),
        Reason.UNKNOWN_NODE,
        "first started with [1, 2, 3]",
        "the other side has [1, 2, 4]");
    assertThat(answer(new TestHello().members(List.of(3, 2, 1)).build()))
        .isInstanceOf(HandshakeResult.Established.class);
  }

  @Test
  void saysWhoItsMembersAre() {
    Frame opening = Handshake.outbound(local, known, TWO).opening().orElseThrow();

    assertThat(((Hello) opening).members()).containsExactly(1, 2, 3);
  }

  @Test
  void takesASecondConnectionOfTheSameProcess() throws Exception {
    answer(fromTwo(22, 5, 222));
    lively.add(TWO);

    assertThat(answer(fromTwo(22, 5, 222))).isInstanceOf(HandshakeResult.Established.class);
  }

  @Test
  void remembersNothingOfWhomItRefuses() throws Exception {
    answer(new TestHello().cluster("billing").directory(99, 9, 999).build());

    assertThat(answer(fromTwo(22, 5, 222))).isInstanceOf(HandshakeResult.Established.class);
  }

  @Test
  void remembersWhoAnswersAsItRemembersWhoCalls() throws Exception {
    outcome(Handshake.outbound(local, known, TWO), fromTwo(22, 5, 222));

    refuses(fromTwo(33, 5, 333), Reason.OTHER_INCARNATION);
  }

  /**
   * A member of commit 3bd5dd14 that has never met this node knows it only by its configuration.
   */
  @Test
  void reportsACallerThatHasMetOrNamesAnotherDirectoryOfThisNode() throws Exception {
    List<Object> expected = new ArrayList<>();
    known.reportMistakesTo(
        (Transport.Receiver)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Transport.Receiver.class},
                (proxy, method, arguments) -> expected.add(arguments[1])));

    answer(new TestHello().met(77).build());
    answer(
        new TestHello().directories(new VoterDirectories(new TreeMap<>(Map.of(ONE, 88L)))).build());
    answer(new TestHello().met(11).build());
    answer(new TestHello().cluster("billing").met(99).build());

    assertThat(expected).containsExactly(77L, 88L);
  }

  @Test
  void passesOnWhyItWasRefused() throws Exception {
    Refusal refusal = new Refusal(Reason.OWN_ID, "check");

    assertThat(Handshake.outbound(local, known, TWO).receive(refusal))
        .isEqualTo(new HandshakeResult.RefusedByPeer(refusal));
  }

  @Test
  void takesNothingElseForAHandshake() {
    assertThatThrownBy(() -> Handshake.inbound(local, known).receive(Frame.Alive.INSTANCE))
        .isInstanceOf(MalformedFrameException.class);
  }
}
