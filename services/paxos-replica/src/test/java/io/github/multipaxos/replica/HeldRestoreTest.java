package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rule E15 on threads and sockets. Member 3 restarts, and its restore waits for a latch. */
@Tag("full")
class HeldRestoreTest {

  /** Runs whenever the thread decodes a row. */
  private static final ThreadLocal<Runnable> ON_ROW = ThreadLocal.withInitial(() -> () -> {});

  record Row(int value) {
    Row {
      ON_ROW.get().run();
    }
  }

  record State(Table<Integer, Row> rows) {}

  static final class Rows extends TableMachine<State, Integer, Integer> {
    @Override
    public Integer apply(Integer key, Moment at) {
      state().rows().put(key, new Row(key));
      return state().rows().size();
    }
  }

  private final String members =
      IntStream.rangeClosed(1, 3)
          .mapToObj(id -> id + "=127.0.0.1:" + Loopback.freePort())
          .collect(Collectors.joining(","));
  private final List<Replica<State, Integer, Integer>> replicas = new CopyOnWriteArrayList<>();
  private final CountDownLatch isRestoring = new CountDownLatch(1);
  private final CompletableFuture<Void> latch = new CompletableFuture<>();
  @TempDir Path root;

  private Replica<State, Integer, Integer> start(int id) throws IOException {
    var settings =
        Map.of(
            "id",
            id,
            "members",
            members,
            "data",
            root.resolve("member-" + id),
            "operation-timeout",
            "60s",
            "close-timeout",
            "0",
            "durability",
            "UNSAFE_NO_SYNC",
            "segment-bytes",
            "64k");
    var replica = Replica.start(new Rows(), Settings.of(settings));
    replicas.add(replica);
    return replica;
  }

  /** Leaves member 1 with no other voter than the restoring one, and writes a second row. */
  private FutureTask<Replica<State, Integer, Integer>> writeDuringRestore() throws Exception {
    var first = start(1);
    var second = start(2);
    try (var third = start(3)) {
      replicas.forEach(it -> it.whenReady().join());
      third.propose(1).join();
      third.node().snapshot().join();
    }
    var restart =
        new FutureTask<>(
            () -> {
              ON_ROW.set(
                  () -> {
                    isRestoring.countDown();
                    latch.join();
                  });
              return start(3);
            });
    new Thread(restart).start();
    isRestoring.await();
    second.close();

    assertThat(first.propose(2).join()).isEqualTo(2);
    assertThat(restart).isNotDone();
    return restart;
  }

  @AfterEach
  void close() {
    latch.complete(null);
    replicas.forEach(Replica::close);
  }

  @Test
  void votesWhileItsStartBlocks() throws Exception {
    var restart = writeDuringRestore();
    latch.complete(null);

    restart.get().whenReady().join();
    assertThat(restart.get().propose(3).join()).isEqualTo(3);
  }

  @Test
  void aFailedRestoreThrowsAndFreesThePortAndTheDirectory() throws Exception {
    var restart = writeDuringRestore();
    latch.completeExceptionally(new IllegalStateException("a bad row"));

    assertThatThrownBy(restart::get)
        .cause()
        .isInstanceOf(IOException.class)
        .hasMessageContaining("a snapshot could not be restored");
    assertThat(start(3).propose(3).join()).isEqualTo(3);
  }
}
