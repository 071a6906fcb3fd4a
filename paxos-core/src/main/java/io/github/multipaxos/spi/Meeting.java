package io.github.multipaxos.spi;

import io.github.multipaxos.model.NodeId;
import java.util.Optional;

/**
 * One node's side of the {@link Handshake} on one connection. A meeting that is refused is over:
 * the caller tries again later, with a new connection. Only the library implements this interface.
 * Its methods never block, and may be called by any thread.
 */
public interface Meeting {

  /** Sends the first greeting if this node is the caller. Call it once the connection works. */
  void begin();

  /** Takes a greeting of the other side. Pass on every greeting, in the order of sending. */
  void receive(Greeting greeting);

  /**
   * Tells the peer how far this node's log is durable, so that the peer can recognize an older copy
   * of the log (rule N8), and the id of its cluster (rule N11). Call it about once a second. Does
   * nothing unless the meeting is open.
   */
  void keepAlive();

  /**
   * Closes the connection if the cluster has been upgraded beyond what the peer supports (rule
   * M11), and otherwise tells the peer a new id of the cluster. Call it from {@link
   * Transport#setMembers}. Does nothing unless the meeting is open.
   */
  void recheck();

  /** What a meeting needs from the transport. No method may block. */
  interface Connection {

    /** Sends a greeting to the other side. */
    void send(Greeting greeting);

    /**
     * Called at most once, when this node has accepted the peer and stored it durably. The caller
     * may send messages from now on, and the called node may deliver them.
     *
     * @param address the {@code host:port} at which the peer can be called; empty if it names none
     */
    void open(NodeId peer, String address);

    /**
     * Closes the connection, after the greetings that were passed to {@link #send} have left.
     *
     * @param problem who refuses and why, for {@link Transport#problem} and the log
     */
    void close(ConnectionProblem problem);

    /**
     * Runs the rest of the handshake on a thread of the transport, when the peer is stored. Called
     * by any thread, usually that of the log. Drops the task if the connection is closed.
     */
    void execute(Runnable task);

    /**
     * Returns why the other side cannot be the node that it claims to be, for instance because its
     * certificate names another one. Empty if it is that node, or if the transport cannot tell.
     */
    default Optional<String> authenticate(NodeId claimed) {
      return Optional.empty();
    }

    /**
     * Returns whether another connection with that node has received something a moment ago. The
     * meeting then refuses a second process with the node's id.
     */
    default boolean isActive(NodeId peer) {
      return false;
    }

    /**
     * Runs a task that tells the node of the peer's answer. A transport that queues its calls of
     * the receiver queues this one too, ahead of {@link Transport.Receiver#connected}.
     */
    default void report(Runnable event) {
      event.run();
    }
  }
}
