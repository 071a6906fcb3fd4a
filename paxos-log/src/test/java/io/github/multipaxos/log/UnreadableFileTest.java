package io.github.multipaxos.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.fixture.WatchedDirectory;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.log.snapshot.FileSnapshotStore;
import io.github.multipaxos.log.snapshot.SnapshotSamples;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.ShortageException;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What cannot be read is not called damaged, and its cause is kept. */
class UnreadableFileTest {

  private final CheckedLog node = new CheckedLog(new SimulatedDirectory());

  static FileLog logIn(StorageDirectory directory) {
    return SimulatedLog.in(directory, CheckedLog.SMALL, new ManualScheduler(), () -> 1);
  }

  static Identity open(FileLog log) throws IOException {
    return log.open(
        TestRecords.CLUSTER,
        TestRecords.NODE,
        Set.of(TestRecords.NODE),
        record -> {},
        (reason, cause) -> {});
  }

  @Test
  void aHeaderThatTheDiskDoesNotGiveIsNotCalledDamaged() throws IOException {
    node.open();
    node.vote(1, 2);
    node.close();
    String name = "segment-000000000001.log";
    FileLog log = logIn(node.directory().copy().failReads(name, 0));

    assertThatThrownBy(() -> open(log))
        .hasMessageContaining(name + " cannot be read at offset 0: Input/output error")
        .hasMessageNotContaining("is damaged")
        .hasRootCauseMessage("Input/output error");
  }

  @Test
  void oneReadableCopyOfTheIdentityIsEnough() throws IOException {
    Identity before = node.open();
    node.close();
    FileLog log = logIn(node.directory().copy().failReads("identity", 0));

    Identity after = open(log);

    assertThat(after.incarnation()).isEqualTo(before.incarnation());
    assertThat(after.boot()).isEqualTo(before.boot() + 1);
  }

  @Test
  void aSlotCanBeReadOnceThereAreFileDescriptorsAgain() throws IOException {
    SimulatedDirectory files = new SimulatedDirectory();
    Runnable[] before = {() -> {}};
    FileLog log = logIn(WatchedDirectory.beforeOpening(files, before));
    open(log);
    log.append(List.of(TestRecords.voted(1, 1, "one")), () -> {});
    log.close();
    FileLog again = logIn(WatchedDirectory.beforeOpening(files, before));
    open(again);
    before[0] = () -> sneak(new FileSystemException("x", null, "Too many open files"));

    assertThatThrownBy(() -> again.read(1, 1, 100))
        .isInstanceOf(ShortageException.class)
        .hasMessage("cannot open /simulated/segment-000000000001.log: Too many open files");
    before[0] = () -> {};

    assertThat(again.read(1, 1, 100)).hasSize(1);
  }

  @Test
  void aSnapshotIsNotPassedOverForWantOfFileDescriptors() throws IOException {
    node.open();
    SnapshotId snapshot =
        SnapshotSamples.take(node.log().snapshots(), 7, SnapshotSamples.content(10, 7));
    node.close();
    Runnable[] before = {() -> sneak(new FileSystemException("x", null, "Too many open files"))};
    StorageDirectory directory = WatchedDirectory.beforeOpening(node.directory().copy(), before);

    assertThatThrownBy(() -> FileSnapshotStore.in(directory, TestRecords.CLUSTER, directory.list()))
        .isInstanceOf(ShortageException.class)
        .hasMessageEndingWith("snapshot-0000000000000000007.bin: Too many open files");
    before[0] = () -> {};

    assertThat(FileSnapshotStore.in(directory, TestRecords.CLUSTER, directory.list()).list())
        .containsExactly(snapshot);
  }

  @Test
  void aFailingDiskAtTheOpeningOfAFileIsNoShortage() throws IOException {
    node.open();
    node.vote(1, 1);
    SnapshotId snapshot =
        SnapshotSamples.take(node.log().snapshots(), 1, SnapshotSamples.content(10, 1));
    node.close();
    Runnable[] before = {() -> {}};
    FileLog log = logIn(WatchedDirectory.beforeOpening(node.directory().copy(), before));
    open(log);
    before[0] = () -> sneak(new FileSystemException("x", null, "Input/output error"));

    assertThatThrownBy(() -> log.read(1, 1, 100))
        .isExactlyInstanceOf(IOException.class)
        .hasMessageEndingWith(".log: Input/output error; check the disk");
    assertThatThrownBy(() -> log.snapshots().open(snapshot))
        .isExactlyInstanceOf(IOException.class)
        .hasMessageContaining("Input/output error; check the disk");
  }

  @SuppressWarnings("unchecked")
  static <T extends Throwable> void sneak(Throwable checked) throws T {
    throw (T) checked;
  }

  /** The message of the exception for a directory that is not empty is nothing but its path. */
  @Test
  void aFileThatCannotBeDeletedIsNamedWithTheReason() {
    SimulatedDirectory directory = new SimulatedDirectory();
    directory.damage("next-1.tmp", new byte[0]);
    String path = "/simulated/next-1.tmp";
    Runnable[] before = {() -> sneak(new DirectoryNotEmptyException(path))};
    StorageDirectory watched = WatchedDirectory.beforeDeletion(directory, before);

    assertThatThrownBy(() -> open(logIn(watched)))
        .hasMessage("cannot open the log in /simulated: " + path + ": DirectoryNotEmptyException");
  }
}
