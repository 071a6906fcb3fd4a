package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Transport;

/** A simulated network between the processes of all nodes. */
public interface SimulatedNetwork {

  /** Returns a transport for a process that starts as that node. */
  Transport transport(NodeId node);

  /** Disconnects the process of a node, which has ended. */
  void kill(NodeId node);

  /** Delivers an old message again, if this network can do that. */
  void replay();

  /** Delivers messages about the latest slots to that node again, if this network can do that. */
  void replayTo(NodeId node);
}
