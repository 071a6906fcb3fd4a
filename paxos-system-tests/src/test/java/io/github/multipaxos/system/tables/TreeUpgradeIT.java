package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.system.tables.Depot.Op;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The members of 414d053a keep their rows in another tree, and compare theirs with the new ones.
 */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".*414d053a.*")
class TreeUpgradeIT {

  private static void chooseStore(DepotCluster.Member member, boolean isOnDisk) {
    member.settings.removeIf(it -> it.startsWith("tables."));
    if (isOnDisk && !member.isEarlier) {
      member.store("disk");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bothReleasesServeOneGroupUnderLoad(boolean isOnDisk, @TempDir Path directory)
      throws Exception {
    try (var cluster = new DepotCluster(directory)) {
      cluster.members.forEach(it -> it.program = Churn.class);
      cluster.member(2).isEarlier = true;
      cluster.member(3).isEarlier = true;
      chooseStore(cluster.member(1), isOnDisk);
      cluster.restart();
      cluster.exec(Op.ADD.of(20_000));
      DepotCluster.await(() -> cluster.member(1).status().contains("uses level 10"));

      for (var member : List.of(cluster.member(2), cluster.member(1))) {
        Churn.underLoad(
            cluster,
            Duration.ofMillis(isOnDisk ? 500 : 0),
            () -> {
              cluster.erase(); // Each release then restores a snapshot of the other.
              member.isEarlier = !member.isEarlier;
              chooseStore(member, isOnDisk);
              member.restart();
              return null;
            });
      }

      cluster.erase();
      cluster.assertAllRun();
      assertThat(cluster.member(2).status()).contains(isOnDisk ? "store: disk, " : "store: heap");
      for (var member : cluster.members) {
        assertThat(member.status()).doesNotContain("NOT_COMPARED", "UNSAFE_STATE", "differ");
      }
    }
  }
}
