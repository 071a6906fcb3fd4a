package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.testkit.memory.MemoryPeers;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Checks that nodes identify themselves, and that a node rejects a peer that runs on another data
 * directory than before, or on an older version or a copy of it (rules N2 to N5 and N7). Part of
 * {@link TransportConformance}.
 */
interface TransportIdentityConformance extends TransportFixture {

  /** Returns the boots of a directory in which boot n belongs to process n. */
  private static Boots bootHistory(long boots) {
    return bootHistoryOfCopy(boots, boots);
  }

  /**
   * Returns the boots of a copy of that directory, which other processes opened after {@code
   * afterBoot}.
   */
  private static Boots bootHistoryOfCopy(long afterBoot, long boots) {
    Boots opened = Boots.NONE;
    for (long boot = 1; boot <= boots; boot++) {
      opened = opened.opened(boot <= afterBoot ? boot : -boot);
    }
    return opened;
  }

  private PeerProbe start(
      Members members, int node, long incarnation, Boots boots, PeerMemory memory)
      throws Exception {
    Identity self = new Identity(PeerProbe.CLUSTER, NodeId.of(node), incarnation, boots);
    return PeerProbe.start(this, members, self, memory);
  }

  /** "The peer has durably recorded its identity and boot count … Called before connected." */
  @Test
  default void reportsThatPeersHaveConfirmedItsDirectory() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      one.awaitConnection(two);

