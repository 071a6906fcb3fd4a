package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.handshake.Peer;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;

/**
 * Handles the events of a connection. {@link Dialler} handles the connections that this node
 * opened, and {@link Listener} those that it accepted.
 */
interface ConnectionEvents {
  /** Called when the handshake has succeeded, before any call of {@link #received}. */
  void established(Connection connection, Peer peer);

  /** Called for each frame that arrives after the handshake, except keep-alive frames. */
  void received(Connection connection, Frame frame) throws MalformedFrameException;

  /** Called when the socket becomes writable again. Not called during the handshake. */
  void writable(Connection connection);

  /** Called once when an established TCP connection closes, even if its handshake failed. */
  void closed(Connection connection, CloseReason reason);

  /** Called when this node refuses a peer in the handshake for a reason that stops the peer. */
  default void refusedPermanently(NodeId peer, String detail) {}

  /** Called when an {@link Error}, such as an {@link OutOfMemoryError}, is thrown. */
  default void errorThrown(Throwable error) {}
}
