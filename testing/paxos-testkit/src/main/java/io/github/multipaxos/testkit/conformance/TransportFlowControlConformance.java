package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import org.junit.jupiter.api.Test;

/**
 * Checks that senders are not blocked, that memory is limited, and that back-pressure works. Part
 * of {@link TransportConformance}.
 */
interface TransportFlowControlConformance extends TransportFixture {

  /** "Must not block a sender": here, for a peer that is not running. */
  @Test
  default void doesNotBlockTheSenderIfThePeerIsDisconnected() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1)) {
      flood(one, NodeId.of(2));
    }
  }

  /** "Must not block a sender": here, for a peer that has paused reading. */
  @Test
  default void doesNotBlockTheSenderIfThePeerDoesNotRead() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2).countingOnly()) {
      one.awaitConnection(two);
      two.setHasRoom(false);

      flood(one, two.id());
    }
  }

  /** "Must limit its memory to a documented bound, whatever its peers do." */
  @Test
  default void limitsItsBuffersIfThePeerDoesNotRead() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2).countingOnly()) {
      one.awaitConnection(two);
      two.setHasRoom(false);
      long floodedBytes = flood(one, two.id());

      two.setHasRoom(true);
      two.transport().resume();
      awaitQuiet(two);

      assertTrue(
          two.receivedBytes() <= maxBufferedBytes(),
          () ->
              "a transport must limit its memory to maxBufferedBytes(), which is "
                  + maxBufferedBytes()
                  + ", but it buffered "
                  + two.receivedBytes()
                  + " of "
                  + floodedBytes
                  + " bytes");
    }
  }

  private static void awaitQuiet(PeerProbe peer) throws InterruptedException {
    long seenBytes;
    do {
      seenBytes = peer.receivedBytes();
      long before = seenBytes;
      peer.pause(() -> peer.receivedBytes() > before, 500);
    } while (peer.receivedBytes() > seenBytes);
  }

  /** Sends twice as many bytes as the transport may buffer, and returns their number. */
  private long flood(PeerProbe sender, NodeId to) {
    Message message = SampleMessages.large(1, 256 << 10);
    long floodBytes = 2 * maxBufferedBytes();
    assertTimeoutPreemptively(
        timeout(),
        () -> {
          for (long sentBytes = 0; sentBytes < floodBytes; sentBytes += message.bytes()) {
            sender.sendOnce(to, message);
          }
        },
        "send and flush must not block the sender");
    return floodBytes;
  }

  /** "Stops reading from all peers … delivers only what it has already read." */
  @Test
  default void stopsReadingFromAllPeersWhilePaused() throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(this)) {
      PeerProbe full = nodes.peer(3).countingOnly();
      nodes.peer(1).awaitConnection(full);
      nodes.peer(2).awaitConnection(full);
      full.setHasRoom(false);
      for (int round = 0; round < 2; round++) {
        for (int resumes = 0; resumes < 10; resumes++) {
          full.transport().resume(); // repeated calls must have the effect of one
        }
        long beforeBytes = full.receivedBytes();
        sendSlowly(nodes.peer(1), full);
        sendSlowly(nodes.peer(2), full);

        long readBytes = full.receivedBytes() - beforeBytes;
        assertTrue(
            readBytes <= 2 * readAheadBytes(),
            "after receive returned false, the transport must deliver only what it has already"
                + " read, but it delivered "
                + readBytes
                + " bytes");
      }
    }
  }

  /**
   * Sends four times as many bytes as each connection may read ahead, slowly enough that they would
   * arrive if the receiver were reading.
   */
  private void sendSlowly(PeerProbe sender, PeerProbe receiver) throws InterruptedException {
    Message message = SampleMessages.large(1, 4 << 10);
    long unreadBytes = 0;
    for (long sentBytes = 0; sentBytes < 4 * readAheadBytes(); sentBytes += message.bytes()) {
      long receivedBytes = receiver.receivedBytes();
      sender.sendOnce(receiver.id(), message);
      unreadBytes += message.bytes();
      if (unreadBytes > readAheadBytes() / 8) {
        receiver.pause(() -> receiver.receivedBytes() > receivedBytes, 20);
        unreadBytes = 0;
      }
    }
  }

  /** "Continues reading", also after several pauses. */
  @Test
  default void continuesReadingAfterResume() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      for (int number = 0; number < 20; number++) {
        two.setHasRoom(false);
        one.sendUntilReceived(two, SampleMessages.numbered(one.id(), number));
        two.setHasRoom(true);
        two.transport().resume();
      }
    }
  }

  /** "May be called by any thread, even when reading is not paused." */
  @Test
  default void acceptsResumeWhileReadingIsNotPaused() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      for (int number = 0; number < 20; number++) {
        one.transport().resume();
        two.transport().resume();
        one.sendUntilReceived(two, SampleMessages.numbered(one.id(), number));
      }
    }
  }

  /**
   * "Called while receive is still running … reading is not paused." The node may call resume
   * before the transport has seen the return value of receive; otherwise reading would never
   * continue.
   */
  @Test
  default void countsAResumeThatIsCalledDuringReceive() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      two.resumeDuringReceive();

      for (int number = 0; number < 20; number++) {
        one.sendUntilReceived(two, SampleMessages.numbered(one.id(), number));
      }
    }
  }
}
