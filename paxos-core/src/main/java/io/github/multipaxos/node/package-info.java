/**
 * The runtime around the protocol: threads, queues, deadlines and snapshots.
 *
 * <ul>
 *   <li>The protocol thread takes events from the inbox, calls the protocol core and carries out
 *       the effects. If the transport offers its event loop to the node, that event loop is the
 *       protocol thread. As long as they are fast, the protocol thread also applies commands
 *       itself, and syncs the log of a sole voter.
 *   <li>The apply thread runs the application's state machine and queries, and completes the
 *       callers' futures.
 *   <li>The reader thread reads old decrees, votes and parts of snapshots from the disk for peers,
 *       and stores the parts of snapshots that peers send.
 *   <li>The snapshots thread writes snapshots, and deletes the older snapshots and log segments
 *       that they supersede.
 *   <li>A backup thread passes one backup to its receiver.
 *   <li>The events thread calls the listener.
 *   <li>The watchdog thread fails operations whose deadline has passed while the protocol thread
 *       was stuck, reports application code that blocks another thread, and shuts the node down.
 * </ul>
 *
 * <p>A {@link io.github.multipaxos.node.group.Group} starts none of these threads. Its {@link
 * io.github.multipaxos.node.host.Replica} owns the log and the transport, and is executed either by
 * the threads of a {@link io.github.multipaxos.node.host.ThreadedNode}, or step by step by a
 * simulator through a {@link io.github.multipaxos.node.host.SteppedNode}.
 *
 * <p>The log and the transport have threads of their own. The transport's threads put messages into
 * the inbox. The log's thread sends the messages that must wait for a sync (vows), such as promises
 * and accepted messages.
 *
 * <p>Read {@link io.github.multipaxos.node.group.Stepper} first, and then {@link
 * io.github.multipaxos.protocol.EffectDispatcher}, which defines the order of effects and ensures
 * that no promise or vote is confirmed before it is durable.
 */
@NullMarked
package io.github.multipaxos.node;

import org.jspecify.annotations.NullMarked;
