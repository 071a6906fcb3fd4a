package io.github.multipaxos.spi;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterDirectories;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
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
   * Zero if peers need no time, or if the transport does not use the {@link Handshake}. May be
   * called before {@link #start}.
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
   * Returns whether this transport exchanges the ids of clusters when it connects, as every
   * transport does that uses the {@link Handshake}. With such a transport, a new cluster is
   * upgraded before it is ready, so that it has an id. May be called before {@link #start}.
   */
  default boolean exchangesClusterIds() {
    return false;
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
     * {@link Transport#start}. Such a transport calls none of the deprecated methods, and returns
     * true from {@link Transport#exchangesClusterIds}.
     *
     * <p>The handshake reaches the node through the deprecated methods of this receiver. A wrapper
     * therefore forwards either this method or all of those.
     *
     * @param self the argument of {@code start}
     * @param address the {@code host:port} at which peers can call this node; empty if it has none
     * @param peers the argument of {@code start}
     */
    default Handshake handshake(Identity self, String address, PeerMemory peers) {
      return new Handshake(self, address, peers, this);
    }

    /**
     * Called by the {@link #handshake} when it accepts a voter whose configuration names this
     * node's data directory as that of a voter too (rule N12). No transport calls this method; a
     * wrapper forwards it.
     */
    default void namedBy(NodeId peer) {}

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
     * Returns the highest ballot and slot that are durable in this node's log (rule N8). A network
     * transport reports this position to its peers periodically, and stores the positions reported
     * by them in its {@link PeerMemory}. Called by any thread.
     *
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    default LogPosition position() {
      return LogPosition.NONE;
    }

    /**
     * Returns the initial members of the cluster; empty if this node joined later. Nodes that were
     * first started with different members refuse each other (rule N5); see {@link
     * io.github.multipaxos.model.Epoch#agreesWith}. Called by any thread.
     *
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    default SortedSet<NodeId> firstMembers() {
      return Collections.emptySortedSet();
    }

    /**
     * Returns the random ids (incarnations) of the voters' data directories, where known. A network
     * transport exchanges these ids with each peer when it connects, and refuses the peer if the
     * comparison shows that the peer belongs to a different cluster (rule N9). Called by any
     * thread.
     *
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    default VoterDirectories directories() {
      return VoterDirectories.NONE;
    }

    /**
     * Returns whether this node's configuration names its data directory as that of a voter. A peer
     * that knows another directory under this node's id then lags behind (rule N10). The transport
     * does not report that refusal as {@link #rejected}, and tries again. It still reports the
     * refusal of a copy or of an old release. Called by any thread.
     *
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    default boolean isNamedVoter() {
      return false;
    }

    /**
     * Returns the id of this node's cluster; 0 if it knows none. A network transport sends it to
     * each peer when it connects, and refuses a peer that has another id, unless one of the two is
     * 0 (rule N11). Called by any thread.
     *
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    default long clusterId() {
      return 0;
    }

    /**
     * Called with the id that a peer has sent, or with 0, once the transport has decided to accept
     * the peer, and before it stores the peer in its {@link PeerMemory}. A joining node adopts the
     * first id, so {@link #clusterId} may change. The transport checks no other peer between
     * reading {@code clusterId} and this call.
     *
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    default void presented(NodeId peer, long clusterId) {}

    /**
     * Returns the newest feature level and command version that this node supports. A network
     * transport sends them to each peer when it connects. Called by any thread.
     *
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    default Versions supported() {
      return new Versions(Versions.NEWEST_LEVEL, 1);
    }

    /**
     * Returns the cluster's active feature level and command version, as far as this node knows
     * (rule M11). A network transport refuses peers that do not support them. Called by any thread.
     *
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    default Versions used() {
      return Versions.FIRST;
    }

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

    /**
     * Called when {@code peer} confirms this node's data directory: the peer has durably recorded
     * its identity and boot count, and has never seen another directory under this node's id.
     * Called before {@link #connected}, possibly several times.
     *
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    void confirmed(NodeId peer);

    /**
     * Called when {@code peer} rejects this node permanently. There are two causes: the peer has
     * seen this node's id with a different data directory or with a newer state of this directory
     * (rule N3), or this node does not support the cluster's active feature level or command
     * version (rule M11). The node stops, except that a voter may ignore a rejection by a
     * non-voter. If this node's data directory was rejected as a copy or as outdated, the transport
     * has already called {@link PeerMemory#reject}.
     *
     * <p>Not called if the rejecting peer's own data directory differs from the one that this node
     * has recorded for it, because that peer may belong to another cluster (rule N7). See also
     * {@link #isNamedVoter}.
     *
     * @param detail a sentence from the peer that says what happened and what to do
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    void rejected(NodeId peer, String detail);

    /**
     * Called when a peer with the same cluster name has reached this node, but knows another data
     * directory under this node's id. Either the peer belongs to another cluster (rule N7), or this
     * node has lost its directory; the node decides whether it stops (rule N13). May be called for
     * each attempt of the peer, which need not be a member.
     *
     * @param expected the random id (incarnation) of the directory that the peer knows
     * @param firstMembers the peer's {@link #firstMembers}
     * @param directories the peer's {@link #directories}
     * @deprecated Use {@link #handshake}, which calls this method.
     */
    @Deprecated
    default void mistaken(
        NodeId peer, long expected, SortedSet<NodeId> firstMembers, VoterDirectories directories) {}

    /**
     * Calls {@link #confirmed}.
     *
     * @deprecated Use {@link #handshake}.
     */
    @Deprecated
    default void vouched(NodeId peer) {
      confirmed(peer);
    }

    /**
     * Calls {@link #rejected}.
     *
     * @deprecated Use {@link #handshake}.
     */
    @Deprecated
    default void disowned(NodeId peer, String detail) {
      rejected(peer, detail);
    }
  }
}
