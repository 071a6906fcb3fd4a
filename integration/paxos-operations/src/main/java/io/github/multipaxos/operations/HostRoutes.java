package io.github.multipaxos.operations;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.client.port.RowSource;
import io.github.multipaxos.operations.text.MembershipWords;
import io.github.multipaxos.operations.text.TerminalText;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The routes of a host. Those that a lone node has too belong to the main group, and say so where
 * an operator could take them for all groups.
 */
final class HostRoutes implements Routes {

  private final HostView host;
  private final StatusTables tables;
  private final HostProbes probes;
  private final PerGroup<NodeRoutes> groups;
  private final HostMembers members;

  HostRoutes(HostView host, Optional<Path> data, StatusTables tables) {
    this.host = host;
    this.tables = tables;
    this.probes = new HostProbes(host);
    this.members = new HostMembers(host);
    StatusTables none = new StatusTables();
    this.groups =
        PerGroup.of(
            host,
            (name, node) ->
                name.equals(HostView.MAIN)
                    ? new NodeRoutes(node, data.or(() -> host.directoryOf(name)), tables)
                    : new NodeRoutes(node, host.directoryOf(name), none),
            NodeRoutes::close);
  }

  @Override
  public NodeHealth health(Audience audience) {
    return probes.health(audience);
  }

  @Override
  public boolean isBlocked() {
    return probes.isBlocked();
  }

  @Override
  public Optional<HttpAnswer> read(String path, Exchange exchange, Audience audience) {
    return Optional.ofNullable(
        switch (path) {
          case "/groups", "/groups/" ->
              exchange.wantsJson()
                  ? HttpAnswer.json(Map.of("groups", lines(audience)))
                  : HttpAnswer.text(GroupsReport.text(lines(audience)));
          case "/groups.txt" -> names(exchange);
          case "/status" -> HttpAnswer.json(json(health(exchange, audience), audience));
          case "/status.txt" -> HttpAnswer.text(text(health(exchange, audience), audience));
          case "/members" -> members.read(groups.all(), exchange.wantsJson());
          case "/erase" ->
              soleGroup().flatMap(it -> it.read(path, exchange, audience)).orElse(null);
          default -> null;
        });
  }

  private List<Map<String, Object>> lines(Audience audience) {
    Map<String, NodeHealth> starting = starting();
    SortedMap<String, NodeRoutes> running = groups.all();
    starting.keySet().removeAll(running.keySet());
    return GroupsReport.json(
        running,
        starting,
        host.unstarted().stream().filter(it -> !starting.containsKey(it)).toList(),
        audience);
  }

  /** Returns the groups that are starting, and those that the application may start next. */
  private Map<String, NodeHealth> starting() {
    Map<String, NodeHealth> starting = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    if (host.isHeld()) {
      NodeHealth due = new NodeHealth(true, false, List.of("the application is still starting"));
      host.unstarted().forEach(name -> starting.put(name, due));
    }
    host.starts().forEach((name, start) -> starting.put(name, StartingRoutes.healthOf(start)));
    return starting;
  }

  /** Includes the groups that are not started, so that "all" never leaves out data in silence. */
  private SortedSet<String> names() {
    SortedSet<String> names = new TreeSet<>(GroupOrder.NATURAL);
    names.addAll(host.unstarted());
    names.addAll(host.starts().keySet());
    names.addAll(groups.all().keySet());
    return names;
  }

  private HttpAnswer names(Exchange exchange) {
    SortedSet<String> names = names();
    exchange.setHeader(OperationsServer.GROUPS_HEADER, String.valueOf(names.size()));
    return HttpAnswer.text(names.stream().map(it -> it + "\n").collect(Collectors.joining()));
  }

  private NodeHealth health(Exchange exchange, Audience audience) {
    NodeHealth health = health(audience);
    exchange.setHeader(OperationsServer.READY_HEADER, String.valueOf(health.isReady()));
    return health;
  }

  private Optional<NodeRoutes> main() {
    return groups.get(HostView.MAIN);
  }

  private Map<String, Object> json(NodeHealth health, Audience audience) {
    Map<String, Object> own = new LinkedHashMap<>();
    own.put("cluster", host.cluster());
    own.put("node", host.id());
    own.put("live", health.isLive());
    own.put("ready", health.isReady());
    own.put("reasons", health.reasons());
    Optional<NodeRoutes> main = main();
    Map<String, Object> json = new LinkedHashMap<>();
    if (main.isPresent()) {
      json.putAll(main.get().report().json(main.get().details(), audience));
    } else {
      json.putAll(own);
      json.put("tables", tables.read(audience).stream().map(StatusTables.Content::json).toList());
    }
    json.put("host", own);
    json.put("groups", lines(audience));
    return json;
  }

