package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Codec;
import java.util.Objects;

/**
 * The result of a {@link ParticipantCommand}. Not to be implemented by applications.
 *
 * @param <R> the application's result type
 */
public interface ParticipantReply<R> {

  /**
   * Returns the application's result of a command made by {@link ParticipantCommand#of}.
   *
   * @throws IllegalStateException if this answers a step of a transaction
   */
  default R result() {
    throw new IllegalStateException("only a command of ParticipantCommand.of(…) has a result");
  }

  /** Returns the codec for a {@code SessionMachine}, given that of the application's results. */
  static <R> Codec<ParticipantReply<R>> codec(Codec<R> results) {
    return Replies.codec(Objects.requireNonNull(results, "results"));
  }
}
