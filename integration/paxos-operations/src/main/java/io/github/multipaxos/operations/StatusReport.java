package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.SkippedCommand;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.spi.ConnectionProblem;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats the status of a node as JSON, for the status page and for scripts. */
final class StatusReport {

  private final EventHistory history;
  private final SlotRates rates;
  private final Optional<DataDirectory> disk;

  private final StatusTables tables;
  private final Ports ports;

  StatusReport(
      EventHistory history,
      SlotRates rates,
      Optional<DataDirectory> disk,
      StatusTables tables,
      Ports ports) {
    this.ports = ports;
    this.tables = tables;

    this.history = history;
    this.rates = rates;
    this.disk = disk;
  }

  /** Returns the text for terminals. */
  String text(NodeDetails details, Audience audience) {
    StringBuilder text =
        new StringBuilder(StatusText.of(details, ports, history.newestFirst(audience), audience));
    tables.read(audience).forEach(it -> text.append('\n').append(it.text()));
    return text.toString();
  }

  Map<String, Object> json(NodeDetails details, Audience audience) {
    NodeDetails status = details;
    NodeHealth health = audience.healthOf(details);
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("cluster", status.identity().cluster().name());
    details.clusterId().ifPresent(it -> report.put("clusterId", it));
    report.put("node", status.identity().node().value());
    report.put("live", health.isLive());
    report.put("ready", health.isReady());
    report.put("reasons", health.reasons());
    report.put("warnings", details.warnings().stream().map(it -> warning(it, audience)).toList());
    report.put("lagMillis", details.lag().toMillis());
    report.put("stallMillis", details.stall().toMillis());
    report.put("role", name(status.role()));
    status.leader().ifPresent(leader -> report.put("leader", leader.value()));
    report.put("ballot", status.ballot().toString());
    report.put("slots", slots(status));
    report.put("slotsPerSecond", rates.perSecond());
    status
        .transfer()
        .ifPresent(
            it ->
                report.put(
                    "fetching",
                    Map.of("slot", it.slot(), "bytes", it.bytes(), "totalBytes", it.totalBytes())));
    report.put("pending", pending(status));
    report.put("voters", voters(details));
    report.put("members", members(details));
    report.put("versions", versions(status.members().versions()));
    report.put("upgradeWaitsFor", status.delayingUpgrade().stream().map(NodeId::value).toList());
    status
        .certificateValidity()
        .ifPresent(it -> report.put("certificateValidSeconds", it.toSeconds()));
    ports
        .certificateValidity()
        .ifPresent(it -> report.put("serveCertificateValidSeconds", it.toSeconds()));
    if (!details.skippedCommands().isEmpty()) {
      report.put(
          "skipped", details.skippedCommands().stream().map(it -> skipped(it, audience)).toList());
    }
    report.put("state", StateReport.json(details.statistics(), ports.times()));
    if (!details.statistics().migrations().isEmpty()) {
      report.put("migrations", new MigrationReport(details).json());
    }
    disk.ifPresent(it -> report.put("disk", disk(it)));
    report.put("events", history.newestFirst(audience).stream().map(StatusReport::event).toList());
    List<StatusTables.Content> contents = tables.read(audience);
    if (!contents.isEmpty()) {
      report.put("tables", contents.stream().map(StatusTables.Content::json).toList());
    }
    return report;
  }

  private static Map<String, Object> skipped(SkippedCommand command, Audience audience) {
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("slot", command.slot());
    report.put("id", command.id().toString());
    report.put("command", audience.quote(command.description()));
    return report;
  }

  /** Returns only the members, as the command {@code paxos members} prints them for scripts. */
  static Map<String, Object> membersJson(NodeDetails details) {
    NodeDetails status = details;
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("epoch", status.members().epoch());
    report.put("changing", status.members().isChanging());
    report.put("members", members(details));
    return report;
  }

