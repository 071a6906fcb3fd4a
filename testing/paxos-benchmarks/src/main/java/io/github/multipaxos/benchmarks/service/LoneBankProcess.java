package io.github.multipaxos.benchmarks.service;

import com.sun.management.OperatingSystemMXBean;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** A process with the bank on one member, which tells its CPU time for transfers. */
public final class LoneBankProcess implements Answers {

  private static final int ROWS_PER_COMMAND = 1000;
  private static final int WINDOW = 256;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Replica<ServiceBank.State, ServiceBank.Request, Object> replica;
  private int accounts;

  private LoneBankProcess(Path directory) throws IOException {
    String members = "1=" + ReplicaPlacement.HOST + ":" + Loopback.freePort();
    replica =
        Replica.start(new ServiceBank(), 1, members, Files.createTempDirectory(directory, "bank"));
    replica.whenReady().join();
  }

  /** The argument is the directory. */
  public static void main(String[] args) {
    Answers.serve(Path.of(args[0]), () -> new LoneBankProcess(Path.of(args[0])));
  }

  @Override
  public Line answer(Line request) {
    return switch (request.verb()) {
      case "fill" -> fill(request.count("rows"));
      case "transfer" -> transfer(request.number("millis"));
      default -> throw new IllegalArgumentException("unknown request " + request);
    };
  }

  /** Opens further accounts, until there are that many. */
  private Line fill(int rows) {
    while (accounts < rows) {
      int end = Math.min(rows, accounts + ROWS_PER_COMMAND);
      replica.propose(new ServiceBank.Open(accounts, end), PATIENCE).join();
      accounts = end;
    }
    return Line.of("figures");
  }

  /** Tells the CPU time of the member's threads, and that of the process with its collector. */
  private Line transfer(long millis) {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    Map<Long, Long> before = nanosOfOtherThreads();
    long process = system.getProcessCpuTime();
    long end = System.nanoTime() + Duration.ofMillis(millis).toNanos();
    Queue<CompletableFuture<?>> outstanding = new ArrayDeque<>();
    long transfers = 0;
    do {
      outstanding.add(replica.propose(ServiceBank.anyTransfer(accounts), PATIENCE));
      transfers++;
      if (outstanding.size() == WINDOW) {
        outstanding.remove().join();
      }
    } while (System.nanoTime() - end < 0);
    outstanding.forEach(CompletableFuture::join);
    long member =
        nanosOfOtherThreads().entrySet().stream()
            .mapToLong(it -> it.getValue() - before.getOrDefault(it.getKey(), 0L))
            .sum();
    return Line.of("figures")
        .with("transfers", transfers)
        .with("member", member)
        .with("process", system.getProcessCpuTime() - process);
  }

  private static Map<Long, Long> nanosOfOtherThreads() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Map<Long, Long> nanos = new HashMap<>();
    for (long id : threads.getAllThreadIds()) {
      long used = threads.getThreadCpuTime(id);
      if (used >= 0 && id != Thread.currentThread().threadId()) {
        nanos.put(id, used);
      }
    }
    return nanos;
  }
}
