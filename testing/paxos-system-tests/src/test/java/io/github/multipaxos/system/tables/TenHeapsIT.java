package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.cli.PaxosCommand;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.system.tables.Depot.Op;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A state is ten times as large as the heap of each process that handles it. */
@Tag("full")
class TenHeapsIT {

  private static final int HEAP_MIB = 24;
  private static final long STATE_BYTES = (10L * HEAP_MIB) << 20;
  private static final int ROWS = 63_000;

  /** Continues from a backup, as a test of an application does. */
  static final class Replaying {
    public static void main(String[] backup) {
      try (var cluster = TestCluster.from(Path.of(backup[0]), Depot::new)) {
        cluster.propose(Op.ADD.of(1)).join();
        System.out.println("rows " + cluster.read(it -> it.rows().size()).join());
      }
    }
  }

  @TempDir private Path directory;

  private Jvm small(Class<?> program) throws IOException {
    Path temporary = Files.createDirectories(directory.resolve("tmp"));
    return Jvm.small(HEAP_MIB)
        .add(DepotCluster.EXIT_FLAG, "-Djava.io.tmpdir=" + temporary)
        .main(program);
  }

  @Test
  void isBackedUpExportedAndReplayed() throws IOException {
    Path backup = directory.resolve("depot.backup");
    Path export = directory.resolve("depot.jsonl");
    try (var cluster = new DepotCluster(directory)) {
      var alone = cluster.member(1);
      cluster.members.subList(1, 3).clear();
      alone.settings.add("members=" + Loopback.members(1));
      alone.options.add("-Xmx" + HEAP_MIB + "m");
      alone.settings.addAll(List.of("snapshot-bytes=0", "segment-bytes=16MiB"));
      alone.store("disk");
      alone.restart();
      for (int rows = 0; rows < ROWS; rows += 200) {
        cluster.exec(Op.ADD.of(200));
      }

      cluster.outputOf(
          small(PaxosCommand.class).add("backup", backup, "--endpoint=" + alone.status));
      cluster.assertAllRun();
      alone.process.close();
      assertThat(Files.size(backup)).isGreaterThan(STATE_BYTES);

      assertThat(cluster.outputOf(small(PaxosCommand.class).add("export", backup, "--to", export)))
          .containsPattern("exported 63,?0\\d\\d rows");
      assertThat(Files.size(export)).isGreaterThan(STATE_BYTES);
      Files.delete(export);

      assertThat(cluster.outputOf(small(Replaying.class).add(backup)))
          .contains("rows " + (ROWS + 1));
      assertThat(directory.resolve("tmp")).isEmptyDirectory();
    }
  }
}
