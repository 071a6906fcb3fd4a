package io.github.multipaxos.node.group;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.peers.RelayTransport;
import io.github.multipaxos.protocol.step.Event;
import java.util.function.Consumer;

/**
 * Tells the protocol when the links explain why a leader is quiet (rule E12). If its bytes still
 * arrive, its heartbeats wait behind a large message. If all members are silent, the network has
 * failed. Called by the protocol thread.
 */
final class SilenceExcuses {

  private final RelayTransport links;
  private final Consumer<Event> protocol;
  private NodeId watched = NodeId.NOBODY;
  private long receivedBytes;

  SilenceExcuses(RelayTransport links, Consumer<Event> protocol) {
    this.links = links;
    this.protocol = protocol;
  }

  /** Takes the leader whose heartbeat is overdue, or {@link NodeId#NOBODY}. */
  void onTick(NodeId quiet) {
    if (!quiet.equals(NodeId.NOBODY)) {
      long now = links.traffic(quiet).receivedBytes();
      if ((quiet.equals(watched) && now > receivedBytes) || links.hearsNobody()) {
        protocol.accept(new Event.SilenceExcused(quiet));
      }
      receivedBytes = now;
    }
    watched = quiet;
  }
}
