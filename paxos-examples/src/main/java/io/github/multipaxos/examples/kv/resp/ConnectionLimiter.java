package io.github.multipaxos.examples.kv.resp;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of client connections, so that clients cannot use up the file descriptors that
 * the log and the peer connections need. Handles the events of the listening socket.
 *
 * <p>Above the limit a client receives an error and is disconnected. This also needs a descriptor
 * for a short time, so at most {@value #REFUSALS} clients are refused at the same time. Further
 * clients wait in the accept queue of the operating system.
 */
final class ConnectionLimiter extends ChannelInboundHandlerAdapter {

  /** The maximum number of connections above the limit that are open while they are refused. */
  static final int REFUSALS = 16;

  private static final long LOG_PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final Logger log = LoggerFactory.getLogger(ConnectionLimiter.class);

  private final int maxClients;

  /** Open connections, including those that are being refused. */
  private final AtomicInteger open = new AtomicInteger();

  private final AtomicInteger clients = new AtomicInteger();
  private final AtomicLong refused = new AtomicLong();
  private final AtomicLong nextLogNanos = new AtomicLong(System.nanoTime());

  ConnectionLimiter(int maxClients) {
    this.maxClients = maxClients;
  }

  int maxClients() {
    return maxClients;
  }

  int clients() {
    return clients.get();
  }

  long refused() {
    return refused.get();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object accepted) {
    open.incrementAndGet();
    ((Channel) accepted)
        .closeFuture()
        .addListener(
            closed -> {
              open.decrementAndGet();
              acceptIfPossible(ctx.channel());
            });
    acceptIfPossible(ctx.channel());
    ctx.fireChannelRead(accepted);
  }

  /**
   * Accepts connections while there is room. Checks again after pausing, because the connection
   * whose close would resume accepting may have closed in the meantime.
   */
  private void acceptIfPossible(Channel listener) {
    boolean possible = open.get() < maxClients + REFUSALS;
    listener.config().setAutoRead(possible);
    if (!possible && open.get() < maxClients + REFUSALS) {
      listener.config().setAutoRead(true);
    }
  }

  /** Counts a new connection and returns true, or refuses and closes it and returns false. */
  boolean tryAcquire(Channel channel) {
    if (clients.incrementAndGet() <= maxClients) {
      channel.closeFuture().addListener(closed -> clients.decrementAndGet());
      return true;
    }
    clients.decrementAndGet();
    refused.incrementAndGet();
    logRefusal();
    channel
        .writeAndFlush(
            Unpooled.copiedBuffer(
                "-ERR max number of clients reached\r\n", StandardCharsets.US_ASCII))
        .addListener(ChannelFutureListener.CLOSE);
    return false;
  }

  private void logRefusal() {
    long now = System.nanoTime();
    long next = nextLogNanos.get();
    if (now - next >= 0 && nextLogNanos.compareAndSet(next, now + LOG_PERIOD_NANOS)) {
      log.warn(
          "refusing clients above the limit max_clients={} refused_total={}", maxClients, refused);
    }
  }
}
