package io.github.multipaxos.node.host;

import io.github.multipaxos.concurrent.SharedPool;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.HostedWork;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.NodeThread;
import io.github.multipaxos.node.base.SharedLimits;
import io.github.multipaxos.node.base.UserCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Executes the work of a group on {@link SharedThreads}, with one lane for each kind of work. */
final class PoolScheduler implements Workers {

  /** The applier has timeouts of its own, which it checks when it runs. */
  private static final int ROUNDS_PER_APPLY = 10;

  private final SharedThreads host;
  private final String group;
  private final NodeSettings<?, ?> settings;
  private final FailStop failStop;
  private final UserCode userCode;
  private final StepLoop stepLoop;
  private final ApplySlices applying;
  private final DeferredCallbacks callbacks;
  private final SharedPool.Lane reader;
  private final SharedPool.Lane snapshots;
  private final SharedPool.Lane events;

  /** Marks all work but applying: it must not wait for the callbacks of a future. */
  private final HostedWork work;

  private final Runnable runChecks = this::runChecks;
  private final AtomicBoolean isClosing = new AtomicBoolean();
  private final CountDownLatch hasEnded = new CountDownLatch(1);
  private volatile List<Runnable> checks = List.of();
  private volatile Runnable shutDown = () -> {};

  PoolScheduler(
      SharedThreads host,
      String group,
      NodeSettings<?, ?> settings,
      FailStop failStop,
      UserCode userCode,
      EventPublisher publisher) {
    this.host = host;
    this.group = group;
    this.settings = settings;
    this.failStop = failStop;
    this.userCode = userCode;
    HostedWork direct = new HostedWork(group, userCode, null);
    stepLoop = new StepLoop(failStop);
    applying = new ApplySlices(host.applying().lane(group), host.timer(), direct, failStop);
    callbacks = new DeferredCallbacks(host.applying(), group, direct);
    work = new HostedWork(group, userCode, callbacks);
    reader = host.reading().lane(group);
    snapshots = host.snapshots().lane(group);
    events = host.listeners().lane(group);
    publisher.deliverOn(events); // unmarked, because a listener may wait for a node
  }

  @Override
  public void start(Replica<?, ?> replica, List<Runnable> allChecks, Runnable onClose) {
    checks = allChecks;
    shutDown = onClose;
    callbacks.countIn(replica.group().limiter());
    applying.start(replica.group());
    stepLoop.start(
        MarkedSteps.of(replica, work),
        userCode.iterations(),
        settings.transport().eventLoop().orElseGet(host::loop),
        replica.resources().ticks(),
        settings.config().tick());
  }

  @Override
  public void onRound() {
    if (failStop.hasFailed()) {
      close();
    }
    work.run(runChecks);
  }

  private void runChecks() {
    try {
      callbacks.check();
      if (!isClosing.get()) {
        List<Runnable> all = checks;
        for (int i = 0; i < all.size(); i++) {
          all.get(i).run();
        }
        if (host.round() % ROUNDS_PER_APPLY == 0) {
          applying.wake();
        }
      }
    } catch (Throwable e) {
      failStop.onError("watch", e);
    }
  }

  @Override
  public void stepReady() {
    stepLoop.wake();
  }

  @Override
  public void applyReady() {
    applying.wake();
  }

  @Override
  public Executor background(Lane lane) {
    return switch (lane) {
      case READER -> task -> reader.execute(supervised("reader", task));
      case SNAPSHOTS -> task -> snapshots.execute(supervised("snapshots", task));
      case BACKUP -> this::startBackup;
    };
  }

  private void startBackup(Runnable task) {
    Thread thread = new NodeThread(settings, "backup", supervised("backup", task));
    thread.setDaemon(true);
    thread.start();
  }

  private Runnable supervised(String threadRole, Runnable task) {
    return () ->
        work.run(
            () -> {
              try {
                task.run();
              } catch (RuntimeException | Error e) {
                ThreadScheduler.onUncaught(failStop, threadRole, e);
              }
            });
  }

  @Override
  public boolean appliesInline() {
    return false;
  }

  @Override
  public SharedLimits sharedLimits() {
    return host.limits();
  }

  @Override
  public void onUnexpected(Throwable thrown) {
    // The failure is logged already, and the watchdog shuts the node down.
  }

  @Override
  public boolean isCurrent() {
    return HostedWork.isCurrent() || stepLoop.isCurrent() || events.isCurrent();
  }

  @Override
  public void close() {
    if (!isClosing.get() && isClosing.compareAndSet(false, true)) {
      try {
        host.closing().lane(group).execute(this::shutDown);
      } catch (RejectedExecutionException e) { // the host has given up waiting for its start
        shutDown();
      }
    }
  }

  private void shutDown() {
    try {
      work.run(shutDown);
    } finally {
      hasEnded.countDown();
    }
  }

  @Override
  public boolean endProtocol(Duration limit) throws InterruptedException {
    return stepLoop.close(limit);
  }

  @Override
  public boolean endApplying(Duration limit) throws InterruptedException {
    return applying.close(limit);
  }

  @Override
  public boolean end(Lane kind, Duration limit) throws InterruptedException {
    SharedPool.Lane lane = kind == Lane.READER ? reader : snapshots;
    lane.shutdown();
    return lane.awaitIdle(limit);
  }

  @Override
  public boolean endCallbacks(Duration limit) throws InterruptedException {
    return callbacks.awaitIdle(limit);
  }

  @Override
  public boolean endEvents(Duration limit) throws InterruptedException {
    return events.awaitIdle(limit);
  }

  @Override
  public boolean awaitEnd(long nanos) throws InterruptedException {
    return hasEnded.await(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public boolean hasEnded() {
    return hasEnded.getCount() == 0;
  }
}
