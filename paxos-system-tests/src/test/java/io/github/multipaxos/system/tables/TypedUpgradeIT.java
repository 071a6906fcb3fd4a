package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.Depot.outcome;
import static io.github.multipaxos.system.tables.DepotCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.system.tables.DepotCluster.Member;
import io.github.multipaxos.system.tables.Shop.Order;
import io.github.multipaxos.system.tables.TypedShop.Audit;
import io.github.multipaxos.system.tables.TypedShop.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A service of 414d053a adopts typed requests, keys, and the library's removal of its mails. */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".*414d053a.*")
class TypedUpgradeIT {

  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private Path directory;

  private static void deploy(Member member, Class<?> release) throws IOException {
    member.program = release;
    member.isEarlier = release == Shop.class;
    member.restart();
  }

  private static PaxosClient<?, ?, ?> connect(Member member) {
    return Shop.connect(new TypedShop(), member.address, Duration.ofSeconds(30));
  }

  private static void runEarlierClient(DepotCluster cluster) throws IOException {
    var client = DepotCluster.jvm(/* isEarlier= */ true).main(Shop.Client.class);
    assertThat(cluster.outputOf(client.add(cluster.member(1).address)))
        .containsSubsequence("item=old]", "SOLD_OUT", "Books[orders=[Order[");
  }

  private static void runBesideEarlierMembers(DepotCluster cluster) throws IOException {
    Member canary = cluster.member(1);
    deploy(canary, TypedShop.class);
    canary.takeTheLead();
    runEarlierClient(cluster);
    try (var atNew = connect(canary);
        var atOld = connect(cluster.member(2))) {
      assertThat(atNew.call(new Place("at new")).join().item()).isEqualTo("at new");
      assertThat(atOld.call(new Place("at old")).join().item()).isEqualTo("at old");
      assertThat(outcome(atNew.call("k", DAY, new Place("early"))))
          .startsWith("UNREADABLE_COMMAND")
          .contains("paxos:once");
      assertThat(outcome(atOld.call("k", DAY, new Place("early"))))
          .startsWith("INVALID")
          .contains("paxos:once");
      canary.awaitOutput("MAILED");
      await(() -> canary.status().contains("removes its delivered rows fails"));
      assertThat(atOld.call(new Audit()).join().mails()).isEqualTo(3);
    }
    cluster.assertAllRun();
  }

  @Test
  void convertsRollsBackUpgradesAndDropsItsOutbox() throws IOException {
    try (var cluster = new DepotCluster(directory)) {
      Member canary = cluster.member(1);
      cluster.members.forEach(it -> it.program = Shop.class);
      cluster.members.forEach(it -> it.isEarlier = true);
      cluster.restart();
      await(() -> canary.status().contains("uses level 10"));
      runBesideEarlierMembers(cluster);

      canary.post("/snapshot", ""); // It has the hidden tables, which are still empty.
      deploy(canary, Shop.class);
      try (var client = connect(canary)) {
        await(() -> client.call(new Audit()).join().mails() == 0);
      }

      for (Member member : cluster.members) {
        deploy(member, TypedShop.class);
      }
      Order first;
      try (var client = connect(canary)) {
        first = client.call("k", DAY, new Place("keyed")).join();
        runEarlierClient(cluster);
        await(() -> client.call(new Audit()).join().mails() == 0);
      }
      assertThat(cluster.members)
          .anyMatch(it -> it.process.output().contains("MAILED " + first.id()));

      for (Member member : cluster.members) { // Each log still has the removals.
        member.options.add("-D" + TypedShop.NO_OUTBOX + "=true");
        member.restart();
      }
      try (var client = connect(cluster.member(2))) {
        assertThat(client.call("k", DAY, new Place("keyed")).join()).isEqualTo(first);
        Shop.Books books = client.call(new Audit()).join();
        assertThat(books.mails()).isZero();
        assertThat(books.orders())
            .map(Order::item)
            .containsExactly("old", "at new", "at old", "keyed", "old");
      }
      cluster.erase();
      cluster.assertAllRun();
    }
  }
}
