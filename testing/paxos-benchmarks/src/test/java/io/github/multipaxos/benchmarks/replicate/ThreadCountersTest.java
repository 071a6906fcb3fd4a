package io.github.multipaxos.benchmarks.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThreadCountersTest {

  @TempDir private Path process;

  private Path thread(int id, String name, int userTicks) throws IOException {
    Path thread = Files.createDirectories(process.resolve("task/" + id));
    Files.writeString(
        thread.resolve("stat"),
        id + " (" + name + ") S 1 2 3 0 -1 64 9 0 0 0 " + userTicks + " 50 7 7 20");
    Files.writeString(
        thread.resolve("status"),
        "Name:\tx\nvoluntary_ctxt_switches:\t10\nnonvoluntary_ctxt_switches:\t3\n");
    return thread;
  }

  @Test
  void keepsTheCountsOfAThreadThatHasEnded() throws IOException {
    ThreadCounters counters = new ThreadCounters();
    counters.add(process);
    thread(1, "paxos-1", 900);
    thread(2, "java", 0);
    Path ending = thread(3, "C2 CompilerThre", 150);
    assertThat(counters.compilerSeconds()).isEqualTo(2);
    assertThat(counters.wakeUps()).isEqualTo(30);

    TemporaryDirectory.remove(ending);
    thread(2, "C1 CompilerThre", 50);

    assertThat(counters.compilerSeconds()).isEqualTo(3);
    assertThat(counters.optimizerSeconds()).isEqualTo(2);
    assertThat(counters.wakeUps()).isEqualTo(30);
  }
}
