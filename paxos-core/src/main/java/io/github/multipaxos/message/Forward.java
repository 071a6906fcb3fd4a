package io.github.multipaxos.message;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import java.util.List;

/**
 * Forwards client commands from a follower to the leader. Only the leader of {@code ballot} may
 * propose the commands, and it proposes each at most once, even if the message is duplicated (rule
 * C2).
 *
 * @param ballot the ballot of the intended leader
 * @param commands at least one command, in the order in which the sender's clients proposed them
 */
public record Forward(Ballot ballot, List<Command> commands) implements Message.Client {
  /** Takes an unmodifiable copy of the commands. */
  public Forward {
    commands = List.copyOf(commands);
  }

  @Override
  public long bytes() {
    long bytes = 64;
    for (Command command : commands) {
      bytes += command.bytes();
    }
    return bytes;
  }
}
