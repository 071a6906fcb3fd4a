package io.github.multipaxos.log.snapshot;

import static io.github.multipaxos.log.snapshot.SnapshotSamples.content;
import static io.github.multipaxos.log.snapshot.SnapshotSamples.idOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.FileSnapshots;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.OpenedSnapshot;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.PartialSnapshot;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.ShortageException;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots with files: taken, fetched, damaged, and cut off by a loss of power. */
class LinkingSnapshotStoreTest {

  private static final byte[] REST = content(700, 1);

  @TempDir Path root;
  private final List<Set<String>> verified = new ArrayList<>();
  private Path live;
  private StorageDirectory directory;
  private LinkingSnapshotStore store;

  @BeforeEach
  void createStore() throws IOException {
    live = Files.createDirectory(root.resolve("live"));
    directory = disk("data");
    store = open(directory);
    add("a", 3000);
    add("empty", 0);
    add("sub/b", 5000);
  }

  private StorageDirectory disk(String name) throws IOException {
    return new DiskDirectory(Files.createDirectory(root.resolve(name)));
  }

  private static LinkingSnapshotStore open(StorageDirectory directory) throws IOException {
    return LinkingSnapshotStore.in(directory, new ClusterId("test"), directory.list());
  }

  private void add(String name, int bytes) throws IOException {
    Files.write(FileTrees.place(live, name), content(bytes, name.hashCode()));
  }

