package io.github.multipaxos.rocksdb;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksIterator;

/** Tests {@link RocksStore#scan}. */
@NeedsRocksDb
class ScanTest {
  private static final PaxosNode<?, ?> AT_ONCE =
      nodeThat(query -> CompletableFuture.completedFuture(query.get()));

  @TempDir Path directory;

  private RocksStore store;
  private Path snapshot;

  /** Gives the store the keys a, b and c, of which its snapshot has only a and b. */
  @BeforeEach
  void fill() throws IOException {
    store = new RocksStore(directory.resolve("own"));
    store.restoreFrom(Files.createDirectory(directory.resolve("empty")));
    write("a", "b");
    snapshot = Files.createDirectory(directory.resolve("snapshot"));
    store.linkInto(snapshot);
    write("c");
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void write(String... keys) throws IOException {
    Stream.of(keys).forEach(key -> store.put(key, new byte[1]));
    store.endSlot(1, new byte[1]);
  }

  /** Returns a node whose reads run their query as the test says. */
  private static PaxosNode<?, ?> nodeThat(Function<Supplier<?>, CompletableFuture<?>> read) {
    return (PaxosNode<?, ?>)
        Proxy.newProxyInstance(
            PaxosNode.class.getClassLoader(),
            new Class<?>[] {PaxosNode.class},
            (node, method, arguments) -> read.apply((Supplier<?>) arguments[1]));
  }

  private static List<String> keys(RocksStore of, PaxosNode<?, ?> node, Consumer<String> onKey) {
    return of.scan(
        node,
        RocksStore.DEFAULT_FAMILY,
        "a",
        "z",
        entries -> entries.map(Map.Entry::getKey).peek(onKey).toList());
  }

  /** Waits for a task on another thread, which would hang if the reader held a lock. */
  private static void meanwhile(Callable<?> task) {
    FutureTask<?> future = new FutureTask<>(task);
    Thread.ofPlatform().daemon().start(future);
    assertThat(future).succeedsWithin(90, SECONDS);
  }

  private boolean restore() throws IOException {
    store.restoreFrom(snapshot);
    return true;
  }

  @Test
  void seesAllEarlierWritesAndNoneOfThoseThatGoOnMeanwhile() throws IOException {
    try (Replica<Command, Long> replica =
        Replica.start(
            directory,
            it -> PaxosNode.builder(it, Command.CODEC).self(1).members(Loopback.members(1)))) {
      PaxosNode<Command, Long> node = replica.node();
      for (String key : List.of("a", "c", "e")) {
        node.propose(new Command.Put(key, new byte[key.equals("c") ? 10 : 1])).join();
      }

      List<String> keys =
          keys(
              replica.store(),
              node,
              key ->
                  meanwhile(
                      () -> {
                        node.propose(new Command.Put("d", new byte[100])).join();
                        node.propose(new Command.Delete("e")).join();
                        return node.snapshot().join();
                      }));

      assertThat(keys).containsExactly("value/a", "value/c", "value/e");
      assertThat(replica.machine().bytesBetween(node, "c", "d")).isEqualTo(10);
      assertThat(replica.machine().bytesBetween(node, "b", "z")).isEqualTo(110);
      assertThat(replica.machine().bytesBetween(node, "z", "a")).isZero();
    }
  }

  @Test
  void beginsAgainAfterARestoreWhichDoesNotWaitForIt() {
    List<String> seen = new ArrayList<>();

    List<String> keys =
        keys(
            store,
            AT_ONCE,
            key -> {
              seen.add(key);
              if (seen.size() == 2) {
                meanwhile(this::restore);
              }
            });

    assertThat(keys).containsExactly("a", "b");
    assertThat(seen).containsExactly("a", "b", "a", "b");
  }

  @Test
  void failsIfRestoresGoOnOrTheStoreIsClosed() {
    assertThatIllegalStateException()
        .isThrownBy(() -> keys(store, AT_ONCE, key -> meanwhile(this::restore)))
        .withMessageContaining("start another scan");

    Callable<?> close =
        () -> {
          store.close();
          return true;
        };
    assertThatIllegalStateException()
        .isThrownBy(() -> keys(store, AT_ONCE, key -> meanwhile(close)))
        .withMessageContaining("is closed");
  }

  @Test
  void readsTheRunOfItsQueryThatTheNodeChoosesAndClosesAllRuns() {
    List<RocksIterator> runs = new ArrayList<>();
    PaxosNode<?, ?> twice =
        nodeThat(
            query -> {
              runs.add((RocksIterator) query.get());
              meanwhile(
                  () -> {
                    write("d");
                    return runs.add((RocksIterator) query.get());
                  });
              return CompletableFuture.completedFuture(runs.getFirst());
            });

    assertThat(keys(store, twice, key -> {})).containsExactly("a", "b", "c");

    assertThat(runs).hasSize(2).noneMatch(RocksIterator::isOwningHandle);
  }

  @Test
  void leavesNoIteratorWhetherItsQueryRunsBeforeOrAfterATimeout() {
    List<Supplier<?>> queries = new ArrayList<>();
    List<RocksIterator> runs = new ArrayList<>();
    PaxosNode<?, ?> slow =
        nodeThat(
            query -> {
              queries.add(query);
              runs.add((RocksIterator) query.get());
              return CompletableFuture.failedFuture(new TimeoutException());
            });

    assertThatThrownBy(() -> keys(store, slow, key -> {}))
        .hasCauseInstanceOf(TimeoutException.class);

    assertThat(runs.getFirst().isOwningHandle()).isFalse();
    assertThatIllegalStateException().isThrownBy(queries.getFirst()::get);
  }
}
