package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.DepotCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Versions;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.system.tables.DepotCluster.Member;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades the members of a {@link Till} one at a time, and rolls them back. A client of each
 * release stays attached, and checks that each of its payments and timers takes effect once.
 */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".+")
class TablesUpgradeIT {

  private final Path directory;
  private final DepotCluster cluster;
  private final List<Child> clients = new ArrayList<>();

  TablesUpgradeIT(@TempDir Path directory) {
    this.directory = directory;
    cluster = new DepotCluster(directory);
  }

  @AfterEach
  void stop() {
    clients.forEach(Child::close);
    cluster.close();
  }

  @Test
  void goesForwardAndBack() throws IOException {
    start(EarlierRelease.FINALIZED);

    for (Member member : cluster.members) {
      restart(member, /* isEarlier= */ false);
      member.takeTheLead();
      awaitProgress();
    }

    restartAndVerify(/* isEarlier= */ true);
  }

  @Test
  void isFinalizedUnderLoadAndRestartsAtTheNewLevel() throws IOException {
    cluster.members.forEach(it -> it.settings.add("upgrade-delay=2s"));
    start(EarlierRelease.FINALIZED);
    for (Member member : cluster.members) {
      restart(member, /* isEarlier= */ false);
    }

    for (Member member : cluster.members) {
      await(() -> member.status().contains("uses level " + Versions.NEWEST_LEVEL + " "));
    }

    restartAndVerify(/* isEarlier= */ false);
  }

  @Test
  void raisesAClusterThatIsNotFinalizedAndGoesBack() throws IOException {
    cluster.members.forEach(it -> it.settings.add("upgrade-delay=0"));
    start(EarlierRelease.NOT_FINALIZED);
    cluster.member(3).takeTheLead();

    for (Member member : cluster.members) {
      member.isEarlier = false;
      member.launch();
      Wait.await("the next step in the status")
          .ignoreExceptionsInstanceOf(IOException.class)
          .untilAsserted(() -> EarlierRelease.assertWaitsOrIsRaised(member.status()));
      awaitProgress();
    }
    for (Member member : cluster.members) {
      member.awaitOutput("READY");
      assertThat(member.status()).contains(EarlierRelease.FINALIZED);
    }

    restartAndVerify(/* isEarlier= */ true);
  }

  private void start(String level) throws IOException {
    for (Member member : cluster.members) {
      member.program = Till.class;
      member.isEarlier = true;
    }
    cluster.restart();
    await(() -> cluster.member(1).status().contains(level));
    for (String name : List.of("earlier", "current")) {
      var jvm = cluster.jvm(name.equals("earlier")).main(Till.Client.class);
      clients.add(jvm.add(name, cluster.servers()).start(directory.resolve(name + ".log")));
    }
    awaitProgress();
  }

  /** Kills a member. It starts from a snapshot that it has just written, and the log after it. */
  private void restart(Member member, boolean isEarlier) throws IOException {
    member.post("/snapshot", "");
    awaitProgress();
    member.isEarlier = isEarlier;
    member.restart();
  }

  private void restartAndVerify(boolean isEarlier) throws IOException {
    for (Member member : cluster.members) {
      restart(member, isEarlier);
      assertCompared();
    }
    awaitProgress();
    for (Child client : clients) {
      client.process().getOutputStream().close();
      assertThat(client.awaitSuccess()).contains("OutcomeUnknownException APPLY_FAILED");
    }
    cluster.erase(); // It needs all members, after they have compared their states.
    assertCompared();
  }

  private void assertCompared() throws IOException {
    cluster.assertAllRun();
    for (Member member : cluster.members) {
      assertThat(member.status()).doesNotContain("NOT_COMPARED", "UNSAFE_STATE", "differ");
    }
  }

  private void awaitProgress() {
    for (Child client : clients) {
      long enough = paymentsOf(client) + 5;
      Wait.await("payments of " + client)
          .watching(() -> paymentsOf(client))
          .failFast(() -> assertThat(client.isAlive()).as(client::output).isTrue())
          .until(() -> paymentsOf(client) >= enough);
    }
  }

  private static long paymentsOf(Child client) {
    return client.output().lines().filter(it -> it.startsWith("PAID")).count();
  }
}
