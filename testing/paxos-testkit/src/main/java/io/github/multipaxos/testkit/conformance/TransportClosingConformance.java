package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Checks {@link io.github.multipaxos.spi.Transport#close}. Part of {@link TransportConformance}.
 */
interface TransportClosingConformance extends TransportFixture {

  /** "The receiver is not called afterwards." */
  @Test
  default void doesNotCallTheReceiverAfterClose() throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(this)) {
      PeerProbe closing = nodes.peer(1);
      for (int number = 0; number < 100; number++) {
        if (number == 50) {
          closing.close();
        }
        for (int repeat = 0; repeat < 20; repeat++) {
          nodes.peer(2).sendOnce(closing.id(), SampleMessages.numbered(nodes.peer(2).id(), number));
        }
        nodes
            .peer(2)
            .sendUntilReceived(nodes.peer(3), SampleMessages.numbered(nodes.peer(2).id(), number));
      }

      closing.pause(() -> !closing.callsAfterClose().isEmpty(), 500);
      assertEquals(
          List.of(),
          closing.callsAfterClose(),
          "the receiver must not be called after close has returned");
    }
  }

  /** "Closes all connections": also while reading is paused. */
  @Test
  default void closesWhileReadingIsPaused() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1)) {
      try (PeerProbe two = PeerProbe.start(this, members, 2)) {
        two.setHasRoom(false);
        one.sendUntilReceived(two, SampleMessages.numbered(one.id(), 1));
        one.awaitConnection(two);
        two.pause(() -> false, 50); // the transport needs a moment to pause reading

        two.closeNow(); // fails if close does not return
      }
      one.await(
          () -> !one.disconnections().isEmpty(), "node 1 reported the disconnection of node 2");
    }
  }

  /** "Ends all threads of the transport." Runs alone, because it looks at the whole process. */
  @Test
  @ResourceLock(Resources.GLOBAL)
  default void endsAllThreadsOnClose() throws Exception {
    Members members = newMembers(2);
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      one.sendUntilReceived(two, SampleMessages.numbered(one.id(), 1));
      two.sendUntilReceived(one, SampleMessages.numbered(two.id(), 1));
      one.closeNow();
      two.closeNow();

      one.await(
          () -> threadsSince(before).isEmpty(),
          "close ended all threads of the transport; still running: " + threadsSince(before));
    }
  }

  private static Set<Thread> threadsSince(Set<Thread> before) {
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    threads.removeAll(before);
    threads.remove(Thread.currentThread());
    threads.removeIf(it -> it.getName().equals("paxos-logging")); // belongs to the process
    return threads;
  }

  /** After close there is no connection, so {@code send} drops the message and must not throw. */
  @Test
  default void dropsMessagesSentAfterClose() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1)) {
      one.closeNow();

      one.sendOnce(NodeId.of(2), SampleMessages.numbered(one.id(), 1));
      one.transport().resume();
    }
  }
}
