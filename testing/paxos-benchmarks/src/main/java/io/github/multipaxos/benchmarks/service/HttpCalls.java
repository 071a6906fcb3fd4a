package io.github.multipaxos.benchmarks.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.text.Settings;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Calls the bank over HTTP, with a lasting connection for each outstanding request. Like a remote
 * client, it has one thread.
 */
final class HttpCalls {

  private static final String LENGTH = "Content-Length: ";

  private final InetSocketAddress address;
  private final Selector selector = Selector.open();
  private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();

  HttpCalls(int port) throws IOException {
    address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    Thread reader = new Thread(this::readAnswers, "http-calls");
    reader.setDaemon(true);
    reader.start();
  }

  /** Opens a port for calls until the process ends, and returns its number. */
  static int serve(Endpoint<?, ?, ?> endpoint) {
    try {
      Settings settings = Settings.of(Map.of("serve.http.listen", "127.0.0.1:0"));
      return ClientServer.builder(endpoint).settings(settings).start().port();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Driver driver(Operation operation, Workload workload) {
    String retention = "Paxos-Key-Retention: " + BankProcess.RETENTION.toMillis() + "ms\r\n";
    return Driver.ofWrites(
        workload,
        switch (operation) {
          case TRANSFER -> () -> transfer("");
          case KEYED_TRANSFER ->
              () -> transfer(retention + "Idempotency-Key: " + ServiceBank.anyKey() + "\r\n");
          case READ -> () -> call("Find", "", "{\"id\":" + ServiceBank.anyAccount() + "}");
          case LEASE_READ -> throw new IllegalArgumentException("--http measures no leases");
        });
  }

  private CompletableFuture<?> transfer(String headers) {
    ServiceBank.Transfer it = ServiceBank.anyTransfer();
    String json =
        "{\"from\":" + it.from() + ",\"to\":" + it.to() + ",\"cents\":" + it.cents() + "}";
    return call("Transfer", headers, json);
  }

  private CompletableFuture<?> call(String name, String headers, String json) {
    String request =
        "POST /requests/"
            + name
            + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
            + (headers + LENGTH + json.length() + "\r\n\r\n" + json);
    try {
      Connection connection = idle.poll();
      while (connection != null && !connection.socket.isOpen()) {
        connection = idle.poll();
      }
      return (connection == null ? new Connection() : connection).send(request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void readAnswers() {
    try {
      while (selector.isOpen()) {
        selector.select(key -> ((Connection) key.attachment()).read());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class Connection {
    private final SocketChannel socket = SocketChannel.open(address);
    private final ByteBuffer received = ByteBuffer.allocate(4096);
    private volatile CompletableFuture<String> answer = new CompletableFuture<>();

    Connection() throws IOException {
      socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
      socket.register(selector, SelectionKey.OP_READ, this);
      selector.wakeup();
    }

    CompletableFuture<?> send(String request) throws IOException {
      CompletableFuture<String> own = new CompletableFuture<>();
      answer = own;
      ByteBuffer bytes = ByteBuffer.wrap(request.getBytes(US_ASCII));
      while (bytes.hasRemaining()) {
        socket.write(bytes);
      }
      return own;
    }

    void read() {
      CompletableFuture<String> own = answer;
      try {
        if (socket.read(received) < 0) {
          socket.close();
          throw new EOFException("the member has closed the connection");
        }
      } catch (IOException e) {
        own.completeExceptionally(e);
        return;
      }
      String text = new String(received.array(), 0, received.position(), US_ASCII);
      int end = text.indexOf("\r\n\r\n");
      if (end < 0 || text.length() < end + 4 + lengthIn(text)) {
        return;
      }
      received.clear();
      idle.add(this);
      if (text.startsWith("HTTP/1.1 200")) {
        own.complete(text);
      } else {
        own.completeExceptionally(new IOException(text.substring(end).strip()));
      }
    }

    private static int lengthIn(String head) {
      int start = head.indexOf(LENGTH) + LENGTH.length();
      return Integer.parseInt(head, start, head.indexOf('\r', start), 10);
    }
  }

  /** Runs the process of the callers. The arguments are the directory, and the leader's port. */
  public static void main(String[] args) {
    Answers.serve(
        Path.of(args[0]),
        () -> new Loads(() -> false, new HttpCalls(Integer.parseInt(args[1]))::driver));
  }
}
