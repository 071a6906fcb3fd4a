package io.github.multipaxos.client.wire;

import io.github.multipaxos.task.Wakeups;
import io.netty.channel.EventLoop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Passes tasks to an event loop in runs, so that their frames leave in one write. Thread-safe. */
public final class LoopQueue implements Executor {

  private final EventLoop loop;
  private final Wakeups wakeups;
  private final Consumer<Runnable> ifShutDown;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isDue = new AtomicBoolean();
  private final Runnable wake = this::wake;

  /**
   * Creates an empty queue.
   *
   * @param ifShutDown gets the tasks that the loop no longer takes
   */
  public LoopQueue(EventLoop loop, Wakeups wakeups, Consumer<Runnable> ifShutDown) {
    this.loop = loop;
    this.wakeups = wakeups;
    this.ifShutDown = ifShutDown;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    wakeups.wake(wake);
  }

  /** Has the loop run the tasks, even if their run has not ended. */
  public void wake() {
    if (!tasks.isEmpty()
        && isDue.compareAndSet(false, true)
        && !Loops.execute(loop, () -> drain(Runnable::run))) {
      drain(ifShutDown);
    }
  }

  private void drain(Consumer<Runnable> runner) {
    isDue.set(false);
    try {
      for (int left = tasks.size(); left > 0; left--) { // or a flood would keep it from its sockets
        Runnable task = tasks.poll();
        if (task != null) {
          runner.accept(task);
        }
      }
    } catch (RuntimeException | Error e) {
      wake(); // the loop logs it
      throw e;
    }
  }
}
