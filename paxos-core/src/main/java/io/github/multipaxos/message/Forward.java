package io.github.multipaxos.message;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandList;
import java.util.List;

/**
 * Forwards client commands from a follower to the leader. Only the leader of {@code ballot} may
 * propose the commands, and it proposes each at most once, even if the message is duplicated (rule
 * C2).
 *
 * @param ballot the ballot of the intended leader
 * @param commands at least one command, in the order in which the sender's clients proposed them.
 *     The ids of urgent ones then follow once more, with empty payloads. A transport must keep
 *     these repetitions in their places
 */
public record Forward(Ballot ballot, List<Command> commands) implements Message.Client {
  /** Copies the commands, unless they are a {@link CommandList}. */
  public Forward {
    commands = CommandList.copyOf(commands);
  }

  /** Returns {@link #commands}, with access to their flat form. */
  public CommandList commandList() {
    return (CommandList) commands;
  }

  @Override
  public long bytes() {
    return 64 + commandList().bytes();
  }
}
