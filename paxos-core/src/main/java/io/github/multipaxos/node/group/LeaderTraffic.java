package io.github.multipaxos.node.group;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.spi.Transport;
import java.util.function.Consumer;

/**
 * Tells the protocol that bytes of a quiet leader still arrive. Its heartbeats then wait behind a
 * large message, and it has not frozen (rule E12). Called by the protocol thread.
 */
final class LeaderTraffic {

  private final Transport transport;
  private final Consumer<Event> protocol;
  private NodeId watched = NodeId.NOBODY;
  private long receivedBytes;

  LeaderTraffic(Transport transport, Consumer<Event> protocol) {
    this.transport = transport;
    this.protocol = protocol;
  }

  /** Takes the leader whose heartbeat is overdue, or {@link NodeId#NOBODY}. */
  void onTick(NodeId quiet) {
    long now = quiet.equals(NodeId.NOBODY) ? 0 : transport.traffic(quiet).receivedBytes();
    if (quiet.equals(watched) && now > receivedBytes) {
      protocol.accept(new Event.PeerSending(quiet));
    }
    watched = quiet;
    receivedBytes = now;
  }
}
