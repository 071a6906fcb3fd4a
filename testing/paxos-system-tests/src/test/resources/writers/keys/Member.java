import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.Path;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;

/** A host with a replica of the bank, for the programs that write and check the sample. */
record Member(PaxosHost host, Replica<Bank.State, Bank.Request, Object> bank) {

  /** Starts a member on each directory. A key lasts at most 30 days, so their clock begins at a fixed time. */
  static void startAll(List<Member> all, String cluster, boolean existing, Duration later, List<Path> data, List<String> stores)
      throws Exception {
    Duration shift = Duration.between(Instant.now(), Instant.parse("2027-01-01T00:00:00Z").plus(later));
    InstantSource clock = InstantSource.offset(InstantSource.system(), shift);
    String members = Loopback.members(data.size()).toString();
    for (int i = 0; i < data.size(); i++) {
      PaxosHost host = PaxosHost.builder().settings(Settings.of(Map.of(
          "id", i + 1, "cluster", cluster, "members", members, "existing", existing, "data", data.get(i),
          "segment-bytes", "256KiB", "operation-timeout", "1m", "max-reconnect", "50ms",
          "tables.store", stores.get(i), "tables.memory", "16MiB"))).start();
      all.add(new Member(host, Replica.builder(new Bank()).node(host.main().andThen(it -> it.wallClock(clock))).start()));
    }
    for (Member it : all) it.bank().whenReady().get();
  }

  List<String> lines() throws Exception {
    return bank.read(Bank::lines).get();
  }

  /** Sends the commands of a round with their keys. If one ran again, it would end differently or change the state. */
  List<String> sendRound(String round) throws Exception {
    String ann = "ann-" + round, bob = "bob-" + round, eve = "eve-" + round;
    return List.of(
        send(round + ":refused", new Bank.Transfer(bob, ann, 10)),
        send(round + ":deposit", new Bank.Deposit(ann, 50)),
        send(round + ":transfer \u20ac", new Bank.Transfer(ann, bob, 50)),
        send(round + ":" + "k".repeat(253), new Bank.Deposit(eve, 7)),
        send(round + ":close", new Bank.Close(eve)));
  }

  /** Returns the result or the refusal. A later release may reword its own messages, so those count by their code. */
  String send(String key, Command<Bank, ?> command) throws Exception {
    try {
      return "returned " + bank.client().call(command, CallOptions.defaults().withKey(key, Duration.ofDays(30))).get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof io.github.multipaxos.OutcomeUnknownException it && it.code().equals("KEY_USED")) return it.code();
      if (!(e.getCause() instanceof RefusedException it)) throw e;
      return "refused " + it.getMessage();
    }
  }

  /** Delivers the outbox until it is empty, and returns the rows. */
  static Map<Long, Bank.Booking> deliver(List<Member> all) throws Exception {
    Map<Long, Bank.Booking> stored = new ConcurrentSkipListMap<>();
    var deliveries = all.stream().map(it -> it.bank().deliver(Bank.State::outbox, (batch, grant) -> stored.putAll(batch))).toList();
    while (!all.get(0).bank().read(it -> it.outbox().isEmpty()).get()) Thread.sleep(20);
    for (var it : deliveries) it.close();
    return stored;
  }

  void close() {
    bank.close();
    host.close();
  }
}
