package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A process with the bank on one member, which tells the CPU time of the thread that applies. That
 * thread writes no log and sends nothing, so its time is far steadier than the rate of a cluster.
 */
public final class ApplyThreadProcess implements Answers {

  private static final int ROWS_PER_COMMAND = 1000;
  private static final int WINDOW = 256;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final PaxosClient<Object, ?, ?> client;
  private final Thread applying;
  private int accounts;

  /** Uses reflection, so that it also runs on a release in which {@code Replica} is a class. */
  @SuppressWarnings("unchecked") // A key travels in place of its command.
  private ApplyThreadProcess(Path directory) throws IOException {
    Settings settings =
        Settings.of(
            Map.of(
                "id",
                1,
                "members",
                "1=" + ReplicaPlacement.HOST + ":" + Loopback.freePort(),
                "data",
                Files.createTempDirectory(directory, "bank"),
                "durability",
                "unsafe-no-sync",
                "apply-apart",
                true));
    try {
      Method start =
          Stream.of(Replica.class.getMethods())
              .filter(it -> it.getName().equals("start") && it.getParameterCount() == 2)
              .filter(it -> it.getParameterTypes()[1] == Settings.class)
              .findFirst()
              .orElseThrow();
      Object replica = start.invoke(null, new ServiceBank(), settings);
      client = (PaxosClient<Object, ?, ?>) Replica.class.getMethod("client").invoke(replica);
    } catch (ReflectiveOperationException e) {
      throw new IOException(
          "cannot start the bank: " + Objects.requireNonNullElse(e.getCause(), e), e);
    }
    fill(2);
    applying =
        Thread.getAllStackTraces().keySet().stream()
            .filter(it -> it.getName().contains("apply"))
            .findFirst()
            .orElseThrow();
  }

  /** The argument is the directory. */
  public static void main(String[] args) {
    Answers.serve(Path.of(args[0]), () -> new ApplyThreadProcess(Path.of(args[0])));
  }

  @Override
  public Line answer(Line request) {
    return switch (request.verb()) {
      case "fill" -> fill(request.count("rows"));
      case "transfer" -> transfer(request.number("millis"), request.number("retention"));
      default -> throw new IllegalArgumentException("unknown request " + request);
    };
  }

  /** Opens further accounts, until there are that many. */
  private Line fill(int rows) {
    while (accounts < rows) {
      int end = Math.min(rows, accounts + ROWS_PER_COMMAND);
      client.exec(new ServiceBank.Open(accounts, end), PATIENCE).join();
      accounts = end;
    }
    return Line.of("figures");
  }

  /** Sends transfers for a time, with keys unless their retention is 0. */
  private Line transfer(long millis, long retentionMillis) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long before = threads.getThreadCpuTime(applying.threadId());
    long end = System.nanoTime() + Duration.ofMillis(millis).toNanos();
    Queue<CompletableFuture<?>> outstanding = new ArrayDeque<>();
    long transfers = 0;
    do {
      Object command = ServiceBank.anyTransfer(accounts);
      if (retentionMillis > 0) {
        command = new Keyed(ServiceBank.anyKey(), retentionMillis, command, null);
      }
      outstanding.add(client.exec(command, PATIENCE));
      transfers++;
      if (outstanding.size() == WINDOW) {
        outstanding.remove().join();
      }
    } while (System.nanoTime() - end < 0);
    outstanding.forEach(CompletableFuture::join);
    return Line.of("figures")
        .with("transfers", transfers)
        .with("cpu", threads.getThreadCpuTime(applying.threadId()) - before);
  }
}
