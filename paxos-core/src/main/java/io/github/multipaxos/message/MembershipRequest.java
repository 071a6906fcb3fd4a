package io.github.multipaxos.message;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;

/**
 * Asks the leader to change the membership. The request applies only to the configuration (epoch)
 * on which it is based, so a duplicate has no effect (rule M8).
 *
 * @param leader the ballot of the leader that is asked. The leaders of other ballots ignore the
 *     request, because they cannot know whether it has been refused
 * @param next the requested configuration of the next epoch. The request is valid only in the epoch
 *     before {@code next.epoch()}, and has the id {@code next.request()}
 */
public record MembershipRequest(Ballot leader, ClusterConfiguration next)
    implements Message.MembershipMessage {
  @Override
  public long bytes() {
    return 128 + 128L * next.members().size();
  }
}
