package io.github.multipaxos.message;

import io.github.multipaxos.model.Identity;

/**
 * Identifies the sender to a member with which it has no direct link, and therefore no connection
 * handshake (rule K3). Always sent inside a {@link Relayed} message.
 *
 * @param identity the identity of the sender
 */
public record Introduction(Identity identity) implements Message.Routing {
  @Override
  public long bytes() {
    return 128 + 8L * identity.boots().bootIds().size();
  }
}
