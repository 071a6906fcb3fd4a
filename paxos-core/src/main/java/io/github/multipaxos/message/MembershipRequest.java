package io.github.multipaxos.message;

import io.github.multipaxos.model.ClusterConfiguration;

/**
 * Asks the leader to change the membership. The request applies only to the configuration (epoch)
 * on which it is based, so a duplicate has no effect (rule M8).
 *
 * @param next the requested configuration of the next epoch. The request is valid only in the epoch
 *     before {@code next.epoch()}, and has the id {@code next.request()}
 */
public record MembershipRequest(ClusterConfiguration next) implements Message.MembershipMessage {
  @Override
  public long bytes() {
    return 128 + 128L * next.members().size();
  }
}
