package io.github.multipaxos.testkit.network;

/** Decides when, and whether, the packets and connection events of an endpoint arrive. */
public interface Delivery {

  /** Takes a packet, to drop it or to pass it to {@link NodeEndpoint#receive} later. */
  void send(Packet packet);

  /** Runs a task that reports a connection event to the node. */
  default void report(Runnable event) {
    event.run();
  }

  /** Returns whether something is on its way to the node that needs only a thread's turn. */
  default boolean isBusy() {
    return false;
  }

  /** Called when the endpoint has joined the network. */
  default void onStart() {}

  /** Called when the node flushes. */
  default void onFlush() {}

  /** Called when the node ends its back-pressure. */
  default void onResume() {}

  /** Called when the endpoint is closed. Nothing may be delivered after this call returns. */
  default void onClose() {}
}
