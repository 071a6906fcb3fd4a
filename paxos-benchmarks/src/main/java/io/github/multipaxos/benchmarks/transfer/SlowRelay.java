package io.github.multipaxos.benchmarks.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Relays TCP connections to a port on loopback, with a delay in both directions. Towards the port,
 * all connections share one bandwidth. The relay reads only as fast as its line carries, so a
 * backlog stays with the sender, as on a real line.
 */
final class SlowRelay implements AutoCloseable {

  /** How far the relay reads ahead of its line, so that a late thread does not leave it idle. */
  private static final long BUFFER_NANOS = 10_000_000;

  private static final int MAX_CHUNK_BYTES = 128 << 10;

  /** Bytes on their way. An empty chunk ends the connection. */
  private static final class Chunk {
    private final byte[] bytes;
    private final long arrivalNanos;

    private Chunk(byte[] bytes, long arrivalNanos) {
      this.bytes = bytes;
      this.arrivalNanos = arrivalNanos;
    }
  }

  @FunctionalInterface
  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private final ServerSocket server = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private final AtomicLong carried = new AtomicLong();
  private final AtomicLong freeNanos = new AtomicLong(System.nanoTime());
  private final int targetPort;
  private final double bytesPerNano;
  private final long delayNanos;

  SlowRelay(int targetPort, long bytesPerSecond, Duration delay) throws IOException {
    this.targetPort = targetPort;
    this.bytesPerNano = bytesPerSecond / 1e9;
    this.delayNanos = delay.toNanos();
    threads.execute(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  /** Returns how many bytes the line has taken towards the port. */
  long carriedBytes() {
    return carried.get();
  }

  private void accept() {
    while (!server.isClosed()) {
      Socket caller = new Socket();
      try {
        caller = server.accept();
        sockets.add(caller);
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
        sockets.add(target);
        relay(caller, target, true);
        relay(target, caller, false);
      } catch (IOException e) { // the target does not listen yet, or the relay is closed
        close(caller);
      }
    }
  }

  private void relay(Socket from, Socket to, boolean isLimited) throws IOException {
    to.setTcpNoDelay(true);
    BlockingQueue<Chunk> line = new LinkedBlockingQueue<>();
    start(() -> read(from, line, isLimited), () -> line.add(new Chunk(new byte[0], 0)));
    start(() -> write(line, to), () -> close(to));
  }

  private void start(Work work, Runnable atEnd) {
    threads.execute(
        () -> {
          try {
            work.run();
          } catch (IOException | InterruptedException e) {
            Thread.currentThread().interrupt(); // the connection or the relay was closed
          } finally {
            atEnd.run();
          }
        });
  }

  private void read(Socket from, Queue<Chunk> line, boolean isLimited)
      throws IOException, InterruptedException {
    InputStream in = from.getInputStream();
    int chunkBytes = (int) Math.min(MAX_CHUNK_BYTES, bytesPerNano * BUFFER_NANOS / 4 + 1);
    byte[] buffer = new byte[chunkBytes];
    for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
      long sentNanos = isLimited ? transmit(count) : System.nanoTime();
      line.add(new Chunk(Arrays.copyOf(buffer, count), sentNanos + delayNanos));
      sleepUntil(sentNanos - BUFFER_NANOS);
    }
  }

  /** Returns when the line will have sent these bytes. */
  private long transmit(int bytes) {
    carried.addAndGet(bytes);
    long now = System.nanoTime();
    return freeNanos.updateAndGet(
        free -> now + Math.max(0, free - now) + (long) (bytes / bytesPerNano));
  }

  private static void write(BlockingQueue<Chunk> line, Socket to)
      throws IOException, InterruptedException {
    for (Chunk chunk = line.take(); chunk.bytes.length > 0; chunk = line.take()) {
      sleepUntil(chunk.arrivalNanos);
      to.getOutputStream().write(chunk.bytes);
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

  private void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      return; // nothing more can be done with it
    } finally {
      sockets.remove(socket);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    sockets.forEach(this::close);
    threads.shutdownNow();
  }
}
