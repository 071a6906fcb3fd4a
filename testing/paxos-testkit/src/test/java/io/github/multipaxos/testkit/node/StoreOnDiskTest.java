package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.Erasure;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.format.LogFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule L16 on real files: nothing is erased before its replacement is there. */
@Tag("full")
class StoreOnDiskTest {

  @TempDir Path root;

  private final Sites sites = new Sites();
  private final List<PaxosNode<String, String>> nodes = new ArrayList<>();

  @AfterEach
  void closeNodes() {
    nodes.forEach(PaxosNode::close);
  }

  private Path log(int id) {
    return root.resolve("log-" + id);
  }

  private WordFiles store(int id, boolean hasMarks) throws IOException {
    return new WordFiles(root.resolve("store-" + id), hasMarks);
  }

  /** Node 1 founds the cluster alone. */
  private PaxosNode<String, String> start(int id, StateMachine<String, String> machine)
      throws IOException {
    PaxosNode.Builder<String, String> builder = PaxosNode.builder(machine, Codec.strings());
    if (machine instanceof DiskState store) {
      builder.diskState(store);
    }
    (id == 1 ? builder.self(1).members("1=localhost:1") : builder.joinsAs(id, "localhost:" + id))
        .log(sites.newLog(log(id), FileLogOptions.DEFAULT.withSegmentBytes(64 << 10)))
        .config(PaxosConfig.builder().operationTimeout(Duration.ofMinutes(1)).build());
    PaxosNode<String, String> node = sites.start(id, builder);
    nodes.add(node);
    return node;
  }

  private void await(BooleanSupplier condition) {
    sites.driver().await(condition);
  }

  private static void write(PaxosNode<String, String> node, String... words) {
    for (String word : words) {
      node.propose(word).join();
    }
  }

  private static List<String> read(PaxosNode<String, String> node, WordFiles store)
      throws IOException {
    node.read(Consistency.LINEARIZABLE, () -> true).join();
    return store.words();
  }

  @Test
  void isNamedByAnErasureAndKeepsItsContent() throws IOException {
    PaxosNode<String, String> node = fill(true);

    Erasure erasure = node.erase().join();
    node.close();

    assertThat(erasure.erased()).hasSize(1);
    assertThat(erasure.remainders())
        .extracting(Erasure.Remainder::code)
        .containsExactly(Erasure.Remainder.STORE_ON_DISK);
    WordFiles store = store(1, true);
    assertThat(read(start(1, store), store)).startsWith("a", "b").endsWith("c");
  }

  /** Writes "a" and "b", takes snapshots until the log of them is gone, and writes "c". */
  private PaxosNode<String, String> fill(boolean hasMarks) throws IOException {
    PaxosNode<String, String> node = start(1, store(1, hasMarks));
    write(node, "a", "b");
    compact(node, node, 1);
    write(node, "c");
    return node;
  }

  /** Writes to the leader and takes snapshots on a node, until its first segment is deleted. */
  private void compact(PaxosNode<String, String> leader, PaxosNode<String, String> node, int id)
      throws IOException {
    Path segment =
        WordFiles.filesIn(log(id)).stream()
            .filter(it -> LogFormat.segmentOf(it.getFileName().toString()).isPresent())
            .findFirst()
            .orElseThrow();
    while (Files.exists(segment)) {
      write(leader, " ".repeat(40_000));
      node.read(Consistency.LINEARIZABLE, () -> true).join();
      node.snapshot().join();
      sites.driver().advance(Duration.ofSeconds(1));
    }
  }

