package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Moment;
import io.github.multipaxos.StateMachine;

/**
 * A state machine whose commands can be part of a transaction. Wrap it in a {@link
 * ParticipantMachine}. All methods follow the rules of {@link StateMachine#apply}: they are
 * deterministic, and an exception stops every node.
 *
 * <p>Each {@link #prepare} that votes yes is followed by exactly one {@link #commit} or {@link
 * #rollback} of an equal command, however often the coordinator repeats its requests.
 *
 * <p><b>Isolation</b> is only what these methods provide. Other commands, queries and transactions
 * run between the prepare and the commit, and see what {@code prepare} has changed. A reader of two
 * clusters may see a transaction in one before it sees it in the other.
 *
 * @param <C> the command type
 * @param <R> the result type of commands outside transactions
 */
public interface Participant<C, R> extends StateMachine<C, R> {

  /**
   * Votes on a command of a transaction. Before a yes, change the state so that no other command
   * can make {@link #commit} impossible: reserve the amount, or lock the key and refuse others that
   * want it. Such a reservation belongs in the snapshot, and must not expire. Before a no, change
   * nothing. Vote no on a command that makes no sense in a transaction.
   *
   * <p>The commands of a branch are prepared in the order in which they were added, with no other
   * command between them. After a no, the earlier ones are rolled back at once.
   */
  Vote prepare(C command, Moment at);

  /**
   * Applies a prepared command, and releases its reservation. This cannot be refused. The commands
   * of a branch are committed in order, with no other command or query between them.
   */
  void commit(C command, Moment at);

  /** Releases the reservation of a prepared command. The last one of a branch comes first. */
  void rollback(C command, Moment at);
}
