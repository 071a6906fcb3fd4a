package io.github.multipaxos.testkit.simulation.wire;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.handshake.Peer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How one process is found by its peers, and how it finds them. */
interface Addressing {

  /** Returns the address that the process names in its handshake. */
  String ownAddress();

  /** Makes the transport reachable. */
  void listen(StreamTransport transport);

  /** Makes the transport unreachable. */
  void close(StreamTransport transport);

  /** Returns the transport that the next call to a peer reaches, or null. */
  @Nullable StreamTransport listener(NodeId peer);

  /** Returns how long the only first member of a cluster listens before it votes. */
  default Duration redialTime() {
    return Duration.ZERO;
  }

  /** Takes the current members. */
  default void setMembers(Members members) {}

  /** Takes a peer that has called, and has passed the handshake. */
  default void onAccepted(Peer peer) {}

  /** Forgets the address of a peer that is not a member. Returns whether there was one. */
  default boolean forgetGuest(NodeId peer) {
    return false;
  }
}
