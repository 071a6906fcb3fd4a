package io.github.multipaxos.host.platform;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.concurrent.SharedPool;
import io.github.multipaxos.host.options.GroupNames;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.node.host.Guest;
import io.github.multipaxos.node.host.NoPeers;
import io.github.multipaxos.node.host.SharedThreads;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The threads, the port and the writers of logs that the replicas of a host share. */
public final class ThreadedPlatform implements Platform {

  private static final int STARTERS = 8;
  private static final long RECOUNT_MILLIS = 200;

  private final HostOptions options;
  private final String name;
  private final @Nullable SharedPort port; // a host in development has none
  private final SharedThreads threads;
  private final SharedLogs logs;
  private final Executor changes;
  private final Executor callbacks;

  public ThreadedPlatform(HostOptions options, Runnable onFatal) throws IOException {
    this.options = options;
    this.name = options.cluster() + "-" + options.id();
    this.port = options.isDevelopment() ? null : openPort(options);
    this.threads =
        new SharedThreads(name, options.config().with(options.settings()), why -> onFatal.run());
    this.logs = new SharedLogs(threads::pool, threads.timer());
    this.changes = threads.pool("members", 1).lane("");
    SharedPool waiting = threads.eagerPool("waiting", 1);
    this.callbacks =
        task -> {
          try {
            waiting.lane("").execute(task);
          } catch (RejectedExecutionException e) { // the host has closed meanwhile
            task.run();
          }
        };
  }

  private static SharedPort openPort(HostOptions options) throws IOException {
    SharedPort port =
        SharedPort.open(
            options.cluster(),
            options.self(),
            options.listed(),
            options.transportOf(GroupNames.MAIN),
            options.fleet().isPresent());
    port.locateWith(options::addressOf);
    return port;
  }

  @Override
  public void place(String group, PaxosNode.Builder<?, ?> node, Guest<PaxosNode<?, ?>> guest) {
    Path path = options.directoryOf(group);
    if (HostOptions.isMain(group)) {
      node.log(FileLog.in(path, options.logOf(group)))
          .transport(port == null ? new NoPeers() : port.main());
      NodeBuilder.of(node).placeIn(threads.tenancyApart(group, guest));
    } else {
      node.log(logs.in(group, path, options.logOf(group)))
          .transport(port == null ? new NoPeers() : port.group(group, options.transportOf(group)));
      NodeBuilder.of(node).placeIn(threads.tenancy(group, guest));
    }
  }

  /** The threads inherit the caller's class loader, and end with the call. */
  @Override
  public void runAll(List<Runnable> tasks) {
    Queue<Runnable> left = new ConcurrentLinkedQueue<>(tasks);
    Runnable work =
        () -> {
          for (Runnable task = left.poll(); task != null; task = left.poll()) {
            task.run();
          }
        };
    Executor apart = task -> startThread("start", task);
    List<CompletableFuture<?>> starters = new ArrayList<>();
    CompletableFuture<?> all;
    boolean isInterrupted = false;
    do { // A long restore must not keep the next groups from voting (rule E15).
      while (starters.size() < Math.min(STARTERS + threads.restoring(), tasks.size())) {
        starters.add(CompletableFuture.runAsync(work, apart));
      }
      all = CompletableFuture.allOf(starters.toArray(CompletableFuture<?>[]::new));
      try { // The thread of completeOnTimeout would keep the caller's class loader forever.
        all.get(RECOUNT_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException | ExecutionException | TimeoutException e) {
        isInterrupted |= e instanceof InterruptedException;
      }
    } while (!left.isEmpty() && !all.isCompletedExceptionally());
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    all.join();
  }

  @Override
  public Executor changes() {
    return changes;
  }

  @Override
  public Executor callbacks() {
    return callbacks;
  }

  @Override
  public CompletableFuture<byte[]> ask(Member host, byte[] question) {
    return port == null
        ? CompletableFuture.failedFuture(new IOException("a host in development has no peers"))
        : port.ask(host, question);
  }

  @Override
  public void answerWith(BiFunction<Integer, byte[], CompletableFuture<byte[]>> answerer) {
    if (port != null) {
      port.answerWith(answerer);
    }
  }

  @Override
  public void expectMainWhile(BooleanSupplier condition) {
    if (port != null) {
      port.expectMainWhile(condition);
    }
  }

  @Override
  public void fail(Stop why) {
    threads.failAll(why);
  }

  @Override
  public void repeat(Duration period, Runnable task) {
    long nanos = period.toNanos();
    var _ = threads.timer().scheduleWithFixedDelay(task, nanos, nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public Optional<Stop> fatal() {
    return threads.fatal();
  }

  @Override
  public boolean isCurrent() {
    return threads.isCurrent();
  }

  @Override
  public void closeApart(Runnable closing) {
    startThread("close", closing);
  }

  private void startThread(String role, Runnable task) {
    Thread thread = new Thread(task, "paxos-" + name + "-" + role);
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void closeNodes() {
    threads.closeNodes();
  }

  @Override
  public void close() {
    try (threads) {
      if (port != null) {
        port.close();
      }
    }
  }
}
