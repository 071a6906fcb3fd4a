package io.github.multipaxos.message;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandId;
import java.util.List;

/**
 * Tells the origin of forwarded commands that they were refused. The reason says whether an earlier
 * copy may have been proposed.
 *
 * @param ballot the ballot of the {@link Forward}
 * @param ids the ids of the rejected commands
 * @param reason why they were rejected
 */
public record Refused(Ballot ballot, List<CommandId> ids, Cause reason) implements Message.Client {
  /** Copies the list. */
  public Refused {
    ids = List.copyOf(ids);
  }

  @Override
  public long bytes() {
    return 64 + 32L * ids.size();
  }

  /**
   * Why commands were rejected, and whether an earlier copy of them may still be proposed (rule
   * C3).
   */
  public enum Cause {
    /** The leader's queue is full. These commands were not proposed and never will be. */
    OVERLOADED,
    /**
     * The sender of this message no longer leads in that ballot, and never proposed these commands
     * in it.
     */
    NOT_LEADING,
    /**
     * The sender of this message does not know whether it led in that ballot, so it may have
     * proposed the commands.
     */
    UNKNOWN_BALLOT
  }
}
