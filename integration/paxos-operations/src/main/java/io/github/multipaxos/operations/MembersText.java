package io.github.multipaxos.operations;

import io.github.multipaxos.MembershipPreview;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Formats the members of a cluster, and changes of them, as text for terminals. */
final class MembersText {

  private static final String ROW = "%s%-9s%-13s%7s%10s  %s\n";

  private MembersText() {}

  /** Returns a table of the members, after a line that says what a change waits for. */
  static String of(NodeDetails details) {
    NodeDetails status = details;
    StringBuilder text = new StringBuilder();
    SortedSet<NodeId> joining = status.members().all(Kind.JOINING);
    if (!joining.isEmpty()) {
      text.append(waiting(joining, status)).append('\n');
    }
    add(text, idCell("NODE", status), "KIND", "CONNECTION", "VOTES", "PRIORITY", "ADDRESS");
    status
        .members()
        .members()
        .forEach(
            (node, member) -> {
              PeerStatus peer = status.peers().get(node);
              boolean votes = member.kind().votes();
              add(
                  text,
                  idCell(node, status),
                  kind(member),
                  peer == null ? "this node" : connection(node, peer, details),
                  votes ? member.settings().weight() : "-",
                  votes ? member.settings().priority() : "-",
                  peer == null ? "-" : peer.address());
            });
    List<String> problems = problems(details);
    text.append(problems.isEmpty() ? "" : "\n");
    problems.forEach(it -> text.append(it).append('\n'));
    return text.toString();
  }

  /** Returns a cell of the first column, which is as wide as the longest id needs. */
  static String idCell(Object id, NodeDetails status) {
    int width = "NODE".length();
    for (NodeId member : status.members().members().keySet()) {
      width = Math.max(width, member.toString().length());
    }
    return String.format(Locale.ROOT, "%-" + width + "s  ", id);
  }

  /** Returns the kind of a member in one word. */
  static String kind(ConfiguredMember member) {
    return member.isWitness() && member.kind() == Kind.VOTER
        ? "witness"
        : member.kind().name().toLowerCase(Locale.ROOT);
  }

  /** Returns the versions that the cluster uses. */
  static String versions(ClusterConfiguration members) {
    Versions used = members.versions();
    return "level " + used.level() + " and command version " + used.commands();
  }

  /** Returns in one word whether a member is connected. */
  static String connection(NodeId node, PeerStatus peer, NodeDetails details) {
    if (details.isSilent(node)) {
      return "silent";
    }
    return peer.isConnected() ? "connected" : peer.isRefused() ? "refused" : "unreachable";
  }

  /** Returns why members are not connected or do not answer, as far as that is known. */
  static List<String> problems(NodeDetails details) {
    Stream<String> unconnected =
        details.peers().entrySet().stream()
            .filter(entry -> !details.isSilent(entry.getKey()))
            .flatMap(entry -> entry.getValue().describeProblem(entry.getKey()).stream());
    Stream<String> warned =
        details.warnings().stream().filter(it -> it.peer().isPresent()).map(NodeWarning::message);
    return Stream.concat(unconnected, warned).toList();
  }

  private static String waiting(SortedSet<NodeId> joining, NodeDetails status) {
    SortedSet<NodeId> absent = new TreeSet<>(joining);
    absent.removeIf(it -> status.connected().getOrDefault(it, false));
    // Released versions of "paxos members" look for the first word.
    return "waiting for new members to catch up: "
        + joining
        + (absent.isEmpty() ? "" : ", not connected: " + absent);
  }

  private static void add(StringBuilder text, Object... values) {
    text.append(String.format(Locale.ROOT, ROW, values));
  }

  /** Returns what a membership change would lead to. */
  static String preview(MembershipPreview preview) {
    return "nothing was changed. Voters would be "
        + preview.members().membership().voters()
        + ", learners "
        + preview.members().membership().learners()
        + ", unreachable "
        + preview.unreachable()
        + (preview.spareFailures() < 0
            ? "; the change would be refused, because the cluster could not serve"
            : "; the cluster would survive "
                + preview.spareFailures()
                + " more failures, provided that any new members start");
  }
}
