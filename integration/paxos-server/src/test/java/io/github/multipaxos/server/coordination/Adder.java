package io.github.multipaxos.server.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.coordination.machine.CoordinationService;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;

/** A process that adds to a {@link FencedCounter} under a lock, again and again. */
final class Adder {

  static final String OVERTAKEN = "somebody has a higher token while my permit is valid";

  private Adder() {}

  /** Takes the servers, and the port of the counter. */
  public static void main(String[] args) throws IOException {
    ClientOptions options = ClientOptions.defaults().withTtl(Duration.ofSeconds(2));
    try (Coordination cluster =
            Coordination.over(
                RemoteClient.builder(CoordinationService.SERVICE)
                    .seeds(args[0])
                    .options(options)
                    .start());
        Socket counter = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1]))) {
      var in = new BufferedReader(new InputStreamReader(counter.getInputStream(), UTF_8));
      var out = new PrintStream(counter.getOutputStream(), true, UTF_8);
      while (!out.checkError()) {
        Optional<Permit> granted =
            cluster
                .lock("counter")
                .acquire(Duration.ofSeconds(10))
                .exceptionally(sessionEnded -> Optional.empty())
                .join();
        if (granted.isPresent()) {
          add(granted.get(), in, out);
        }
      }
    }
  }

  /** Does not ask the permit before it writes, so that only the token protects the counter. */
  private static void add(Permit permit, BufferedReader in, PrintStream out) throws IOException {
    try (permit) {
      String request = ProcessHandle.current().pid() + " " + permit.token();
      out.print(request + "\n");
      String answer = in.readLine();
      if (!answer.equals(FencedCounter.STALE)) {
        out.print(request + " " + (Long.parseLong(answer) + 1) + "\n");
        answer = in.readLine();
      }
      if (answer.equals(FencedCounter.STALE) && permit.isValid()) {
        System.out.println(OVERTAKEN);
      }
    }
  }
}
