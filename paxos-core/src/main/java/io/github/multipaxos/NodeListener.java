package io.github.multipaxos;

/**
 * Receives the events of a node.
 *
 * <p>Events are delivered one at a time, on a dedicated thread, in the order in which they
 * happened. If the role and the leader change at the same time, {@link NodeEvent.RoleChanged} comes
 * before {@link NodeEvent.LeaderChanged}. {@link NodeEvent.Stopped} comes last. The first events
 * may arrive before {@code start()} has returned.
 *
 * <p>An exception thrown by a listener is logged, and the listener still receives the next event. A
 * listener that blocks delays the delivery of later events, but not the protocol. At most 1,024
 * events are queued; beyond that the oldest are dropped, and their number is logged.
 *
 * <p>A {@code RoleChanged} gives no mutual exclusion, because two members can briefly both believe
 * that they lead. For background work on the leader, use {@link PaxosNode#whileLeading} and its
 * token.
 */
@FunctionalInterface
public interface NodeListener {
  /** Handles one event. */
  void onEvent(NodeEvent event);
}
