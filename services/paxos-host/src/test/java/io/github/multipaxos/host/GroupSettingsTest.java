package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupSettingsTest {

  @TempDir private Path root;

  @Test
  void aSettingThatHadNoEffectDoesNotHideTheDataInTheUsualDirectory() throws IOException {
    Path disk = root.resolve("disk");
    String setting = "GROUPS_ORDERBOOK_DATA=" + disk;
    try (TestHosts hosts = new VirtualHosts(root, 1).found("order-book")) {
      hosts.plus(1, "order-book", 7);

      assertThatThrownBy(() -> hosts.start(1, "order-book", setting))
          .hasMessageContainingAll("GROUPS_ORDERBOOK_DATA", "move it there");
      assertThat(disk).doesNotExist();

      Files.move(hosts.data(1).resolve("groups/order-book"), disk);
      hosts.start(1, "order-book", setting);
      assertThat(hosts.plus(1, "order-book", 1)).isEqualTo(8);
      assertThat(hosts.host(1).warnings()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void theMainGroupReplacesASilentLeaderSoonUnlessASettingForbidsIt(boolean suspects, int leaders)
      throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 3)) {
      hosts.found("main", "election-timeout=1s", "heartbeat=100ms", "suspect-silence=" + suspects);
      hosts.driver.elect(1);
      hosts.driver.advance(Duration.ofSeconds(3));

      hosts.site.isolated().add(NodeId.of(1));
      hosts.driver.advance(Duration.ofMillis(600));

      assertThat(
              Stream.of(2, 3).filter(id -> hosts.node(id, "main").details().role() == Role.LEADER))
          .hasSize(leaders);
    }
  }

  @Test
  void ofTwoLogsTheSettingMayNameOnlyTheOneThatRanLast() throws IOException {
    Path disk = root.resolve("disk");
    String setting = "groups.a.data=" + disk;
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      hosts.found("a", setting).plus(1, "a", 7);
      hosts.lose(1, "host/a.group");
      hosts.permit(1);
      hosts.found("a");

      assertThatThrownBy(() -> hosts.start(1, "a", setting))
          .hasMessageContainingAll("has a log both in", "Keep both")
          .hasMessageNotContaining("move it there");

      Files.setLastModifiedTime(hosts.data(1).resolve("groups/a/identity"), FileTime.fromMillis(0));
      hosts.add(1, "a");
      assertThat(hosts.plus(1, "a", 0)).isEqualTo(7);
    }
  }

  @Test
  void groupsWithTheSameLettersKeepTheirSettingsApartOrDoNotStart() throws IOException {
    String[] both = {"groups.ab.data=" + root.resolve("x"), "groups.a-b.data=" + root.resolve("y")};
    try (TestHosts hosts = new VirtualHosts(root, 1)) {
      PaxosHost host = hosts.start(1, "", both);
      assertThatThrownBy(() -> hosts.add(1, "ab")).hasMessageContaining("two values");
      var _ = host.group("a-b");
      hosts.add(1, "ab");
      hosts.add(1, "a-b");
      assertThat(host.directoryOf("ab")).isEqualTo(root.resolve("x"));
      assertThat(hosts.start(1, "a-b ab", both).directoryOf("a-b")).isEqualTo(root.resolve("y"));

      assertThatThrownBy(() -> hosts.start(1, "", "GROUPS_AB_TICK=20ms"))
          .hasMessageContaining("may mean any of the groups [a-b, ab]");
      assertThatThrownBy(() -> hosts.start(1, "c-d cd", both[0], both[1], "groups.cd.tick=20ms"))
          .hasMessageContaining("were taken for 'c-d'");
    }
  }

  @Test
  void groupsThatDifferInTheKindOfSeparatorShareASetting() throws IOException {
    try (TestHosts hosts = new VirtualHosts(root, 1).found("a-b a_b")) {
      hosts.start(1, "a-b a_b", "groups.a-b.operation-timeout=20s");

      assertThat(hosts.plus(1, "a_b", 1)).isOne();
    }
  }
}
