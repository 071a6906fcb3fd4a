package io.github.multipaxos.message;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandId;
import java.util.List;

/**
 * Response to a {@link Forward}: the responding node refuses to propose the listed commands. The
 * {@code reason} indicates whether the node may already have proposed them when it received an
 * earlier copy of the {@code Forward}.
 *
 * @param ballot the ballot of the {@link Forward}
 * @param ids the ids of the rejected commands
 * @param reason why they were rejected
 */
public record Refused(Ballot ballot, List<CommandId> ids, Cause reason) implements Message.Client {
  /** Takes an unmodifiable copy of the ids. */
  public Refused {
    ids = List.copyOf(ids);
  }

  @Override
  public long bytes() {
    return 64 + 32L * ids.size();
  }

  /**
   * Why a node refused forwarded commands, and whether it may have proposed them earlier (rule C3).
   */
  public enum Cause {
    /**
     * The leader's queue is full. The leader has not proposed these commands in this ballot, and
     * will not.
     */
    OVERLOADED,
    /**
     * The sender of this message no longer leads in the ballot of the {@link Forward}, and did not
     * propose these commands while it led.
     */
    NOT_LEADING,
    /**
     * The sender of this message does not know whether it led in the ballot of the {@link Forward},
     * for instance after a restart, so it cannot rule out that it has proposed the commands.
     */
    UNKNOWN_BALLOT
  }
}
