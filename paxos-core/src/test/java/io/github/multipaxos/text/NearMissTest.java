package io.github.multipaxos.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NearMissTest {

  private static final Settings NONE = Settings.forProgram(List.of(), key -> key);

  private final List<String> warnings = new ArrayList<>();
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "CLUSTER_NAME, CLUSTER",
    "EXISTS, EXISTING",
    "ERASE, ERASE_AFTER",
    "CLUSTER_EXISTS, EXISTING",
    "EXISTING_CLUSTER, EXISTING",
    "CLUSTER_MEMBERS, MEMBERS",
    "PEERS, MEMBERS",
    "NODE_ID, ID",
    "DATA_DIR, DATA",
    "JOINING, JOIN",
    "HEARTBEAT_INTERVAL, HEARTBEAT",
    "BOOTSTRAP_ENABLED, BOOTSTRAP",
    "TICK_INTERVAL, TICK"
  })
  void namesTheVariableAndTheSettingOnceButNoValue(String written, String meant) {
    Settings settings = NONE.or(NONE.with(Map.of("PAXOS_" + written, "secret"), "paxos"));

    settings.warnOfNearMisses(warnings::add);
    settings.with("--spin", "spin", "0").warnOfNearMisses(warnings::add);

    assertThat(settings.givenKeys()).isEmpty();
    assertThat(warnings)
        .containsExactly(
            "PAXOS_%s is ignored, because it is no setting; did you mean PAXOS_%s?"
                .formatted(written, meant));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HOME=/opt",
        "VERSION=1",
        "JAVA_OPTS=-ea",
        "LOG_LEVEL=info",
        "BUILD_ID=7",
        "GROUP_ID=7",
        "ENDPOINT=a:1",
        "LOCK_NAME=a",
        "SERVICE_HOST=10.0.0.1",
        "PORT=tcp://10.0.0.1:7001",
        "CLUSTER_SERVICE_PORT_MEMBERS=7001",
        "MEMBERS_PORT_7001_TCP_ADDR=10.0.0.1"
      })
  void isSilentAboutTheVariablesOfOthers(String variable) {
    String[] parts = variable.split("=", 2);

    NONE.with(Map.of("PAXOS_" + parts[0], parts[1]), "paxos").warnOfNearMisses(warnings::add);

    assertThat(warnings).isEmpty();
  }

  @Test
  void isSilentIfAnotherSourceGivesTheSetting() {
    Settings variables = NONE.with(Map.of("PAXOS_DATA_DIR", "/data"), "paxos");

    NONE.with("--data", "data", "/data").or(variables).warnOfNearMisses(warnings::add);

    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export PAXOS_PASSWORD=secret",
        "\uFEFF  export\tPAXOS_PASSWORD=\"secret\"\r",
        "SET PAXOS_PASSWORD=secret",
        "declare -x PAXOS_PASSWORD=secret",
        "ENV PAXOS_PASSWORD secret",
        "Environment=\"PAXOS_PASSWORD=secret\"",
        "$env:PAXOS_PASSWORD = 'secret'",
        "- PAXOS_PASSWORD=secret",
        "-DPAXOS_PASSWORD=secret",
        "--PAXOS_PASSWORD=secret",
        "\"PAXOS_PASSWORD\": \"secret\""
      })
  void refusesAPasswordWithSomethingBeforeTheName(String line) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(line + "\nPAXOS_ID=1"))
        .withMessageContainingAll(
            "app.env: the line with PAXOS_", "write it as PAXOS_PASSWORD=VALUE")
        .withMessageNotContaining("secret");
  }

  @Test
  void warnsOfALineWithSomethingBeforeTheName() throws IOException {
    String line = "export PAXOS_ADMIN_PASSWORD=secret";

    assertThat(read(line + "\nPAXOS_ID=1").givenKeys()).containsExactly("id");

    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("app.env: the line with PAXOS_", "write it as PAXOS_PASSWORD=VALUE")
        .doesNotContain("secret");
  }

  @Test
  void isSilentAboutTheLinesOfOthers() throws IOException {
    read("export PAXOS_HOME=/opt\nexport PATH=/bin\nname=paxos.id\n# export PAXOS_ID=1\nexport");

    assertThat(warnings).isEmpty();
  }

  private Settings read(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("app.env"), text);
    return Settings.read(file, "paxos", warnings::add);
  }
}
