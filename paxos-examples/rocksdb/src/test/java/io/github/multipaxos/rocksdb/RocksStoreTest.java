package io.github.multipaxos.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.multipaxos.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.CompressionType;

@NeedsRocksDb
class RocksStoreTest {
  @TempDir Path directory;

  private final List<RocksStore> stores = new ArrayList<>();

  @AfterEach
  void closeStores() throws IOException {
    for (RocksStore store : stores) {
      store.close();
    }
  }

  private RocksStore store(String name) {
    RocksStore store = new RocksStore(directory.resolve(name));
    stores.add(store);
    return store;
  }

  private RocksStore newStore(String name) throws IOException {
    RocksStore store = store(name);
    assertThat(store.open()).isEmpty();
    store.restoreFrom(emptyDirectory());
    return store;
  }

  private Path emptyDirectory() throws IOException {
    return Files.createTempDirectory(directory, "files");
  }

  private static byte[] bytes(Object text) {
    return text.toString().getBytes(UTF_8);
  }

  /** Applies a slot whose number is the value of "key", and also the mark. */
  private static void slot(RocksStore store, long slot) throws IOException {
    store.put("key", bytes(slot));
    store.endSlot(slot, bytes(slot));
  }

  private Path snapshot(RocksStore store) throws IOException {
    Path files = emptyDirectory();
    store.linkInto(files);
    return files;
  }

