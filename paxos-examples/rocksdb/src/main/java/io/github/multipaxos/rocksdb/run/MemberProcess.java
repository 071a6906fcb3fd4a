package io.github.multipaxos.rocksdb.run;

import static java.util.stream.Collectors.joining;

import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.rocksdb.Command;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts, asks and stops the process of one member. Its directory outlives the processes. */
final class MemberProcess {
  private final Site site;
  private final Path directory;
  private final int id;
  private final String members;
  private final Setup setup;
  private @Nullable ReplicaProcess process;

  /** The bytes per second of a transfer, and whether the state machine is wrapped. */
  record Setup(long transferRate, boolean hasSessions) {}

  /** The nanoseconds from the launch until the node had started, and until it answered a read. */
  record Start(long startedNanos, long readyNanos) {}

  /** The duration of a snapshot, and the size of the files that earlier snapshots did not have. */
  record SnapshotCost(long nanos, long newBytes) {}

  /** The counter of the load, and the digest. */
  record State(long count, long digest) {}

  /** The increments of a load that have succeeded, and its commands that have failed. */
  record Tally(long increments, long failures) {
    /** Returns whether the counter may have this value: a failed command may have been applied. */
    boolean allows(long count) {
      return count >= increments && count <= increments + failures;
    }
  }

  /** See {@link MemberMain#main} for the arguments. */
  MemberProcess(Site site, int id, String members, Setup setup) {
    this.site = site;
    this.directory = MemberMain.directory(site.directory(), id);
    this.id = id;
    this.members = members;
    this.setup = setup;
  }

  int id() {
    return id;
  }

  Path store() {
    return directory.resolve(MemberMain.STORE);
  }

  Path database() {
    return store().resolve("rocksdb");
  }

  /** Launches the process, and waits until its node has started. */
  void launch() throws IOException, InterruptedException {
    launchAll(List.of(this));
  }

  /** Launches the processes side by side, and waits until their nodes have started. */
  static void launchAll(List<MemberProcess> members) throws IOException, InterruptedException {
    for (MemberProcess member : members) {
      member.spawn();
    }
    for (MemberProcess member : members) {
      member.process().awaitReady();
    }
  }

  private void spawn() throws IOException {
    Jvm jvm =
        Jvm.with(List.of("-Xmx256m", "--enable-native-access=ALL-UNNAMED"))
            .addAll(compilerAndCollector())
            // A killed process leaves its copy of RocksDB's native library behind.
            .add("-Djava.io.tmpdir=" + Files.createDirectories(directory))
            .main(MemberMain.class)
            .add(site.directory(), id, members, setup.transferRate(), setup.hasSessions());
    process = site.start("member-" + id, jvm);
    process.bePatient();
  }

  /** Returns those that were chosen for this JVM. Tests choose cheap ones. */
  private static List<String> compilerAndCollector() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(it -> it.matches("-XX:(TieredStopAtLevel=\\d|\\+Use\\w+GC)"))
        .toList();
  }

  /** Launches the process, and waits until its node has caught up. */
  Start start() throws IOException, InterruptedException {
    long begin = System.nanoTime();
    launch();
    long started = System.nanoTime();
    ask(Request.READ);
    return new Start(started - begin, System.nanoTime() - begin);
  }

  long[] ask(Request request, Object... arguments) throws IOException, InterruptedException {
    String words = Stream.of(arguments).map(Object::toString).collect(joining(" "));
    Line reply = process().call(Line.of(request.name()).with("arguments", words), "ok");
    return reply.values().values().stream().mapToLong(Long::parseLong).toArray();
  }

  /** Returns how many generated values make a state of the given size. */
  static long valuesIn(long bytes) {
    return bytes / Command.Generate.VALUE_BYTES;
  }

  State read() throws IOException, InterruptedException {
    long[] answer = ask(Request.READ);
    return new State(answer[0], answer[1]);
  }

  Tally stopLoad() throws IOException, InterruptedException {
    long[] answer = ask(Request.STOP_LOAD);
    return new Tally(answer[0], answer[1]);
  }

  /** Waits until the load of this member has made more increments. */
  void awaitIncrements(long more) throws IOException, InterruptedException {
    long[] before = ask(Request.TALLY);
    for (long[] now = before; now[0] < before[0] + more; now = ask(Request.TALLY)) {
      if (now[1] > before[1] + 2 * more) {
        throw failure("cannot get its commands chosen");
      }
      Thread.sleep(20);
    }
  }

  SnapshotCost snapshot() throws IOException, InterruptedException {
    Map<Path, Long> before = snapshotFiles();
    long nanos = ask(Request.SNAPSHOT)[0];
    Map<Path, Long> added = snapshotFiles();
    added.keySet().removeAll(before.keySet());
    return new SnapshotCost(nanos, added.values().stream().mapToLong(it -> it).sum());
  }

  /** The log names these files by their content, so a new name is new content. */
  private Map<Path, Long> snapshotFiles() throws IOException {
    Map<Path, Long> sizes = sizesIn(directory.resolve(MemberMain.LOG));
    sizes.keySet().removeIf(file -> !DataDirectoryFiles.isPooled(file.getFileName().toString()));
    return sizes;
  }

  /** Returns the sizes of the store's tables. */
  Map<Path, Long> tables() throws IOException {
    Map<Path, Long> sizes = sizesIn(database());
    sizes.keySet().removeIf(file -> !file.toString().endsWith(".sst"));
    return sizes;
  }

  private static Map<Path, Long> sizesIn(Path folder) throws IOException {
    Map<Path, Long> sizes = new HashMap<>();
    try (Stream<Path> files = Files.list(folder)) {
      files.forEach(file -> sizes.put(file, file.toFile().length())); // 0 if deleted meanwhile
    }
    return sizes;
  }

  /** Closes the node and the store, and waits for the end of the process. */
  void stop() throws IOException {
    if (!process().stop()) {
      throw failure("has not stopped cleanly");
    }
  }

  /** Ends the process like {@code kill -9}. */
  void kill() {
    process().kill();
  }

  private ReplicaProcess process() {
    return Objects.requireNonNull(process, "the member has not been launched");
  }

  private IOException failure(String what) {
    return new IOException("member " + id + " " + what + process().lastErrors());
  }
}
