package io.github.multipaxos.protocol.step;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;

/**
 * An outgoing message and the node to which it is addressed.
 *
 * @param <M> the type of message, so that the compiler can restrict a list to {@link Message.Vow}s
 * @param to the receiver, possibly the sender itself
 * @param message the message
 */
public record Envelope<M extends Message>(NodeId to, M message) {}
