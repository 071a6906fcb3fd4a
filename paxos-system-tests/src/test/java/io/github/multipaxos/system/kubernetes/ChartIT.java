package io.github.multipaxos.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.kubernetes.Programs.Result;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Renders the chart without a control plane. */
@EnabledIfSystemProperty(named = Programs.DIRECTORY, matches = ".+")
class ChartIT {

  private static final String MANIFEST_VALUES =
      "--values=" + Programs.CHART.resolve("examples/manifest.yaml");

  private Site site;

  @BeforeEach
  void createSite(@TempDir Path directory) throws IOException {
    site = Site.in(directory);
  }

  @AfterEach
  void closeSite() {
    site.close();
  }

  private Result render(String option) {
    return new Programs(site).run("helm template kv", Programs.CHART, MANIFEST_VALUES, option);
  }

  @Test
  void rendersThePlainManifest() throws IOException {
    String manifest = Files.readString(Programs.OPERATIONS.resolve("kubernetes.yml"));

    assertThat(content(manifest)).isEqualTo(content(render("--set=replicas=3").orFail()));
  }

  /** Leaves out the hash of the pods, which a manifest that is edited by hand cannot keep. */
  private static List<String> content(String yaml) {
    return yaml.lines()
        .filter(it -> !it.matches("|---|#.*|.*multipaxos.github.io/pods.*"))
        .toList();
  }

  @Test
  void passesTheLinter() {
    Path values = Programs.CHART.resolve("examples/seats.yaml");

    assertThat(
            new Programs(site)
                .run("helm lint --strict", Programs.CHART, "--values", values)
                .orFail())
        .contains("0 chart(s) failed");
  }

  @ParameterizedTest
  @MethodSource("io.github.multipaxos.system.kubernetes.FrozenValues#files")
  void givesTheValuesOfEarlierReleasesTheirEffects(Path values) throws IOException {
    String output =
        new Programs(site)
            .run("helm template kv --namespace=shop", Programs.CHART, "--values", values)
            .orFail();

    Map<String, String> rendered = FrozenValues.rendered(output);
    Map<String, String> effects = FrozenValues.effectsOf(values);
    assertThat(effects).isNotEmpty();
    Map<String, String> found = new TreeMap<>();
    effects.keySet().forEach(it -> found.put(it, rendered.getOrDefault(it, FrozenValues.ABSENT)));
    assertThat(found).as(FrozenValues.ADVICE).containsAllEntriesOf(effects);
  }

  @Test
  void keepsTheTextOfVariables() {
    assertThat(
            render("--set-json=env={\"A\": \"no: #\\n'\", \"B\": 20000000, \"C\": false}").orFail())
        .contains("value: \"no: #\\n'\"", "value: \"20000000\"", "value: \"false\"");
  }

  @ParameterizedTest
  @CsvSource({
    "lost+found/1, true",
    "tmp/left-over, true",
    "kv/, true", // the init container was killed
    "kv/segment, false",
    "kv/.retired/segment, false",
    "other-path/segment, false",
    ".hidden, false"
  })
  void marksOnlyAnEmptyClaim(String content, boolean isMarked) throws IOException {
    Path claim = site.directory().resolve("the claim");
    Files.createDirectories(claim.resolve(content + "x").getParent());
    if (!content.endsWith("/")) {
      Files.createFile(claim.resolve(content));
    }
    String script =
        Files.readString(Programs.OPERATIONS.resolve("kubernetes.yml"))
            .replaceFirst("(?s).*- -ec\\s+- \\|\n(.*?)\n +env:.*", "$1");
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script);
    shell.redirectErrorStream(true).redirectOutput(site.directory().resolve("output").toFile());
    Programs.isolate(shell, Map.of("DATA", claim.resolve("kv").toString()));

    assertThat(Child.start(shell).awaitExit()).isZero();

    assertThat(Files.exists(claim.resolve("kv/.volume"))).isEqualTo(isMarked);
  }

  @ParameterizedTest
  @CsvSource({
    "replica=5, replica",
    "replicas=0, replicas",
    "replicas=16, replicas",
    "replicas=1, bootstrap=true",
    "program=redis, coordination-server",
    "port=7001, choose another port",
    "address=db-{}.db:7001, must begin with kv-{}.kv",
    "env.PAXOS_DATA=/elsewhere, is set by the chart",
    "pod.volumes=none, is set by the chart"
  })
  void refusesABadValue(String value, String explanation) {
    Result result = render("--set=" + value);

    assertThat(result.output()).contains(explanation);
    assertThat(result.code()).isNotZero();
  }
}
