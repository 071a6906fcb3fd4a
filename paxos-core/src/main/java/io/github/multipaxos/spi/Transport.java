package io.github.multipaxos.spi;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Sends and receives messages between the nodes of one cluster.
 *
 * <p>The guarantees are weak: a message may be lost, duplicated, reordered or delayed. But a
 * transport must not alter a message, must not deliver it under the name of another sender, must
 * not block a sender, and must limit its memory to a documented bound, whatever its peers do.
 * {@code TransportConformance} in the test kit checks this.
 */
public interface Transport extends AutoCloseable {

  /**
   * Returns a transport on connections of your own. It calls the members, runs the handshake,
   * encodes the messages and applies back-pressure. It needs {@code paxos-transport-netty} for
   * {@link Message#toBytes}, and closes the connector when it is closed.
   *
   * <p>It has four threads for each peer, and queues about 16 MiB for it. A message may have 64
   * MiB. It counts no {@link #traffic}, so the largest message must arrive within an election
   * timeout.
   */
  static Transport over(Connector connector) {
    return new ConnectorTransport(connector);
  }

  /**
   * Starts listening and connecting to the other members, and returns once the transport listens.
   * Called once, before any other method but {@link #redialTime} and {@link #exchangesClusterIds}.
   * The peers need not be running yet.
   *
   * <p>The transport exchanges messages only with peers that the {@linkplain Receiver#handshake
   * handshake} has accepted. That compares the identity of a peer with the entry in {@code peers},
   * and stores the identity there durably before the first message (rules N2 and N3).
   *
   * @param self the identity of this node, including its boot count and the random ids of its
   *     recent boots. Each peer refuses the connection if this identity conflicts with the one that
   *     the peer has stored for this node
   * @param members all members with their addresses, including this node
   * @param peers stores the identities of the peers
   * @param receiver receives messages and events, on threads of the transport
   * @throws IOException if the transport cannot listen on this node's address. Before it throws any
   *     exception, this method must release everything that it has opened, because the node does
   *     not close a transport that failed to start
   */
  void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
      throws IOException;

  /**
   * Replaces the members, because a new cluster configuration has taken effect or the operator has
   * changed the address of a node. The transport connects to new members and to new addresses.
   * Connections that a former member has opened stay usable in both directions until it closes
   * them, so that the former member can still learn that it was removed. A node that is not a
   * member yet may also open a connection and use it in both directions. A network transport
   * disconnects peers that do not support the cluster's active feature level and command version,
   * with {@link Meeting#recheck}. Returns at once; called by one thread.
   *
   * @param members all members with their addresses, including this node if it is one
   */
  void setMembers(Members members);

  /**
   * Queues a message for a peer and returns at once. Called by several threads. Messages from one
   * thread to one peer are sent in order. A message is dropped if the peer is not connected or its
   * send buffer is full; the protocol retransmits messages where necessary.
   */
  void send(NodeId to, Message message);

  /**
   * Sends everything that is queued. Called after the node has processed a batch of events, so that
   * all resulting messages to one peer share one write.
   */
  void flush();

  /**
   * Continues reading after {@link Receiver#receive} returned false. May be called by any thread,
   * even when reading is not paused. If this method is called while {@code receive} is still
   * running, and that {@code receive} then returns false, reading is not paused.
   */
  void resume();

  /**
   * Returns the event loop of the transport, if a single thread sends and receives everything and
   * has spare capacity. The node then runs its protocol on that thread, so that messages need no
   * thread switch. Called after {@link #start}.
   *
   * <p>Tasks run one at a time, between sending and receiving. A task submitted from within {@link
   * Receiver#receive} runs only after all messages of the same socket read have been delivered. A
   * task may block on a disk sync, for a long time if the disk hangs; no message is sent or
   * received in that time. After {@link #close} the executor rejects new tasks, and periodic tasks
   * end.
   */
  default Optional<ScheduledExecutorService> eventLoop() {
    return Optional.empty();
  }

  /**
   * Returns how long after its start a node can expect that every running peer that can reach it
   * has called. A first member with an empty log listens for so long before it votes (rule N13).
   * Zero if peers need no time. May be called before {@link #start}.
   */
  default Duration redialTime() {
    return Duration.ZERO;
  }

  /**
   * Returns how long the certificate of this node is still valid, negative if it has expired; empty
   * if the transport uses none. Called by any thread after {@link #start}.
   */
  default Optional<Duration> certificateValidity() {
    return Optional.empty();
  }

  /**
   * Returns whether this transport exchanges the ids of clusters, as the {@link Handshake} does.
   * Only a simulated network without connections returns false. May be called before {@link
   * #start}.
   */
  default boolean exchangesClusterIds() {
    return true;
  }

  /**
   * Returns the amount of data exchanged with a peer; {@link Traffic#NONE} if the transport does
   * not count it. Count bytes as they arrive, before their message is complete: a follower then
   * does not suspect a leader whose large message is on its way. Called by any thread after {@link
   * #start}.
   */
  default Traffic traffic(NodeId peer) {
    return Traffic.NONE;
  }

  /**
   * Returns why a peer is not connected. The result is empty if the peer is connected, if the first
   * connection attempt is still in progress, or if the transport does not know the reason. Called
   * by any thread after {@link #start}.
   */
  default Optional<ConnectionProblem> problem(NodeId peer) {
    return Optional.empty();
  }

  /**
   * Closes all connections and ends all threads of the transport. The receiver is not called
   * afterwards.
   */
  @Override
  void close();

  /** Receives messages and connection events. The methods of a receiver never block. */
  interface Receiver {
    /**
     * Returns the handshake for the connections of a transport, which calls this method once, from
     * {@link Transport#start}. The node accepts no peer, and a new member never votes, without it.
     *
     * @param self the argument of {@code start}
     * @param address the {@code host:port} at which peers can call this node; empty if it has none
     * @param peers the argument of {@code start}
     */
    Handshake handshake(Identity self, String address, PeerMemory peers);

    /**
     * Receives a message. The message is always accepted; the return value applies back-pressure.
     *
     * @param from the peer that sent the message, as it identified itself
     * @param message the message
     * @return false if the node has too many messages waiting. The transport then stops reading
     *     from all peers until {@link Transport#resume}, and delivers only what it has already read
     */
    boolean receive(NodeId from, Message message);

    /**
     * Called when an {@link Error}, such as an {@link OutOfMemoryError}, was thrown on a thread of
     * the transport. The node stops.
     */
    default void failed(Throwable error) {}

    /** Called when a connection is established: messages can now be exchanged with {@code peer}. */
    void connected(NodeId peer);

    /**
     * Called when a connection is lost: messages can no longer be exchanged with {@code peer}.
     *
     * @param reason a human-readable reason
     */
    void disconnected(NodeId peer, String reason);

    /**
     * Called after {@link #disconnected} if there is evidence that the peer's process has ended:
     * all connections with it have closed, and an immediate attempt to connect again was refused,
     * or closed without an answer. A timeout, a name that does not resolve and a failed handshake
     * are no such evidence.
     *
     * <p>This is an optional hint. If the peer is the leader, and the links to the rest of a quorum
     * have stayed open, the node does not wait for the election timeout. A false hint can cost an
     * election, but no data.
     */
    default void gone(NodeId peer) {}
  }
}
