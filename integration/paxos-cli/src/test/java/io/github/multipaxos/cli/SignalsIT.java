package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Signals a holder, or the process group that it leads. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class SignalsIT {

  private static final String IDLE = "echo up; while :; do read line; done";

  @TempDir private Path directory;
  private final List<ProcessHandle> started = new ArrayList<>();
  private Child holder;

  @AfterEach
  void stop() {
    holder.close();
    started.forEach(ProcessHandle::destroyForcibly);
  }

  private void start(String script) throws IOException {
    ProcessBuilder builder = Jvm.small(64).main(Holder.class).add("sh", "-c", script).builder();
    // A build in the background ignores SIGINT, and so would the holder.
    builder.command(Shell.concat(List.of("setsid", "env", "--default-signal"), builder.command()));
    builder.directory(directory.toFile()).redirectErrorStream(true);
    holder = Child.start(builder.redirectOutput(directory.resolve("out").toFile()));
    awaitLine("up");
  }

  private static void eventually(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1)).until(condition);
  }

  private void awaitLine(String start) {
    eventually(() -> holder.output().lines().anyMatch(it -> it.startsWith(start)));
  }

  private void signalGroup(String name) throws Exception {
    String kill = "kill -s " + name + " -- -" + holder.process().pid();
    assertThat(new ProcessBuilder("sh", "-c", kill).start().waitFor()).isZero();
  }

  private ProcessHandle worker() throws IOException {
    long pid = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
    started.add(ProcessHandle.of(pid).orElseThrow());
    return started.get(started.size() - 1);
  }

  private static boolean isStopped(ProcessHandle process) throws IOException {
    return Files.readString(Path.of("/proc", "" + process.pid(), "stat")).contains(") T ");
  }

  @Test
  void passesOnEachSignalOnceAndRepeatsNoneThatTheGroupGot() throws Exception {
    start(
        "for s in HUP INT USR1 USR2 QUIT; do trap \"echo $s\" $s; done; trap 'exit 7' TERM;"
            + IDLE);

    for (String name : List.of("HUP", "USR2", "QUIT")) {
      holder.signal(name);
      awaitLine(name);
    }
    signalGroup("INT");
    awaitLine("INT");
    holder.signal("USR1");
    awaitLine("USR1");

    assertThat(holder.terminate()).isEqualTo(7);
    assertThat(holder.output().lines())
        .containsExactly("up", "HUP", "USR2", "QUIT", "INT", "USR1", "released");
  }

  @Test
  void holdsTheLockForAWorkerAfterASignalToTheGroup() throws Exception {
    Files.writeString(
        directory.resolve("worker"),
        "trap 'echo TERM' TERM; echo up; until [ -e go ]; do sleep 0.05; done 2>&-; echo done");
    start("trap 'exit 0' TERM; trap 'echo USR1' USR1; sh worker & while :; do wait; done");
    holder.signal("USR1"); // a signal in the command's first moment would be repeated
    awaitLine("USR1");

    signalGroup("TERM");
    awaitLine("paxos: holds the lock until");
    Files.createFile(directory.resolve("go"));

    assertThat(holder.awaitExit()).isZero();
    assertThat(holder.output().lines().filter(it -> !it.startsWith("paxos")))
        .containsExactly("up", "USR1", "TERM", "done", "released");
  }

  @Test
  void endsABackgroundProcessThatIgnoresCtrlC() throws Exception {
    start("sh -c 'echo $$ >pid; echo up; exec sleep 600' & wait");
    ProcessHandle worker = worker();

    signalGroup("INT");

    assertThat(holder.awaitExit()).isEqualTo(130);
    assertThat(ProcessTree.runs(worker)).isFalse();
  }

  @Test
  void aDaemonStopsWithTheHolderAndDiesWithItsGroup() throws Exception {
    start("(setsid sh -c 'echo $$ >pid; echo up; exec sleep 600' &); read line");
    ProcessHandle daemon = worker();

    holder.signal("TSTP");
    eventually(() -> isStopped(daemon) && isStopped(holder.process().toHandle()));
    holder.signal("CONT");
    eventually(() -> !isStopped(daemon));
    signalGroup("KILL");

    eventually(() -> !ProcessTree.runs(daemon));
  }
}
