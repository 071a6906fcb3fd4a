package io.github.multipaxos.operations;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.operations.text.TerminalText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;

/** Formats a line for each group of a host. Those that need attention come first. */
final class GroupsReport {

  static final String UNSTARTED =
      "this host has run it before or knows of its data, but has not started it. Start it, or if the group is retired,"
          + " move its directory, host/NAME.group and host/NAME.elsewhere away";

  private static final List<String> STATES =
      List.of("stopped", "blocked", "not started", "not ready", "ready");
  private static final List<String> COLUMNS =
      List.of("group", "state", "role", "leader", "applied", "behind", "migrations", "reason");

  private GroupsReport() {}

  static List<Map<String, Object>> json(
      SortedMap<String, NodeRoutes> groups,
      Map<String, NodeHealth> starting,
      List<String> unstarted,
      Audience audience) {
    List<Map<String, Object>> lines = new ArrayList<>();
    groups.forEach((name, group) -> lines.add(line(name, group.details(), audience)));
    starting.forEach(
        (name, health) -> lines.add(line(name, health.isLive() ? "not ready" : "blocked", health)));
    for (String name : unstarted) {
      lines.add(line(name, "not started", new NodeHealth(false, false, List.of(UNSTARTED))));
    }
    lines.sort(
        Comparator.<Map<String, Object>>comparingInt(it -> STATES.indexOf(cell(it, "state")))
            .thenComparing(it -> cell(it, "group"), GroupOrder.NATURAL));
    return lines;
  }

  static String text(List<Map<String, Object>> lines) {
    boolean hasMigrations = lines.stream().anyMatch(it -> it.containsKey("migrations"));
    List<String> columns =
        COLUMNS.stream().filter(it -> hasMigrations || !it.equals("migrations")).toList();
    return TerminalText.table(
        columns.stream().map(it -> it.toUpperCase(Locale.ROOT)).toList(),
        lines.stream().map(line -> columns.stream().map(it -> cell(line, it)).toList()).toList());
  }

  private static String cell(Map<String, Object> line, String column) {
    return String.valueOf(line.getOrDefault(column.equals("group") ? "name" : column, "-"));
  }

  private static Map<String, Object> line(String name, NodeDetails details, Audience audience) {
    NodeDetails status = details;
    NodeHealth health = audience.healthOf(details);
    String running = !health.isLive() ? "blocked" : health.isReady() ? "ready" : "not ready";
    Map<String, Object> line =
        line(name, HostProbes.isStopped(details) ? "stopped" : running, health);
    line.put("cluster", status.identity().cluster().name());
    line.put("node", status.identity().node().value());
    line.put("role", status.role().name().toLowerCase(Locale.ROOT));
    status.leader().ifPresent(it -> line.put("leader", it.value()));
    line.put("applied", status.appliedSlot());
    line.put("behind", status.knownSlot() - status.appliedSlot());
    new MigrationReport(details).summary().ifPresent(it -> line.put("migrations", it));
    return line;
  }

  private static Map<String, Object> line(String name, String state, NodeHealth health) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("name", name);
    line.put("state", state);
    line.put("live", health.isLive());
    line.put("ready", health.isReady());
    health.reasons().stream().findFirst().ifPresent(it -> line.put("reason", it));
    return line;
  }
}
