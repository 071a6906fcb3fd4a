package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Membership;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * The members of a scripted cluster between two directives.
 *
 * @param nodes what each node knows of its own membership, in the order of their ids
 * @param quorums the accept quorum of each epoch that has begun
 */
public record MembersView(List<Standing> nodes, List<Quorum> quorums) {

  /** A cluster without nodes. */
  public static final MembersView NONE = new MembersView(List.of(), List.of());

  /**
   * The place of a node in the epoch that it has reached.
   *
   * @param kind {@code voter}, {@code witness}, {@code learner}, {@code joining}, {@code leaving}
   *     or {@code outside}
   * @param isSettled whether no member is joining, and the epoch has chosen a decree
   */
  public record Standing(int id, long epoch, String kind, boolean isSettled) {}

  /**
   * What chooses a decree in an epoch.
   *
   * @param votes the id of each voter, once for each of its votes
   * @param size how many of these votes are needed
   */
  public record Quorum(long epoch, List<Integer> votes, int size) {}

  static MembersView of(ScriptedCluster cluster) {
    List<Quorum> quorums = new ArrayList<>();
    boolean isHalfEnough = cluster.settings().broken() == BrokenRule.MAJORITY;
    cluster
        .agreement()
        .epochs()
        .members()
        .forEach((epoch, members) -> quorums.add(quorum(epoch, members, isHalfEnough)));
    return new MembersView(cluster.nodes().stream().map(MembersView::standing).toList(), quorums);
  }

  private static Quorum quorum(long epoch, Membership members, boolean isHalfEnough) {
    List<Integer> votes = new ArrayList<>();
    members
        .voters()
        .forEach(
            id -> votes.addAll(Collections.nCopies(members.settings(id).weight(), id.value())));
    int size = isHalfEnough ? (votes.size() + 1) / 2 : members.quorums().accept();
    return new Quorum(epoch, votes, size);
  }

  private static Standing standing(ScriptedNode node) {
    ClusterConfiguration known = node.core().configuration();
    ConfiguredMember member = known.members().get(node.id());
    String kind = "outside";
    if (member != null) {
      kind = member.isWitness() ? "witness" : member.kind().name().toLowerCase(Locale.ROOT);
    }
    boolean isSettled = !known.isChanging() && node.core().hasChosenInEpoch();
    return new Standing(node.id().value(), known.epoch(), kind, isSettled);
  }
}
