package io.github.multipaxos.coordination;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Passes connections on to a port of the loopback address, and can silently drop their bytes. */
final class Relay implements AutoCloseable {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final ServerSocket listener;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean dropsRequests;
  private volatile boolean dropsReplies;

  Relay(int target) {
    try {
      listener = new ServerSocket(Loopback.freePort(), 50, LOOPBACK);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    start(
        () -> {
          while (!listener.isClosed()) {
            accept(target);
          }
        });
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "relay");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept(int target) {
    Socket client = null;
    try {
      client = listener.accept();
      Socket from = client;
      Socket to = new Socket(LOOPBACK, target);
      sockets.add(from);
      sockets.add(to);
      start(() -> copy(from, to, () -> dropsRequests));
      start(() -> copy(to, from, () -> dropsReplies));
    } catch (IOException e) {
      end(client);
    }
  }

  private void copy(Socket from, Socket to, BooleanSupplier drops) {
    byte[] bytes = new byte[16 << 10];
    try {
      to.setTcpNoDelay(true);
      for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
        if (!drops.getAsBoolean()) {
          to.getOutputStream().write(bytes, 0, count);
        }
      }
    } catch (IOException e) {
      // The other direction has ended.
    }
    end(from);
    end(to);
  }

  private void end(AutoCloseable socket) {
    try {
      if (socket != null) {
        sockets.remove(socket);
        socket.close();
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  void drop(boolean requests, boolean replies) {
    dropsRequests = requests;
    dropsReplies = replies;
  }

  /** Ends the connections, which may lack bytes, and passes on those that follow. */
  void heal() {
    if (dropsRequests || dropsReplies) {
      sockets.forEach(this::end);
      drop(false, false);
    }
  }

  @Override
  public void close() {
    end(listener);
    sockets.forEach(this::end);
  }
}
