package io.github.multipaxos.host;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.node.host.Guest;
import io.github.multipaxos.node.host.SharedThreads;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The threads, the port and the writers of logs that the replicas of a host share. */
final class ThreadedPlatform implements Platform {

  private final HostOptions options;
  private final String name;
  private final SharedPort port;
  private final SharedThreads threads;
  private final SharedLogs logs;
  private final Executor changes;

  ThreadedPlatform(HostOptions options, Runnable onFatal) throws IOException {
    this.options = options;
    this.name = options.cluster() + "-" + options.id();
    this.port =
        SharedPort.open(options.cluster(), options.self(), options.transportOf(PaxosHost.MAIN));
    this.threads =
        new SharedThreads(name, options.config().with(options.settings()), why -> onFatal.run());
    this.logs = new SharedLogs(threads::pool, threads.timer());
    this.changes = threads.pool("members", 1).lane("");
  }

  @Override
  public void place(String group, PaxosNode.Builder<?, ?> node, Guest<PaxosNode<?, ?>> guest) {
    Path path = options.directoryOf(group);
    if (HostOptions.isMain(group)) {
      node.log(FileLog.in(path, options.logOf(group))).transport(port.main());
      threads.tenancyApart(group, guest).assignTo(node);
    } else {
      node.log(logs.in(group, path, options.logOf(group)))
          .transport(port.group(group, options.transportOf(group)));
      threads.tenancy(group, guest).assignTo(node);
    }
  }

  @Override
  public Executor changes() {
    return changes;
  }

  @Override
  public void repeat(Duration period, Runnable task) {
    long nanos = period.toNanos();
    var unused = threads.timer().scheduleWithFixedDelay(task, nanos, nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public Optional<String> fatal() {
    return threads.fatal();
  }

  @Override
  public boolean isCurrent() {
    return threads.isCurrent();
  }

  @Override
  public void closeApart(Runnable closing) {
    Thread closer = new Thread(closing, "paxos-" + name + "-close");
    closer.setDaemon(true);
    closer.start();
  }

  @Override
  public void closeNodes() {
    threads.closeNodes();
  }

  @Override
  public void close() {
    try (threads) {
      port.close();
    }
  }
}
