package io.github.multipaxos.text.unused;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.text.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnusedSettingsTest {

  private static List<String> warnings(String line, Duration lease) {
    Map<String, String> values = new HashMap<>();
    for (String each : line.split(" ", -1)) {
      values.put("PAXOS_" + each.split("=", 2)[0], each.split("=", 2)[1]);
    }
    Settings settings = Settings.of(values, "paxos");
    List<String> warnings = new ArrayList<>();
    UnusedSettings.ofLoneNode(settings, lease, false, warnings::add);
    UnusedSettings.ofApplication(settings, warnings::add);
    return warnings;
  }

  @ParameterizedTest
  @CsvSource({
    "CLOCK_DRIFT=0.1, without PAXOS_LEASE_DURATION",
    "BOOTSTRAP=true EXISTING=true, beside PAXOS_EXISTING",
    "SERVE_TRUSTED_NETWORK=true SERVE_TLS_CA_CERT_FILE=/ca, beside PAXOS_SERVE_TLS_CA_CERT_FILE",
    "PASSWORD_FILE=/secret SERVE_LISTEN=a:1 SERVE_PASSWORD=secret, beside PAXOS_SERVE_PASSWORD",
    "PASSWORD_FILE=/secret SERVERS=a:1 CLIENT_PASSWORD=secret, beside PAXOS_CLIENT_PASSWORD",
    "CLIENT_PASSWORD=secret, without PAXOS_SERVERS"
  })
  void namesBothSettingsAsTheUserWritesThem(String line, String reason) {
    assertThat(warnings(line, Duration.ZERO))
        .singleElement()
        .asString()
        .startsWith("PAXOS_" + line.split("=", 2)[0] + " ")
        .contains(reason)
        .doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource({
    "STATUS_CHANGES=true, without PAXOS_STATUS_LISTEN",
    "STATUS_TLS=on, without PAXOS_STATUS_LISTEN",
    "STATUS_PASSWORD_FILE=/secret, without PAXOS_STATUS_LISTEN",
    "SPREAD_LEADERS=false, not a group of a host",
    "GROUPS_ORDERS_TICK=5ms, not a group of a host",
    "DATA=/data, FileLog.from(settings)",
    "PASSWORD_FILE=/secret, without PAXOS_SERVE_LISTEN"
  })
  void refusesWhatNothingWillRead(String line, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> warnings(line, Duration.ZERO))
        .withMessageStartingWith("PAXOS_" + line.split("=", 2)[0] + " ")
        .withMessageContaining(reason)
        .withMessageNotContaining("secret");
  }

  @Test
  void countsAReadOfAnyCopyButNotOfABorrowedOne() {
    Settings file =
        Settings.of(Map.of("tls.cert-file", "a", "tls.key-store-password", "b", "spin", "0"));
    Settings all = Settings.of(Map.of("id", 1)).or(file);

    assertThat(file.path("tls.cert-file")).isPresent();
    assertThat(all.secret("tls.key-store-password")).isPresent();
    assertThat(all.unread().or(all).get("spin", it -> it)).isPresent();
    assertThat(all.nameOf("id")).isEqualTo("id");

    assertThat(all.unread().givenKeys()).containsExactly("id", "spin");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "STATUS_CHANGES=true STATUS_LISTEN=a:1",
        "STATUS_CHANGES=false",
        "CLOCK_DRIFT=0.1 LEASE_DURATION=1s",
        "BOOTSTRAP=false EXISTING=true",
        "SERVE_TRUSTED_NETWORK=true TLS_CA_CERT_FILE=/ca",
        "PASSWORD_FILE=/a SERVE_LISTEN=a:1",
        "PASSWORD_FILE=/a SERVE_LISTEN=a:1 SERVE_PASSWORD=b SERVERS=a:1",
        "STATUS_PASSWORD=a PASSWORD=b CLIENT_USER=c CLIENT_GROUP=d TRUSTED_NETWORK=1 TLS_CA_CERT_FILE=/e"
      })
  void isSilentIfTheLibraryOrTheCommandUsesThem(String line) {
    assertThat(warnings(line, Duration.ZERO)).isEmpty();
  }

  @Test
  void knowsALeaseThatIsSetInCode() {
    assertThat(warnings("CLOCK_DRIFT=0.1", Duration.ofMillis(500))).isEmpty();
  }
}
