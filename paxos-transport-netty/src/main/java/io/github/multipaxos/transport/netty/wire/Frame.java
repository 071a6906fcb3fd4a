package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.LogPosition;

/** The content of a frame: connection control (hello, refusal, keep-alive), or a Paxos message. */
public sealed interface Frame permits Hello, Refusal, Frame.Alive, Frame.MessageFrame {

  /**
   * A keep-alive frame, for connections that are otherwise idle.
   *
   * @param reached the highest ballot and slot that are durable in the sender's log
   * @param clusterId the id of the sender's cluster; 0 if it names none
   */
  record Alive(LogPosition reached, long clusterId) implements Frame {}

  /**
   * A frame that contains a Paxos message.
   *
   * @param message the message
   */
  record MessageFrame(Message message) implements Frame {}
}
