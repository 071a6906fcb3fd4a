package io.github.multipaxos.system.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.run.SimulatedTables;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.system.compatibility.FrozenPrograms;
import io.github.multipaxos.table.store.Backing;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.LossyCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Repeats the frozen {@code TableHistory}, and expects the answers, digests and snapshot bytes of
 * commit 414d053a. The simulator's adapter makes the transactions.
 */
class TableHistoryTest {

  private static final int ROUNDS = 4;

  private static Map<String, byte[]> stored;
  private static URLClassLoader loader;

  private StateMachine<?, ?> history;
  private StateMachine<?, ?> served;

  @BeforeAll
  static void compile(@TempDir Path classes) throws IOException {
    stored = Sample.at("414d053a/histories/tables.zip").entries();
    String classPath = System.getProperty("java.class.path");
    loader =
        FrozenPrograms.compile(classPath, classes, "writers/history/TableHistory").onThisRelease();
  }

  @AfterAll
  static void close() throws IOException {
    loader.close();
  }

  @BeforeEach
  void create() throws ReflectiveOperationException {
    history =
        loader
            .loadClass("TableHistory")
            .asSubclass(StateMachine.class)
            .getConstructor()
            .newInstance();
    served = new SimulatedTables().around(history);
  }

  @Test
  void repeatsTheWholeHistory() throws Exception {
    List<Snapshot> snapshots = new ArrayList<>();
    for (int round = 1; round <= ROUNDS; round++) {
      assertAnswers(round);
      snapshots.add(served.snapshot());
    }

    // They are written only now, because later commands must not change them.
    for (int round = 1; round <= ROUNDS; round++) {
      assertBytes(round, snapshots.get(round - 1));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void continuesFromAStoredSnapshot(int round) throws Exception {
    served.restore(new ByteArrayInputStream(stored.get(round + ".snapshot")));

    assertBytes(round, served.snapshot());
    assertAnswers(round + 1);
    assertBytes(round + 1, served.snapshot());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 4096})
  @Tag("full")
  @SuppressWarnings("JUnitMethodInvoked") // It repeats that test under other conditions.
  void repeatsTheWholeHistoryOnDisk(long batchBytes) throws Exception {
    Backing disk = moveToDisk(batchBytes);
    try (disk) {
      repeatsTheWholeHistory();
    }
  }

  @Test
  @Tag("full")
  void continuesFromAStoredSnapshotOnDisk() throws Exception {
    Backing disk = moveToDisk(512);
    try (disk) {
      continuesFromAStoredSnapshot(2);
    }
  }

  private Backing moveToDisk(long batchBytes) {
    Store<?> store = Transactions.of((TableMachine<?, ?, ?>) history).store();
    store.backing().moveToTemporaryFiles(batchBytes);
    assertThat(store.backing().isOnDisk()).isTrue();
    return store.backing();
  }

  private void assertAnswers(int round) throws ReflectiveOperationException {
    Method run = history.getClass().getMethod("run", int.class, ServiceMachine.class);
    boolean isLossy = LossyCodec.beginIf(true); // That commit has level 10, which sorts sets.
    List<?> lines;
    try {
      lines = (List<?>) run.invoke(history, round, served);
    } finally {
      LossyCodec.end(isLossy);
    }

    List<String> expected = new String(stored.get(round + ".txt"), UTF_8).lines().toList();
    for (int i = 0; i < Math.min(lines.size(), expected.size()); i++) {
      assertThat(lines.get(i)).as("line %d of %d.txt", i + 1, round).isEqualTo(expected.get(i));
    }
    assertThat(lines).hasSameSizeAs(expected);
  }

  private static void assertBytes(int round, Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    assertThat(Arrays.mismatch(out.toByteArray(), stored.get(round + ".snapshot")))
        .as("the first byte that differs from %d.snapshot", round)
        .isEqualTo(-1);
  }
}