  private static List<Map<String, Object>> members(NodeDetails details) {
    return details.members().members().entrySet().stream()
        .map(entry -> member(entry.getKey(), entry.getValue(), details))
        .toList();
  }

  private static Map<String, Object> slots(NodeDetails status) {
    Map<String, Object> slots = new LinkedHashMap<>();
    slots.put("known", status.knownSlot());
    slots.put("chosen", status.chosenSlot());
    slots.put("applied", status.appliedSlot());
    slots.put("snapshot", status.snapshotSlot());
    return slots;
  }

  private static Map<String, Object> pending(NodeDetails status) {
    Map<String, Object> pending = new LinkedHashMap<>();
    pending.put("operations", status.pendingOperations());
    pending.put("bytes", status.pendingBytes());
    return pending;
  }

  private static Map<String, Object> voters(NodeDetails details) {
    Map<String, Object> voters = new LinkedHashMap<>();
    voters.put("count", details.members().membership().voters().size());
    voters.put("spare", details.spareVoters());
    return voters;
  }

  private static Map<String, Object> member(
      NodeId node, ConfiguredMember configured, NodeDetails details) {
    NodeDetails status = details;
    PeerStatus peer = status.peers().get(node);
    Map<String, Object> member = new LinkedHashMap<>();
    member.put("node", node.value());
    member.put("kind", name(configured.kind()));
    member.put("self", peer == null);
    member.put("connected", peer == null ? status.role() != Role.STOPPED : peer.isConnected());
    if (peer == null) {
      member.put("behind", status.knownSlot() - status.appliedSlot());
    } else {
      member.put("address", peer.address());
      peer.problem().ifPresent(it -> member.put("problem", problem(it)));
      peer.behind().ifPresent(it -> member.put("behind", it));
    }
    putMicros(member, "roundTripMicros", details.roundTrips().get(node));
    putMicros(member, "quorumDelayMicros", details.quorumDelays().get(node));
    member.put("slow", details.slowMembers().contains(node));
    if (details.laggingMembers().contains(node)) {
      member.put("lagging", true);
    }
    if (details.pacingMember().equals(Optional.of(node))) {
      member.put("pacing", true);
    }
    if (details.isSilent(node)) {
      member.put("silent", true);
    }
    member.put("witness", configured.isWitness());
    Versions supported = status.supported().get(node);
    if (supported != null) {
      member.put("supports", versions(supported));
    }
    return member;
  }

  private static void putMicros(Map<String, Object> json, String key, @Nullable Duration time) {
    if (time != null) {
      json.put(key, time.toNanos() / 1000);
    }
  }

  private static Map<String, Object> warning(NodeWarning warning, Audience audience) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("code", warning.code());
    json.put("message", audience.messageOf(warning));
    warning.peer().ifPresent(it -> json.put("node", it.value()));
    return json;
  }

  private static Map<String, Object> problem(ConnectionProblem problem) {
    Map<String, Object> both = new LinkedHashMap<>();
    both.put("kind", name(problem.kind()));
    both.put("reason", problem.reason());
    return both;
  }

  private static Map<String, Object> versions(Versions versions) {
    Map<String, Object> both = new LinkedHashMap<>();
    both.put("level", versions.level());
    if (versions.commands() != Versions.ANY_COMMANDS) {
      both.put("commands", versions.commands());
    }
    return both;
  }

  private static Map<String, Object> disk(DataDirectory directory) {
    Map<String, Object> disk = new LinkedHashMap<>();
    disk.put("directory", directory.path().toString());
    disk.put("usedBytes", directory.usedBytes());
    disk.put("freeBytes", directory.freeBytes());
    return disk;
  }

  private static Map<String, Object> event(EventHistory.TimedEvent entry) {
    Map<String, Object> event = new LinkedHashMap<>();
    event.put("time", entry.time().toString());
    event.put("text", entry.text());
    event.put("count", entry.count());
    return event;
  }

  private static String name(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
