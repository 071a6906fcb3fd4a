import io.github.multipaxos.replica.*;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.ConcurrentSkipListMap;

/** Uses what WriteBank wrote. Each public method takes the directory of the unpacked sample. */
public class StoredBank {

  /** Starts the fleet on new ports, adds a booking, and delivers the outbox. */
  public static void continueFleet(Path root) throws Exception {
    String address = Loopback.fleetAddress(3);
    List<Replica<Bank.State, Bank.Request, Long>> all = new ArrayList<>();
    try {
      for (int i = 0; i < 3; i++) all.add(start(address, i, 3, "bank", root.resolve("host-" + i)));
      for (var it : all) it.whenReady().get();
      Check.equal("who has a snapshot", List.of(true, true, false), all.stream().map(it -> it.node().details().snapshotSlot() > 0).toList());
      continueFrom(root.resolve("state.txt"), all);
    } finally {
      all.forEach(Replica::close);
    }
  }

  /** Does the same with the cluster bank-2, which paxos restore has written to "restored". */
  public static void continueRestored(Path root) throws Exception {
    try (var bank = start(Loopback.fleetAddress(1), 0, 1, "bank-2", root.resolve("restored"))) {
      bank.whenReady().get();
      continueFrom(root.resolve("backup.txt"), List.of(bank));
    }
  }

  /** Gives a data directory, a part of its log, and the backup to TestCluster.from. */
  public static void replay(Path root) throws Exception {
    long failed;
    try (var cluster = TestCluster.from(root.resolve("host-2"), Bank::new)) {
      Replay<Bank.State> replay = cluster.replay();
      Check.equal(replay.toString(), Replay.Hash.MATCHES, replay.hash());
      Check.equal("the replayed state", Files.readAllLines(root.resolve("state.txt")), Bank.lines(replay.state()));
      long before = replay.state().balances().get("a0");
      Check.equal("the balance", before + 5, cluster.propose(new Bank.Deposit("a0", 5)).get());
      failed = replay.firstFailure().orElseThrow().slot();
    }
    try (var cluster = TestCluster.from(root.resolve("host-2"), Bank::new, ReplayOptions.defaults().stopBefore(failed))) {
      Check.equal("the last slot", failed - 1, cluster.replay().slot());
      Check.equal("the failure", Optional.empty(), cluster.replay().firstFailure());
    }
    try (var cluster = TestCluster.from(root.resolve("backup/main.backup"), Bank::new)) {
      Check.equal("the backup", Files.readAllLines(root.resolve("backup.txt")), cluster.read(Bank::lines).get());
      Check.equal("the holds", 8, cluster.read(it -> it.holds().size()).get());
      cluster.advanceTime(Duration.ofDays(36_501));
      Check.equal("the holds of parked timers", 2, cluster.read(it -> it.holds().size()).get());
    }
  }

  private static void continueFrom(Path state, List<Replica<Bank.State, Bank.Request, Long>> all) throws Exception {
    for (var it : all) Check.equal("the state of host " + it.host().id(), Files.readAllLines(state), it.read(Bank::lines).get());
    var bank = all.get(0);
    List<Bank.Booking> expected = new ArrayList<>(bank.read(Bank.State::outbox).get().values());
    Check.equal("the balance", 5L, bank.client().exec(new Bank.Deposit("new", 5)).get());
    expected.add(new Bank.Booking("new", 5));

    Map<Long, Bank.Booking> stored = new ConcurrentSkipListMap<>();
    for (var it : all) it.deliver(Bank.State::outbox, Bank.Sent::new, (batch, grant) -> stored.putAll(batch));
    for (var it : all) {
      while (!it.read(now -> now.outbox().isEmpty()).get()) Thread.sleep(20);
    }
    Check.equal("the delivered bookings", expected, List.copyOf(stored.values()));
  }

  private static Replica<Bank.State, Bank.Request, Long> start(String address, int self, int size, String cluster, Path data)
      throws Exception {
    return Replica.start(new Bank(), Settings.of(Map.of(
        "fleet.address", address, "fleet.self", self, "fleet.size", size, "cluster", cluster, "data", data,
        "bootstrap", false, "segment-bytes", "64KiB", "operation-timeout", "1m", "max-reconnect", "50ms")));
  }
}
