package io.github.multipaxos.client.remote;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards connections to a server, and can swallow what that sends. */
final class Relay implements AutoCloseable {

  private final ServerSocket listener =
      new ServerSocket(Loopback.freePort(), 10, InetAddress.getAllByName("127.0.0.1")[0]);
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  volatile boolean swallowsReplies;

  Relay(int target) throws IOException {
    var unused =
        threads.submit(
            () -> {
              while (true) {
                Socket client = listener.accept();
                sockets.add(client);
                Socket server = new Socket(listener.getInetAddress(), target);
                sockets.add(server);
                var unusedUp = threads.submit(() -> copy(client, server, false));
                var unusedDown = threads.submit(() -> copy(server, client, true));
              }
            });
  }

  private boolean copy(Socket from, Socket to, boolean isReply) throws IOException {
    byte[] bytes = new byte[8192];
    for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
      if (!isReply || !swallowsReplies) {
        to.getOutputStream().write(bytes, 0, count);
      }
    }
    return true;
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Closes the present connections. */
  void cut() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut();
    threads.shutdownNow();
  }
}
