package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.Depot.outcome;
import static io.github.multipaxos.system.tables.DepotCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.cli.PaxosCommand;
import io.github.multipaxos.host.disk.Volumes;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.system.tables.Depot.Op;
import io.github.multipaxos.system.tables.DepotCluster.Member;
import io.github.multipaxos.table.index.Index;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules ST1, ST7 and BD5 on processes that keep their tables on disk. */
@Tag("full")
class TablesOnDiskIT {

  private static final int ROWS = 40_000;

  /** Has an index that never lets a restore end, so that a kill is sure to interrupt it. */
  static final class Stalling extends Churn {
    private static final transient AtomicInteger CALLS = new AtomicInteger();

    Stalling() {
      declareIndex(State::rows, Index.of("stalling", Long.class, Stalling::stall));
    }

    private static Long stall(Long value) {
      if (CALLS.incrementAndGet() == ROWS / 2) {
        System.out.println("STALLED");
        new CompletableFuture<Void>().join();
      }
      return value;
    }

    public static void main(String[] settings) throws Exception {
      Depot.serve(Replica.start(new Stalling(), Depot.settings(settings)));
    }
  }

  private DepotCluster cluster;

  @BeforeEach
  void create(@TempDir Path directory) {
    cluster = new DepotCluster(directory);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static void switchTo(String store, Member member) throws IOException {
    member.store(store);
    member.restart();
    assertThat(member.status()).contains("store: " + store);
    assertThat(Files.exists(member.data.resolve("tables"))).isEqualTo(store.equals("disk"));
  }

  /** Leaves the member amid a restore to disk, where its next start kills it. */
  private static void stall(Member member) throws IOException {
    member.store("disk");
    member.program = Stalling.class;
    member.launch();
    member.awaitOutput("STALLED");
    assertThat(member.data.resolve("tables/db/CURRENT")).exists();
    member.program = Churn.class;
  }

  @Test
  void membersSwitchToDiskAndBackUnderLoad() throws Exception {
    cluster.members.forEach(it -> it.program = Churn.class);
    cluster.restart();
    cluster.exec(Op.ADD.of(ROWS));
    cluster.erase(); // Only a snapshot has the rows now, also for the member that joins.

    Churn.underLoad(
        cluster,
        Duration.ofMillis(500),
        () -> {
          stall(cluster.member(1));
          for (Member member : cluster.members) {
            switchTo("disk", member);
            member.post("/snapshot", "");
          }
          cluster.join("disk");
          stall(cluster.member(1));
          switchTo("heap", cluster.member(1));
          return null;
        });

    // Timers put back each row that the load removes.
    await(() -> cluster.query(Op.SIZE) == ROWS);
    assertThat(cluster.member(4).tableFiles()).isNotEmpty();
    cluster.erase();
    cluster.assertAllRun();
    for (Member member : cluster.members) {
      assertThat(member.status()).doesNotContain("NOT_COMPARED", "UNSAFE_STATE", "differ");
    }
  }

  @Test
  void aDamagedFileStopsOnlyItsMemberUntilARestart() throws IOException {
    Member damaged = cluster.member(3);
    cluster.members.forEach(it -> it.store("disk"));
    cluster.restart();
    cluster.exec(Op.ADD.of(1000));
    assertThat(rowsOn(damaged)).isEqualTo(1000);
    damaged.post("/snapshot", "");
    damaged.restart(); // The rows are in files now, and in no cache.

    assertThat(damaged.tableFiles()).isNotEmpty();
    for (Path file : damaged.tableFiles()) {
      Files.write(file, new byte[(int) Files.size(file) / 2], StandardOpenOption.WRITE);
    }
    assertThat(cluster.client().exec(Op.ROWS.of(10)).join().rows()).hasSize(10);

    assertThat(damaged.process.awaitExit()).isEqualTo(1);
    assertThat(damaged.process.output())
        .contains("checksum mismatch", "a restart rebuilds the tables");
    cluster.exec(Op.ADD.of(1));
    damaged.restart();
    assertThat(rowsOn(damaged)).isEqualTo(1001);
    damaged.post("/snapshot", ""); // This verifies every row.
    cluster.assertAllRun();
  }

  private static long rowsOn(Member member) {
    try (var client = Depot.connect(member.address)) {
      return client.query(Op.SIZE.of(0)).join().value().number();
    }
  }

  @Test
  void aDiskWithoutRoomForSnapshotsMakesAllMembersFull() throws IOException {
    Member tight = cluster.member(3);
    cluster.restart();
    cluster.exec(Op.ADD.of(300));

    tight.settings.add("snapshot-bytes=" + Files.getFileStore(tight.data).getTotalSpace());
    switchTo("disk", tight);

    for (Member member : cluster.members) {
      await(() -> member.status().contains("STATE_FULL"));
      try (var client = Depot.connect(member.address)) {
        assertThat(outcome(client.exec(Op.ADD.of(1)))).startsWith("STATE_FULL").contains("disk");
      }
    }
    assertThat(rowsOn(tight)).isEqualTo(300);
    tight.post("/snapshot", "");
    cluster.exec(Op.CLEAR.of(0));

    tight.settings.add("snapshot-bytes=16MiB");
    tight.restart();
    await(() -> outcome(cluster.client().exec(Op.ADD.of(1))).equals("OK"));
    cluster.assertAllRun();
  }

  @Test
  void aRetiredDirectoryKeepsNoTables() throws IOException {
    cluster.members.forEach(it -> it.store("disk"));
    cluster.restart();
    cluster.exec(Op.ADD.of(300));
    for (Member member : cluster.members) {
      await(() -> Files.exists(member.data.resolve("tables/db/CURRENT")));
    }
    cluster.close();

    Path replaced = cluster.member(1).data;
    Volumes.retire(replaced, StoredReplica.in(replaced, /* isInUse= */ false).identity());
    cluster.outputOf(
        cluster
            .jvm(/* isEarlier= */ false)
            .main(PaxosCommand.class)
            .add(
                "recover",
                cluster.member(2).data,
                "--in-place",
                "--host=2",
                "--all",
                "--accept-data-loss",
                "--cluster=next"));

    for (Member member : cluster.members.subList(0, 2)) {
      try (var files = Files.walk(member.data)) {
        assertThat(files)
            .anyMatch(it -> it.endsWith(".retired"))
            .noneMatch(it -> it.endsWith("tables"));
      }
    }
  }
}