      assertTrue(
          one.isConfirmedBy(two),
          "node 1 must be told that node 2 has confirmed its directory, before connected");
      assertTrue(
          two.isConfirmedBy(one),
          "node 2 must be told that node 1 has confirmed its directory, before connected");
    }
  }

  /** "Stores the identity there durably before it sends the peer any message." */
  @Test
  default void storesTheIdentityOfAPeer() throws Exception {
    Members members = newMembers(2);
    PeerMemory memory = new MemoryPeers();
    try (PeerProbe one = start(members, 1, 10, bootHistory(1), memory);
        PeerProbe two = start(members, 2, 20, bootHistory(5), new MemoryPeers())) {
      one.awaitConnection(two);

      Optional<KnownPeer> knownPeer = memory.of(NodeId.of(2));
      assertEquals(
          Optional.of(20L),
          knownPeer.map(KnownPeer::incarnation),
          "the transport must store the incarnation of the peer before it connects");
      assertEquals(
          Optional.of(5L),
          knownPeer.map(KnownPeer::boot),
          "the transport must store the boot count of the peer before it connects");
    }
  }

  /**
   * "Durably before it sends the peer any message or accepts one from it": here, on a disk that
   * hangs.
   */
  @Test
  default void connectsOnlyOnceTheIdentityOfThePeerIsDurable() throws Exception {
    Members members = newMembers(3);
    StalledPeerMemory memory = new StalledPeerMemory();
    try (PeerProbe one = start(members, 1, 10, bootHistory(1), memory.proxy());
        PeerProbe two = PeerProbe.start(this, members, 2);
        PeerProbe three = PeerProbe.start(this, members, 3)) {
      two.awaitConnection(three);
      one.await(
          () -> memory.proxy().of(NodeId.of(2)).isPresent(),
          "node 1 stored the identity of node 2");
      for (int number = 0; number < 20; number++) {
        two.sendOnce(one.id(), SampleMessages.numbered(two.id(), number));
        two.sendUntilReceived(three, SampleMessages.numbered(two.id(), number));
      }
      one.pause(() -> one.isConnectedTo(two) && !one.received().isEmpty(), 300);
      assertFalse(
          one.isConnectedTo(two),
          "a transport must not connect before the identity of the peer is durable");
      assertTrue(
          one.received().isEmpty(),
          "a transport must not accept messages before the identity of the peer is durable");

      memory.resume();

      one.awaitConnection(two);
    }
  }

  /** Node 2 has lost its directory and started with a new one. */
  @Test
  default void rejectsANewDirectoryUnderAKnownId() throws Exception {
    assertFalse(
        assertRejected(21, bootHistory(1)),
        "PeerMemory.reject must not be called for a new directory, only for a copy or an older"
            + " version");
  }

  /** Node 2 has restored its directory from an old backup. */
  @Test
  default void rejectsADirectoryRestoredFromABackup() throws Exception {
    assertTrue(
        assertRejected(20, bootHistory(4)),
        "PeerMemory.reject must be called for an older directory, before its boot count can catch"
            + " up");
  }

  /** Node 2 runs on a copy of its directory: two processes have the same boot count. */
  @Test
  default void rejectsACopiedDirectory() throws Exception {
    assertRejected(20, bootHistoryOfCopy(4, 5));
  }

  /**
   * Node 2 runs on a copy that was opened so often that its boot count is higher than the one that
   * node 1 has stored.
   */
  @Test
  default void rejectsACopyWithAHigherBootCount() throws Exception {
    assertRejected(20, bootHistoryOfCopy(4, 8));
    assertRejected(20, bootHistoryOfCopy(2, 5 + Boots.MAX_BOOT_IDS - 1));
  }

  /**
   * Connects nodes 1 and 2, then restarts both, node 2 with another directory, and requires that
   * node 1 rejects it. Only the {@link PeerMemory} of node 1 remembers the first directory. Returns
   * whether the transport has called {@link PeerMemory#reject} on node 2.
   */
  private boolean assertRejected(long incarnation, Boots boots) throws Exception {
    Members members = newMembers(3);
    MemoryPeers memory = new MemoryPeers();
    MemoryPeers ofRejected = new MemoryPeers();
    try (PeerProbe one = start(members, 1, 10, bootHistory(1), memory);
        PeerProbe two = start(members, 2, 20, bootHistory(5), new MemoryPeers())) {
      one.awaitConnection(two);
    }
    try (PeerProbe one = start(members, 1, 10, bootHistory(2), memory);
        PeerProbe three = PeerProbe.start(this, members, 3);
        PeerProbe two = start(members, 2, incarnation, boots, ofRejected)) {
      two.await(() -> !two.rejecters().isEmpty(), "node 2 was told that its directory is rejected");
      for (int number = 0; number < 30; number++) {
        two.sendOnce(one.id(), SampleMessages.numbered(two.id(), number));
        three.sendUntilReceived(one, SampleMessages.numbered(three.id(), number));
      }

      assertTrue(
          two.rejecters().get(0).startsWith("1: "),
          "the rejection must name the peer that rejects the directory, node 1");
      assertTrue(
          one.received().stream().allMatch(each -> each.from().equals(three.id())),
          "a transport must not accept messages from a rejected peer");
      assertFalse(
          one.isConnectedTo(two) || two.isConfirmedBy(one),
          "a rejected peer must be neither connected nor confirmed");
      assertTrue(
          one.rejecters().isEmpty(), "the node that rejects a peer must not be rejected itself");
    }
    return ofRejected.isRejected();
  }

  /**
   * "Not called if the rejecting peer's own data directory differs from the one that this node has
   * recorded for it."
   */
  @Test
  default void ignoresTheRejectionOfAnUnknownPeer() throws Exception {
    Members members = newMembers(3);
    MemoryPeers ofOne = new MemoryPeers();
    MemoryPeers ofTwo = new MemoryPeers();
    ofOne.put(new KnownPeer(NodeId.of(2), 20, 1, 1, LogPosition.NONE), () -> {});
    ofTwo.put(new KnownPeer(NodeId.of(1), 11, 1, 1, LogPosition.NONE), () -> {});
    try (PeerProbe one = start(members, 1, 10, bootHistory(2), ofOne);
        PeerProbe two = start(members, 2, 21, bootHistory(2), ofTwo);
        PeerProbe three = PeerProbe.start(this, members, 3)) {
      three.awaitConnection(one);
      three.awaitConnection(two);
      for (int number = 0; number < 30; number++) {
        two.sendOnce(one.id(), SampleMessages.numbered(two.id(), number));
        three.sendUntilReceived(one, SampleMessages.numbered(three.id(), number));
      }

      assertFalse(
          one.isConnectedTo(two),
          "nodes that have met other directories under their ids must not be connected");
      assertTrue(
          one.rejecters().isEmpty() && two.rejecters().isEmpty(),
          "a node must ignore the rejection by a peer whose directory it does not know");
      assertEquals(
          Optional.of(20L),
          ofOne.of(NodeId.of(2)).map(KnownPeer::incarnation),
          "the entry for a peer must not be replaced by an unknown directory");
      assertEquals(
          Optional.of(11L),
          ofTwo.of(NodeId.of(1)).map(KnownPeer::incarnation),
          "the entry for a peer must not be replaced by an unknown directory");
    }
  }

  /** The same directory with a higher boot count is a restarted node. */
  @Test
  default void acceptsARestartedNode() throws Exception {
    Members members = newMembers(2);
    MemoryPeers ofOne = new MemoryPeers();
    MemoryPeers ofTwo = new MemoryPeers();
    for (long boot = 1; boot <= 3; boot++) {
      try (PeerProbe one = start(members, 1, 10, bootHistory(boot), ofOne);
          PeerProbe two = start(members, 2, 20, bootHistory(boot), ofTwo)) {
        one.awaitConnection(two);
        assertTrue(
            one.rejecters().isEmpty() && two.rejecters().isEmpty(),
            "a restarted node must not be rejected");
      }
    }
  }

  /**
   * A node is accepted even if its directory no longer contains the boot that the peer has stored
   * (rule N3).
   */
  @Test
  default void acceptsANodeThatWasRestartedVeryOften() throws Exception {
    Members members = newMembers(2);
    MemoryPeers ofOne = new MemoryPeers();
    for (long boots : new long[] {1, 3 + Boots.MAX_BOOT_IDS, 2 + 3 * Boots.MAX_BOOT_IDS}) {
      try (PeerProbe one = start(members, 1, 10, bootHistory(boots), ofOne);
          PeerProbe two = start(members, 2, 20, bootHistory(boots), new MemoryPeers())) {
        one.awaitConnection(two);
        assertTrue(
            two.rejecters().isEmpty(),
            "a node must not be rejected because it was restarted very often");
      }
    }
  }

  /** "Nodes that were first started with different members refuse each other." */
  @Test
  default void exchangesNoMessagesWithNodesThatHaveOtherMembers() throws Exception {
    Members members = newMembers(3);
    Members fewer = Members.of(members.all().stream().limit(2).toList());
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, fewer, 2);
        PeerProbe three = PeerProbe.start(this, members, 3)) {
      for (int number = 0; number < 50; number++) {
        two.sendOnce(one.id(), SampleMessages.numbered(two.id(), number));
        three.sendUntilReceived(one, SampleMessages.numbered(three.id(), number));
      }

      assertTrue(
          one.received().stream().allMatch(each -> each.from().equals(three.id())),
          "a transport must not accept messages from a node with other members");
      assertFalse(
          one.isConnectedTo(two), "a transport must not connect to a node with other members");
    }
  }
}