  private static Path find(Path folder, String part) throws IOException {
    return FileTrees.filesIn(folder).entrySet().stream()
        .filter(file -> file.getKey().contains(part))
        .findFirst()
        .orElseThrow()
        .getValue();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void letsOnlyTheOwnerReachItsFiles() throws IOException {
    RocksStore store = newStore("a");
    Path database = store.ownDirectory().orElseThrow();
    var ofOwner = PosixFilePermissions.fromString("rwx------");
    assertThat(Files.getPosixFilePermissions(database)).isEqualTo(ofOwner);
    store.close();
    Files.setPosixFilePermissions(database, PosixFilePermissions.fromString("rwxr-xr-x"));

    store("a").open();

    assertThat(Files.getPosixFilePermissions(database)).isEqualTo(ofOwner);
  }

  private static Map<String, List<Byte>> content(Path folder) throws IOException {
    Map<String, List<Byte>> content = new HashMap<>();
    for (var file : FileTrees.filesIn(folder).entrySet()) {
      List<Byte> bytes = new ArrayList<>();
      for (byte each : Files.readAllBytes(file.getValue())) {
        bytes.add(each);
      }
      content.put(file.getKey(), bytes);
    }
    return content;
  }

  @Test
  void aSlotSeesItsOwnWritesAndIsKeptOnlyIfItHasEnded() throws IOException {
    RocksStore store = newStore("a");
    slot(store, 1);
    store.put("other", bytes("new"));
    store.delete("key");

    assertThat(store.get("other")).contains(bytes("new"));
    assertThat(store.get("key")).isEmpty();

    store.flush();
    store.close();
    RocksStore again = store("a");

    assertThat(again.open()).contains(bytes(1));
    assertThat(again.get("key")).contains(bytes(1));
    assertThat(again.get("other")).isEmpty();
  }

  private RocksStore twoFamilies(String name) {
    RocksStore store = new RocksStore(directory.resolve(name), List.of("data"), options -> {});
    stores.add(store);
    return store;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSnapshotAndAKilledStoreHaveAllFamiliesOfTheirMark(boolean isFlushed) throws IOException {
    RocksStore from = twoFamilies("a");
    from.restoreFrom(emptyDirectory());
    from.put("data", "key", bytes("value"));
    slot(from, 1);
    Path files = database("a"); // as a kill leaves it
    if (isFlushed) {
      from.flush();
    } else {
      files = snapshot(from);
    }
    Path copy = emptyDirectory();
    for (var file : FileTrees.filesIn(files).entrySet()) {
      Files.copy(file.getValue(), copy.resolve(file.getKey()));
    }

    for (RocksStore to : List.of(twoFamilies("b"), store("names no family"))) {
      to.restoreFrom(copy);
      assertThat(to.get("key")).contains(bytes(1));
      assertThat(to.get("data", "key")).contains(bytes("value"));
    }
  }

  private Path database(String name) {
    return directory.resolve(name).resolve("rocksdb");
  }

  private static void damage(Path table) throws IOException {
    byte[] content = Files.readAllBytes(table);
    content[5] ^= 1;
    Files.write(table, content);
  }

  @Test
  void aDamagedTableFailsItsVerification() throws IOException {
    RocksStore store = newStore("a");
    slot(store, 1);
    Path files = snapshot(store);
    Set<String> names = FileTrees.filesIn(files).keySet();
    store.verify(files, names);

    damage(find(files, ".sst"));

    assertThatIOException()
        .isThrownBy(() -> store.verify(files, names))
        .withMessageContaining("checksum");
    store.flush();
    assertThatIOException().isThrownBy(() -> snapshot(store)).withMessageContaining("checksum");
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_COMPRESSION", "LZ4_COMPRESSION"})
  void damageToAnyByteOfABlobFileFailsItsVerification(CompressionType compression)
      throws IOException {
    RocksStore store =
        new RocksStore(
            directory.resolve("a"),
            List.of("data"),
            it -> it.setEnableBlobFiles(true).setBlobCompressionType(compression));
    stores.add(store);
    store.restoreFrom(emptyDirectory());
    store.put("data", "key", bytes("value".repeat(20)));
    slot(store, 1);
    Path files = snapshot(store);
    store.verify(files, FileTrees.filesIn(files).keySet());
    Path blobs = find(files, ".blob");
    Set<String> name = Set.of(blobs.getFileName().toString());
    byte[] intact = Files.readAllBytes(blobs);

    for (int at = 0; at < intact.length; at++) {
      byte[] damaged = intact.clone();
      damaged[at] ^= 2;
      for (byte[] content : List.of(Arrays.copyOf(intact, at), damaged)) {
        Files.write(blobs, content);
        assertThatIOException().as("byte %d", at).isThrownBy(() -> store.verify(files, name));
      }
    }
    store.flush();
    assertThatIOException().isThrownBy(() -> snapshot(store)).withMessageContaining("checksum");
  }

  @Test
  void takesNoSnapshotBehindAWrapperThatDropsTheEndsOfSlots() throws IOException {
    RocksStore store = newStore("a");
    store.put("key", bytes(1));

    assertThatIOException().isThrownBy(() -> snapshot(store)).withMessageContaining("endSlot");
  }

  @Test
  void aRestoreReplacesEverything() throws IOException {
    RocksStore from = newStore("a");
    slot(from, 1);
    Path files = snapshot(from);
    slot(from, 2);
    RocksStore to = newStore("b");
    to.put("written", bytes("old"));
    slot(to, 7);
    to.put("pending", bytes("old"));

    to.restoreFrom(files);

    assertThat(to.get("key")).contains(bytes(1));
    assertThat(to.get("written")).isEmpty();
    assertThat(to.get("pending")).isEmpty();

    to.restoreFrom(emptyDirectory());

    assertThat(to.get("key")).isEmpty();
  }

  @Test
  void tablesAreLinkedAndNoFileOfASnapshotChanges() throws IOException {
    RocksStore from = newStore("a");
    slot(from, 1);
    Path files = snapshot(from);
    var before = content(files);
    RocksStore to = store("b");
    assertThat(to.open()).isEmpty();
    to.restoreFrom(files);

    Path table = find(files, ".sst");
    for (String open : List.of("a", "b")) { // not listed: RocksDB deletes files in the background
      Path linked = directory.resolve(open).resolve("rocksdb").resolve(table.getFileName());
      assertThat(Files.isSameFile(table, linked)).isTrue();
    }

    for (RocksStore store : List.of(from, to)) {
      for (int slot = 2; slot < 10; slot++) {
        slot(store, slot);
        store.flush();
      }
      store.close();
    }
    assertThat(content(files)).isEqualTo(before);
  }

  @Test
  void snapshotsAreWholeWhileCompactionRuns() throws IOException {
    RocksStore from = newStore("a");
    RocksStore to = newStore("b");
    for (int slot = 1; slot <= 20; slot++) {
      slot(from, slot);
      to.restoreFrom(snapshot(from));
      assertThat(to.get("key")).contains(bytes(slot));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"CURRENT", "MANIFEST", ".sst"})
  void aDamagedStoreHasNoMarkAndCanBeRestored(String part) throws IOException {
    RocksStore good = newStore("good");
    slot(good, 5);
    for (boolean isDeleted : List.of(true, false)) {
      String name = "deleted-" + isDeleted;
      RocksStore store = newStore(name);
      slot(store, 1);
      store.close();
      Path file = find(directory.resolve(name), part);
      Files.delete(file);
      if (!isDeleted) {
        Files.writeString(file, "garbage".repeat(100));
      }

      RocksStore damaged = store(name);
      assertThat(damaged.open()).isEmpty();
      damaged.restoreFrom(snapshot(good));
      assertThat(damaged.get("key")).contains(bytes(5));
    }
  }

  @Test
  void anInterruptedRestoreLeavesNoMark() throws IOException {
    RocksStore store = newStore("a");
    slot(store, 1);
    Path files = snapshot(store);
    Path unreadable = Files.createDirectory(files.resolve("unreadable"));
    assertThatIOException().isThrownBy(() -> store.restoreFrom(files));
    store.close();
    Files.delete(unreadable);

    RocksStore again = store("a");
    assertThat(again.open()).isEmpty();
    again.restoreFrom(files);
    assertThat(again.get("key")).contains(bytes(1));
  }

  @Test
  void refusesADirectoryThatIsInUse() throws IOException {
    RocksStore first = newStore("a");
    slot(first, 1);
    RocksStore second = store("a");

    assertThatIOException().isThrownBy(second::open).withMessageContaining("is already open");
    assertThatIOException()
        .isThrownBy(() -> second.restoreFrom(emptyDirectory()))
        .withMessageContaining("is already open");

    first.close();
    assertThat(second.open()).contains(bytes(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"CURRENT", "rocksdb/CURRENT", "notes.txt"})
  void refusesForeignFilesAndChangesNothing(String name) throws IOException {
    Path home = Files.createDirectory(directory.resolve("a"));
    Files.writeString(FileTrees.place(home, name), "mine");
    RocksStore store = store("a");

    assertThatIOException().isThrownBy(store::open).withMessageContaining("not part of a store");
    assertThatIOException().isThrownBy(() -> store.restoreFrom(emptyDirectory()));
    assertThat(FileTrees.filesIn(home)).containsOnlyKeys(name);
  }

  /** Fails a flush, after which RocksDB refuses writes. Returns the links that cause that. */
  private List<Path> fillDisk(RocksStore store, String name) throws Exception {
    store.db().disableFileDeletions(); // or RocksDB deletes the links as strays, and has room again
    List<Path> tables = new ArrayList<>();
    for (int number = 1; number < 200; number++) {
      Path table = database(name).resolve(String.format(Locale.ROOT, "%06d.sst", number));
      tables.add(Files.createSymbolicLink(table, Path.of("/dev/full")));
    }
    assertThatIOException().isThrownBy(store::flush).withMessageContaining("No space left");
    return tables;
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("full") // RocksDB looks for room every five seconds
  void slotsThatEndOnAFullDiskAreInTheNextSnapshot() throws Exception {
    RocksStore store = newStore("a");
    slot(store, 1);
    List<Path> tables = fillDisk(store, "a");

    slot(store, 2);

    assertThat(store.get("key")).contains(bytes(2));
    assertThatIOException().isThrownBy(() -> snapshot(store));
    for (Path table : tables) {
      Files.deleteIfExists(table);
    }
    Path files =
        Awaitility.await()
            .atMost(Duration.ofMinutes(1))
            .ignoreException(IOException.class)
            .until(() -> snapshot(store), Files::exists);
    RocksStore other = store("b");
    other.restoreFrom(files);
    assertThat(other.get("key")).contains(bytes(2));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFullDiskDoesNotFillTheMemory() throws Exception {
    RocksStore store = newStore("a");
    slot(store, 1);
    fillDisk(store, "a");
    for (int i = 0; i < 64; i++) {
      store.put("large", new byte[1 << 20]);
    }

    assertThatIOException().isThrownBy(() -> slot(store, 2)).withMessageContaining("free room");
  }

  @Test
  void saysWhatIsMissingIfNoNodeHasOpenedIt() {
    assertThatIllegalStateException()
        .isThrownBy(() -> store("a").get("key"))
        .withMessageContaining("diskState");
  }

  @Test
  void callsFailDuringAndAfterClosing() throws Exception {
    RocksStore store = newStore("a");
    slot(store, 1);
    Path empty = emptyDirectory();
    List<Executable> calls =
        List.of(
            () -> store.get("key"),
            () -> store.put("key", bytes(1)),
            () -> store.delete("key"),
            () -> slot(store, 1),
            () -> store.endSlot(1, bytes(1)),
            () -> snapshot(store),
            store::flush);
    CountDownLatch calling = new CountDownLatch(calls.size());
    List<FutureTask<Throwable>> failures = new ArrayList<>();
    for (Executable call : calls) {
      FutureTask<Throwable> task = new FutureTask<>(() -> repeatUntilFailure(call, calling));
      failures.add(task);
      new Thread(task).start();
    }
    calling.await();

    store.close();

    for (FutureTask<Throwable> failure : failures) {
      assertThat(failure.get()).hasMessageContaining("is closed");
    }
    assertThatIllegalStateException().isThrownBy(store::open);
    assertThatIllegalStateException().isThrownBy(() -> store.restoreFrom(empty));
  }

  private static Throwable repeatUntilFailure(Executable call, CountDownLatch calling) {
    calling.countDown();
    try {
      for (int i = 0; i < 1000; i++) {
        call.execute();
      }
      // Slower from here on, so that the store stays small however late it is closed.
      while (true) {
        LockSupport.parkNanos(10_000_000);
        call.execute();
      }
    } catch (Throwable failure) {
      return failure;
    }
  }
}
