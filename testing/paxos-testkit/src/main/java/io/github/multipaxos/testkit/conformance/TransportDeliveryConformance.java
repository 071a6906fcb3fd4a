package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks which messages are delivered, and how. Part of {@link TransportConformance}. */
interface TransportDeliveryConformance extends TransportFixture {

  /** "A transport must not alter a message." */
  @Test
  default void deliversEveryKindOfMessageUnaltered() throws Exception {
    Members members = newMembers(2);
    List<Message> messages = SampleMessages.everyKind();
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      for (Message message : messages) {
        two.await(
            () -> one.sendOnce(two.id(), message),
            () -> {
              assertUnaltered(messages, two);
              return two.hasReceived(one.id(), message);
            },
            "node 2 received " + message.getClass().getSimpleName() + " unaltered");
      }

      assertUnaltered(messages, two);
    }
  }

  private static void assertUnaltered(List<Message> sent, PeerProbe receiver) {
    for (PeerProbe.ReceivedMessage each : receiver.received()) {
      Message message = each.message();
      assertTrue(
          sent.contains(message),
          () ->
              "a transport must not alter a %s, but delivered %s"
                  .formatted(message.getClass().getSimpleName(), message));
    }
  }

  /** The transport delivers a command of the largest size that a configuration may permit. */
  @Test
  default void deliversTheLargestCommand() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      one.sendUntilReceived(two, SampleMessages.large(1, PaxosConfig.COMMAND_BYTES_LIMIT));
    }
  }

  /** "Must not deliver it under the name of another sender." */
  @Test
  default void namesTheSenderOfEachMessage() throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(this)) {
      nodes.sendBetweenAllPairs();

      for (PeerProbe peer : nodes.peers()) {
        for (PeerProbe.ReceivedMessage each : peer.received()) {
          NodeId sender = ((Message.Chosen) each.message()).ballot().node();
          assertEquals(
              sender,
              each.from(),
              "node " + peer.id() + " must receive a message under the id of its sender");
        }
      }
    }
  }

  /** A message is delivered only to the peer to which it was sent. */
  @Test
  default void deliversOnlyToTheAddressedNode() throws Exception {
    try (ThreeNodes nodes = ThreeNodes.start(this)) {
      nodes.sendBetweenAllPairs();

      for (PeerProbe peer : nodes.peers()) {
        for (PeerProbe.ReceivedMessage each : peer.received()) {
          long addressee = ((Message.Chosen) each.message()).through();
          assertEquals(
              peer.id().value(),
              addressee,
              "a message must be delivered only to the node to which it was sent");
        }
      }
    }
  }

  /** "Messages from one thread to one peer are sent in order." */
  @Test
  default void deliversMessagesOfOneThreadInOrder() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      one.awaitConnection(two);
      sendNumbered(one, two.id(), 0, 3000);
      one.sendUntilReceived(two, SampleMessages.numbered(one.id(), 3000));

      assertOrdered(numbersFrom(two.received()));
    }
  }

  /** "Called by several threads. Messages from one thread to one peer are sent in order." */
  @Test
  default void deliversMessagesOfEachThreadInOrder() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      one.awaitConnection(two);
      List<CompletableFuture<Void>> sending = new ArrayList<>();
      for (long thread = 0; thread < 4; thread++) {
        long firstNumber = thread << 32;
        sending.add(
            CompletableFuture.runAsync(() -> sendNumbered(one, two.id(), firstNumber, 1000)));
      }
      for (CompletableFuture<Void> each : sending) {
        each.get(timeout().toMillis(), TimeUnit.MILLISECONDS);
      }
      one.sendUntilReceived(two, SampleMessages.numbered(one.id(), 9L << 32));

      List<Long> numbers = numbersFrom(two.received());
      for (long thread = 0; thread < 4; thread++) {
        long mine = thread;
        assertOrdered(numbers.stream().filter(number -> number >> 32 == mine).toList());
      }
    }
  }

  private static void sendNumbered(PeerProbe sender, NodeId to, long firstNumber, int count) {
    for (int i = 0; i < count; i++) {
      sender.transport().send(to, SampleMessages.numbered(sender.id(), firstNumber + i));
      if (i % 10 == 0) {
        sender.transport().flush();
      }
    }
    sender.transport().flush();
  }

  private static List<Long> numbersFrom(List<PeerProbe.ReceivedMessage> received) {
    return received.stream().map(each -> ((Message.Chosen) each.message()).through()).toList();
  }

  private static void assertOrdered(List<Long> numbers) {
    assertFalse(numbers.isEmpty(), "messages over an idle connection must arrive");
    assertEquals(
        numbers.stream().sorted().toList(),
        numbers,
        "messages from one thread to one peer must arrive in order");
  }

  /** "Receives messages and events, on threads of the transport." */
  @Test
  default void callsTheReceiverOnItsOwnThreads() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1);
        PeerProbe two = PeerProbe.start(this, members, 2)) {
      for (int number = 0; number < 20; number++) {
        one.sendUntilReceived(two, SampleMessages.numbered(one.id(), number));
      }

      for (PeerProbe.ReceivedMessage each : two.received()) {
        assertFalse(
            each.thread() == Thread.currentThread(),
            "the receiver must be called on a thread of the transport, not of the sender");
      }
    }
  }

  /** "A message is dropped if the peer is not connected." */
  @Test
  default void dropsMessagesToADisconnectedPeer() throws Exception {
    Members members = newMembers(2);
    try (PeerProbe one = PeerProbe.start(this, members, 1)) {
      Message stale = SampleMessages.numbered(one.id(), 1);
      one.sendOnce(NodeId.of(2), stale);
      one.sendOnce(NodeId.of(77), stale);

      try (PeerProbe two = PeerProbe.start(this, members, 2)) {
        one.sendUntilReceived(two, SampleMessages.numbered(one.id(), 2));

        assertFalse(
            two.hasReceived(one.id(), stale),
            "a message must be dropped if the peer is not connected, not delivered later");
      }
    }
  }
}
