package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** A process with a table and a {@code TreeMap} of the same random keys, and no replica. */
final class RowsProcess implements Answers {

  record State(Table<String, Long> balances, Deadlines<String> timers) {}

  private final Path file;
  private final Schema<State> schema = Store.schemaOf(State.class);
  private final SplittableRandom random = new SplittableRandom(1);
  private final Map<String, Long> map = new TreeMap<>();
  private Store<State> store = new Store<>(schema);
  private String[] keys = {};

  private RowsProcess(Path directory) {
    file = directory.resolve("snapshot");
  }

  /** The argument is the directory. */
  public static void main(String[] args) {
    Answers.serve(Path.of(args[0]), () -> new RowsProcess(Path.of(args[0])));
  }

  static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  static long heapBytes() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> Objects.requireNonNull(pool.getCollectionUsage()).getUsed())
        .sum();
  }

  @Override
  public Line answer(Line request) throws IOException {
    return switch (request.verb()) {
      case "fill" -> fill(request.count("rows"));
      case "transact" -> transact(request.count("times"));
      case "save" -> save();
      case "index" -> index(request.count("times"));
      case "schedule" -> schedule();
      case "capture" -> capture();
      default -> throw new IllegalArgumentException("unknown request " + request);
    };
  }

  /** Replaces all rows, and tells the heap of the table and of the map, each with its keys. */
  private Line fill(int rows) {
    map.clear();
    store = new Store<>(schema);
    keys = new String[rows];
    long empty = heapBytes();
    Arrays.setAll(keys, i -> HexFormat.of().toHexDigits(random.nextLong()));
    long withKeys = heapBytes();
    for (String key : keys) {
      store.state().balances().put(key, 1000L);
    }
    long withTable = heapBytes();
    for (String key : keys) {
      map.put(key, 1000L);
    }
    long withMap = heapBytes();
    return Line.of("figures")
        .with("table", withTable - withKeys) // A table copies its keys, and a map does not.
        .with("map", withMap - withTable + withKeys - empty)
        .with("estimate", estimate());
  }

  private long estimate() {
    return store.sizes().stream().mapToLong(Store.Size::heapBytes).sum();
  }

  private Line transact(int times) {
    long start = cpuNanos();
    changeTable(times);
    long middle = cpuNanos();
    changeMap(times);
    long end = cpuNanos();
    return Line.of("figures").with("table", middle - start).with("map", end - middle);
  }

  private void changeTable(int times) {
    Table<String, Long> table = store.state().balances();
    for (int i = 0; i < times; i++) {
      String key = keys[random.nextInt(keys.length)];
      store.begin(/* mayWrite= */ true);
      table.put(key, Objects.requireNonNull(table.get(key)) + 1);
      store.commit();
    }
  }

  private void changeMap(int times) {
    for (int i = 0; i < times; i++) {
      String key = keys[random.nextInt(keys.length)];
      map.put(key, Objects.requireNonNull(map.get(key)) + 1);
    }
  }

  /** Writes a snapshot, and restores it into another store. */
  private Line save() throws IOException {
    Store<State> other = new Store<>(schema);
    long start = cpuNanos();
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      schema.type().capture(store.version()).writeTo(out);
    }
    long middle = cpuNanos();
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      other.restore(in);
    }
    long end = cpuNanos();
    if (other.digest() != store.digest()) {
      throw new IOException("the restored state differs");
    }
    return Line.of("figures").with("snapshot", middle - start).with("restore", end - middle);
  }

  record Customer(String mail, String name, long cents) {}

  record Customers(Table<Long, Customer> all) {}

  /** Times the same work on a table of records, without and with an index of a random text. */
  private Line index(int times) throws IOException {
    Schema<Customers> type = Store.schemaOf(Customers.class);
    Line figures = Line.of("figures");
    for (String kind : List.of("plain", "indexed")) {
      Store<Customers> own = new Store<>(type);
      Table<Long, Customer> all = own.state().all();
      if (kind.equals("indexed")) {
        own.declareIndex(all, Index.of("mail", String.class, Customer::mail), () -> 1);
      }
      figures = figures.with(kind + "-insert", put(own, keys.length, it -> it) / keys.length);
      figures =
          figures.with(
              kind + "-update", put(own, times, it -> random.nextInt(keys.length)) / times);
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      type.type().capture(own.version()).writeTo(bytes);
      InputStream in = new ByteArrayInputStream(bytes.toByteArray());
      long start = cpuNanos();
      own.restore(in);
      figures = figures.with(kind + "-restore", (cpuNanos() - start) / keys.length);
    }
    return figures;
  }

  private long put(Store<Customers> into, int times, IntUnaryOperator ids) {
    long start = cpuNanos();
    for (int i = 0; i < times; i++) {
      int id = ids.applyAsInt(i);
      into.begin(/* mayWrite= */ true);
      into.state().all().put((long) id, new Customer(keys[id], "Ann Example", i));
      into.commit();
    }
    return cpuNanos() - start;
  }

  /** Gives each row a timer, and tells the heap that this adds. */
  private Line schedule() {
    long heap = heapBytes();
    long estimate = estimate();
    for (String key : keys) {
      store.state().timers().schedule(key, random.nextLong(1L << 40, 1L << 41));
    }
    heap = heapBytes() - heap;
    return Line.of("figures").with("heap", heap).with("estimate", estimate() - estimate);
  }

  /** Times single calls, because a replica makes them too rarely to have them compiled. */
  private Line capture() {
    long start = System.nanoTime();
    Snapshot snapshot = schema.type().capture(store.version());
    long middle = System.nanoTime();
    store.begin(/* mayWrite= */ false);
    Table<String, Long> table = schema.type().detach(store.state().balances());
    store.undo();
    long end = System.nanoTime();
    try {
      return Line.of("figures").with("capture", middle - start).with("return", end - middle);
    } finally {
      Reference.reachabilityFence(snapshot);
      Reference.reachabilityFence(table);
    }
  }
}
