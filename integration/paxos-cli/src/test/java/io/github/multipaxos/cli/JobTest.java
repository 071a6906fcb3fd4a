package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Grant;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Ends real processes when a grant is in doubt. */
@DisabledOnOs(OS.WINDOWS)
@Isolated // signals all commands in the process
class JobTest {

  private static final String UNTIL_GO =
      " while [ -e out -a ! -e go ]; do sleep 0.05; done; : >done";

  @TempDir private Path directory;
  private final Termination termination = new Termination();
  private final CompletableFuture<Void> doubt = new CompletableFuture<>();
  private final StringWriter err = new StringWriter();
  private volatile boolean isValid = true;
  private volatile Duration slept = Duration.ZERO;

  private final Grant grant =
      new Grant() {
        @Override
        public long token() {
          return 42;
        }

        @Override
        public boolean isValid() {
          return isValid;
        }

        @Override
        public CompletableFuture<Void> lost() {
          return new CompletableFuture<>();
        }

        @Override
        public void close() {}
      };

  @AfterEach
  void close() {
    isValid = false;
    termination.close();
  }

  private Future<OptionalInt> start(Duration lockDelay, String script) {
    List<String> words =
        List.of("sh", "-c", "cd \"$0\"; exec >out 2>&1; " + script, "" + directory);
    Job job =
        new Job(words, Map.of(), lockDelay, termination, new PrintWriter(err))
            .withWallClock(() -> Instant.now().plus(slept));
    FutureTask<OptionalInt> run = new FutureTask<>(() -> job.run(grant, doubt));
    new Thread(run).start();
    return run;
  }

  private String awaitLine() throws IOException {
    Path out = directory.resolve("out");
    eventually(() -> Files.exists(out) && Files.readString(out).endsWith("\n"));
    return Files.readString(out).strip();
  }

  @Test
  void killsDescendantsThatIgnoreTheSignalAndOutliveTheirParent() throws Exception {
    var run = start(Duration.ZERO, "sh -c 'trap \"\" TERM; echo $$; exec sleep 600' & wait");
    ProcessHandle child = ProcessHandle.of(Long.parseLong(awaitLine())).orElseThrow();
    try {
      doubt.complete(null);

      assertThat(run.get()).isEmpty();
      assertThat(ProcessTree.runs(child)).isFalse();
    } finally {
      child.destroyForcibly();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void endsTheWorkersWhileNobodyReadsItsMessages() throws Exception {
    synchronized (err.getBuffer()) { // blocks writers, as a full pipe does
      var run =
          start(Duration.ZERO, "sh -c 'trap \"\" TERM; kill -9 $PPID;" + UNTIL_GO + "' & wait");
      eventually(() -> Thread.getAllStackTraces().values().stream().anyMatch(JobTest::isSaying));

      doubt.complete(null);

      eventually(run::isDone);
      assertThat(run.get()).isEmpty();
    }
  }

  private static boolean isSaying(StackTraceElement[] stack) {
    return List.of(stack).toString().contains("Job.say(");
  }

  @Test
  void letsTheCommandCleanUpDuringTheLockDelay() throws Exception {
    var run =
        start(
            Duration.ofHours(1),
            "trap 'sleep 0.4; : >clean; exit' TERM; sh -c 'echo; exec sleep 600' & wait");
    awaitLine();

    isValid = false;

    assertThat(run.get()).isEmpty();
    assertThat(directory.resolve("clean")).exists();
  }

  @Test
  void countsTheSleepOfTheMachineAgainstTheLockDelay() throws Exception {
    var run =
        start(Duration.ofHours(1), "trap ': >asked' TERM; echo; while :; do sleep 1 & wait; done");
    awaitLine();
    isValid = false;
    eventually(() -> Files.exists(directory.resolve("asked")));

    slept = Duration.ofHours(2);

    assertThat(run.get()).isEmpty();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void killsADaemonThatDetachedBetweenTwoSearches() throws Exception {
    var run = start(Duration.ZERO, "(setsid sh -c 'echo $$; exec sleep 600' &); exec sleep 600");
    ProcessHandle daemon = ProcessHandle.of(Long.parseLong(awaitLine())).orElseThrow();
    try {
      doubt.complete(null);

      assertThat(run.get()).isEmpty();
      assertThat(ProcessTree.runs(daemon)).isFalse();
    } finally {
      daemon.destroyForcibly();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void holdsTheGrantForTheWorkersOfACommandThatASignalHasEnded() throws Exception {
    var run = start(Duration.ZERO, "sh -c 'trap \"\" TERM; kill -9 $PPID;" + UNTIL_GO + "' & wait");

    eventually(() -> run.isDone() || err.toString().contains("holds the lock until"));
    assertThat(run).isNotDone();
    Files.createFile(directory.resolve("go"));

    assertThat(run.get()).hasValue(137);
    assertThat(directory.resolve("done")).exists();
  }

  @Test
  void letsTheCommandFinishItsStepAfterASignal() throws Exception {
    var run = start(Duration.ZERO, "trap ': >go' TERM; sh -c 'echo;" + UNTIL_GO + "' & wait; wait");
    awaitLine();

    Termination.onSignal("TERM");

    assertThat(run.get()).hasValue(0);
    assertThat(directory.resolve("done")).exists();
    assertThat(termination.isRequested()).isTrue();
  }

  private static void eventually(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1)).until(condition);
  }

  @Test
  void startsNothingWithoutAValidGrant() throws Exception {
    isValid = false;

    assertThat(start(Duration.ZERO, "true").get()).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theWatchdogKillsNothingAfterANormalEnd() throws Exception {
    assertThat(
            start(Duration.ZERO, "(sleep 0.4; echo $PAXOS_LOCK_TOKEN) & sleep 0.2; exit 5").get())
        .hasValue(5);

    assertThat(awaitLine()).isEqualTo("42");
  }
}
