/**
 * Client sessions, which deduplicate commands. A client can retry a command on any node, even after
 * a crash, and get the original result.
 *
 * <p>{@link io.github.multipaxos.session.SessionMachine} wraps the application's state machine and
 * stores, as part of the replicated state, which commands of each session were applied and with
 * which result. It uses only {@link io.github.multipaxos.StateMachine}; the protocol does not know
 * about sessions.
 *
 * <p>No class in this package reads a clock, starts a thread or iterates in hash order, and the
 * only I/O is on the streams of snapshots. Session expiry is measured with the replicated clock,
 * which is the same on all replicas. Read {@code SessionMachine} first, then {@link
 * io.github.multipaxos.session.SessionCommand} and {@link
 * io.github.multipaxos.session.SessionReply}.
 *
 * <h2>How a session works</h2>
 *
 * <p>When a command times out, you do not know whether it was applied. A session makes a retry
 * safe. A {@code PaxosClient} has a session already, and an {@code Endpoint} of paxos-client gives
 * one to any {@code ServiceMachine}. This package is for a server with a protocol of its own.
 *
 * <p>The client gives each command of its session a number, the <em>sequence number</em>. The
 * cluster applies each sequence number of a session only once. If the command has already been
 * applied, a retry returns the stored result, unless the cluster could not keep it or the session
 * has ended. When the client has received a result, it <em>acknowledges</em> the sequence number.
 * The cluster can then forget that result.
 *
 * <h2>Add sessions to a plain state machine</h2>
 *
 * <p>Wrap your state machine and the codec of its commands. The wrapper changes the format of the
 * stored data, so <b>a cluster that has data must be restored from a {@link
 * io.github.multipaxos.Backup}</b> to gain it. The first codec below encodes the results, which the
 * session stores for retries. The second encodes the commands.
 *
 * <pre>{@code
 * var machine = new SessionMachine<>(new Counter(), Codec.longs(), SessionLimits.defaults());
 * var builder = PaxosNode.builder(machine, SessionCommand.codec(Codec.longs()));
 * }</pre>
 *
 * <p>Complete the builder and start the node. Your clients choose the sequence numbers. Your server
 * wraps each command in a {@code SessionCommand}, together with the client's session id and
 * sequence number, and proposes it. The result of each command is a {@code SessionReply}.
 *
 * <ul>
 *   <li>Use each sequence number for only one command. If two different commands have the same
 *       number, the cluster applies the one that reaches the log first, and treats the other as a
 *       retry.
 *   <li>To give up on a command that has not been answered, acknowledge its number. An
 *       acknowledgement covers all lower numbers too. For example, once the cluster has applied a
 *       command that acknowledges 7, it no longer applies commands numbered 7 or lower.
 * </ul>
 *
 * <h2>Expiry and limits</h2>
 *
 * <p>A session expires when its client has neither sent a command nor renewed the session for its
 * <em>time to live</em>. Choose a time to live that exceeds a client's longest pause plus the
 * longest outage that it should survive. If the wall clocks of most members jump forward, sessions
 * can expire too early. Even then, no command is applied twice.
 *
 * <p>{@link io.github.multipaxos.session.SessionLimits} holds the limits. A client that keeps
 * opening sessions can lock all other clients out, so let only trusted clients open sessions. A
 * session adds 30 bytes to each command in the log, and an owning session adds 39 bytes.
 */
@NullMarked
package io.github.multipaxos.session;

import org.jspecify.annotations.NullMarked;
