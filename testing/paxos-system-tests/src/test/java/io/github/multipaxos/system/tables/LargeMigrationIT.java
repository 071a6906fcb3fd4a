package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.system.tables.Balances.Audit;
import io.github.multipaxos.system.tables.Balances.Deposit;
import io.github.multipaxos.system.tables.Balances.HasMigrated;
import io.github.multipaxos.system.tables.Balances.Request;
import io.github.multipaxos.system.tables.Balances.SetLimit;
import io.github.multipaxos.system.tables.DepotCluster.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes go through the releases of {@link Balances} (rules RL8 to RL11). */
@Tag("full")
class LargeMigrationIT {

  /** The even accounts below this one have a row from the start. */
  private static final int END = 2 * 1_000_000;

  private static final int PER_COMMAND = 20_000;

  @TempDir private Path directory;

  /** What each account must have. The load also opens odd accounts, and some beyond the end. */
  private final long[] cents = new long[END + END / 10];

  private volatile boolean isDone;

  private static PaxosClient<Request, Object, Object> connect(String servers) {
    Duration patience = Duration.ofMinutes(2);
    return RemoteClient.builder(new Balances.InCents().service())
        .options(ClientOptions.defaults().withTimeout(patience).withTtl(patience))
        .seeds(servers)
        .stayWithFirstSeed()
        .start();
  }

  private CompletableFuture<Void> deposit(PaxosClient<?, ?, ?> client, int from, int to) {
    long last = 0;
    for (int account = from; account < to; account += 2) {
      cents[account] += 100;
      last = cents[account];
    }
    long expected = last;
    return client
        .call(new Deposit(from, to))
        .thenAccept(it -> assertThat(it).as("the account %d", from).isEqualTo(expected));
  }

  /** No command may fail. The pauses leave the cores to the migration. */
  private void load(PaxosClient<?, ?, ?> client) {
    Random random = new Random(1);
    while (!isDone) {
      IntStream accounts = random.ints(0, cents.length).distinct().limit(8);
      accounts
          .mapToObj(it -> deposit(client, it, it + 1))
          .toList()
          .forEach(CompletableFuture::join);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
  }

  /** Lets the migration run through a quarter of the rows, and kills its leader on the way. */
  private static void killAmidTheMigration(Member leader, PaxosClient<?, ?, ?> client)
      throws IOException {
    client.call(new SetLimit(END / 4)).join();
    leader.takeTheLead();
    DepotCluster.await(() -> client.call(new HasMigrated(END / 40)).join());
    leader.restart();
  }

  private long expectedHash() {
    long hash = 0;
    for (int account = 0; account < cents.length; account++) {
      hash = cents[account] == 0 ? hash : Audit.mix(hash, account, cents[account]);
    }
    return hash;
  }

  @Test
  void migratesAMillionRowsOnceDespiteAKillAndAMemberJoinsWithoutTheCode() throws Exception {
    try (var cluster = new DepotCluster(directory)) {
      for (Member member : cluster.members) {
        member.program = Balances.Migrating.class;
        member.options.add("-Xmx512m");
      }
      cluster.restart();
      try (var client = connect(cluster.servers())) {
        for (int from = 0; from < END; from += PER_COMMAND) {
          deposit(client, from, from + PER_COMMAND).join();
        }
        cluster.erase(); // Its snapshots spare each restart the filling.
        CompletableFuture<Void> load = CompletableFuture.runAsync(() -> load(client));
        try {
          cluster.member(1).post("/members", "upgrade");
          killAmidTheMigration(cluster.member(1), client);
          client.call(new SetLimit(Integer.MAX_VALUE)).join();
          DepotCluster.await(() -> cluster.member(1).status().contains("its code may be deleted"));

          for (Member member : cluster.members) {
            member.program = Balances.InCents.class;
            member.restart();
          }
          cluster.join("disk");
        } finally {
          isDone = true;
        }
        load.join();
      }

      for (Member member : cluster.members) {
        try (var client = connect(member.address)) {
          assertThat(client.call(new Audit()).join()).as(member.address).isEqualTo(expectedHash());
        }
      }
      cluster.assertAllRun();
    }
  }
}
