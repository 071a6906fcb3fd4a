import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;

/**
 * Wrote the sample 414d053a/directories/fleet.zip, with kv-server.jar of that commit as its class
 * path. No test runs it. Argument: an empty directory.
 */
public class WriteBank {
  private static final long CENTURY = Duration.ofDays(36_500).toMillis();

  public static void main(String[] args) throws Exception {
    Path root = Path.of(args[0]);
    String address = Loopback.fleetAddress(3);
    String status = null;
    List<Replica<Bank.State, Bank.Request, Long>> all = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Path data = Files.createDirectory(root.resolve("host-" + i));
      Files.createFile(data.resolve(".volume"));
      String listen = "127.0.0.1:" + Loopback.freePort();
      if (i == 1) status = listen;
      all.add(Replica.start(new Bank(), Settings.of(Map.of(
          "fleet.address", address, "fleet.self", i, "fleet.size", 3, "data", data, "segment-bytes", "64KiB",
          "status.listen", listen, "status.changes", true))));
    }
    for (var it : all) it.whenReady().get();

    fill(all.get(0), 0, 24);
    all.get(0).node().snapshot().get();
    fill(all.get(1), 24, 36);
    all.get(1).node().snapshot().get();
    Files.write(root.resolve("backup.txt"), all.get(1).read(Bank::lines).get());
    var paxos = new ProcessBuilder(
        "java", "-cp", System.getProperty("java.class.path"), "io.github.multipaxos.operations.command.PaxosCommand",
        "backup", "--all", "--endpoint", status, root.resolve("backup").toString());
    Check.equal("the exit code of the backup", 0, paxos.inheritIO().start().waitFor());
    fill(all.get(2), 36, 48);

    List<String> state = all.get(0).read(Bank::lines).get();
    for (var it : all) Check.equal("the state", state, it.read(Bank::lines).get());
    Files.write(root.resolve("state.txt"), state);
    Thread.sleep(15_000); // The members store a hash on which they agree.
    Runtime.getRuntime().halt(0);
  }

  /** Leaves a session open. Two commands are undone, and timers fire, stay and are parked. */
  private static void fill(Replica<Bank.State, Bank.Request, Long> replica, int from, int to) throws Exception {
    var client = replica.endpoint().client(ClientOptions.defaults().withTtl(Duration.ofHours(1)));
    for (int i = from; i < to; i++) {
      String account = "a" + i * 7 % 17;
      client.exec(new Bank.Deposit(account, 100 + i)).get();
      if (i % 3 == 0) replica.propose(new Bank.Hold(account, 20 + i, i % 2 == 0 ? 1 : CENTURY - i * 7 % 11 * 1000)).get();
    }
    client.exec(new Bank.Hold("a0", 13, 1)).get();
    client.exec(new Bank.Hold("nobody", 1, 1)).exceptionally(refusal -> 0L).get();
    client.exec(new Bank.Deposit("a0", Long.MAX_VALUE)).exceptionally(overflow -> 0L).get();
    Thread.sleep(100); // The short timers fire before the next command.
    replica.propose(new Bank.Sent(replica.read(it -> List.copyOf(it.outbox().keySet()).get(9)).get())).get();
  }
}
