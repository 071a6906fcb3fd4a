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
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.session;

import org.jspecify.annotations.NullMarked;
