package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Backup;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clock of the command is a century behind those of the hosts (rule L20). */
class ClockBehindTest {

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "restore /backup --group main, --to /new",
    "recover /host-1 --all, --to /new --accept-data-loss",
    "recover /host-1 --all, --in-place --accept-data-loss"
  })
  void writesNoClusterUnlessTheOperatorTrustsTheClock(String report, String target)
      throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 2)) {
      hosts.driver.shiftWallClocks(Duration.ofDays(36_500));
      hosts.found("main");
      hosts.plus(1, "main", 5);
      try (InputStream backup = hosts.join(hosts.node(1, "main").backup())) {
        Backup.save(backup, root.resolve("backup"));
      }
      hosts.stop(1);
      hosts.stop(2);
      String write = report + " " + target + " --host 1 --cluster shop-2";

      assertThat(Operator.paxos(hosts, 66, write))
          .contains("the data was written at 2123-", "Correct the clock", "--trust-clock");

      assertThat(root.resolve("new")).doesNotExist();
      assertThat(Operator.paxos(hosts, 0, report.replace(" --group main", "")))
          .contains("nothing was written");
      assertThat(Operator.paxos(hosts, 0, write + " --trust-clock")).contains("shop-2");
      if (report.startsWith("restore")) { // The new directory has a snapshot, and no command.
        String again = "recover /new --all --in-place --accept-data-loss --host 1 --cluster shop-3";
        assertThat(Operator.paxos(hosts, 66, again)).contains("the data was written at 2123-");
      }
    }
  }
}
