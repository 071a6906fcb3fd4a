package io.github.multipaxos.client.wire;

import io.github.multipaxos.transport.netty.loop.LoopGroup;
import io.netty.channel.DefaultSelectStrategyFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A few event loops, and threads for the slow steps of TLS. All are daemons. Thread-safe. */
public final class Loops extends LoopGroup {

  private static final int MAX_LOOPS = 4;
  private static final int TLS_THREADS = 2;

  private final ThreadPoolExecutor tls;

  /**
   * Creates the loops, whose threads start with their first task.
   *
   * @param stackBytes the stack size of the loops; 0 for the default
   */
  public Loops(String name, long stackBytes) {
    super(
        Math.min(MAX_LOOPS, Math.max(1, Runtime.getRuntime().availableProcessors() / 2)),
        threads(name, stackBytes),
        DefaultSelectStrategyFactory.INSTANCE);
    tls =
        new ThreadPoolExecutor(
            TLS_THREADS,
            TLS_THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            threads(name + "-tls", 0),
            new ThreadPoolExecutor.DiscardPolicy());
    tls.allowCoreThreadTimeOut(true);
  }

  public Executor tls() {
    return tls;
  }

  @Override
  public void shutDown() {
    super.shutDown();
    tls.shutdownNow();
  }
}
