package io.github.multipaxos.testkit.node;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.node.host.Guest;
import io.github.multipaxos.node.host.SharedThreads;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.testkit.simulation.engine.HeldClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Runs the nodes of one cluster in a {@link Form}, and owns their network and their clock. */
interface Runner extends Waiter, AutoCloseable {

  MemoryNetwork network();

  Transport newTransport();

  DurableLog newLog(MemoryDisk disk);

  /** Takes over a node that is about to start. Returns its process, in virtual time only. */
  Optional<DrivenNode> place(PaxosNode.Builder<?, ?> builder, NodeId id);

  /** Returns when the nodes have done all that is due now. */
  void settle();

  long nanos();

  void after(Duration delay, Runnable task);

  @Override
  void close();

  /** Runs everything on the thread of the test. */
  record Virtual(Driver driver) implements Runner {

    @Override
    public MemoryNetwork network() {
      return driver.network();
    }

    @Override
    public Transport newTransport() {
      return network().newTransport();
    }

    @Override
    public DurableLog newLog(MemoryDisk disk) {
      return driver.newLog(disk);
    }

    @Override
    public Optional<DrivenNode> place(PaxosNode.Builder<?, ?> builder, NodeId id) {
      return Optional.of(driver.place(builder));
    }

    @Override
    public void await(String what, BooleanSupplier condition) {
      driver.await(what, condition);
    }

    @Override
    public void settle() {
      driver.settle();
    }

    @Override
    public long nanos() {
      return driver.nanos();
    }

    @Override
    public void after(Duration delay, Runnable task) {
      driver.after(delay, task);
    }

    @Override
    public void close() {}
  }

  /** Runs nodes on threads, by a clock that waits for them. */
  final class Threaded implements Runner {

    private static final int CLIENT_THREADS = 8;

    private final HeldClock clock = new HeldClock();
    private final MemoryNetwork network = MemoryNetwork.threaded();
    private final ScheduledExecutorService clients =
        Executors.newScheduledThreadPool(CLIENT_THREADS);
    private final Optional<SharedThreads> host;

    /** Gives each node threads of its own, unless there is a host. */
    Threaded(Optional<SharedThreads> host) {
      this.host = host;
    }

    @Override
    public MemoryNetwork network() {
      return network;
    }

    @Override
    public Transport newTransport() {
      return clock.watch(network.newTransport());
    }

    @Override
    public DurableLog newLog(MemoryDisk disk) {
      return clock.watch(MemoryLog.threaded(disk));
    }

    @Override
    public Optional<DrivenNode> place(PaxosNode.Builder<?, ?> builder, NodeId id) {
      clock.attach(builder);
      host.ifPresent(
          it ->
              NodeBuilder.of(builder)
                  .placeIn(it.tenancy("n" + id, new Guest<PaxosNode<?, ?>>() {})));
      return Optional.empty();
    }

    @Override
    public void await(String what, BooleanSupplier condition) {
      POLLING.await(what, condition);
    }

    @Override
    public void settle() {
      clock.settle();
    }

    @Override
    public long nanos() {
      return clock.nanos();
    }

    @Override
    public void after(Duration delay, Runnable task) {
      var _ = clients.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
      clients.shutdownNow();
      host.ifPresent(SharedThreads::close);
      clock.close();
    }
  }
}
