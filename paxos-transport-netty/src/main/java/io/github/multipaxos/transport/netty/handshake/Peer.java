package io.github.multipaxos.transport.netty.handshake;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;

/**
 * A peer whose handshake succeeded.
 *
 * @param identity the member, its data directory and the boot history of that directory
 * @param version the protocol version that the connection uses
 * @param maxFrameBytes the largest frame body that both nodes accept
 * @param address the advertised {@code host:port} of the peer; empty if it sends none
 * @param supported the newest versions that the peer supports
 */
public record Peer(
    Identity identity, int version, int maxFrameBytes, String address, Versions supported) {

  /** Returns the id of the peer. */
  public NodeId node() {
    return identity.node();
  }

  /** Returns whether this peer and {@code other} are the same process. */
  public boolean isSameProcess(Peer other) {
    return identity.equals(other.identity);
  }
}
