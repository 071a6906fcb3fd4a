package io.github.multipaxos.log.snapshot;

import static io.github.multipaxos.log.snapshot.SnapshotSamples.content;
import static io.github.multipaxos.log.snapshot.SnapshotSamples.read;
import static io.github.multipaxos.log.snapshot.SnapshotSamples.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.CrashOutcomes;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogInspection;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.inspect.SnapshotFileInfo;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a snapshot overwrites the file of a removed one, unless that is still in use. */
class ReserveFileTest {

  private static final byte[] LARGE = content((int) ReserveFile.STEP_BYTES + 1000, 1);
  private static final byte[] SMALL = content(100, 2);

  private final SimulatedDirectory directory = new SimulatedDirectory();
  private final CheckedLog node = new CheckedLog(directory);
  private SnapshotStore store;

  @BeforeEach
  void open() throws IOException {
    node.open();
    store = node.log().snapshots();
  }

  @Test
  void overwritesADurablyRenamedFileAndCutsItInSteps() throws IOException {
    SnapshotId old = take(store, 1, LARGE);
    List<String> operations = new ArrayList<>();
    directory.fault(operation -> operations.add(operation.split(" ", -1)[0]));

    store.remove(old);
    assertThat(operations).containsExactly("rename", "force");
    SnapshotId next = take(store, 2, SMALL);

    assertThat(operations).doesNotContain("create", "delete");
    assertThat(operations).containsSequence("truncate", "force", "truncate", "force");
    assertThat(read(store, next)).contains(SMALL);
  }

  @Test
  void leavesTheContentToABackupThatReadsIt() throws IOException {
    SnapshotId old = take(store, 1, LARGE);
    try (InputStream backup = store.open(old).orElseThrow()) {
      store.remove(old);
      take(store, 2, SMALL);

      assertThat(Arrays.mismatch(backup.readAllBytes(), LARGE)).isEqualTo(-1);
    }
  }

  @Test
  void leavesTheContentToAHardLink(@TempDir Path disk) throws IOException {
    store = FileSnapshotStore.in(new DiskDirectory(disk), TestRecords.CLUSTER, List.of());
    SnapshotId old = take(store, 1, LARGE);
    Path copy = Files.createLink(disk.resolve("copy"), disk.resolve(LogFormat.snapshotName(1)));

    store.remove(old);
    take(store, 2, SMALL);

    assertThat(Files.size(copy)).isEqualTo(SnapshotHeader.BYTES + LARGE.length);
  }

  @Test
  void leavesTheTargetOfASymbolicLink(@TempDir Path disk) throws IOException {
    store = FileSnapshotStore.in(new DiskDirectory(disk), TestRecords.CLUSTER, List.of());
    SnapshotId old = take(store, 1, LARGE);
    Path name = disk.resolve(LogFormat.snapshotName(1));
    Path moved = Files.move(name, disk.resolve("moved"));
    Files.createSymbolicLink(name, moved);

    store.remove(old);
    take(store, 2, SMALL);

    assertThat(Files.size(moved)).isEqualTo(SnapshotHeader.BYTES + LARGE.length);
  }

  /** A backup of a linked snapshot opens its file without the store's lock. */
  @Test
  void keepsABackupFromOpeningAFileThatIsBeingRetired() throws Exception {
    FileSnapshotStore plain = FileSnapshotStore.in(directory, TestRecords.CLUSTER, List.of());
    SnapshotId old = take(plain, 1, LARGE);
    Thread backup = new Thread(() -> plain.protect(old).run());
    List<Thread.State> states = new ArrayList<>();
    directory.fault(
        operation -> {
          if (operation.startsWith("rename")) {
            backup.start();
            while (backup.isAlive() && backup.getState() != Thread.State.BLOCKED) {
              Thread.onSpinWait();
            }
            states.add(backup.getState());
          }
        });

    plain.remove(old);
    backup.join();

    assertThat(states).containsExactly(Thread.State.BLOCKED);
  }

