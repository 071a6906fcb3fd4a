package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Effect;
import io.github.multipaxos.examples.kv.resp.RedisCommand.Keys;
import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.operations.text.MembershipWords;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commands about the members of the cluster: {@code MEMBERS} and {@code MEMBER}. */
final class MemberCommands {

  private MemberCommands() {}

  static List<RedisCommand> all() {
    return List.of(
        new RedisCommand(
            "members",
            1,
            Keys.NONE,
            Effect.ADMIN,
            (words, client) -> new RequestAction.DescribeMembers()),
        new RedisCommand("member", -2, Keys.NONE, Effect.ADMIN, MemberCommands::change));
  }

  /** Parses one or more edits, which make one change. */
  private static RequestAction change(Arguments words, ClientState client)
      throws BadRequestException {
    boolean isPreview = words.keyword(1).equals("DRYRUN");
    List<String> edits = words.from(isPreview ? 2 : 1).stream().map(Blob::toString).toList();
    try {
      Consumer<MembershipEdit> all = MembershipWords.parse(edits);
      return isPreview
          ? new RequestAction.PreviewMembers(all)
          : new RequestAction.ChangeMembers(all);
    } catch (IllegalArgumentException e) {
      throw new BadRequestException("ERR " + e.getMessage());
    }
  }

  /** Returns the reply to {@code MEMBER DRYRUN}: what a change would lead to. */
  static Reply preview(NodeDetails status, Consumer<MembershipEdit> change) {
    MembershipPreview preview;
    try {
      preview = MembershipPreview.of(status, change);
    } catch (IllegalArgumentException e) {
      return new Reply.Error("REJECTED " + e.getMessage());
    }
    return new Reply.Text(
        "voters:"
            + preview.members().membership().voters()
            + "\r\nlearners:"
            + preview.members().membership().learners()
            + "\r\nunreachable:"
            + preview.unreachable()
            + "\r\nspare_failures:"
            + preview.spareFailures()
            + "\r\n");
  }

  /**
   * Returns the reply to {@code MEMBERS}: the epoch, then a line for each member.
   *
   * @param local the members with which this node was started, for addresses that only it knows
   */
  static String describe(NodeDetails status, Members local) {
    StringBuilder text = new StringBuilder("epoch:" + status.members().epoch() + "\r\n");
    text.append("level:").append(status.members().versions().level()).append("\r\n");
    Quorums quorums = status.members().quorums();
    if (!quorums.isMajority()) {
      text.append("quorums: prepare=").append(quorums.prepare());
      text.append(" accept=").append(quorums.accept()).append("\r\n");
    }
    status
        .members()
        .members()
        .forEach(
            (node, member) ->
                text.append("id=")
                    .append(node)
                    .append(" address=")
                    .append(addressOf(node, member, local))
                    .append(" kind=")
                    .append(member.kind().name().toLowerCase(Locale.ROOT))
                    .append(settingsOf(member.settings()))
                    .append(" connected=")
                    .append(isConnected(node, status) ? "yes" : "no")
                    .append(behind(status.peers().get(node)))
                    .append("\r\n"));
    return text.toString();
  }

  /** Returns the settings that differ from those of most members. */
  private static String settingsOf(VoterSettings settings) {
    return (settings.isWitness() ? " witness=yes" : "")
        + (settings.weight() == 1 ? "" : " votes=" + settings.weight())
        + (settings.priority() == 0 ? "" : " priority=" + settings.priority());
  }

  /** Returns how many slots a member lacks, if this node leads and knows it. */
  private static String behind(@Nullable PeerStatus peer) {
    return peer == null || peer.behind().isEmpty() ? "" : " behind=" + peer.behind().getAsLong();
  }

  static String addressOf(NodeId node, ConfiguredMember member, Members local) {
    return local.get(node).map(Member::address).orElse(member.address());
  }

  private static boolean isConnected(NodeId node, NodeDetails status) {
    return node.equals(status.identity().node()) || status.connected().getOrDefault(node, false);
  }
}
