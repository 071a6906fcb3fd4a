/**
 * Lets a replicated state machine take part in a transaction. The state machine implements {@link
 * io.github.multipaxos.commit.participant.Participant} and runs inside a {@link
 * io.github.multipaxos.commit.participant.ParticipantMachine}; a coordinator reaches it through a
 * {@link io.github.multipaxos.commit.participant.ClusterResource}.
 *
 * <p>This needs a plain state machine, and a new cluster. A {@code TableMachine} cannot be a
 * participant.
 *
 * <ol>
 *   <li>Let your state machine implement {@code Participant}.
 *   <li>Start the nodes with the state machine {@code new ParticipantMachine<>(accounts, codec)}
 *       and the codec {@code ParticipantCommand.codec(codec)}. If the cluster has remote clients,
 *       use {@code ParticipantService} instead.
 *   <li>Wrap each command that you propose outside a transaction with {@code
 *       ParticipantCommand.of}.
 *   <li>Make a {@code ClusterResource} for each cluster, and give it to the builder of {@code
 *       AtomicCommit}. In a transaction, enlist the resource and add commands to its branch.
 * </ol>
 *
 * <pre>{@code
 * var east = ClusterResource.of(eastNode, timeout);
 * var west = ClusterResource.of(westNode, timeout);
 * var commit =
 *     AtomicCommit.builder(coordination).resource("east", east).resource("west", west).start();
 * try (Transaction tx = commit.begin(timeout)) {
 *   east.add(tx.enlist("east"), new Change("ann", -30));
 *   west.add(tx.enlist("west"), new Change("bob", 30));
 *   tx.commit();
 * }
 * }</pre>
 */
@NullMarked
package io.github.multipaxos.commit.participant;

import org.jspecify.annotations.NullMarked;