  @Test
  void listsOnlyIntactSnapshotsAfterAPowerCutAtAnyPointOfReuse() throws IOException {
    SnapshotId old = take(store, 1, LARGE);
    SnapshotId kept = take(store, 2, SMALL);
    byte[] content = content(3000, 3);
    directory.fault(operation -> checkPowerCuts(kept));

    store.remove(old);
    SnapshotId next = take(store, 3, content);

    checkPowerCuts(next);
  }

  /** Data may reach the disk without the renames before it, and renames without the data. */
  private void checkPowerCuts(SnapshotId expected) throws IOException {
    for (int outcome = 0; outcome < 4; outcome++) {
      boolean keepsData = outcome % 2 == 0;
      boolean keepsNames = outcome < 2;
      SimulatedDirectory image =
          directory.afterCrash(CrashOutcomes.keeping(sector -> keepsData, keepsNames));
      CheckedLog restarted = new CheckedLog(image);
      restarted.open();
      SnapshotStore found = restarted.log().snapshots();
      assertThat(image.list()).doesNotContain(ReserveFile.NAME);
      assertThat(found.list()).contains(expected);
      for (SnapshotId snapshot : found.list()) {
        try (InputStream in = found.open(snapshot).orElse(null)) {
          assertThat(in).as("the content of %s", snapshot).isNotNull();
        }
      }
    }
  }

  @Test
  void anInspectionTurnsToTheSnapshotThatHasOverwrittenItsFile() throws IOException {
    SnapshotId old = take(store, 1, LARGE);
    StorageDirectory running =
        (StorageDirectory)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StorageDirectory.class},
                (proxy, method, arguments) -> {
                  Object result = method.invoke(directory, arguments);
                  if (result instanceof StorageFile
                      && arguments[0].equals(LogFormat.snapshotName(1))) {
                    store.remove(old);
                    take(store, 2, SMALL);
                  }
                  return result;
                });
    List<Object> seen = new ArrayList<>();

    LogInspection.of(running, true)
        .walkSnapshots(
            new LogVisitor() {
              @Override
              public void snapshot(SnapshotFileInfo found) {
                seen.add(found.snapshot());
              }

              @Override
              public void finding(LogFinding finding) {
                seen.add(finding);
              }
            });

    assertThat(seen).containsExactly(SnapshotSamples.idOf(2, SMALL));
  }

  @Test
  void keepsNoFileWhoseRenameIsNotDurable() throws IOException {
    SnapshotId old = take(store, 1, LARGE);
    directory.fault(
        operation -> {
          if (operation.equals("force directory")) {
            throw new IOException("Input/output error");
          }
        });

    assertThatThrownBy(() -> store.remove(old)).hasMessage("Input/output error");

    assertThat(directory.list()).doesNotContain(ReserveFile.NAME);
  }

  @Test
  void givesItsRoomToTheLogOnAFullDisk() throws IOException {
    store.remove(take(store, 1, LARGE));
    directory.capacityBytes(directory.bytes());

    for (long slot = 1; slot < 1000 && directory.list().contains(ReserveFile.NAME); slot++) {
      node.vote(slot, slot);
    }

    assertThat(directory.list()).doesNotContain(ReserveFile.NAME);
    assertThat(node.shortages()).isEmpty();
  }

  @Test
  void givesItsRoomToAFetch() throws IOException {
    SnapshotId old = take(store, 1, LARGE);
    store.open(old).orElseThrow().close();
    store.remove(old);
    assertThat(directory.list()).contains(ReserveFile.NAME);

    store.assemble(new SnapshotId(2, 1000, 0), 0, Bytes.wrap(SMALL));

    assertThat(directory.list()).doesNotContain(ReserveFile.NAME);
  }

  @Test
  void isDeletedWhenTheLogCloses() throws IOException {
    store.remove(take(store, 1, LARGE));

    node.log().close();

    assertThat(directory.list()).doesNotContain(ReserveFile.NAME);
  }
}
