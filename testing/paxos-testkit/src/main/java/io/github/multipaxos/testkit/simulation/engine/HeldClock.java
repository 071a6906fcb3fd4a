package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.TimeSource;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.node.host.Tenancy;
import io.github.multipaxos.node.host.ThreadedNode;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.network.NodeEndpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The clock of nodes that run on real threads, for tests whose subject is those threads. It moves
 * one tick when every node has stepped and no message or sync in memory is pending, and by itself
 * never faster than real time. A slow machine thus slows the clock, instead of causing an election.
 *
 * <p>What stays pending for a quarter of a second while no step runs is taken to be blocked by the
 * test, and is passed over until it has finished. Thread-safe.
 */
public final class HeldClock implements TimeSource, AutoCloseable {

  private static final long POLL_NANOS = 200_000;

  /** Polls are counted instead of time, so that a pause of the whole process does not count. */
  private static final int PATIENCE_POLLS = 1000;

  /** How much longer the clock waits for a step that computes, or loads classes. */
  private static final int PATIENCE_FACTOR = 40;

  /** Under load there is always new work, so the clock follows it through some rounds only. */
  private static final int MAX_ROUNDS = 4;

  private final long beginMillis = System.currentTimeMillis();
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong tickNanos = new AtomicLong(PaxosConfig.defaults().tick().toNanos());
  private final List<ThreadedNode<?, ?>> nodes = new CopyOnWriteArrayList<>();
  private final List<Part> parts = new CopyOnWriteArrayList<>();
  private final Thread thread = new Thread(this::run, "held-clock");
  private volatile boolean isClosed;
  private boolean isHeld; // guarded by this

  /** Starts a clock. Close it after its nodes. */
  public HeldClock() {
    thread.setDaemon(true);
    thread.start();
  }

  /** Makes a builder start its node on this clock. A wall clock that the builder has stays. */
  public void attach(PaxosNode.Builder<?, ?> builder) {
    NodeBuilder.of(builder).launchWith(this::launch);
  }

  private <C, R> ThreadedNode<C, R> launch(
      NodeSettings<C, R> settings, @Nullable Tenancy<?> tenancy) throws IOException {
    watch(settings.log());
    watch(settings.transport());
    tickNanos.accumulateAndGet(settings.config().tick().toNanos(), Math::min);
    ThreadedNode<C, R> node = ThreadedNode.start(settings.on(this), tenancy);
    nodes.add(node);
    parts.add(new Part(node::isStepping));
    return node;
  }

  /** Waits for the syncs of a log in memory that the builder gets in a wrapper, and returns it. */
  public DurableLog watch(DurableLog log) {
    if (log instanceof MemoryLog memory) {
      parts.add(new Part(() -> memory.pendingCallbacks() > 0));
    }
    return log;
  }

  /** Does the same for the messages to a transport in memory. */
  public Transport watch(Transport transport) {
    if (transport instanceof NodeEndpoint endpoint) {
      parts.add(new Part(endpoint::isBusy));
    }
    return transport;
  }

  @Override
  public long nanos() {
    return nanos.get();
  }

  @Override
  public long wallMillis() {
    return beginMillis + nanos() / 1_000_000;
  }

  /** Stops the clock, except for {@link #advance}. */
  public synchronized void hold() {
    isHeld = true;
  }

  /** Lets the clock go on by itself. */
  public synchronized void release() {
    isHeld = false;
  }

  /** Moves the clock tick by tick, as fast as the nodes follow, and settles. */
  public synchronized void advance(Duration duration) {
    long end = nanos() + duration.toNanos();
    while (nanos() < end) {
      tick();
    }
    settle();
  }

  /** Waits until no step, message or sync is pending, except those that the test blocks. */
  public synchronized void settle() {
    settle(PATIENCE_POLLS);
  }

  /** Work may move to a part that was looked at before, so one quiet round proves nothing. */
  private void settle(int maxRounds) {
    for (int round = 0, quiet = 0; round < maxRounds && quiet < 2; round++) {
      quiet++;
      for (Part part : parts) {
        if (part.await()) {
          quiet = 0;
        }
      }
    }
  }

  private void run() {
    while (!isClosed) {
      long began = System.nanoTime();
      tickUnlessHeld();
      for (long left = 1; left > 0 && !isClosed; ) {
        left = began + tickNanos.get() - System.nanoTime();
        LockSupport.parkNanos(left);
      }
    }
  }

  private synchronized void tickUnlessHeld() {
    if (!isHeld) {
      tick();
    }
  }

  private void tick() {
    settle(MAX_ROUNDS);
    nanos.addAndGet(tickNanos.get());
    nodes.removeIf(ThreadedNode::hasEnded);
    nodes.forEach(ThreadedNode::onClockMoved);
  }

  private boolean isAnyStepRunning() {
    for (ThreadedNode<?, ?> node : nodes) {
      Thread stepping = node.steppingThread();
      if (stepping != null && stepping.getState() == Thread.State.RUNNABLE) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A node, a log or a transport. Guarded by the clock. */
  private final class Part {
    private final BooleanSupplier isBusy;
    private int waited;

    Part(BooleanSupplier isBusy) {
      this.isBusy = isBusy;
    }

    /** Waits until the part is idle or counts as blocked, and returns whether it had to wait. */
    boolean await() {
      boolean hasWaited = false;
      while (isBusy.getAsBoolean()) {
        if (waited >= PATIENCE_POLLS * PATIENCE_FACTOR || isClosed) {
          return hasWaited;
        }
        hasWaited = true;
        waited += isAnyStepRunning() ? 1 : PATIENCE_FACTOR;
        LockSupport.parkNanos(POLL_NANOS);
      }
      waited = 0;
      return hasWaited;
    }
  }
}
