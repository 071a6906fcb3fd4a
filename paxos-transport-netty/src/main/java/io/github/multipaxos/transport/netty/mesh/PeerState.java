package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.model.Member;

/**
 * The transport's state for one peer.
 *
 * @param queue the messages that wait to be sent to the peer
 * @param link the connections with the peer
 * @param dialler opens the outbound connection, and drains the queue into it
 */
record PeerState(SendQueue queue, PeerLink link, Dialler dialler) {

  /** Returns the peer's id and address. */
  Member member() {
    return dialler.member();
  }

  /** Closes the connections with the peer, and opens no new ones. */
  void close() {
    dialler.close();
    link.close();
  }
}
