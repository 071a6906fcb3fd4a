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
import java.util.stream.IntStream;

/** A host with a replica of the shop, for the programs that write and check the sample. */
record Member(PaxosHost host, Replica<Shop.State, Shop.Request, Object> shop) {

  /** A key lasts at most 30 days, so the members get a clock that begins at a fixed time. */
  static InstantSource clock(Duration later) {
    return InstantSource.offset(InstantSource.system(), Duration.between(Instant.now(), Instant.parse("2027-01-01T00:00:00Z").plus(later)));
  }

  /** Starts a member for each store, on the directory CLUSTER-ID. The store "log" is the heap without snapshots. */
  static void startAll(List<Member> all, Path root, String cluster, int release, InstantSource clock, String... stores)
      throws Exception {
    String members = Loopback.members(stores.length).toString();
    for (int id = 1; id <= stores.length; id++) {
      String store = stores[id - 1];
      PaxosHost host = PaxosHost.builder().settings(Settings.of(Map.of(
          "id", id, "cluster", cluster, "members", members, "existing", release > 2, "data", root.resolve(cluster + "-" + id),
          "segment-bytes", "256KiB", "operation-timeout", "1m", "max-reconnect", "50ms")).or(Settings.of(Map.of(
          "tables.store", store.replace("log", "heap"), "tables.memory", "16MiB", "snapshot-bytes", store.equals("log") ? "0" : "256MiB")))).start();
      all.add(new Member(host, Replica.builder(new Shop(release)).node(host.main().andThen(it -> it.wallClock(clock))).start()));
    }
    for (Member it : all) it.shop().whenReady().get();
  }

  static void closeAll(List<Member> all) {
    for (Member it : all) {
      it.shop().close();
      it.host().close();
    }
    all.clear();
  }

  Object run(Shop.Request command) throws Exception {
    return shop.propose(command).get();
  }

  List<String> lines() throws Exception {
    return shop.read(Shop::lines).get();
  }

  /** Says which migrations have ended, and which articles the last one has yet to pass. */
  String pending() throws Exception {
    return shop.read(it -> it.stock().hasMigratedAll(2) + " " + it.customers().hasMigratedAll(3) + " "
        + IntStream.range(0, 12).filter(article -> !it.cents().hasMigrated(4, article)).boxed().toList()).get();
  }

  void awaitPending(String expected) throws Exception {
    for (int left = 3000; left > 0 && !pending().equals(expected); left--) Thread.sleep(20);
    Check.equal("the migrations of host " + host.id(), expected, pending());
  }

  /** Waits for the snapshot that a member takes by itself when the migration of this version has finished. */
  void awaitSnapshot(int version) throws InterruptedException {
    while (shop.node().details().statistics().migrations().stream().noneMatch(it -> it.version() == version
        && it.finishedSlot() > 0 && it.finishedSlot() <= shop.node().details().snapshotSlot())) Thread.sleep(20);
  }

  /** Sends the commands of a round with their keys. If one ran again, it would end differently or change the state. */
  List<String> sendRound(String round) throws Exception {
    String tea = "tea-" + round;
    return List.of(
        send(round + ":refused", new Shop.Buy(tea, 1)),
        send(round + ":restock \u20ac", new Shop.Restock(tea, 50)),
        send(round + ":short receipt", new Shop.Buy(tea, 1)),
        send(round + ":long receipt", new Shop.Buy(tea, 40)), // This result gets a row of its own.
        send(round + ":" + "k".repeat(253), new Shop.Register("ann-" + round, "ann@" + round + ".example")));
  }

  String send(String key, Command<Shop, ?> command) throws Exception {
    return send(shop, key, command);
  }

  /** Returns the result, or the code of the refusal. The key makes it safe to repeat a call that a busy machine has not answered. */
  static String send(Replica<Shop.State, Shop.Request, Object> shop, String key, Command<Shop, ?> command) throws Exception {
    for (int left = 10; ; left--) {
      try {
        return "returned " + shop.client().call(command, CallOptions.defaults().withKey(key, Duration.ofDays(30))).get();
      } catch (ExecutionException e) {
        if (e.getCause() instanceof RefusedException it) return "refused " + it.code();
        if (e.getCause() instanceof io.github.multipaxos.PaxosException it && it.code().equals("KEY_USED")) return it.code();
        if (left == 0) throw e;
      }
    }
  }
}
