package io.github.multipaxos.node.observe;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.model.NodeId;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/** Logs what an operator waits for after a start: which node leads, and that this one is ready. */
public final class ReadinessLog {

  private final Logger log;
  private final NodeId self;
  private final BooleanSupplier isReady;
  private NodeId leader = NodeId.NOBODY;
  private volatile boolean isOver; // the node has been ready, or has begun to stop

  public ReadinessLog(Logger log, NodeId self, BooleanSupplier isReady) {
    this.log = log;
    this.self = self;
    this.isReady = isReady;
  }

  /** Names each new leader, and each lost one. The protocol thread reports these changes. */
  public void observe(NodeEvent event) {
    if (event instanceof NodeEvent.LeaderChanged changed) {
      if (changed.leader().isPresent()) {
        leader = changed.leader().get();
        log.info("{} leads", nameOf(leader));
      } else if (!leader.equals(self)) {
        log.info("no longer follows node {}", leader);
      }
    }
  }

  /** Says once that the node is ready, if it is. Called periodically by one thread. */
  public void check() {
    if (!isOver && log.isInfoEnabled() && isReady.getAsBoolean()) {
      sayReady();
    }
  }

  private synchronized void sayReady() {
    if (!isOver) {
      isOver = true;
      log.info("{} is ready", nameOf(self));
    }
  }

  /** Notes that the node has begun to stop, so that it is not called ready any more. */
  public synchronized void onStopping() {
    isOver = true;
  }

  private String nameOf(NodeId node) {
    return node.equals(self) ? "this node (" + node + ")" : "node " + node;
  }
}
