package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.Depot.outcome;
import static io.github.multipaxos.system.tables.DepotCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Versions;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.system.tables.Depot.Op;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades tables from 414d053a, whose logs have calls that rules BD3 and BD7 now bound. */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".*414d053a.*")
class BoundsUpgradeIT {

  @TempDir private Path directory;

  /** Runs on the earlier library. A retry of a rejection would last until the timeout. */
  static final class Client {
    private Client() {}

    public static void main(String[] servers) {
      try (var client = Depot.connect(servers[0])) {
        System.out.println("count " + outcome(client.exec(Op.COUNT.of(0))));
        System.out.println("query " + outcome(client.query(Op.ROWS.of(600))));
        System.out.println("result " + outcome(client.exec(Op.ROWS.of(600))));
        var add = client.exec(Op.ADD.of(1), Duration.ofHours(1));
        System.out.println("add " + outcome(add));
      }
    }
  }

  private static void runEarlierClient(DepotCluster cluster, String added) throws IOException {
    assertThat(
            cluster.outputOf(
                DepotCluster.jvm(/* isEarlier= */ true).main(Client.class).add(cluster.servers())))
        .contains("count OK", "query TOO_LARGE", "result RESULT_LOST", "add " + added);
  }

  /** Parks a timer, gets large results, and returns how often a period of zero has fired. */
  private static long exercise(DepotCluster cluster) {
    cluster.exec(Op.THROW.inTimer());
    assertThat(cluster.client().exec(Op.ROWS.of(100)).join().rows()).hasSize(100);
    assertThat(outcome(cluster.client().exec(Op.ROWS.of(600)))).startsWith("RESULT_LOST");
    assertThat(cluster.query(Op.PARKED)).isOne();
    long before = cluster.query(Op.REPEAT);
    var unused = cluster.client().exec(Op.REPEAT.inTimer());
    cluster.exec(Op.CANCEL.of(0));
    return cluster.query(Op.REPEAT) - before;
  }

  private static void awaitLevel(DepotCluster cluster, int level) {
    await(() -> cluster.member(1).status().contains("uses level " + level));
  }

  @Test
  void replaysRunsBesideRollsBackAndUpgrades() throws IOException {
    try (var cluster = new DepotCluster(directory)) {
      cluster.members.forEach(it -> it.isEarlier = true);
      cluster.restart();
      cluster.exec(Op.ADD.of(600));
      awaitLevel(cluster, 10);
      cluster.members.forEach(it -> it.settings.add("upgrade-delay=0"));
      long fired = exercise(cluster);
      assertThat(fired).isGreaterThanOrEqualTo(1000);

      var canary = cluster.member(1);
      canary.isEarlier = false;
      canary.restart();
      fired += exercise(cluster);
      runEarlierClient(cluster, "OK");
      cluster.assertAllRun();
      canary.isEarlier = true;
      canary.restart();

      cluster.members.forEach(it -> it.isEarlier = false);
      cluster.members.forEach(it -> it.settings.add("tables.max-bytes=4MiB"));
      cluster.restart();
      assertThat(cluster.query(Op.REPEAT)).isEqualTo(fired);
      assertThat(cluster.query(Op.PARKED)).isOne();
      assertThat(exercise(cluster)).isGreaterThanOrEqualTo(1000);

      canary.post("/all/members", "upgrade");
      awaitLevel(cluster, Versions.NEWEST_LEVEL);
      assertThat(exercise(cluster)).isBetween(1L, 999L);
      long rows = 601 + cluster.fill(100);
      runEarlierClient(cluster, "STATE_FULL");
      canary.restart(); // Its log has timers of both levels.
      cluster.erase();
      assertThat(cluster.query(Op.SIZE)).isEqualTo(rows);
      cluster.assertAllRun();
    }
  }
}
