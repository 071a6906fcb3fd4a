package io.github.multipaxos.table.rocksdb;

import static io.github.multipaxos.table.rocksdb.Disk.key;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.files.DiskErrors;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Uses a store while it takes the file descriptors of its own process away. */
final class ShortProcess {
  private static final int ROWS = 300;

  private interface Step {
    void run() throws Exception;
  }

  private final Disk disk;
  private final int spare;
  private RocksDB rocks;

  private ShortProcess(Disk disk, int spare) {
    this.disk = disk;
    this.spare = spare;
  }

  public static void main(String[] args) throws Exception {
    Path directory = Path.of(args[0]);
    new RocksFactory().open(directory.resolve("first"), 256 << 20, 0, null).close();
    for (int spare = 0; spare < 3; spare++) {
      try (Disk disk = new Disk(directory, 0, 64)) {
        new ShortProcess(disk, spare).run();
      }
    }
  }

  private void run() throws Exception {
    whileShort("open", () -> disk.fill(ROWS));
    disk.trees.use(db -> rocks = db.rocks);
    // From now on, RocksDB keeps no file open between two reads.
    rocks.setDBOptions(MutableDBOptions.builder().setMaxOpenFiles(10).build());
    whileShort(
        "write",
        () -> {
          for (int i = 0; i < 5; i++) {
            disk.rows.put(key(i), "-row " + i + " for a moment");
            disk.rows.put(key(i), "-row " + i);
            disk.trees.use(db -> db.flush(/* waits= */ false));
          }
        });
    whileShort("restore", disk::restart);
    whileShort("get", () -> assertThat(disk.rows.get(key(200))).isEqualTo("-row 200"));
    whileShort("scan", this::requireAllRows);
    whileShort(
        "erase",
        () -> {
          disk.store.backing().beginPurge();
          while (!disk.store.backing().purge()) {
            disk.rest(Duration.ofMinutes(1));
            Thread.sleep(10);
          }
        });
    requireAllRows();
    disk.rest(Duration.ZERO);
  }

  private void requireAllRows() {
    assertThat(disk.rows.descendingMap().values().stream().toList())
        .isEqualTo(IntStream.range(0, ROWS).mapToObj(it -> "-row " + (ROWS - 1 - it)).toList());
  }

  private long troubles() throws RocksDBException {
    return disk.trees.stalled().toNanos()
        + (rocks == null ? 0 : rocks.getLongProperty("rocksdb.background-errors"));
  }

  /** Gives the descriptors back when the step has met the shortage, or has ended without it. */
  private void whileShort(String name, Step step) throws Exception {
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              step.run();
              return true;
            });
    long before = troubles();
    List<FileInputStream> taken = takeDescriptors();
    assertThat(DiskErrors.isShortageOfProcess("Zu viele offene Dateien")).isTrue();
    Thread thread = new Thread(task);
    thread.setDaemon(true);
    thread.start();
    while (!task.isDone() && troubles() == before) {
      Thread.sleep(5);
    }
    boolean hasMet = troubles() > before;
    for (FileInputStream each : taken) {
      each.close();
    }
    task.get();
    System.out.println(name + " with " + spare + (hasMet ? " has waited" : " has not waited"));
  }

  private List<FileInputStream> takeDescriptors() throws IOException {
    List<FileInputStream> taken = new ArrayList<>();
    try {
      while (true) {
        taken.add(new FileInputStream("/dev/null"));
      }
    } catch (FileNotFoundException e) {
      for (int i = 0; i < spare; i++) {
        taken.remove(0).close();
      }
      return taken;
    }
  }
}