  private SnapshotId take(LinkingSnapshotStore into, long slot) throws IOException {
    Path work = into.newWorkDirectory();
    try {
      for (Map.Entry<String, Path> file : FileTrees.filesIn(live).entrySet()) {
        Files.createLink(FileTrees.place(work, file.getKey()), file.getValue());
      }
      try (SnapshotStore.Draft draft = into.begin(slot, work, verified::add)) {
        draft.write(REST, 0, REST.length);
        return draft.finish();
      }
    } finally {
      FileTrees.delete(work);
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void letsOnlyTheOwnerReadALinkedFile() throws IOException {
    Files.setPosixFilePermissions(live.resolve("a"), PosixFilePermissions.fromString("r--r--r--"));

    take(store, 1);

    assertThat(Files.getPosixFilePermissions(live.resolve("a")))
        .isEqualTo(PosixFilePermissions.fromString("r--------"));
    assertThat(Files.getPosixFilePermissions(store.newWorkDirectory()))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void hashesNewFilesAtThePaceItIsGiven() throws IOException {
    Path work = store.newWorkDirectory();
    Files.createLink(work.resolve("a"), live.resolve("a"));
    ByteArrayOutputStream paced = new ByteArrayOutputStream();
    FileSnapshots.Verifier verifier =
        new FileSnapshots.Verifier() {
          @Override
          public void verify(Set<String> names) {}

          @Override
          public OutputStream pace() {
            return paced;
          }
        };

    store.begin(1, work, verifier).close();

    assertThat(paced.size()).isEqualTo(3000);
  }

  @Test
  void leavesALargeRemovedSnapshotToTheBackupThatReadsIt() throws IOException {
    Path work = store.newWorkDirectory();
    Files.createLink(work.resolve("a"), live.resolve("a"));
    SnapshotId old;
    try (SnapshotStore.Draft draft = store.begin(1, work, verified::add)) {
      draft.stream().write(content((int) ReserveFile.STEP_BYTES, 1));
      old = draft.finish();
    }

    try (InputStream backup = store.open(old).orElseThrow()) {
      store.remove(old);
      take(store, 2);

      assertThat(idOf(1, backup.readAllBytes())).isEqualTo(old);
    }
  }

  /** Transfers up to {@code limit} bytes, and returns how many were sent. */
  private long fetch(SnapshotId id, SnapshotStore to, int partBytes, long limit)
      throws IOException {
    long sent = 0;
    PartialSnapshot partial = to.incompleteDownload();
    long offset = partial.snapshot().equals(id) ? partial.bytes() : 0;
    while (offset < id.bytes() && sent < limit) {
      Bytes part = store.read(id, offset, partBytes).orElseThrow();
      sent += part.size();
      offset = to.assemble(id, offset, part);
      if (offset == 0) {
        return -1;
      }
    }
    return sent;
  }

  private long fetch(SnapshotId id, SnapshotStore to) throws IOException {
    return fetch(id, to, 100, Long.MAX_VALUE);
  }

  private void assertHasLiveFiles(LinkingSnapshotStore in, SnapshotId id) throws IOException {
    assertThat(in.list()).contains(id);
    try (InputStream whole = in.open(id).orElseThrow()) {
      assertThat(idOf(id.slot(), whole.readAllBytes())).isEqualTo(id);
    }
    Path work = Files.createTempDirectory(root, "restored");
    try (InputStream stream = in.openLinking(id, work).orElseThrow()) {
      assertThat(OpenedSnapshot.of(stream).extractFiles(work)).hasBinaryContent(REST);
    }
    assertThat(FileTrees.filesIn(work).keySet()).isEqualTo(FileTrees.filesIn(live).keySet());
    FileTrees.filesIn(live)
        .forEach((name, it) -> assertThat(work.resolve(name)).hasSameBinaryContentAs(it));
  }

  private static List<String> pooled(StorageDirectory directory) throws IOException {
    return directory.list().stream().filter(DataDirectoryFiles::isPooled).toList();
  }

  private Path pooledFile(String name) throws IOException {
    return Path.of(directory.pathOf(FilePool.nameOf(FileEntry.of(name, live.resolve(name)))));
  }

  /** Changes a bit as a disk does, without a new modification time. */
  private static void rot(Path file) throws IOException {
    FileTime modified = Files.getLastModifiedTime(file);
    byte[] bytes = Files.readAllBytes(file);
    bytes[17] ^= 1;
    Files.write(file, bytes, StandardOpenOption.WRITE);
    Files.setLastModifiedTime(file, modified);
  }

  private static Optional<String> verifyAll(LinkingSnapshotStore store, long nanos) {
    Optional<String> damage = Optional.empty();
    for (int i = 0; i < 10 && damage.isEmpty(); i++) {
      damage = store.verifySome(nanos);
    }
    return damage;
  }

  @Test
  void aSnapshotLinksItsFilesAndIsOneStream() throws IOException {
    SnapshotId id = take(store, 5);

    assertThat(Files.isSameFile(pooledFile("a"), live.resolve("a"))).isTrue();
    assertThat(store.unsharedBytes(id)).isEqualTo(id.bytes() - 8000);
    assertHasLiveFiles(store, id);
    assertHasLiveFiles(open(directory), id);
    try (InputStream whole = LinkedSnapshot.openWhole(directory, id)) {
      assertThat(OpenedSnapshot.of(whole).skipFiles()).hasBinaryContent(REST);
    }
  }

  @Test
  void neitherASnapshotNorAStartReadsOldFiles() throws IOException {
    take(store, 5);
    rot(live.resolve("a")); // only reading would show it
    add("c", 10);

    SnapshotId second = take(store, 9);
    open(directory).openAnyForm(second).orElseThrow().close();

    assertThat(pooled(directory)).hasSize(4);
    assertThatThrownBy(() -> store.open(second))
        .hasMessageContaining("store's a, has a wrong checksum");
  }

  @Test
  void copiedFilesCountAsBytesThatTheNextSnapshotWrites() throws IOException {
    Path work = store.newWorkDirectory();
    Files.copy(live.resolve("a"), work.resolve("a"));
    Files.createLink(work.resolve("b"), live.resolve("sub/b"));

    try (SnapshotStore.Draft draft = store.begin(5, work, verified::add)) {
      SnapshotId id = draft.finish();

      assertThat(store.unsharedBytes(id)).isEqualTo(id.bytes() - 5000);
    }
  }

  @Test
  void theStoreVerifiesOnlyNewFiles() throws IOException {
    take(store, 5);
    add("c", 10);
    take(store, 9);

    assertThat(verified).containsExactly(Set.of("a", "empty", "sub/b"), Set.of("c"));
  }

  @Test
  void aFileGoesWithItsLastSnapshotOrReader() throws IOException {
    SnapshotId first = take(store, 5);
    Files.delete(live.resolve("a"));
    SnapshotId second = take(store, 9);

    try (InputStream backup = store.open(first).orElseThrow()) {
      store.remove(first);
      assertThat(idOf(5, backup.readAllBytes())).isEqualTo(first);
    }
    SnapshotId third = take(store, 9);

    assertThat(pooled(directory)).hasSize(2);
    assertThat(store.list()).containsExactly(third).containsExactly(second);
    assertHasLiveFiles(store, third);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 8, 13, 100, 4000, 100_000})
  void aPeerGetsTheSameSnapshotInPartsOfAnySize(int partBytes) throws IOException {
    SnapshotId id = take(store, 5);
    LinkingSnapshotStore peer = open(new SimulatedDirectory());

    assertThat(fetch(id, peer, partBytes, Long.MAX_VALUE)).isEqualTo(id.bytes());

    assertHasLiveFiles(peer, id);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFetchThatLacksRoomSaysHowMuchAndLeavesItToTheLog(boolean hasFiles) throws IOException {
    SnapshotId id;
    if (hasFiles) {
      id = take(store, 5);
    } else {
      try (SnapshotStore.Draft draft = store.begin(5)) {
        draft.write(new byte[8700], 0, 8700);
        id = draft.finish();
      }
    }
    StorageDirectory real = disk("peer");
    Files.write(Path.of(real.pathOf(LogFormat.segmentName(1))), new byte[2000]);
    AtomicLong free = new AtomicLong(10_000);
    StorageDirectory small =
        (StorageDirectory)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StorageDirectory.class},
                (proxy, method, arguments) ->
                    method.getName().equals("usableBytes")
                        ? free.get()
                        : method.invoke(real, arguments));
    LinkingSnapshotStore peer = open(small);

    assertThatThrownBy(() -> fetch(id, peer))
        .isInstanceOf(ShortageException.class)
        .hasMessageMatching(
            ".* needs 8\\d\\d\\d more bytes .* and the log 2000, but only 10000 .*");

    free.set(10_700);
    fetch(id, peer);
    assertThat(peer.list()).containsExactly(id);
  }

  @Test
  void aPeerFetchesOnlyTheFilesThatItLacks() throws IOException {
    LinkingSnapshotStore peer = open(disk("peer"));
    fetch(take(store, 5), peer);
    add("0-new", 1000);
    SnapshotId second = take(store, 9);

    assertThat(fetch(second, peer)).isLessThan(second.bytes() - 8000 + 100);

    assertHasLiveFiles(peer, second);
  }

  @Test
  void aFileOfTheSameNameAndLengthIsAnotherFile() throws IOException {
    LinkingSnapshotStore peer = open(disk("peer"));
    take(peer, 3);
    Files.delete(live.resolve("a"));
    Files.write(live.resolve("a"), content(3000, 99));
    SnapshotId id = take(store, 5);

    fetch(id, peer);

    assertHasLiveFiles(peer, id);
  }

  @Test
  void aTransferKeepsItsFilesOverARestartAndANewerSnapshot() throws IOException {
    StorageDirectory peerDirectory = disk("peer");
    SnapshotId first = take(store, 5);
    fetch(first, open(peerDirectory), 100, 6000);
    LinkingSnapshotStore peer = open(peerDirectory);
    assertThat(peer.incompleteDownload()).isEqualTo(new PartialSnapshot(first, 6000));
    SnapshotId second = take(store, 9);

    assertThat(fetch(second, peer)).isLessThan(second.bytes() - 5500);

    assertHasLiveFiles(peer, second);
    assertThat(peerDirectory.list()).noneMatch(it -> it.endsWith(".part"));
  }

  @Test
  void aPeerRefusesADamagedFileAndTheSenderFindsIt() throws IOException {
    SnapshotId id = take(store, 5);
    rot(live.resolve("a"));
    assertThat(verifyAll(store, 0)).as("it has just been read").isEmpty();
    LinkingSnapshotStore peer = open(disk("peer"));

    assertThat(fetch(id, peer)).isEqualTo(-1);

    assertThat(peer.list()).isEmpty();
    assertThat(verifyAll(store, 0)).hasValueSatisfying(it -> assertThat(it).contains("store's a,"));
    assertThatThrownBy(() -> take(store, 9)).hasMessageContaining("damaged");
  }

  @Test
  void filesAreVerifiedAgainAfterADay() throws IOException {
    take(store, 5);
    assertThat(verifyAll(store, 0)).isEmpty();
    rot(live.resolve("sub/b"));

    assertThat(verifyAll(store, Duration.ofHours(23).toNanos())).isEmpty();
    assertThat(verifyAll(store, Duration.ofHours(25).toNanos())).isPresent();
  }

  @Test
  void verificationListsTheFilesOnceAndNotAtEachStep() throws IOException {
    take(store, 5);
    List<FileEntry> files = List.of(FileEntry.of("a", live.resolve("a")));
    FileScrubber scrubber = new FileScrubber(directory);
    AtomicLong listings = new AtomicLong();
    Supplier<List<FileEntry>> all =
        () -> {
          listings.incrementAndGet();
          return files;
        };

    assertThat(scrubber.next(all, file -> true, 0)).contains(files.get(0));
    assertThat(scrubber.proceed()).isEmpty();
    assertThat(scrubber.next(all, file -> true, 0)).isEmpty();
    assertThat(scrubber.next(all, file -> true, 0)).isEmpty();

    assertThat(listings).hasValue(1);
  }

  @Test
  void aDamagedFileIsFetchedAgainAndNoOther() throws IOException {
    SnapshotId id = take(store, 5);
    StorageDirectory peerDirectory = disk("peer");
    fetch(id, open(peerDirectory));
    rot(Path.of(peerDirectory.pathOf(pooledFile("a").getFileName().toString())));
    assertThat(verifyAll(open(peerDirectory), 0)).isPresent();
    LinkingSnapshotStore peer = open(peerDirectory);
    assertThatThrownBy(() -> peer.openAnyForm(id)).hasMessageContaining("is missing");

    assertThat(fetch(id, peer)).isBetween(3000L, 4000L);

    assertHasLiveFiles(peer, id);
  }

  @Test
  void aDamagedSnapshotDoesNotKeepAnOlderOneFromArriving() throws IOException {
    StorageDirectory peerDirectory = disk("peer");
    take(open(peerDirectory), 9);
    Files.delete(Path.of(peerDirectory.pathOf(pooledFile("a").getFileName().toString())));
    Files.delete(live.resolve("a"));
    add("c", 900);
    SnapshotId older = take(store, 5);
    LinkingSnapshotStore peer = open(peerDirectory);

    fetch(older, peer);

    assertHasLiveFiles(peer, older);
  }

  @Test
  void aSnapshotThatFailsLeavesNoFiles() throws IOException {
    Path work = store.newWorkDirectory();
    Files.createLink(work.resolve("a"), live.resolve("a"));

    store.begin(5, work, verified::add).close();

    assertThat(pooled(directory)).isEmpty();
  }

  @Test
  void aLinkedFileThatTheStoreChangesIsNoticed() throws IOException {
    SnapshotId id = take(store, 5);
    rot(live.resolve("a"));
    Files.setLastModifiedTime(live.resolve("a"), FileTime.from(Instant.now().plusSeconds(5)));

    assertThatThrownBy(() -> take(store, 9)).hasMessageContaining("a has changed since");
    assertThatThrownBy(() -> open(directory).openAnyForm(id)).hasMessageContaining("checksum");
  }

  @Test
  void aSymbolicLinkIsRefused() throws IOException {
    Path work = store.newWorkDirectory();
    Files.createSymbolicLink(work.resolve("a"), live.resolve("a"));

    assertThatThrownBy(() -> store.begin(5, work, verified::add))
        .hasMessageContaining("not symbolic links");
    open(directory);
    assertThat(work).as("left by an earlier process").doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void aLossOfPowerLeavesTheWholeSnapshotOrNone(boolean isFetched) throws IOException {
    SnapshotId id = take(store, 5);
    boolean isFinished = false;
    for (int operations = 0; !isFinished; operations++) {
      for (int seed = 0; seed < 4; seed++) {
        SimulatedDirectory simulated = new SimulatedDirectory("/data", new Random(seed));
        LinkingSnapshotStore before = open(simulated);
        simulated.losePowerAfter(operations);
        try {
          isFinished =
              isFetched ? fetch(id, before, 1500, id.bytes()) > 0 : take(before, 5).equals(id);
        } catch (IOException e) {
          assertThat(simulated.isPowerLost()).isTrue();
        }
        simulated.restartMachine();

        LinkingSnapshotStore after = open(simulated);
        // Each attempt discards one file into which the power cut has put zeros.
        for (int attempt = 0; attempt < 3 && !isFinished && after.list().isEmpty(); attempt++) {
          fetch(id, after);
        }
        assertHasLiveFiles(after, id);
      }
    }
  }
}
