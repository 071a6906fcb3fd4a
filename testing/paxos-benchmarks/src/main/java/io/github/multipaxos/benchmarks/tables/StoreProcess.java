package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.wrapper.TableLimits;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Objects;
import java.util.SplittableRandom;

/** A process with tables in the heap or on disk, and no replica. It also runs on a baseline. */
final class StoreProcess implements Answers {

  record Order(String customer, long amount, String note) {}

  record Job(int queue, long number) {}

  record State(Table<String, Order> orders, Table<Job, Long> jobs, Deadlines<String> timers) {}

  private static final int SCANNED_ROWS = 20;

  private final SplittableRandom random = new SplittableRandom(1);
  private final Path directory;
  private final String work;
  private final int rows;
  private final Object schema;
  private final Store<State> store;
  private long transactions;
  private long scanned;

  @SuppressWarnings("unchecked") // Reflection finds Schema, whose package depends on the release.
  private StoreProcess(Path directory, String place, String work, int rows)
      throws IOException, ReflectiveOperationException {
    this.directory = directory;
    this.work = work;
    this.rows = rows;
    Constructor<?> create = Store.class.getConstructors()[0];
    Method examine;
    try {
      examine = Store.class.getMethod("schemaOf", Type.class, Converter[].class);
    } catch (NoSuchMethodException e) {
      examine = create.getParameterTypes()[0].getMethod("of", Type.class, Converter[].class);
    }
    schema = examine.invoke(null, State.class, new Converter<?>[0]);
    store = (Store<State>) create.newInstance(schema);
    if (place.equals("disk")) {
      Path home = Files.createTempDirectory(directory, work);
      store.backing().moveToDisk(home, TableLimits.DEFAULT_MEMORY_BYTES);
    }
  }

  /** The arguments are the directory, heap or disk, the kind of work, and the number of rows. */
  public static void main(String[] args) {
    Path directory = Path.of(args[0]);
    Answers.serve(
        directory, () -> new StoreProcess(directory, args[1], args[2], Integer.parseInt(args[3])));
  }

  @Override
  public Line answer(Line request) throws IOException, ReflectiveOperationException {
    Path filled = directory.resolve(work + "-" + rows);
    long began = System.nanoTime();
    long cpu = RowsProcess.cpuNanos();
    switch (request.verb()) {
      case "fill" -> {
        fill();
        save(filled);
      }
      case "snapshot" -> save(directory.resolve("snapshot"));
      case "restore" -> {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(filled))) {
          store.restore(in);
        }
      }
      case "transaction" -> {
        for (int left = request.count("times"); left > 0; left--) {
          transact(store.state(), rows + transactions++);
        }
      }
      case "heap" -> {
        return Line.of("figures").with("heap", RowsProcess.heapBytes());
      }
      default -> throw new IllegalArgumentException("unknown request " + request);
    }
    Line figures =
        Line.of("figures")
            .with("cpu", RowsProcess.cpuNanos() - cpu)
            .with("elapsed", System.nanoTime() - began);
    Files.deleteIfExists(directory.resolve("snapshot"));
    return figures.with("digest", store.digest() + scanned);
  }

  /** Returns 16 characters that ascend with the number, and have a random end. */
  private static String key(long number) {
    return HexFormat.of().toHexDigits((number << 36) | ((number * 0x9E3779B97F4A7C15L) >>> 28));
  }

  private String text() {
    return HexFormat.of().toHexDigits(random.nextLong());
  }

  private void fill() {
    State state = store.state();
    for (int i = 0; i < rows; i++) {
      switch (work) {
        case "queue" -> state.jobs().put(new Job(0, i), 1L);
        case "timers" -> state.timers().schedule(key(i), random.nextLong(1 << 30));
        default -> state.orders().put(key(i), new Order(text(), i, text() + text() + text()));
      }
    }
  }

  private void transact(State state, long number) {
    Store.Timer first = store.nextTimer(); // A replica asks before each command.
    store.begin(/* mayWrite= */ true);
    switch (work) {
      case "queue" -> {
        state.jobs().put(new Job(0, number), 1L);
        state.jobs().pollFirstEntry();
      }
      case "timers" -> {
        state.timers().cancel((String) Objects.requireNonNull(first).key());
        state.timers().schedule(key(number), (1L << 30) + number);
      }
      case "inserts" -> {
        long place = ((long) random.nextInt(rows) << 36) | random.nextLong(1L << 36);
        state.orders().put(HexFormat.of().toHexDigits(place), new Order("Ann", number, "new"));
      }
      case "scans" -> {
        Iterator<Order> orders =
            state.orders().tailMap(key(random.nextInt(rows)), true).values().iterator();
        for (int i = 0; i < SCANNED_ROWS && orders.hasNext(); i++) {
          scanned += orders.next().amount();
        }
      }
      default -> {
        String key = key(random.nextInt(rows));
        Order old = Objects.requireNonNull(state.orders().get(key));
        state.orders().put(key, new Order(old.customer(), number, old.note()));
      }
    }
    store.commit();
  }

  private void save(Path file) throws IOException, ReflectiveOperationException {
    Method type = schema.getClass().getMethod("type");
    Method capture = type.getReturnType().getMethod("capture", Object.class);
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      ((Snapshot) capture.invoke(type.invoke(schema), store.version())).writeTo(out);
    }
  }
}
