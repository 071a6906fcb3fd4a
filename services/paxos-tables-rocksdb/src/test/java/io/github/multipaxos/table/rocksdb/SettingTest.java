package io.github.multipaxos.table.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.StateStatistics;
import io.github.multipaxos.files.TableFiles;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * One setting moves the tables of a member (rules ST1 and ST11). Its files and threads are the
 * subject.
 */
class SettingTest {
  record State(Table<Long, String> rows) {}

  static final class Texts extends TableMachine<State, Long, Boolean> {
    @Override
    @SuppressWarnings({
      "ReferenceEquality",
      "BoxedPrimitiveEquality",
      "IdentityBinaryExpression"
    }) // that mistake is a subject
    public Boolean apply(Long rows, Moment at) {
      LongStream.range(0, rows).forEach(it -> state().rows().put(1000 + it, "x".repeat(1000)));
      return rows == 0 && state().rows().firstKey() == state().rows().firstKey();
    }
  }

  @TempDir private Path data;

  private Replica<State, Long, Boolean> start(String store) throws IOException {
    Settings settings =
        Settings.of(
            Map.of("tables.store", store, "segment-bytes", "1MiB", "data", data.toString()));
    return Replica.builder(new Texts())
        .node(node -> ClusterFixture.alone(node).settings(settings).log(FileLog.from(settings)))
        .start();
  }

  /** The directory of the tables may be a mount point, whose mode stays. */
  @Test
  @DisabledOnOs(OS.WINDOWS)
  void onlyTheOwnerReachesTheFilesOfRocksDb() throws Exception {
    try (var replica = start("disk")) {
      replica.whenReady().join();

      assertThat(Files.getPosixFilePermissions(data.resolve("tables/db")))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Test
  void aMemberSwitchesToDiskAndBack() throws Exception {
    long rows = 0;
    for (String store : List.of("heap", "Disk", "disk", "heap")) {
      try (var replica = start(store)) {
        assertThat(replica.read(it -> it.rows().values().stream().toList().size()).join())
            .isEqualTo(rows);
        rows += 1500;
        replica.propose(rows).join();
        replica.node().snapshot().join();
        assertThat(Files.exists(data.resolve("tables/db/CURRENT")))
            .isEqualTo(!store.equals("heap"));
        StateStatistics status = replica.node().details().statistics();
        assertThat(status.store()).isEqualToIgnoringCase(store);
        assertThat(status.lastRestore().isZero()).isEqualTo(rows == 1500);
      }
      assertThat(data.resolve("tables")).doesNotExist();
      Files.writeString(
          Files.createDirectory(TableFiles.create(data)).resolve("CURRENT"), "left by a kill");
    }
  }

  @Test
  void aDirectoryOfTheApplicationIsNeverDeleted() throws IOException {
    start("heap").close();
    Path own =
        Files.writeString(
            Files.createDirectories(data.resolve("tables/db")).resolve("rows"), "mine");

    start("heap").close();

    assertThatThrownBy(() -> start("disk")).hasMessageContaining("move it away");
    assertThat(own).hasContent("mine");
    assertThatThrownBy(() -> start("rocksdb"))
        .hasMessageContainingAll("tables.store", "heap or disk");
  }

  @Test
  void aTestClusterFindsWhatDiffersOnDisk() {
    var cluster = TestCluster.start(Texts::new);
    cluster.propose(3L).join();

    assertThatThrownBy(cluster.propose(0L)::join).hasMessageContaining("== on keys");
    assertThatThrownBy(cluster::close).isInstanceOf(AssertionError.class);
  }
}
