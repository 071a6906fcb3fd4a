package io.github.multipaxos.rocksdb.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.log.format.DataDirectoryFiles;
import io.github.multipaxos.rocksdb.Command;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts, asks and stops the process of one member. Its directory outlives the processes. */
final class MemberProcess {
  private final Path directory;
  private final int id;
  private final String members;
  private final long transferRate;
  private volatile @Nullable Running running;
  private boolean isDiscarded;

  private record Running(Child child, PrintWriter requests, BufferedReader answers) {}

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
  MemberProcess(Path directory, int id, String members, long transferRate) {
    this.directory = directory;
    this.id = id;
    this.members = members;
    this.transferRate = transferRate;
  }

  int id() {
    return id;
  }

  Path store() {
    return directory.resolve(MemberMain.STORE);
  }

  /** Launches the process, and waits until its node has started. */
  void launch() throws IOException {
    launchAll(List.of(this));
  }

  /** Launches the processes side by side, and waits until their nodes have started. */
  static void launchAll(List<MemberProcess> members) throws IOException {
    for (MemberProcess member : members) {
      member.spawn();
    }
    for (MemberProcess member : members) {
      member.readAnswer();
    }
  }

  private synchronized void spawn() throws IOException {
    if (isDiscarded) {
      throw new IOException("interrupted");
    }
    Files.createDirectories(directory);
    Child child =
        Child.start(
            Jvm.with(List.of("-Xmx256m", "--enable-native-access=ALL-UNNAMED"))
                .addAll(compilerAndCollector())
                // A killed process leaves its copy of RocksDB's native library behind.
                .add("-Djava.io.tmpdir=" + directory)
                .main(MemberMain.class)
                .add(directory, id, members, transferRate)
                .builder()
                .redirectError(
                    ProcessBuilder.Redirect.appendTo(directory.resolve("output.txt").toFile())));
    running =
        new Running(
            child,
            new PrintWriter(child.process().outputWriter(UTF_8), true),
            child.process().inputReader(UTF_8));
  }

  /** Returns those that were chosen for this JVM. Tests choose cheap ones. */
  private static List<String> compilerAndCollector() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(it -> it.matches("-XX:(TieredStopAtLevel=\\d|\\+Use\\w+GC)"))
        .toList();
  }

  /** Launches the process, and waits until its node has caught up. */
  Start start() throws IOException {
    long begin = System.nanoTime();
    launch();
    long started = System.nanoTime();
    ask(Request.READ);
    return new Start(started - begin, System.nanoTime() - begin);
  }

  long[] ask(Request request, Object... arguments) throws IOException {
    StringJoiner line = new StringJoiner(" ").add(request.name());
    Arrays.stream(arguments).forEach(it -> line.add(it.toString()));
    running().requests().println(line);
    return readAnswer();
  }

  /** Returns how many generated values make a state of the given size. */
  static long valuesIn(long bytes) {
    return bytes / Command.Generate.VALUE_BYTES;
  }

  State read() throws IOException {
    long[] answer = ask(Request.READ);
    return new State(answer[0], answer[1]);
  }

  Tally stopLoad() throws IOException {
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

  SnapshotCost snapshot() throws IOException {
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
    Map<Path, Long> sizes = sizesIn(store().resolve("rocksdb"));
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
    running().requests().close();
    if (running().child().process().onExit().join().exitValue() != 0) {
      throw failure("has not stopped cleanly");
    }
  }

  /** Ends the process like {@code kill -9}. */
  void kill() {
    Running now = running;
    if (now != null) {
      now.child().kill();
    }
  }

  /** Kills the process for good, and deletes its directory. May be called by any thread. */
  synchronized void discard() throws IOException {
    isDiscarded = true;
    kill();
    TemporaryDirectory.remove(directory);
  }

  private Running running() {
    return Objects.requireNonNull(running, "the member has not been launched");
  }

  private long[] readAnswer() throws IOException {
    String line = running().answers().readLine();
    if (line == null) {
      throw failure("has ended");
    } else if (!line.matches("[-0-9 ]*")) {
      throw failure("has printed \"" + line + "\"");
    }
    return Arrays.stream(line.split(" ", -1))
        .filter(word -> !word.isEmpty())
        .mapToLong(Long::parseLong)
        .toArray();
  }

  private synchronized IOException failure(String what) {
    if (isDiscarded) {
      return new IOException("interrupted");
    }
    List<String> last = running().child().lastErrors(40);
    return new IOException(
        "member " + id + " " + what + "; the end of its output:\n" + String.join("\n", last));
  }
}
