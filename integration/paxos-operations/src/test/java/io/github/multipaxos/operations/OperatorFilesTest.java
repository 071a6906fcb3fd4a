package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The alert rules and the dashboard use metrics that exist, and each alert is in the runbook. */
class OperatorFilesTest {

  private static final Path DOCS = Path.of("../../docs");
  private static final Path DEPLOY = Path.of("../../deploy");
  private static final Pattern METRIC = Pattern.compile("\\b(?:paxos|disk)_[a-z_]+");

  /** A call that stops the node, up to the end of its first argument. */
  private static final Pattern STOP =
      Pattern.compile(
          "(?:failStop\\.fail|new StateMachineFailure|listener\\.failed|\\sfail)"
              + "\\(\\s*((?:\"(?:[^\"\\\\]|\\\\.)*\"|[^\",;])*+)");

  private static final Pattern TEXT = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"");
  private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
  private static final Pattern MESSAGES = Pattern.compile("Message:\\*\\*([^*]+)");
  private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");

  private static Set<String> namesIn(String text, Pattern pattern) {
    return pattern
        .matcher(text)
        .results()
        .map(found -> found.group(found.groupCount()))
        .collect(Collectors.toSet());
  }

  @ParameterizedTest
  @ValueSource(strings = {"alerts.yml", "dashboard.json"})
  void usesMetricsThatExist(String file, @TempDir Path data) throws IOException {
    String text = Files.readString(DEPLOY.resolve(file));
    try (MemoryHost host = new MemoryHost();
        PrometheusMetrics metrics = new PrometheusMetrics(host, Optional.of(data), task -> {})) {
      host.start("orders", 1, "1=memory:1,2=memory:2");
      var unused = metrics.addInDoubt(List::of, Optional.empty());
      assertThat(namesIn(text, METRIC)).isNotEmpty().isSubsetOf(namesIn(metrics.scrape(), METRIC));
    }
  }

  @Test
  void showsOnlyTheChosenClusterInEachPanel() throws IOException {
    String dashboard = Files.readString(DEPLOY.resolve("dashboard.json"));
    Pattern selector = Pattern.compile(METRIC.pattern() + "(?:\\{[^}]*})?");

    assertThat(namesIn(dashboard, Pattern.compile("\"expr\": (.*)")))
        .isNotEmpty()
        .allSatisfy(
            query ->
                assertThat(namesIn(query, selector))
                    .isNotEmpty()
                    .allMatch(series -> series.matches(".*cluster=..[$](cluster|group)\\b.*")));
  }

  /** Returns the main sources of the modules in which a node can fail. */
  private static List<String> sources() throws IOException {
    List<String> sources = new ArrayList<>();
    for (String module : List.of("paxos-core", "paxos-log", "paxos-transport-netty")) {
      try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main"))) {
        for (Path file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
          sources.add(Files.readString(file));
        }
      }
    }
    return sources;
  }

  /** Returns the text of each reason to stop a node, with an ellipsis for what varies. */
  private static List<String> reasonsToStop() throws IOException {
    return sources().stream()
        .flatMap(source -> STOP.matcher(source).results())
        .map(call -> call.group(1).replaceAll("\"\\s*\\+\\s*\"", ""))
        .map(argument -> TEXT.matcher(argument).results().map(it -> it.group(1)))
        .map(texts -> texts.collect(Collectors.joining("…")))
        .filter(text -> !text.isEmpty())
        .toList();
  }

  @Test
  void explainsEachReasonToStopInTheRunbook() throws IOException {
    String runbook = Files.readString(DOCS.resolve("operate/runbook.md"));
    String stops = runbook.substring(runbook.indexOf("## Errors that stop a node"));
    List<Pattern> explained =
        QUOTED
            .matcher(String.join("", namesIn(stops, MESSAGES)))
            .results()
            .map(it -> Pattern.compile(it.group(1).replace("…", ".*"), Pattern.DOTALL))
            .toList();

    assertThat(reasonsToStop())
        .isNotEmpty()
        .allSatisfy(
            reason -> assertThat(explained).anyMatch(phrase -> phrase.matcher(reason).find()));
  }

  @Test
  void describesEachAlertInTheRunbook() throws IOException {
    String rules = Files.readString(DEPLOY.resolve("alerts.yml"));
    String runbook = Files.readString(DOCS.resolve("operate/runbook.md"));
    Matcher alerts = ALERT.matcher(rules);

    assertThat(alerts.results()).isNotEmpty();
    for (String alert : namesIn(rules, ALERT)) {
      assertThat(runbook).contains("\n### " + alert + "\n");
      assertThat(rules)
          .contains("runbook: docs/operate/runbook.md#" + alert.toLowerCase(Locale.ROOT) + "\n");
    }
  }

  @Test
  void quotesOnlyStartErrorsThatExist() throws IOException {
    String runbook = Files.readString(DOCS.resolve("operate/runbook.md"));
    String section =
        runbook.substring(
            runbook.indexOf("## A node does not start"),
            runbook.indexOf("## Errors that stop a node"));
    String code = String.join("", sources()).replaceAll("\"\\s*\\+\\s*\"", "");

    assertThat(namesIn(String.join("", namesIn(section, MESSAGES)), QUOTED))
        .isNotEmpty()
        .allMatch(message -> Stream.of(message.split("…")).allMatch(code::contains));
  }
}
