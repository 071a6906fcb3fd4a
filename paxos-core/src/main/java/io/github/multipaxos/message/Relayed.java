package io.github.multipaxos.message;

import io.github.multipaxos.model.NodeId;

/**
 * A message that other members relay, because its sender and its receiver have no direct link (rule
 * K2).
 *
 * <p>One whose {@code from} and {@code to} are equal is not relayed. It carries data for the peer
 * to which it is sent, such as measurements of delay (rule K4), and a transport treats it like any
 * other.
 *
 * @param from the sender of {@code message}
 * @param bootId the random id of the sender's current boot (rule K3)
 * @param to the receiver of {@code message}
 * @param hops how many more links the message may traverse after this one
 * @param message the relayed message, which is never a {@code Relayed} itself
 */
public record Relayed(NodeId from, long bootId, NodeId to, int hops, Message message)
    implements Message.Routing {

  /** Checks that {@code message} is not a {@code Relayed} itself. */
  public Relayed {
    if (message instanceof Relayed) {
      throw new IllegalArgumentException("relayed twice: " + message);
    }
  }

  @Override
  public long bytes() {
    return 32 + message.bytes();
  }
}
