package io.github.multipaxos;

import io.github.multipaxos.model.CommandId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A command that was chosen but never applied, because an operator had the cluster {@linkplain
 * PaxosNode.Builder#skipCommands skip} it. Immutable. Later releases may add methods.
 */
public final class SkippedCommand {

  private final long slot;
  private final CommandId id;
  private final String description;

  private SkippedCommand(long slot, CommandId id, String description) {
    this.slot = slot;
    this.id = Objects.requireNonNull(id, "id");
    this.description = Objects.requireNonNull(description, "description");
  }

  /** Returns an instance, for instance for a test. */
  public static SkippedCommand of(long slot, CommandId id, String description) {
    return new SkippedCommand(slot, id, description);
  }

  /** Returns the slot in which the command was chosen. */
  public long slot() {
    return slot;
  }

  /** Returns the id of the proposal. */
  public CommandId id() {
    return id;
  }

  /**
   * Returns what the codec {@linkplain Codec#describe shows} of the command, and its size. An
   * {@linkplain PaxosNode#erase erasure} replaces the text by {@code (erased)}.
   */
  public String description() {
    return description;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SkippedCommand that
        && slot == that.slot
        && id.equals(that.id)
        && description.equals(that.description);
  }

  @Override
  public int hashCode() {
    return Objects.hash(slot, id, description);
  }

  @Override
  public String toString() {
    return "slot " + slot + ", command " + id + ": " + description;
  }
}
