package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Members;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks which nodes are connected, and how connections are reported. Part of {@link
 * TransportConformance}.
 */
interface TransportConnectionConformance extends TransportFixture {

  /** "Returns once the transport listens … The peers need not be running yet." */
  @Test
  default void startsBeforeItsPeers() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      one.awaitConnection(two);

      one.sendUntilReceived(two, SampleMessages.numbered(one.id(), 1));
      two.sendUntilReceived(one, SampleMessages.numbered(two.id(), 2));
    }
  }

  /** "IOException if the transport cannot listen on this node's address." */
  @Test
  default void refusesToStartOnAnAddressInUse() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1)) {
      assertThrows(
          IOException.class,
          () -> PeerProbe.start(this, members, 1).close(),
          "start must throw an IOException if the address of node " + one.id() + " is in use");
    }
  }

  /**
   * "Messages can now be exchanged", "messages can no longer be exchanged", and "a human-readable
   * reason".
   */
  @Test
  default void reportsConnectionsAndDisconnections() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1)) {
      try (PeerProbe two = PeerProbe.start(this, members, 2)) {
        one.awaitConnection(two);
      }

      one.await(
          () -> !one.disconnections().isEmpty(), "node 1 reported the disconnection of node 2");
      List<String> gone = one.disconnections();
      assertTrue(
          gone.stream().allMatch(each -> each.startsWith("2: ") && each.length() > "2: ".length()),
          "each disconnection must name node 2 and have a reason, but the reports were " + gone);
    }
  }

  /** The nodes that kept running connect to a peer again after it has restarted. */
  @Test
  default void reconnectsAfterAPeerRestarts() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1)) {
      for (int boot = 0; boot < 3; boot++) {
        try (PeerProbe two = PeerProbe.start(this, members, 2)) {
          one.sendUntilReceived(two, SampleMessages.numbered(one.id(), 10 + boot));
          two.sendUntilReceived(one, SampleMessages.numbered(two.id(), 20 + boot));
        }
      }
    }
  }

  /** "Only with peers that have identified themselves": not with nodes of another cluster. */
  @Test
  default void exchangesNoMessagesWithAnotherCluster() throws Exception {
    Members members = newMembers(3);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe stranger = PeerProbe.start(this, members, 2, new ClusterId("another"));
        PeerProbe three = PeerProbe.start(this, members, 3)) {
      for (int number = 0; number < 50; number++) {
        stranger.sendOnce(one.id(), SampleMessages.numbered(stranger.id(), number));
        one.sendOnce(stranger.id(), SampleMessages.numbered(one.id(), number));
        three.sendUntilReceived(one, SampleMessages.numbered(three.id(), number));
        one.sendUntilReceived(three, SampleMessages.numbered(one.id(), number));
      }

      assertTrue(
          one.received().stream().allMatch(each -> each.from().equals(three.id())),
          "a transport must not deliver messages from a node of another cluster");
      assertTrue(
          stranger.received().isEmpty(),
          "a transport must not send messages to a node of another cluster");
      assertFalse(
          one.isConnectedTo(stranger),
          "a transport must not report a connection to a node of another cluster");
    }
  }
}
