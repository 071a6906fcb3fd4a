package io.github.multipaxos.commit.participant;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The answer of {@link Participant#prepare}. Immutable. */
public final class Vote {

  private static final int REASON_LENGTH = 500;
  private static final Vote YES = new Vote(null);

  private final @Nullable String refusal;

  private Vote(@Nullable String refusal) {
    this.refusal = refusal;
  }

  /** Returns the promise that the command can be committed at any later time. */
  public static Vote yes() {
    return YES;
  }

  /**
   * Returns a vote that rolls the whole transaction back.
   *
   * @param reason its first 500 characters become the message of the coordinator's {@code
   *     XAException}. It must be the same on every replica
   */
  public static Vote no(String reason) {
    Objects.requireNonNull(reason, "reason");
    return new Vote(reason.substring(0, Math.min(reason.length(), REASON_LENGTH)));
  }

  /** Returns the reason of a no; empty for a yes. */
  public Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  @Override
  public String toString() {
    return refusal == null ? "yes" : "no: " + refusal;
  }
}
