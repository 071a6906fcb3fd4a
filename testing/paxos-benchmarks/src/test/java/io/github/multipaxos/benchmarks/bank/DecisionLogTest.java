package io.github.multipaxos.benchmarks.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DecisionLogTest {

  @TempDir private Path directory;

  @Test
  void keepsEveryUnfinishedDecisionOfConcurrentWriters() throws Exception {
    Path file = directory.resolve("decisions");
    ExecutorService threads = Executors.newFixedThreadPool(8);
    try (DecisionLog log = new DecisionLog(file)) {
      List<Callable<Integer>> writes =
          IntStream.rangeClosed(1, 32)
              .<Callable<Integer>>mapToObj(id -> () -> log.record(id))
              .toList();
      List<Future<Integer>> slots = threads.invokeAll(writes);
      log.forget(slots.get(0).get());
      log.record(33);
    } finally {
      threads.shutdown();
    }

    try (DecisionLog log = new DecisionLog(file)) {
      assertThat(IntStream.rangeClosed(1, 40).filter(log::wasCommitted).toArray())
          .isEqualTo(IntStream.rangeClosed(2, 33).toArray());
    }
  }
}
