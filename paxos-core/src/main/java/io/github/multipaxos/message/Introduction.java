package io.github.multipaxos.message;

import io.github.multipaxos.model.Identity;

/**
 * Replaces the handshake between two members without a direct link: tells the receiver the identity
 * of the sender (rule K3). Always sent inside a {@link Relayed} message.
 *
 * @param identity the identity of the sender
 */
public record Introduction(Identity identity) implements Message.Routing {
  @Override
  public long bytes() {
    return 128 + 8L * identity.boots().processes().size();
  }
}
