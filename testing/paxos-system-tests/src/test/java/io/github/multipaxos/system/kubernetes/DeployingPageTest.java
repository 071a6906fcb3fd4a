package io.github.multipaxos.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/**
 * Checks without Helm that the pages use values which the chart accepts, and commands which the
 * tests on a control plane run. {@link Procedures} takes the others from the page itself.
 */
class DeployingPageTest {

  private static final String DEPLOYING = "operate/deploying.md";
  private static final Path TESTS = Path.of("src/test/java/io/github/multipaxos/system/kubernetes");

  private static String read(String page) throws IOException {
    return Files.readString(Path.of("../../docs", page));
  }

  private static List<String> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }

  private static void assertFit(Map<?, ?> values) throws IOException {
    FrozenValuesTest.assertFits(
        "values", values, FrozenValues.read(Programs.CHART.resolve("values.schema.json")));
  }

  @Test
  void givesTheBankValuesOfTheChartAndSettingsOfTheLibrary() throws IOException {
    String block = find("(?s)```yaml\n(.*?)```", read(DEPLOYING)).get(0);
    Map<String, Object> values = new Yaml().load(block);
    Map<String, String> variables = new HashMap<>();
    ((Map<?, ?>) values.get("env")).forEach((key, value) -> variables.put("" + key, "" + value));

    assertFit(values);
    assertThat(Settings.of(variables, "paxos").givenKeys()).hasSameSizeAs(variables.keySet());
    assertThat(variables).containsEntry("PAXOS_SERVE_LISTEN", "0.0.0.0:" + values.get("port"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        DEPLOYING,
        "operate/recover.md",
        "operate/backup.md",
        "../paxos-examples/README.md",
        "reference/chart.md"
      })
  void givesHelmFilesAndValuesThatExist(String page) throws IOException {
    String commands = String.join("\n", find("(?m)^ *(helm .*)", read(page)));

    assertThat(find(" (deploy/\\S+)", commands))
        .isNotEmpty()
        .allSatisfy(file -> assertThat(Path.of("../..", file)).exists());
    for (String assignment : find("--set (\\S+)", commands)) {
      String[] parts = assignment.split("=", 2);
      List<String> keys = List.of(parts[0].split("\\.", -1));
      Object value = new Yaml().load(parts[1]);
      for (int i = keys.size() - 1; i > 0; i--) {
        value = Map.of(keys.get(i), value);
      }
      assertFit(Map.of(keys.get(0), value));
    }
  }

  @Test
  void foundsTheClusterAsTheNotesOfTheChartDo() throws IOException {
    assertThat(find("(?m)^ *kubectl exec bank-0 (.*)", read(DEPLOYING)))
        .containsExactly("-- touch /data/paxos/new-cluster");
    assertThat(Programs.CHART.resolve("templates/NOTES.txt"))
        .content()
        .contains("-0 -- touch {{ include \"multipaxos.data\" . }}/new-cluster");
    assertThat(Programs.CHART.resolve("templates/_names.tpl")).content().contains("/data/paxos");
  }

  @Test
  void showsTheCommandsOfKubectlThatTheTestsRun() throws IOException {
    String procedures = read(DEPLOYING).replace("bank", "kv");
    StringBuilder tests = new StringBuilder();
    for (String name : List.of("Procedures", "Release", "ChartRepairsIT")) {
      tests.append(Files.readString(TESTS.resolve(name + ".java")));
    }

    // The tests pass a patch and the names of pods as further arguments.
    assertThat(find("(?m)^ *(kubectl (?!exec ).*?)(?: '.*| (?:data-)?kv-2)?$", procedures))
        .isNotEmpty()
        .allSatisfy(command -> assertThat(tests).contains("run(\"" + command + "\""));
  }
}
