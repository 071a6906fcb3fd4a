package io.github.multipaxos.testkit.proxy;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * Passes TCP connections on to a port of the loopback address, and can delay, hold back or drop
 * their bytes, and cut them. Requests are the bytes towards that port, and replies those from it.
 * Thread-safe.
 */
public final class TcpProxy implements AutoCloseable {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** How far the proxy reads ahead of its line, so that a late thread does not leave it idle. */
  private static final long BUFFER_NANOS = 10_000_000;

  private static final int MAX_CHUNK_BYTES = 128 << 10;

  /** Bytes on their way. An empty chunk ends the connection. */
  @SuppressWarnings("ArrayRecordComponent") // chunks are never compared
  private record Chunk(byte[] bytes, long arrivalNanos) {}

  @FunctionalInterface
  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ServerSocket listener;
  private final int target;
  private final double bytesPerNano;
  private final long delayNanos;

  // Guarded by this.
  private final Set<Socket> sockets = new HashSet<>();
  private long carriedBytes;
  private long freeNanos = System.nanoTime();
  private boolean dropsRequests;
  private boolean dropsReplies;
  private boolean holds;
  private boolean isDown;

  private TcpProxy(InetAddress address, int port, int target, long bytesPerSecond, Duration delay) {
    try {
      this.listener = new ServerSocket(port, 0, address);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.target = target;
    this.bytesPerNano = bytesPerSecond / 1e9;
    this.delayNanos = delay.toNanos();
    threads.execute(this::accept);
  }

  /** Starts a proxy on a free port. The target need not listen yet. */
  public static TcpProxy to(int target) {
    return slow(target, Long.MAX_VALUE, Duration.ZERO);
  }

  /**
   * Starts a proxy with a delay in both directions, whose requests share one bandwidth. It reads
   * them only as fast as that, so a backlog stays with the sender, as on a real line.
   */
  public static TcpProxy slow(int target, long bytesPerSecond, Duration delay) {
    return new TcpProxy(LOOPBACK, Loopback.freePort(), target, bytesPerSecond, delay);
  }

  /** Starts a proxy that has the port of its target, on another address of this machine. */
  public static TcpProxy on(InetAddress address, int target) {
    return new TcpProxy(address, target, target, Long.MAX_VALUE, Duration.ZERO);
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Returns where the proxy listens, as {@code host:port}. */
  public String address() {
    return listener.getInetAddress().getHostAddress() + ":" + port();
  }

  /** Returns how many bytes of requests the line has taken. */
  public synchronized long carriedBytes() {
    return carriedBytes;
  }

  /** Silently drops what is sent from now on, in the given directions. */
  public synchronized void drop(boolean requests, boolean replies) {
    dropsRequests = requests;
    dropsReplies = replies;
  }

  /** Holds back what is sent from now on, in both directions, and the ends of connections. */
  public synchronized void hold() {
    holds = true;
  }

  /** Closes the present connections. */
  public synchronized void cut() {
    List.copyOf(sockets).forEach(this::end);
  }

  /** Closes the present connections, and each new one unanswered, as if the target had died. */
  public synchronized void down() {
    isDown = true;
    cut();
  }

  /**
   * Passes everything on again, and delivers what was held back, however old it is. After {@link
   * #drop} it cuts the connections, because they may lack bytes.
   */
  public synchronized void heal() {
    if (dropsRequests || dropsReplies) {
      cut();
    }
    drop(false, false);
    holds = false;
    isDown = false;
    notifyAll();
  }

  private void accept() {
    while (!listener.isClosed()) {
      Socket caller = new Socket();
      try {
        caller = listener.accept();
        connect(caller, new Socket(LOOPBACK, target));
      } catch (IOException e) { // the target does not listen, or the proxy is closed
        end(caller);
      }
    }
  }

  private synchronized void connect(Socket caller, Socket called) {
    sockets.add(caller);
    sockets.add(called);
    if (listener.isClosed() || isDown) {
      cut();
    } else {
      carry(caller, called, true);
      carry(called, caller, false);
    }
  }

  private void carry(Socket from, Socket to, boolean isRequest) {
    BlockingQueue<Chunk> line = new LinkedBlockingQueue<>();
    start(() -> read(from, line, isRequest), () -> line.add(new Chunk(new byte[0], 0)));
    start(() -> write(line, to), () -> end(to));
  }

  private void start(Work work, Runnable atEnd) {
    threads.execute(
        () -> {
          try {
            work.run();
          } catch (IOException | InterruptedException e) {
            Thread.currentThread().interrupt(); // the connection or the proxy was closed
          } finally {
            atEnd.run();
          }
        });
  }

  private void read(Socket from, Queue<Chunk> line, boolean isRequest)
      throws IOException, InterruptedException {
    InputStream in = from.getInputStream();
    byte[] buffer = new byte[(int) Math.min(MAX_CHUNK_BYTES, bytesPerNano * BUFFER_NANOS / 4 + 1)];
    try {
      for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
        if (passes(isRequest)) {
          long sentNanos = isRequest ? transmit(count) : System.nanoTime();
          line.add(new Chunk(Arrays.copyOf(buffer, count), sentNanos + delayNanos));
          sleepUntil(sentNanos - BUFFER_NANOS);
        }
      }
    } finally {
      awaitRelease();
    }
  }

  private synchronized boolean passes(boolean isRequest) throws InterruptedException {
    awaitRelease();
    return isRequest ? !dropsRequests : !dropsReplies;
  }

  private synchronized void awaitRelease() throws InterruptedException {
    while (holds) {
      wait();
    }
  }

  /** Returns when the line will have sent these bytes. */
  private synchronized long transmit(int bytes) {
    carriedBytes += bytes;
    long now = System.nanoTime();
    freeNanos = now + Math.max(0, freeNanos - now) + (long) (bytes / bytesPerNano);
    return freeNanos;
  }

  private static void write(BlockingQueue<Chunk> line, Socket to)
      throws IOException, InterruptedException {
    to.setTcpNoDelay(true);
    for (Chunk chunk = line.take(); chunk.bytes().length > 0; chunk = line.take()) {
      sleepUntil(chunk.arrivalNanos());
      to.getOutputStream().write(chunk.bytes());
    }
  }

  /** Parks, because a sleep is rounded to milliseconds. */
  private static void sleepUntil(long nanos) throws InterruptedException {
    for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
      LockSupport.parkNanos(left);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  private synchronized void end(Closeable socket) {
    sockets.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      // Nothing more can be done with it.
    }
  }

  @Override
  public synchronized void close() {
    end(listener);
    cut();
    heal();
    threads.shutdownNow();
  }
}
