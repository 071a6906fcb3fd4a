package io.github.multipaxos.server.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A resource that checks tokens: a number that clients read and write over a socket. A request is a
 * line with the client's process id, its token, and the new value if it writes.
 */
final class FencedCounter implements AutoCloseable {

  static final String STALE = "stale";

  private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final AtomicReference<Consumer<Long>> trap = new AtomicReference<>();
  private long highestToken;
  private long value;
  private long writes;
  private long refusals;

  /** The value, and how many writes were accepted and how many requests refused. */
  record Totals(long value, long writes, long refusals) {}

  FencedCounter() throws IOException {
    new Thread(this::accept, "counter").start();
  }

  int port() {
    return socket.getLocalPort();
  }

  synchronized Totals totals() {
    return new Totals(value, writes, refusals);
  }

  /** Calls an action with the process id of the next reader, before that gets its answer. */
  void beforeNextAnswer(Consumer<Long> action) {
    trap.set(action);
  }

  private void accept() {
    try {
      while (true) {
        Socket client = socket.accept();
        new Thread(() -> serve(client), "counter-client").start();
      }
    } catch (IOException e) {
      // closed
    }
  }

  private void serve(Socket client) {
    try (client) {
      var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      var out = new PrintStream(client.getOutputStream(), true, UTF_8);
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        long[] request = Stream.of(line.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        String answer = apply(request);
        var action = request.length == 2 && !answer.equals(STALE) ? trap.getAndSet(null) : null;
        if (action != null) {
          action.accept(request[0]);
        }
        out.print(answer + "\n");
      }
    } catch (IOException e) {
      // the client was killed
    }
  }

  private synchronized String apply(long[] request) {
    if (request[1] < highestToken) {
      refusals++;
      return STALE;
    }
    highestToken = request[1];
    if (request.length == 3) {
      value = request[2];
      writes++;
    }
    return Long.toString(value);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
