package io.github.multipaxos.node.peers;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A message for a directly connected peer that can gain kinds and fields. A node ignores a kind
 * that it does not know.
 *
 * <p>{@link Message} cannot gain a type, and a custom transport carries only those that it knows.
 * An extension therefore passes through the interface of transports in an <i>envelope</i>: a {@link
 * Relayed} that is addressed to its own sender. The library's wire format has a frame for it.
 *
 * @param bootId the random id of the sender's current boot
 * @param kind says how to read the body. A number is never used again
 */
public record Extension(NodeId from, long bootId, int kind, Bytes body) {

  /** The kind of an {@link Echo}. */
  public static final int ECHO = 1;

  /** The boot count in the id of the envelope's command, whose sequence number is the kind. */
  private static final long MARK = 2;

  /** Checks that the kind is positive. */
  public Extension {
    if (kind < 1) {
      throw new IllegalArgumentException("the kind of an extension must be positive, was " + kind);
    }
  }

  /** Returns the message that a transport is given. */
  public Relayed envelope() {
    Command command = new Command(new CommandId(from, MARK, kind), body);
    return new Relayed(from, bootId, from, 0, new Forward(Ballot.NONE, List.of(command)));
  }

  /** Returns the extension whose {@link #envelope} equals the message, if there is one. */
  public static Optional<Extension> in(Message message) {
    if (message instanceof Relayed relayed
        && relayed.from().equals(relayed.to())
        && relayed.hops() == 0
        && relayed.message() instanceof Forward forward
        && forward.ballot().equals(Ballot.NONE)
        && forward.commands().size() == 1) {
      Command command = forward.commands().get(0);
      int kind = (int) command.id().sequence();
      if (kind > 0 && command.id().equals(new CommandId(relayed.from(), MARK, kind))) {
        return Optional.of(
            new Extension(relayed.from(), relayed.bootId(), kind, command.payload()));
      }
    }
    return Optional.empty();
  }
}
