package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.table.store.Backing;
import io.github.multipaxos.table.store.KeyRows;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.wrapper.TableLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/** A process with a day of idempotency keys, in the heap or on disk, and no replica. */
final class KeysProcess implements Answers {

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  /** About the size of a result with two numbers. */
  private static final int REPLY_BYTES = 38;

  /** A member looks after its tables on disk so often. */
  private static final long MAINTAIN_NANOS = Duration.ofMillis(500).toNanos();

  /** Reading the CPU time is a system call, so it is done once for so many keys. */
  private static final int KEYS_PER_READING = 10;

  record State(Tokens unused) {}

  private final SplittableRandom random = new SplittableRandom(1);
  private final Store<State> store =
      new Store<>(Store.schemaOf(State.class, List.of(KeyRows.Tables.class), new Converter<?>[0]));
  private final Backing backing = store.backing();
  private final KeyRows keys = store.keyRows();
  private final int perDay;
  private long added;
  private long longestNanos;
  private long longestCpuNanos;
  private long maintainedNanos = System.nanoTime();

  private KeysProcess(Path directory, String place, int perDay) throws IOException {
    this.perDay = perDay;
    if (place.equals("disk")) {
      backing.moveToDisk(
          Files.createTempDirectory(directory, "keys"), TableLimits.DEFAULT_MEMORY_BYTES);
    }
  }

  /** Fills a process of each kind, lets a tenth of its keys expire, and erases the replies. */
  static void measure(Site site, Report report, int count)
      throws IOException, InterruptedException {
    for (String place : List.of("heap", "disk")) {
      ReplicaProcess process =
          StorePart.ready(site.start(place, KeysProcess.class, site.directory(), place, count));
      for (String step : List.of("fill", "expire", "erase")) {
        Line figures = process.call(Line.of(step), "figures");
        String name = count + " keys, " + place + ", " + step + ": ";
        if (step.equals("erase")) {
          report.add(name + "first pause, ms", figures.number("first") / 1e6);
          report.add(name + "duration, ms", figures.number("elapsed") / 1e6);
        } else {
          report.add(name + "CPU ns each", (double) figures.number("cpu") / figures.number("keys"));
        }
        report.add(name + "longest pause, ms", figures.number("longest") / 1e6);
        report.add(name + "most CPU time for ten keys, ms", figures.number("busiest") / 1e6);
        report.add(name + "heap, MB", figures.number("heap") / 1e6);
        report.add(name + "snapshot, MB", figures.number("snapshot") / 1e6);
      }
      process.kill();
      report.print();
    }
  }

  /** The arguments are the directory, heap or disk, and the number of keys in a day. */
  public static void main(String[] args) {
    Path directory = Path.of(args[0]);
    Answers.serve(directory, () -> new KeysProcess(directory, args[1], Integer.parseInt(args[2])));
  }

  @Override
  public Line answer(Line request) throws InterruptedException {
    long before = added;
    long began = System.nanoTime();
    long cpu = RowsProcess.cpuNanos();
    long firstNanos = 0;
    longestNanos = 0;
    longestCpuNanos = 0;
    switch (request.verb()) {
      case "fill" -> add(perDay);
      case "expire" -> add(perDay / 10);
      case "erase" -> {
        keys.eraseReplies();
        if (backing.isOnDisk()) {
          backing.beginPurge();
        }
        firstNanos = System.nanoTime() - began;
        longestNanos = firstNanos;
        longestCpuNanos = RowsProcess.cpuNanos() - cpu;
        while (backing.isOnDisk() && !backing.purge()) {
          add(KEYS_PER_READING);
          Thread.sleep(10);
        }
      }
      default -> throw new IllegalArgumentException("unknown request " + request);
    }
    return Line.of("figures")
        .with("cpu", RowsProcess.cpuNanos() - cpu)
        .with("elapsed", System.nanoTime() - began)
        .with("keys", added - before)
        .with("first", firstNanos)
        .with("longest", longestNanos)
        .with("busiest", longestCpuNanos)
        .with("snapshot", backing.snapshotBytes())
        .with("heap", RowsProcess.heapBytes());
  }

  /** Does what a replica does for each command with a new key, except for hashing and encoding. */
  private void add(int count) {
    long cpu = RowsProcess.cpuNanos();
    for (int i = 1; i <= count; i++) {
      long millis = added++ * DAY_MILLIS / perDay;
      UUID key = new UUID(random.nextLong(), random.nextLong());
      byte[] command = new byte[KeyRows.COMMAND_BYTES];
      byte[] reply = new byte[REPLY_BYTES];
      random.nextBytes(command);
      random.nextBytes(reply);

      long began = System.nanoTime();
      if (keys.find(key, millis) == null) {
        keys.add(key, millis + DAY_MILLIS, new KeyRows.Use(command, "", reply), millis);
      }
      if (backing.isOnDisk() && began - maintainedNanos >= MAINTAIN_NANOS) {
        maintainedNanos = began;
        backing.maintain();
      }
      longestNanos = Math.max(longestNanos, System.nanoTime() - began);
      if (i % KEYS_PER_READING == 0) {
        long earlier = cpu;
        cpu = RowsProcess.cpuNanos();
        longestCpuNanos = Math.max(longestCpuNanos, cpu - earlier);
      }
    }
  }
}