  private String text(NodeHealth health, Audience audience) {
    List<String> parts = new ArrayList<>();
    Optional<NodeRoutes> main = main();
    main.ifPresent(it -> parts.add(it.report().text(it.details(), audience)));
    StringBuilder own = new StringBuilder("host " + host.id() + " of cluster " + host.cluster());
    own.append(" is ").append(StatusText.verdict(health)).append('\n');
    health.reasons().forEach(it -> own.append(TerminalText.line(it)).append('\n'));
    parts.add(own.toString());
    parts.add(GroupsReport.text(lines(audience)));
    if (main.isEmpty()) {
      tables.read(audience).forEach(it -> parts.add(it.text()));
    }
    return String.join("\n", parts);
  }

  @Override
  public CompletableFuture<String> change(String path, List<String> words) {
    return switch (path) {
      case "/all/members" -> members.change(words, groups);
      case "/all/members/preview" ->
          CompletableFuture.completedFuture(members.preview(MembershipWords.parse(words)));
      default ->
          main()
              .orElseThrow(() -> withoutMain(path))
              .change(path, words)
              .thenApply(done -> done + onlyMain(path));
    };
  }

  private String onlyMain(String path) {
    List<String> others = names().stream().filter(it -> !it.equals(HostView.MAIN)).toList();
    return others.isEmpty()
        ? ""
        : ". This is only the group main, not the %s; %s"
            .formatted(HostProbes.names(others), advice(path));
  }

  private static String advice(String path) {
    return path.startsWith("/members")
        ? "use --all or --group NAME (/all/members, /groups/NAME/members)"
        : "use --group NAME (/groups/NAME/...)";
  }

  private IllegalArgumentException withoutMain(String path) {
    return new IllegalArgumentException(
        starting().containsKey(HostView.MAIN)
            ? StartingRoutes.TOO_EARLY
            : "this host has no main group; " + advice(path));
  }

  @Override
  public CompletableFuture<InputStream> backup() {
    return main()
        .map(NodeRoutes::backup)
        .orElseGet(() -> CompletableFuture.failedFuture(withoutMain("/backup")));
  }

  @Override
  public CompletableFuture<Erasure> erase(ErasureOptions options) {
    return soleGroup()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "nothing was erased: use --all or --group NAME (/groups/NAME/erase)"))
        .erase(options);
  }

  @Override
  public RowSource rows() {
    return main()
        .orElseThrow(
            () ->
                starting().containsKey(HostView.MAIN)
                    ? new StartingRoutes.TooEarly()
                    : new IllegalStateException(
                        "this host has no main group; choose one of the groups that its status lists"))
        .rows();
  }

  /** Returns the main group if there is no other, for an answer that must hold for all data. */
  private Optional<NodeRoutes> soleGroup() {
    return main().filter(it -> names().size() == 1);
  }

  /** Names that differ only in letter case are the same group. */
  @Override
  public Optional<Routes> group(String name) {
    Optional<NodeRoutes> exact = groups.get(name); // A call should not pay for all other groups.
    if (exact.isPresent()) {
      return Optional.of(exact.get());
    }
    Map<String, NodeRoutes> all = groups.all();
    return all.keySet().stream()
        .filter(name::equalsIgnoreCase)
        .findAny()
        .<Routes>map(all::get)
        .or(
            () ->
                host.starts().entrySet().stream()
                    .filter(it -> it.getKey().equalsIgnoreCase(name))
                    .findAny()
                    .map(it -> new StartingRoutes(it.getValue())));
  }

  @Override
  public String whyNoGroup(String name) {
    if (starting().containsKey(name)) {
      return StartingRoutes.TOO_EARLY;
    }
    return host.unstarted().stream().anyMatch(name::equalsIgnoreCase)
        ? GroupsReport.UNSTARTED
        : "this host has no such group; /groups and 'paxos status' list its groups";
  }

  @Override
  public void sample() {
    groups.all().values().forEach(NodeRoutes::sample);
  }

  @Override
  public void close() {
    groups.close();
    probes.close();
  }
}
