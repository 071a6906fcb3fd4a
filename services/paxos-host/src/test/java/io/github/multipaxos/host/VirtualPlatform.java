package io.github.multipaxos.host;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.platform.Platform;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.host.Guest;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import io.github.multipaxos.testkit.simulation.wire.HostNetwork;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** One process of a host, all of whose work the driver does. */
final class VirtualPlatform implements Platform {

  private static final Duration WATCHDOG_ROUND = Duration.ofMillis(100);
  private static final Duration INQUIRY_TIMEOUT = Duration.ofSeconds(3);
  private static final long SYNC_NANOS = 1_000_000;

  private final VirtualHosts hosts;
  private final HostOptions options;
  private final Runnable onFatal;
  private final List<DrivenNode> nodes = new ArrayList<>();
  private final List<Closeable> endedByCrash = new ArrayList<>();
  private boolean hasCrashed;
  private Optional<Stop> fatal = Optional.empty();
  private BiFunction<Integer, byte[], CompletableFuture<byte[]>> answerer;
  private boolean isOver;
  BooleanSupplier isMainExpected;

  VirtualPlatform(VirtualHosts hosts, HostOptions options, Runnable onFatal) {
    this.hosts = hosts;
    this.options = options;
    this.onFatal = onFatal;
  }

  @Override
  public void place(String group, PaxosNode.Builder<?, ?> node, Guest<PaxosNode<?, ?>> guest) {
    RandomSource random = hosts.site.random();
    ProcessFiles files =
        new ProcessFiles(
            options.directoryOf(group),
            () -> hosts.capacities.getOrDefault(options.id(), Long.MAX_VALUE));
    TimelineThreads writer =
        new TimelineThreads(
            hosts.driver.timeline(),
            () ->
                random.tailed(SYNC_NANOS, SYNC_NANOS)
                    + hosts.driver.delays().drawSyncNanos(options.id()));
    HostNetwork network = hosts.networkOf(group);
    node.log(SimulatedLog.in(files.proxy(), options.logOf(group), writer, random::nextLong))
        .transport(transportOf(network));
    DrivenNode process = hosts.driver.place(node, group, guest, this::fail);
    nodes.add(process);
    endedByCrash.add(
        () -> {
          process.crash();
          writer.stop();
          network.kill(options.self().address());
          files.release();
        });
  }

  /** The network needs the id of the replica, which the host chooses only during the start. */
  private Transport transportOf(HostNetwork network) {
    AtomicReference<Transport> transport = new AtomicReference<>(network.transport(options.self()));
    InvocationHandler forward =
        (proxy, method, arguments) -> {
          if (method.getName().equals("start") && arguments[0] instanceof Identity replica) {
            transport.set(
                network.transport(Member.parse(replica.node(), options.self().address())));
          }
          for (Object argument : arguments == null ? new Object[0] : arguments) {
            if (argument instanceof Members members) {
              members.all().forEach(it -> hosts.called.add(it.address()));
            }
          }
          return method.invoke(transport.get(), arguments);
        };
    Class<?>[] type = {Transport.class};
    return (Transport) Proxy.newProxyInstance(type[0].getClassLoader(), type, forward);
  }

  @Override
  public void expectMainWhile(BooleanSupplier condition) {
    isMainExpected = condition;
  }

  @Override
  public void fail(Stop why) {
    if (fatal.isEmpty()) {
      fatal = Optional.of(why);
      nodes.forEach(it -> it.failWithHost(why));
      after(WATCHDOG_ROUND, onFatal);
    }
  }

  /** Returns the replica that was placed last. */
  DrivenNode last() {
    return nodes.get(nodes.size() - 1);
  }

  /** Fails only the replica that has started last. */
  void failLast(Stop why) {
    last().failWithHost(why);
  }

  /** Ends the process at once. Closing its host then only releases the host's lock. */
  void crash() throws IOException {
    hasCrashed = true;
    isOver = true;
    fatal = Optional.empty();
    for (Closeable replica : endedByCrash) {
      replica.close();
    }
  }

  private void after(Duration delay, Runnable task) {
    hosts.driver.after(
        delay,
        () -> {
          if (!isOver) {
            task.run();
          }
        });
  }

  @Override
  public void runAll(List<Runnable> tasks) {
    tasks.forEach(Runnable::run);
  }

  /** Also after a close, as a pool finishes its tasks: they only complete futures then. */
  @Override
  public Executor changes() {
    return task ->
        hosts.driver.execute(
            () -> {
              if (!hasCrashed) {
                task.run();
              }
            });
  }

  @Override
  public Executor callbacks() {
    return hosts.driver;
  }

  @Override
  public CompletableFuture<byte[]> ask(Member host, byte[] question) {
    CompletableFuture<byte[]> result = new CompletableFuture<>();
    NodeId self = options.self().id();
    hosts.called.add(host.address());
    Runnable deliver =
        () -> {
          VirtualPlatform other = hosts.platformAt(host.address());
          if (other == null || other.isOver || other.answerer == null) {
            result.completeExceptionally(new IOException("not reachable"));
          } else if (!hosts.site.isCut(self, host.id())) {
            var _ =
                other
                    .answerer
                    .apply(self.value(), question)
                    .thenAccept(it -> after(hosts.inquiryDelay(), () -> result.complete(it)));
          }
        };
    hosts.driver.after(hosts.inquiryDelay(), deliver);
    after(INQUIRY_TIMEOUT, () -> result.completeExceptionally(new IOException("no answer")));
    return result;
  }

  @Override
  public void answerWith(BiFunction<Integer, byte[], CompletableFuture<byte[]>> answerer) {
    this.answerer = answerer;
  }

  String address() {
    return options.self().address();
  }

  @Override
  public void repeat(Duration period, Runnable task) {
    after(
        period,
        () -> {
          task.run();
          repeat(period, task);
        });
  }

  @Override
  public Optional<Stop> fatal() {
    return fatal;
  }

  @Override
  public boolean isCurrent() {
    return false;
  }

  @Override
  public void closeApart(Runnable closing) {
    closing.run();
  }

  @Override
  public void closeNodes() {
    for (DrivenNode process : nodes) {
      if (process.isRunning()) {
        process.stepped().close();
      }
    }
  }

  @Override
  public void close() {
    isOver = true;
  }
}
