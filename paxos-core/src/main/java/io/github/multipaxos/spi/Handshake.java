package io.github.multipaxos.spi;

import io.github.multipaxos.model.NodeId;

/**
 * Decides with which peers a node exchanges messages. It refuses another cluster, a data directory
 * that was lost or copied, and a release that is too old. It stores a peer durably before it
 * accepts the peer, and tells the node what follows from each answer.
 *
 * <p>A transport gets one from {@link Transport.Receiver#handshake} and moves its {@link
 * Greeting}s. Each node {@linkplain #call calls} every other member, and calls back a node that has
 * called it. Two nodes therefore have two {@link Meeting}s, and each node sends its messages on the
 * connection of its own call. When both meetings are open, the transport reports {@link
 * Transport.Receiver#connected}. Only the library extends this class. Thread-safe.
 */
public abstract class Handshake {

  /** Called only by the library. */
  protected Handshake() {}

  /** Returns the meeting for a connection that this node has opened to {@code peer}. */
  public abstract Meeting call(NodeId peer, Meeting.Connection connection);

  /** Returns the meeting for a connection that this node has accepted from an unknown caller. */
  public abstract Meeting answer(Meeting.Connection connection);
}
