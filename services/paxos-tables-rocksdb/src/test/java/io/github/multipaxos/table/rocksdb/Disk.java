package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.table.store.Stores;
import io.github.multipaxos.wrapper.TableLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** A store on disk with tiny batches, a clock that stands still, and calls that can fail. */
final class Disk implements AutoCloseable {
  record RowKey(String group, int number) {}

  record State(Table<RowKey, String> rows, Deadlines<Integer> timers, Cell<Long> total) {}

  static final Schema<State> SCHEMA = Store.schemaOf(State.class);

  /**
   * It has half a surrogate pair for some rows, no value for others, and throws for an empty text.
   */
  static final Index<String, String> FIRST =
      Index.of(
              "first", String.class, (String it) -> it.charAt(0) == '-' ? null : it.substring(0, 1))
          .uniqueWhen(version -> version > 1);

  final Store<State> store = inHeap();
  final Table<RowKey, String> rows = store.state().rows();
  final Path directory;
  final AtomicLong nanos = new AtomicLong();
  final AtomicLong calls = new AtomicLong();
  volatile long failingCall;
  volatile Runnable beforeCall = () -> {};
  RocksTrees trees;

  Disk(Path parent, long batchBytes, int maxSkipped) throws IOException {
    directory = Files.createTempDirectory(parent, "db");
    Tuning tuning =
        new Tuning(
            TableLimits.DEFAULT_MEMORY_BYTES,
            batchBytes,
            Math.max(500, batchBytes),
            maxSkipped,
            false,
            nanos::get,
            this::onCall);
    Stores.place(
        store,
        (path, memory, batch, failures) -> {
          RocksFactory.load(path);
          trees = new RocksTrees(path, tuning, failures);
          return trees;
        },
        directory);
  }

  static Store<State> inHeap() {
    Store<State> store = new Store<>(SCHEMA);
    store.declareIndex(store.state().rows(), FIRST, () -> 1);
    return store;
  }

  private void onCall() {
    beforeCall.run();
    if (calls.incrementAndGet() == failingCall) {
      throw new IllegalStateException("injected");
    }
  }

  static RowKey key(int number) {
    return new RowKey("", number);
  }

  static byte[] bytesOf(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    return out.toByteArray();
  }

  void transact(Runnable call) {
    store.begin(/* mayWrite= */ true);
    call.run();
    store.commit();
  }

  void fill(int count) {
    transact(() -> IntStream.range(0, count).forEach(it -> rows.put(key(it), "-row " + it)));
  }

  void restart() throws IOException {
    store.restore(new ByteArrayInputStream(bytesOf(store.snapshot())));
  }

  void rest(Duration time) {
    store.backing().maintain();
    nanos.addAndGet(time.toNanos());
    store.backing().maintain();
  }

  long property(String name) {
    AtomicLong value = new AtomicLong();
    trees.use(db -> value.set(db.rocks.getLongProperty("rocksdb." + name)));
    return value.get();
  }

  @Override
  public void close() {
    store.backing().close();
  }
}
