package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.concurrent.SharedPool;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.spi.DurableLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** The file log keeps the promises of its interface on the shared writers of a host. */
@Tag("full")
class SharedLogConformanceTest extends FileLogConformanceTest {

  private final List<SharedPool> pools = new ArrayList<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final SharedLogs logs = new SharedLogs(this::pool, timer);

  private SharedPool pool(String role, int threads) {
    SharedPool pool = new SharedPool(role, threads);
    pools.add(pool);
    return pool;
  }

  @Override
  DurableLog logIn(Path directory) {
    return logs.in("orders", directory, OPTIONS);
  }

  @AfterEach
  void endThreads() {
    timer.shutdownNow();
    pools.forEach(SharedPool::close);
  }
}
