package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.group.Founders;
import io.github.multipaxos.host.group.Replicas;
import io.github.multipaxos.host.group.StoredGroups;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.host.upkeep.Upkeep;
import io.github.multipaxos.host.warning.HostWarning;
import io.github.multipaxos.logging.AsyncLogger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application starts its groups one after the other, and the first may have a long log. */
class SlowStartTest {

  @Test
  void delaysOnlyTheWarningsOfUnstartedGroups(@TempDir Path root) throws IOException {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      AtomicReference<HostOptions> given = new AtomicReference<>();
      HostHandle.builder()
          .settings(hosts.settings(1, "groups.second.spread-leaders=false"))
          .start(
              hosts,
              (options, onFatal) -> {
                given.set(options);
                return new VirtualPlatform(hosts, options, onFatal);
              })
          .close();
      HostOptions options = given.get();
      try (HostDirectory directory = HostDirectory.open(options)) {
        Replicas replicas = new Replicas();
        StoredGroups stored = new StoredGroups(options, directory);
        Founders founders = new Founders(options, directory, replicas, stored, () -> false);
        Upkeep upkeep = new Upkeep(options, directory, replicas, founders, hosts);

        replicas.reserve("main");
        assertThat(warningsOfManyRounds(upkeep)).isEmpty();
        assertThat(warningsOfManyRounds(upkeep, HostWarning.other("two histories")))
            .singleElement()
            .asString()
            .contains("two histories");

        replicas.remove("main");
        assertThat(warningsOfManyRounds(upkeep)).singleElement().asString().contains("no effect");
      }
    }
  }

  private static List<String> warningsOfManyRounds(Upkeep upkeep, HostWarning... others) {
    List<String> lines = new ArrayList<>();
    return AsyncLogger.diverted(
        lines::add,
        () -> {
          for (int round = 0; round < 100; round++) {
            upkeep.run(List.of(others));
          }
          return lines;
        });
  }
}
