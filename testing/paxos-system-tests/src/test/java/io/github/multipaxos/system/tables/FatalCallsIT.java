package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.DepotCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.tables.Depot.Op;
import io.github.multipaxos.system.tables.Depot.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Follows the runbook for calls that never return or exhaust the heap (rule BD11). */
@Tag("full")
class FatalCallsIT {

  @TempDir private Path directory;

  /** Sends a request that stops all members, and returns the setting that their messages give. */
  private static String stopAll(DepotCluster cluster, Request fatal, String key)
      throws IOException {
    cluster.restart();
    cluster.exec(Op.COUNT.of(0));
    var _ = cluster.client().exec(fatal);
    var stopped = cluster.members;
    if (fatal.op() == Op.ALLOCATE) {
      awaitLossOfQuorum(cluster);
      cluster.members.forEach(it -> it.options.remove(DepotCluster.EXIT_FLAG));
      cluster.launch();
      stopped = awaitLossOfQuorum(cluster);
    }
    // A lack of memory can hit an innocent command, so its error gives only the name.
    String before = fatal.equals(Op.ALLOCATE.of(0)) ? "add its name, " : key + "=";
    String name = stopped.get(0).awaitOutput("(?<=" + before + ")[-\\w]+");
    stopped.forEach(it -> it.awaitOutput(before + name));
    if (fatal.isTimer()) {
      stopped.get(0).awaitOutput("a timer of State.timers, so skipping the command does not help");
    }
    return key + "=" + name;
  }

  /** Returns the members that have ended. The last one may never learn of the call. */
  private static List<DepotCluster.Member> awaitLossOfQuorum(DepotCluster cluster) {
    await(() -> cluster.members.stream().filter(it -> it.process.isAlive()).count() < 2);
    return cluster.members.stream().filter(it -> !it.process.isAlive()).toList();
  }

  private static void assertServesWithout(String setting, DepotCluster cluster, Op fatal)
      throws IOException {
    cluster.members.forEach(it -> it.settings.remove(setting));
    cluster.restart();
    assertThat(cluster.exec(Op.COUNT.of(0))).isEqualTo(2);
    assertThat(cluster.query(fatal)).as("calls that had an effect").isZero();
    cluster.assertAllRun();
  }

  @ParameterizedTest
  @EnumSource(names = {"LOOP", "ALLOCATE"})
  void skipsACommand(Op fatal) throws IOException {
    try (var cluster = new DepotCluster(directory)) {
      String setting = stopAll(cluster, fatal.of(0), "skip-commands");

      cluster.members.forEach(it -> it.settings.add(setting));
      cluster.restart();
      for (var member : cluster.members) {
        await(
            () -> {
              String status = member.status();
              return status.contains("skipped:") && !status.contains("skip-commands");
            });
      }

      assertServesWithout(setting, cluster, fatal);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"LOOP", "ALLOCATE"})
  void failsATimer(Op fatal) throws IOException {
    try (var cluster = new DepotCluster(directory)) {
      String setting = stopAll(cluster, fatal.inTimer(), "fail-calls");

      cluster.members.forEach(it -> it.settings.add(setting));
      cluster.restart();
      cluster.erase();

      assertServesWithout(setting, cluster, fatal);
      assertThat(cluster.query(Op.PARKED)).isOne();
    }
  }
}
