package io.github.multipaxos.system.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.node.observe.FlightEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jfr.Description;
import jdk.jfr.Name;
import jdk.jfr.Threshold;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates the page of metrics from the descriptions of the meters that running members have. */
class MetricsReferenceTest {

  /** The name, the description and the type of a metric in a scrape. */
  private static final Pattern METRIC =
      Pattern.compile("(?m)^# HELP (\\w+) (.*)\n# TYPE \\1 (\\w+)$");

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");
  private static final Pattern METER = Pattern.compile("\"(paxos(?:\\.[a-z]+)+)\"");
  private static final Pattern GAUGE =
      Pattern.compile(
          "(?s)Gauge\\.builder\\(\\s*\"([a-z.]+)\".*?\\.description\\(\\s*\"(.*?)\"\\)");

  private final Page page =
      new Page(
          "metrics.md",
          "Metrics and Flight Recorder events",
          "the descriptions of the meters and events");
  private final Set<String> listed = new HashSet<>();

  @Test
  void thePageIsCurrent(@TempDir Path data) throws Exception {
    page.add(
        """
        [Monitoring](../operate/operations.md#metrics) shows how to collect these metrics. The
        [glossary](../internals/glossary.md) explains terms such as slot, chosen and voter. On the status port, every metric
        has the labels `cluster` and `node`. `HostMetrics` describes the further labels of groups.
        """);

    page.add("## A member");
    addNew(Scrapes.ofMember(data), ".*");

    page.add("## A host").add("A `Replica` that you start from settings runs on a host.");
    addNew(Scrapes.ofHost(data.resolve("host")), ".*");

    String server = Scrapes.ofCoordinationServer(data.resolve("server"));
    page.add("## The lock service");
    addNew(server, "paxos_(locks|config|transactions)_.*");
    page.add("## The coordination server");
    addNew(server, ".*");

    page.add("## A remote client in Spring Boot");
    addNew(gaugesOfTheStarter(), ".*");

    assertThat(metersInTheSources())
        .allSatisfy(
            meter ->
                assertThat(listed.stream().filter(it -> it.startsWith(meter.replace('.', '_'))))
                    .as("no member of Scrapes has the meter %s; let one register it", meter)
                    .isNotEmpty());
    addEvents();
    page.check();
  }

  /** Adds a table of the matching metrics that no earlier table has. */
  private void addNew(String scrape, String names) {
    page.table("metric", "type", "meaning");
    for (MatchResult metric : METRIC.matcher(scrape).results().toList()) {
      String name = metric.group(1);
      // Micrometer adds a gauge of the maximum to each histogram.
      if (name.matches(names) && !name.endsWith("_seconds_max") && listed.add(name)) {
        page.row(
            Page.code(name + labelsOf(name, scrape)),
            metric.group(3),
            Page.sentence(metric.group(2)).replaceAll("\\b\\w+_\\w+", "`$0`"));
      }
    }
  }

  private static String labelsOf(String name, String scrape) {
    Set<String> labels = new TreeSet<>();
    scrape
        .lines()
        .filter(it -> it.startsWith(name + "{") || it.startsWith(name + "_count{"))
        .flatMap(it -> LABEL.matcher(it).results())
        .forEach(it -> labels.add(it.group(1)));
    labels.removeAll(Set.of("cluster", "node"));
    return labels.isEmpty() ? "" : "{" + String.join(",", labels) + "}";
  }

  /** Returns them as a scrape would. This module cannot run the starter, so it reads the source. */
  private static String gaugesOfTheStarter() throws IOException {
    StringBuilder scrape = new StringBuilder();
    for (String source : sourcesWithMeters("integration/paxos-spring-boot-starter")) {
      for (MatchResult gauge : GAUGE.matcher(source).results().toList()) {
        String name = gauge.group(1).replace('.', '_');
        scrape.append("# HELP " + name + " " + gauge.group(2) + "\n# TYPE " + name + " gauge\n");
      }
    }
    return scrape.toString();
  }

  /** Some meters exist only in some situations, so the scrapes alone could miss one. */
  private static List<String> metersInTheSources() throws IOException {
    return sourcesWithMeters(
            "integration/paxos-operations",
            "integration/paxos-server",
            "integration/paxos-spring-boot-starter")
        .stream()
        .flatMap(it -> METER.matcher(it).results())
        .map(it -> it.group(1))
        .toList();
  }

  private static List<String> sourcesWithMeters(String... modules) throws IOException {
    List<String> sources = new ArrayList<>();
    for (String module : modules) {
      try (Stream<Path> files = Files.walk(Page.ROOT.resolve(module).resolve("src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          sources.add(Files.readString(file));
        }
      }
    }
    sources.removeIf(it -> !it.contains("import io.micrometer."));
    return sources;
  }

  private void addEvents() {
    page.add("## Flight Recorder")
        .add(
            """
            Nodes emit events to the JDK Flight Recorder. Use the events to match a slow command with a garbage collection or
            a slow disk. Read a recording with `jfr print --events "io.github.multipaxos.*" FILE`. If you build a runtime with
            `jlink`, give `--add-modules jdk.jfr` to both `jlink` and the JVM.
            """)
        .table("event", "recorded if it lasts", "meaning");
    Stream.of(FlightEvents.class.getDeclaredClasses())
        .filter(it -> it.isAnnotationPresent(Name.class))
        .sorted(Comparator.comparing(it -> it.getAnnotation(Name.class).value()))
        .forEach(
            event -> {
              Threshold threshold = event.getAnnotation(Threshold.class);
              page.row(
                  Page.code(event.getAnnotation(Name.class).value().replaceFirst(".*\\.", "")),
                  threshold == null ? "any time" : "at least " + threshold.value(),
                  Page.sentence(event.getAnnotation(Description.class).value()));
            });
  }
}
