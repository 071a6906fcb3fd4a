package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.examples.kv.store.KvStateMachine.StateSummary;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Formats the reply to {@code INFO}: sections with lines of the form {@code name:value}, as in
 * Redis.
 *
 * @param port the port for clients
 * @param startNanos the value of {@link System#nanoTime} when the server started
 */
record InfoReply(int port, long startNanos) {

  private static final long SECOND_NANOS = 1_000_000_000;

  /** Returns the requested sections, or all sections if {@code wanted} is empty. */
  String text(Set<String> wanted, KvStore.ReplicaReport report, Map<String, Object> clients) {
    Map<String, Map<String, Object>> sections = new LinkedHashMap<>();
    sections.put("Server", server());
    sections.put("Clients", clients);
    sections.put("Replication", replication(report, wanted.equals(Set.of("replication"))));
    sections.put("Keyspace", keyspace(report.summary()));
    StringBuilder text = new StringBuilder();
    sections.forEach(
        (name, lines) -> {
          if (wanted.isEmpty() || wanted.contains(name.toLowerCase(Locale.ROOT))) {
            write(name, lines, text);
          }
        });
    return text.toString();
  }

  private static void write(String name, Map<String, Object> lines, StringBuilder text) {
    text.append(text.isEmpty() ? "" : "\r\n").append("# ").append(name).append("\r\n");
    lines.forEach((key, value) -> text.append(key).append(':').append(value).append("\r\n"));
  }

  private Map<String, Object> server() {
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("redis_version", ClientCommands.REDIS_VERSION);
    lines.put("redis_mode", "standalone");
    lines.put("server_name", "multipaxos-kv");
    lines.put("process_id", ProcessHandle.current().pid());
    lines.put("tcp_port", port);
    lines.put("uptime_in_seconds", (System.nanoTime() - startNanos) / SECOND_NANOS);
    return lines;
  }

  /**
   * Returns the section about replication. To tools for Redis every node is a master, because it
   * takes writes. Scripts find the leader by the {@code role} of {@code INFO replication}, so the
   * section has the role in Paxos there if it is requested alone.
   */
  private static Map<String, Object> replication(KvStore.ReplicaReport report, boolean isAlone) {
    NodeDetails status = report.status();
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("cluster", status.identity().cluster());
    lines.put("node_id", status.identity().node());
    String role = status.role().name().toLowerCase(Locale.ROOT);
    lines.put("role", isAlone ? role : "master");
    lines.put("paxos_role", role);
    lines.put("connected_slaves", 0);
    lines.put("leader_id", status.leader().orElse(NodeId.NOBODY));
    lines.put("ballot", status.ballot());
    lines.put("chosen_slot", status.chosenSlot());
    lines.put("applied_slot", report.summary().slot());
    lines.put("snapshot_slot", status.snapshotSlot());
    status
        .transfer()
        .ifPresent(it -> lines.put("fetching_snapshot", it.bytes() + "/" + it.totalBytes()));
    lines.put("state_digest", report.summary().digest());
    lines.put("epoch", status.members().epoch());
    lines.put("cluster_id", HexFormat.of().toHexDigits(status.members().clusterId()));
    lines.put("level", status.members().versions().level());
    lines.put("membership", membership(status));
    lines.put("members", members(report));
    lines.put(
        "connected_members", status.connected().values().stream().filter(Boolean::valueOf).count());
    if (!status.awaited().isEmpty()) { // the first start waits for every member
      lines.put("awaited_members", status.awaited());
    }
    lines.put("pending_operations", status.pendingOperations());
    status
        .certificateValidity()
        .ifPresent(left -> lines.put("certificate_days_left", left.toDays()));
    return lines;
  }

  /** Returns whether this node votes, learns, joins or leaves; {@code none} for a non-member. */
  private static String membership(NodeDetails status) {
    ConfiguredMember self = status.members().members().get(status.identity().node());
    return self == null ? "none" : self.kind().name().toLowerCase(Locale.ROOT);
  }

  private static String members(KvStore.ReplicaReport report) {
    List<String> members = new ArrayList<>();
    report
        .status()
        .members()
        .members()
        .forEach(
            (node, member) ->
                members.add(node + "=" + MemberCommands.addressOf(node, member, report.members())));
    return String.join(",", members);
  }

  private static Map<String, Object> keyspace(StateSummary summary) {
    String keys = "keys=" + summary.keys() + ",expires=" + summary.expiringKeys() + ",avg_ttl=0";
    return summary.keys() == 0 ? Map.of() : Map.of("db0", keys);
  }
}
