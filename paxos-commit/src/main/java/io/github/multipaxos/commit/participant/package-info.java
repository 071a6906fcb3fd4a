/**
 * Lets a replicated state machine take part in a transaction. The state machine implements {@link
 * io.github.multipaxos.commit.participant.Participant} and runs inside a {@link
 * io.github.multipaxos.commit.participant.ParticipantMachine}; a coordinator reaches it through a
 * {@link io.github.multipaxos.commit.participant.ClusterResource}.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.commit.participant;

import org.jspecify.annotations.NullMarked;