  /** Changes the snapshots' file of a word as a disk would, and the store's only if it shares. */
  private void damage(int id, String word, boolean isShared) throws IOException {
    for (Path file : WordFiles.filesIn(log(id))) {
      if (file.getFileName().toString().startsWith("file-")
          && Arrays.equals(Files.readAllBytes(file), word.getBytes(StandardCharsets.UTF_8))) {
        FileTime modified = Files.getLastModifiedTime(file);
        if (!isShared) {
          Files.delete(file);
        }
        Files.setLastModifiedTime(Files.writeString(file, "?"), modified);
        return;
      }
    }
    throw new AssertionError("no snapshot has " + word);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSnapshotIsRepairedFromTheStore(boolean hasMarks) throws IOException {
    fill(hasMarks).close();
    damage(1, "a", false);
    if (hasMarks) { // the store is kept, until the verification finds the damage
      PaxosNode<String, String> first = start(1, store(1, true));
      await(() -> first.details().failure().isPresent());
      first.close();
    }

    WordFiles store = store(1, hasMarks);

    assertThat(read(start(1, store), store)).containsExactly("a", "b", "c");
  }

  /** Leaves what an interrupted restore of the newest snapshot would, and damages that snapshot. */
  private Path interruptRestoreAndDamage(boolean isInHeader) throws IOException {
    Files.delete(store(1, true).home.resolve("a"));
    Path newest =
        WordFiles.filesIn(log(1)).stream()
            .filter(it -> LogFormat.snapshotOf(it.getFileName().toString()).isPresent())
            .reduce((older, newer) -> newer)
            .orElseThrow();
    byte[] bytes = Files.readAllBytes(newest);
    bytes[isInHeader ? 17 : bytes.length - 1] ^= 1;
    return Files.write(newest, bytes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDamagedSnapshotOutlastsAStartThatFailsToReplaceTheStore(boolean isInHeader)
      throws IOException {
    try (PaxosNode<String, String> node = start(1, store(1, true))) {
      write(node, "a");
      node.snapshot().join();
      write(node, "b");
      node.snapshot().join();
    }
    Path damaged = interruptRestoreAndDamage(isInHeader);
    WordFiles failing =
        new WordFiles(store(1, true).home, true) {
          @Override
          public void restoreFrom(Path directory) throws IOException {
            throw new IOException("cut short");
          }
        };
    assertThatThrownBy(() -> start(1, failing)).hasMessageContaining("cut short");
    assertThat(damaged).exists();

    WordFiles store = store(1, true);
    PaxosNode<String, String> node = start(1, store);

    assertThat(damaged).doesNotExist();
    assertThat(read(node, store)).containsExactly("a", "b");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDamagedSnapshotStaysWhileTheStoreCannotBeReplaced(boolean isInHeader) throws IOException {
    fill(true).close();
    Path damaged = interruptRestoreAndDamage(isInHeader);
    for (Path file : WordFiles.filesIn(log(1))) {
      if (LogFormat.snapshotOf(file.getFileName().toString()).isPresent()
          && !file.equals(damaged)) {
        Files.delete(file);
      }
    }

    for (int starts = 0; starts < 2; starts++) {
      start(1, store(1, true)).close();
      assertThat(damaged).exists();
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS) // where a symbolic link needs a privilege
  void aSnapshotIsRepairedFromAStoreBehindASymbolicLink() throws IOException {
    fill(false).close();
    damage(1, "a", false);
    WordFiles store = store(1, false);
    Files.createSymbolicLink(store.home, Files.move(store.home, root.resolve("volume")));

    PaxosNode<String, String> node = start(1, store);

    assertThat(store.restores).hasValue(1);
    assertThat(read(node, store)).containsExactly("a", "b", "c");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStoreWithDataThatLinksNothingGetsNoSnapshot(boolean hasEmptyStream) throws IOException {
    WordFiles store =
        new WordFiles(store(1, false).home, false) {
          @Override
          public Snapshot snapshot() {
            return hasEmptyStream ? out -> {} : Snapshot.NONE;
          }

          @Override
          public void linkInto(Path directory) throws IOException {
            Files.createDirectory(directory.resolve("data"));
          }
        };
    PaxosNode<String, String> node = start(1, store);
    write(node, " ");
    node.snapshot().join(); // of an empty store
    write(node, "a");

    assertThatThrownBy(node.snapshot()::join).hasMessageContaining("has provided no file");

    node.close();
    assertThat(read(start(1, store(1, false)), store)).containsExactly("a");
  }

  @Test
  void anEmptyStoreWithALockFileGetsASnapshotByProvidingAnEmptyFile() throws IOException {
    WordFiles store =
        new WordFiles(store(1, false).home, false) {
          @Override
          public void linkInto(Path directory) throws IOException {
            Files.createFile(directory.resolve(MARK));
          }
        };
    PaxosNode<String, String> node = start(1, store);
    Files.writeString(store.home.resolve("lock"), "lock");
    write(node, " ");

    node.snapshot().join();

    node.close();
    assertThat(read(start(1, store(1, false)), store)).isEmpty();
    assertThat(store.home.resolve(WordFiles.MARK)).isEmptyFile();
  }

  @Test
  void aStoreThatNothingCanReplaceIsNeitherErasedNorRead() throws IOException {
    fill(false).close();
    damage(1, "a", false);
    WordFiles store = store(1, false);
    Files.delete(store.home.resolve("a"));

    PaxosNode<String, String> node = start(1, store);
    CompletableFuture<Boolean> read = node.read(Consistency.LOCAL, () -> true);
    node.close();

    assertThat(store.words()).containsExactly("b", "c");
    assertThat(read).isCompletedExceptionally();
  }

  @Test
  void aSparedStoreIsReplacedFromThePeersLog() throws IOException {
    PaxosNode<String, String> first = start(1, store(1, false));
    PaxosNode<String, String> second = start(2, store(2, false));

    first.changeMembers(to -> to.addLearner(2, "localhost:2")).join();
    write(first, "a", "b");
    compact(first, second, 2);
    second.close();
    damage(2, "a", false);
    WordFiles store = store(2, false);
    Files.delete(store.home.resolve("a"));

    assertThat(read(start(2, store), store)).containsExactly("a", "b");
    assertThat(store.restores).hasValue(1);
  }

  @Test
  void aStoreWithThePeersMarkIsFetchedAgainAfterDamage() throws IOException {
    PaxosNode<String, String> first = fill(true);
    WordFiles losingWrites =
        new WordFiles(store(2, true).home, true) {
          @Override
          public void endSlot(long slot, byte[] mark) {}
        };
    PaxosNode<String, String> second = start(2, losingWrites);
    first.changeMembers(to -> to.addLearner(2, "localhost:2")).join();
    read(second, losingWrites);
    second.close();
    damage(2, "a", true);
    Files.setLastModifiedTime(
        losingWrites.home.resolve("a"), FileTime.from(Instant.now().plusSeconds(9)));

    WordFiles store = store(2, true);

    assertThat(read(start(2, store), store)).containsExactly("a", "b", "c");
  }

  @Test
  void aNodeIsNotReadyWhileItsStoreIsAhead() throws IOException {
    PaxosNode<String, String> before = start(1, store(1, true));
    write(before, "a");
    before.close();
    Path file = store(1, true).home.resolve(WordFiles.MARK);
    ByteBuffer mark = ByteBuffer.wrap(Files.readAllBytes(file)).putLong(9, 1000);
    CRC32C checksum = new CRC32C();
    checksum.update(mark.array(), 0, 42);
    Files.write(file, mark.putInt(42, (int) checksum.getValue()).array());

    PaxosNode<String, String> node = start(1, store(1, true));
    await(() -> node.details().leader().isPresent() && node.details().appliedSlot() > 0);

    assertThat(node.details().knownSlot()).isEqualTo(1000);
    assertThat(node.details().health().isReady()).isFalse();
    assertThat(node.details().health().isReady()).isFalse();
  }

  @Test
  void aDamagedFileThatFailsTheStoreFailsOnlyOneStart() throws IOException {
    PaxosNode<String, String> node = start(1, store(1, false));
    write(node, "a");
    node.snapshot().join();
    node.close();
    damage(1, "a", true);

    assertThatThrownBy(() -> start(1, store(1, false))).hasMessageContaining("a is damaged");

    WordFiles store = store(1, false);
    assertThat(read(start(1, store), store)).containsExactly("a");
  }

  @Test
  void aFileThatTheStoreRejectsEntersNoSnapshotAndIsRebuilt() throws IOException {
    WordFiles store = store(1, true);
    PaxosNode<String, String> node = start(1, store);
    write(node, "a");
    read(node, store);
    Files.writeString(store.home.resolve("a"), "?");

    assertThatThrownBy(node.snapshot()::join).hasMessageContaining("rejects a new file");
    assertThatThrownBy(node.backup(root.resolve("backup"))::join)
        .hasMessageContaining("a is damaged");

    node.close();
    Files.move(store.home, root.resolve("away"));
    WordFiles rebuilt = store(1, true);
    assertThat(read(start(1, rebuilt), rebuilt)).containsExactly("a");
  }

  @Test
  void aStoreThatLacksRoomIsRestoredAfterTheStart() throws IOException {
    fill(false).close();
    AtomicBoolean isFull = new AtomicBoolean(true);
    WordFiles store =
        new WordFiles(store(1, false).home, false) {
          @Override
          public void restoreFrom(Path directory) throws IOException {
            if (isFull.get()) {
              throw new IOException("No space left on device");
            }
            super.restoreFrom(directory);
          }
        };

    PaxosNode<String, String> node = start(1, store);
    await(() -> node.details().leader().isPresent());
    assertThat(node.details().health().isReady()).isFalse();
    isFull.set(false);

    assertThat(read(node, store)).containsExactly("a", "b", "c");
  }

  @Test
  void filesFromBeforeTheFirstStartAreRefusedEachTime() throws IOException {
    Path own = Files.writeString(store(1, false).home.resolve("mine"), "mine");

    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(() -> start(1, store(1, false)))
          .hasMessageContaining("files that this node has not written, such as " + own);
    }

    Files.delete(own);
    PaxosNode<String, String> node = start(1, store(1, false));
    write(node, "a");
    node.close();
    WordFiles store = store(1, false);
    assertThat(read(start(1, store), store)).containsExactly("a");
  }

  private List<Path> savedStores() throws IOException {
    return WordFiles.filesIn(log(1)).stream()
        .filter(it -> it.getFileName().toString().startsWith("earlier-store"))
        .toList();
  }

  @Test
  void filesInAnUnnamedDirectoryAreSavedAtTheFirstStart() throws IOException {
    Files.writeString(store(1, true).home.resolve("mine"), "mine");

    for (int start = 0; start < 2; start++) {
      start(1, store(1, true)).close();
    }

    assertThat(savedStores()).hasSize(1);
    assertThat(savedStores().get(0).resolve("mine")).hasContent("mine");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewStoreLeavesNothingToSave(boolean linksOnlyWhenRestored) throws IOException {
    WordFiles store =
        new WordFiles(store(1, true).home, true) {
          @Override
          public void linkInto(Path directory) throws IOException {
            if (linksOnlyWhenRestored && restores.get() == 0) {
              throw new IllegalStateException("not open");
            }
            Files.writeString(directory.resolve("manifest"), "no tables");
          }
        };

    start(1, store).close();

    assertThat(savedStores()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisabledOnOs(OS.WINDOWS) // where a symbolic link needs a privilege
  void aStoreThatAnEarlierReleaseHasNotRecordedStarts(boolean isBehindLink) throws IOException {
    PaxosNode<String, String> node = start(1, store(1, false));
    write(node, "a");
    node.close();
    Files.delete(log(1).resolve(LogFormat.HAS_STORE));
    WordFiles store = store(1, false);
    Files.writeString(store.home.resolve("mine"), "mine");
    if (isBehindLink) {
      Files.createSymbolicLink(store.home, Files.move(store.home, root.resolve("volume")));
    }

    assertThat(read(start(1, store), store)).containsExactly("a");
    assertThat(savedStores().get(0).resolve("mine")).hasContent("mine");
  }

  private static final class InHeap implements StateMachine<String, String> {
    @Override
    public String apply(String word, Moment at) {
      return word;
    }

    @Override
    public Snapshot snapshot() {
      return out -> out.write('a');
    }

    @Override
    public void restore(InputStream in) {}
  }

  @Test
  void aChangeoverMustReadTheOldSnapshot() throws IOException {
    PaxosNode<String, String> old = start(1, new InHeap());
    write(old, "a");
    old.snapshot().join();
    old.close();

    assertThatThrownBy(() -> start(1, store(1, true)))
        .hasMessageContaining("restore() has not read");
    WordFiles writingNothing =
        new WordFiles(store(1, true).home, true) {
          @Override
          public Snapshot snapshot() {
            return out -> {};
          }
        };
    assertThatThrownBy(() -> start(1, writingNothing))
        .hasMessageContaining("restore() has not read");

    WordFiles store =
        new WordFiles(store(1, true).home, true) {
          @Override
          public void restore(InputStream in) throws IOException {
            String word = Character.toString(in.read());
            Files.writeString(home.resolve(word), word);
          }
        };
    assertThat(read(start(1, store), store)).containsExactly("a");
  }
}
