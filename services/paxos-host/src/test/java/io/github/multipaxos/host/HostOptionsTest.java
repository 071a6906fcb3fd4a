package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.host.options.GroupSettings;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.NettyOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostOptionsTest {

  private static HostOptions options(PaxosConfig config, Map<String, String> values) {
    Members members = Members.parse("1=127.0.0.1:1");
    Settings settings = Settings.of(values);
    return new HostOptions(
        new ClusterId("shop"),
        members.all().iterator().next(),
        members,
        false,
        false,
        Path.of("data"),
        config,
        FileLogOptions.DEFAULT,
        NettyOptions.defaults().with(settings),
        true,
        settings,
        new GroupSettings(settings),
        Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "id, 1, 100, 500, 2000",
    "election-timeout, 1s, 50, 250, 1000",
    "election-timeout, 60ms, 15, 15, 60",
    "election-timeout, 10s, 100, 500, 10000",
    "heartbeat, 100ms, 20, 100, 2000",
    "heartbeat, 1s, 100, 1000, 4000",
    "lease-duration, 800ms, 40, 200, 2000",
    "groups.a.tick, 1s, 1000, 1000, 4000"
  })
  void fitsTheTimersOfAGroupToWhatIsGiven(
      String key, String value, long tick, long beat, long election) {
    PaxosConfig config = options(PaxosConfig.defaults(), Map.of(key, value)).configOf("a");

    assertThat(List.of(config.tick(), config.heartbeat(), config.electionTimeout()))
        .extracting(Duration::toMillis)
        .containsExactly(tick, beat, election);
  }

  @Test
  void derivesOptionsOnceForTheGroupsWithoutSettings() {
    HostOptions options = options(PaxosConfig.defaults(), Map.of("groups.b.heartbeat", "100ms"));

    assertThat(options.configOf("a")).isSameAs(options.configOf("c"));
    assertThat(options.transportOf("a")).isSameAs(options.transportOf("c"));
    assertThat(options.configOf("b").heartbeat()).isEqualTo(Duration.ofMillis(100));
    assertThat(options.configOf("d").heartbeat()).isEqualTo(Duration.ofMillis(500));
  }

  @Test
  void givesTheMainGroupTheDefaultsOfALoneNode() {
    HostOptions options = options(PaxosConfig.defaults(), Map.of("groups.a.tick", "50ms"));

    assertThat(options.configOf("main")).isEqualTo(PaxosConfig.defaults());
    assertThat(options.logOf("main")).isEqualTo(FileLogOptions.DEFAULT);
    assertThat(options.transportOf("main")).isEqualTo(NettyOptions.defaults());
    assertThat(options.logOf("a").segmentBytes()).isEqualTo(4 << 20);
  }

  @Test
  void prefersTheSettingOfAGroupToTheHostsAndThatToCode() {
    PaxosConfig code = PaxosConfig.builder().snapshotBytes(1).inboxBytes(1 << 17).build();
    HostOptions options =
        options(
            code,
            Map.of(
                "snapshot-bytes",
                "2",
                "groups.a.snapshot-bytes",
                "3",
                "groups.a.max-command-bytes",
                "8m"));

    assertThat(options.configOf("a").snapshotBytes()).isEqualTo(3);
    assertThat(options.configOf("b").snapshotBytes()).isEqualTo(2);
    assertThat(options.configOf("b").inboxBytes()).isEqualTo(1 << 17);
    assertThat(options.transportOf("a").maxFrameBytes()).isEqualTo(9 << 20);
    assertThat(options.transportOf("b").maxFrameBytes()).isEqualTo(4 << 20);
  }
}
