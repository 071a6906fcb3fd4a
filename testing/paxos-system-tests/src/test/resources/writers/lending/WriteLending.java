import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.session.*;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;

/**
 * Wrote the sample e21705e9/directories/fleet.zip, with kv-server.jar of that commit as its class
 * path. No test runs it. Argument: an empty directory.
 */
public class WriteLending {
  private static final long CENTURY = Duration.ofDays(36_500).toMillis();
  private static final Duration HOUR = Duration.ofHours(1);
  private static final List<String> SESSIONS = new ArrayList<>();

  public static void main(String[] args) throws Exception {
    Path root = Path.of(args[0]);
    String address = Loopback.fleetAddress(3);
    List<Replica<Lending.State, Lending.Command, String>> all = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Path data = Files.createDirectory(root.resolve("host-" + i));
      Files.createFile(data.resolve(".volume"));
      all.add(Replica.start(new Lending(), Settings.of(Map.of(
          "fleet.address", address, "fleet.self", i, "fleet.size", 3, "data", data, "segment-bytes", "64KiB"))));
    }
    for (var it : all) it.whenReady().get();

    fill(all.get(0), 0, 24);
    all.get(0).node().snapshot().get();
    fill(all.get(1), 24, 36);
    all.get(1).node().snapshot().get();
    fill(all.get(2), 36, 48);

    List<String> state = all.get(0).read(Lending::lines).get();
    for (var it : all) Check.equal("the state", state, it.read(Lending::lines).get());
    Files.write(root.resolve("state.txt"), state);
    Files.write(root.resolve("sessions.txt"), SESSIONS);
    Runtime.getRuntime().halt(0);
  }

  /** Leaves two sessions open and closes one. Some timers fire, and others stay. */
  private static void fill(Replica<Lending.State, Lending.Command, String> replica, int from, int to)
      throws Exception {
    var client = replica.endpoint().client(ClientOptions.defaults().withTtl(HOUR));
    client.exec(new Lending.Reserve(key(from))).get();
    for (int i = from; i < to; i++) {
      client.exec(new Lending.Add(key(i))).get();
      if (i % 3 == 0) replica.propose(new Lending.Lend(key(i), "r" + i * 7 % 23, i % 4 == 0 ? 1 : CENTURY - i * 7 % 11 * 86_400_000L)).get();
      if (i % 4 == 1) client.exec(new Lending.Lend(key(1), "r" + i * 5 % 19, CENTURY)).get();
      if (i % 6 == 5) client.exec(new Lending.Drop(key(i - 3))).get();
      if (i % 12 == 11) client.exec(new Lending.Add(key(i - 9))).get(); // The book moves to the end.
    }
    client.exec(new Lending.Drop("missing")).exceptionally(refusal -> "").get();
    try (var brief = replica.endpoint().client()) {
      brief.exec(new Lending.Reserve(key(from + 1))).get();
    }

    // A client hides the key and the sequences of its session, which a later retry needs.
    @SuppressWarnings("unchecked")
    var node = (PaxosNode<SessionRequest<Lending.Command>, SessionResponse<Object>>) replica.node();
    long secret = 1000 + from;
    var opened = node.propose(SessionRequest.of(secret, new SessionCommand.Open<>(HOUR.toMillis()))).get();
    SessionId id = ((SessionReply.Opened<Object>) opened.reply()).session();
    var reserve = new SessionCommand.Exec<Lending.Command>(id, 1, 0, new Lending.Reserve(key(from + 3)));
    var applied = (SessionReply.Applied<Object>) node.propose(SessionRequest.of(secret, reserve)).get().reply();
    SESSIONS.add(id + "," + secret + "," + key(from + 3) + "," + applied.result());
  }

  private static String key(int number) {
    return "k" + number * 7919 % 1009;
  }
}
