package io.github.multipaxos.benchmarks.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Jvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command {@code replicate} of the packaged jar with real processes. */
@Tag("full")
class ReplicateIT {

  private static final Path JAR = built("benchmarks.jar");
  private static final String SMALL_JVM =
      String.join(" ", Jvm.smallOptions(192)) + " -Dlimit.fileMebibytes=8";

  @TempDir private Path directory;

  /** Returns a file in the build directory, which contains the directory of the test classes. */
  private static Path built(String name) {
    URL classes = ReplicateIT.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(classes.toString())).resolveSibling(name);
  }

  private Process start(String... more) throws IOException {
    return Jvm.small(64)
        .jar(JAR)
        .add("replicate", "--directory", work(), "--jvm", SMALL_JVM)
        .addAll(List.of(more))
        .start(directory.resolve("out.txt"), directory.resolve("err.txt"))
        .process();
  }

  private Path work() {
    return directory.resolve("work");
  }

  @Test
  void measuresThreeProcessesOfEachSystem() throws Exception {
    Path csv = directory.resolve("runs.csv");
    Path chart = directory.resolve("chart.svg");

    Process replicate =
        start(
            "--loads",
            "128x16,1024x4",
            "--warmup",
            "0.2",
            "--settle",
            "0.1",
            "--seconds",
            "2", // so that a pause of the machine leaves no run without commands
            "--repeat",
            "1",
            "--csv",
            csv.toString(),
            "--chart",
            chart.toString());
    boolean hasEnded = replicate.waitFor(2, TimeUnit.MINUTES);
    replicate.destroyForcibly();

    String told = Files.readString(directory.resolve("err.txt"));
    assertThat(hasEnded).as(told).isTrue();
    assertThat(replicate.exitValue()).as(told).isZero();
    assertThat(Files.readString(directory.resolve("out.txt")))
        .contains("3 replicas, durability fsync")
        .contains("| 128 B, W=16     | limit  |")
        .contains("| 128 B, W=16     | paxos  |");
    List<String> runs = Files.readAllLines(csv);
    assertThat(runs).hasSize(5);
    assertThat(told).containsOnlyOnce("limit starting").containsOnlyOnce("paxos starting");
    assertThat(runs.get(4)).startsWith("paxos,1024,4,1,");
    assertThat(runs.get(1)).startsWith("limit,128,16,1,");
    assertThat(runs.get(2)).startsWith("paxos,128,16,1,");
    for (String run : runs.subList(1, 5)) {
      assertThat(Double.parseDouble(run.split(",")[4])).as(run).isPositive();
    }
    assertThat(chart).content().contains("<svg").contains("paxos");
    assertThat(work()).isEmptyDirectory();
  }

  @Test
  void measuresNewProcessesAndThenTheNextLeader() throws Exception {
    Path csv = directory.resolve("runs.csv");

    Process replicate =
        start(
            "--cold",
            "--kill-leader",
            "--systems=paxos",
            "--window=16",
            "--seconds=5",
            "--repeat=1",
            "--csv=" + csv);
    boolean hasEnded = replicate.waitFor(2, TimeUnit.MINUTES);
    replicate.destroyForcibly();

    String told = Files.readString(directory.resolve("err.txt"));
    assertThat(hasEnded).as(told).isTrue();
    assertThat(replicate.exitValue()).as(told).isZero();
    assertThat(Files.readAllLines(csv))
        .as(told)
        .satisfiesExactly(
            header -> assertThat(header).startsWith("system,"),
            run -> assertThat(run).matches("paxos,128,16,1,start,0,[0-9.]+,[1-9].*"),
            run -> assertThat(run).startsWith("paxos,128,16,1,kill,0,"));
    assertThat(work()).isEmptyDirectory();
  }

  @Test
  void refusesAFileThatItCannotWriteBeforeItMeasures() throws Exception {
    Process replicate = start("--csv=" + directory.resolve("missing/runs.csv"));
    boolean hasEnded = replicate.waitFor(1, TimeUnit.MINUTES);
    replicate.destroyForcibly();

    assertThat(hasEnded).isTrue();
    assertThat(replicate.exitValue()).isEqualTo(2);
    assertThat(directory.resolve("err.txt")).content().contains("give --csv a file");
  }

  @Test
  void leavesNoProcessOrFileWhenItIsKilled() throws Exception {
    Process replicate = start("--systems", "limit", "--warmup", "0", "--seconds", "60");
    Awaitility.await("replicas")
        .atMost(Duration.ofMinutes(1))
        .until(() -> Files.readString(directory.resolve("err.txt")).contains("measuring"));
    List<ProcessHandle> replicas = replicate.descendants().toList();
    assertThat(replicas).hasSize(3);

    replicate.destroyForcibly();

    Awaitility.await("their end")
        .atMost(Duration.ofSeconds(30))
        .until(() -> replicas.stream().noneMatch(ProcessHandle::isAlive));
    assertThat(work()).isEmptyDirectory();
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void suspendsAFollowerDuringTheMeasurementAndResumesIt() throws Exception {
    Path csv = directory.resolve("runs.csv");
    Process replicate =
        start(
            "--systems",
            "paxos",
            "--slow-follower",
            "stopped",
            "--window",
            "16",
            "--warmup",
            "0.2",
            "--seconds",
            "3",
            "--repeat",
            "1",
            "--csv",
            csv.toString());
    List<ProcessHandle> processes = awaitOneStopped(replicate);

    boolean hasEnded = replicate.waitFor(2, TimeUnit.MINUTES);
    replicate.destroyForcibly();

    String told = Files.readString(directory.resolve("err.txt"));
    assertThat(hasEnded).as(told).isTrue();
    assertThat(replicate.exitValue()).as(told).isZero();
    assertThat(Files.readString(directory.resolve("out.txt"))).contains(", a follower stopped;");
    assertThat(processes).noneMatch(ProcessHandle::isAlive);
    String run = Files.readAllLines(csv).get(1);
    assertThat(Double.parseDouble(run.split(",")[4])).as(run).isGreaterThan(10);
    assertThat(work()).isEmptyDirectory();
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void leavesNoSuspendedProcessWhenItIsKilled() throws Exception {
    Process replicate =
        start(
            "--systems", "paxos", "--slow-follower", "stopped", "--warmup", "0", "--seconds", "60");
    List<ProcessHandle> processes = awaitOneStopped(replicate);

    replicate.destroyForcibly();

    Awaitility.await("their end")
        .atMost(Duration.ofSeconds(30))
        .until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
    assertThat(work()).isEmptyDirectory();
  }

  /** Waits until one of the child processes is suspended and returns all child processes. */
  private static List<ProcessHandle> awaitOneStopped(Process replicate) {
    Awaitility.await("a stopped process")
        .atMost(Duration.ofMinutes(1))
        .until(() -> replicate.descendants().anyMatch(ReplicateIT::isStopped));
    return replicate.descendants().toList();
  }

  private static boolean isStopped(ProcessHandle process) {
    try {
      Process ps =
          new ProcessBuilder("ps", "-o", "stat=", "-p", String.valueOf(process.pid())).start();
      String state = new String(ps.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return state.startsWith("T");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
