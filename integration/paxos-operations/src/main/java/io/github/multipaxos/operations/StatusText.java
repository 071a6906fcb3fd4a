package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats the status of a node as text, for terminals. */
final class StatusText {

  private static final int EVENTS = 10;
  private static final String ROW = "%s%-9s%-13s%8s%12s%11s  %s\n";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private StatusText() {}

  static String of(
      NodeDetails details,
      Ports ports,
      List<EventHistory.TimedEvent> newestFirst,
      Audience audience) {
    NodeDetails status = details;
    NodeHealth health = audience.healthOf(details);
    StringBuilder text = new StringBuilder();
    add(
        text,
        "node %s of cluster %s is %s\n",
        status.identity().node(),
        status.identity().cluster().name(),
        verdict(health));
    health.reasons().forEach(reason -> add(text, "%s\n", reason));
    List<String> codes = details.warnings().stream().map(NodeWarning::code).distinct().toList();
    text.append(codes.isEmpty() ? "" : "warnings: " + String.join(", ", codes) + "\n");
    add(
        text,
        "\n" + ROW,
        MembersText.idCell("NODE", status),
        "ROLE",
        "CONNECTION",
        "BEHIND",
        "ROUND TRIP",
        "TO QUORUM",
        "ADDRESS");
    status.members().members().forEach((node, member) -> addMember(text, node, member, details));
    List<String> problems = new ArrayList<>(MembersText.problems(details));
    problems.removeAll(health.reasons());
    text.append(problems.isEmpty() ? "" : "\n");
    problems.forEach(it -> add(text, "%s\n", it));
    if (!details.laggingMembers().isEmpty()) {
      add(
          text,
          "\nlagging, and no spare voters: %s; the status of each says how far it is behind\n",
          details.laggingMembers());
    }
    details
        .pacingMember()
        .ifPresent(
            it ->
                add(
                    text,
                    "\nnode %s paces the writers: they are slowed until it has caught up\n",
                    it));
    if (!status.delayingUpgrade().isEmpty()) {
      add(
          text,
          "\nthe upgrade of the cluster waits for %s (older release, or no answer); level/commands used: %s, supported: %s\n",
          status.delayingUpgrade(),
          status.members().versions(),
          status.supported());
    }

    add(text, "\ncluster id: %s", details.clusterId().orElse("none yet"));
    add(
        text,
        "\nslots: %,d chosen, %,d applied, snapshot at %,d\noperations in flight: %,d\n",
        status.chosenSlot(),
        status.appliedSlot(),
        status.snapshotSlot(),
        status.pendingOperations());
    add(text, "the cluster uses %s\n", MembersText.versions(status.members()));
    details
        .skippedCommands()
        .forEach(
            it ->
                add(
                    text,
                    "skipped: slot %s, command %s: %s\n",
                    it.slot(),
                    it.id(),
                    audience.quote(it.description())));
    status.certificateValidity().ifPresent(it -> add(text, "certificate: %s\n", validity(it)));
    ports
        .certificateValidity()
        .ifPresent(it -> add(text, "certificate of the client port: %s\n", validity(it)));
    text.append(StateReport.text(details.statistics(), ports.times()));
    text.append(new MigrationReport(details).text());
    text.append(newestFirst.isEmpty() ? "" : "\nlast events (UTC):\n");
    for (EventHistory.TimedEvent event : newestFirst.stream().limit(EVENTS).toList()) {
      String times = event.count() > 1 ? " (" + event.count() + " times)" : "";
      add(text, "%s  %s%s\n", TIME.format(event.time()), event.text(), times);
    }
    return text.toString();
  }

  static String verdict(NodeHealth health) {
    return !health.isLive() ? "not live" : health.isReady() ? "ready" : "not ready";
  }

  private static String validity(Duration left) {
    return left.isNegative()
        ? "expired"
        : "expires in " + left.toDays() + " days, " + left.toHoursPart() + " hours";
  }

  private static void addMember(
      StringBuilder text, NodeId node, ConfiguredMember member, NodeDetails details) {
    NodeDetails status = details;
    String id = MembersText.idCell(node, status);
    boolean isLeader = status.leader().equals(Optional.of(node));
    String role = isLeader ? "leader" : MembersText.kind(member);
    PeerStatus peer = status.peers().get(node);
    String roundTrip = millis(details.roundTrips().get(node));
    String toQuorum = millis(details.quorumDelays().get(node));
    if (peer == null) {
      String behind = String.valueOf(status.knownSlot() - status.appliedSlot());
      add(text, ROW, id, role, "this node", behind, roundTrip, toQuorum, "-");
    } else {
      String connection = MembersText.connection(node, peer, details);
      String behind = peer.behind().isPresent() ? "" + peer.behind().getAsLong() : "-";
      add(text, ROW, id, role, connection, behind, roundTrip, toQuorum, peer.address());
    }
  }

  private static String millis(@Nullable Duration time) {
    return time == null ? "-" : String.format(Locale.ROOT, "%.1f ms", time.toNanos() / 1e6);
  }

  private static void add(StringBuilder text, String format, Object... values) {
    text.append(String.format(Locale.ROOT, format, values));
  }
}
