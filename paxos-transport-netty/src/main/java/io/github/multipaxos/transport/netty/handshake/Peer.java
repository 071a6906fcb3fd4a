package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;

/**
 * A peer whose handshake succeeded.
 *
 * @param identity the peer's node id, and the random id and boot history of its data directory
 * @param maxFrameBytes the largest frame body that both nodes accept
 * @param address the advertised {@code host:port} of the peer; empty if it sends none
 */
public record Peer(Identity identity, int maxFrameBytes, String address) {

  /** Returns the id of the peer. */
  public NodeId node() {
    return identity.node();
  }

  /** Returns whether this peer and {@code other} are the same run of the same node. */
  public boolean isSameProcess(Peer other) {
    return identity.equals(other.identity);
  }
}
