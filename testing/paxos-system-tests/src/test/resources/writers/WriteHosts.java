package io.github.multipaxos.system.stored;

import static io.github.multipaxos.system.stored.Writing.*;

import io.github.multipaxos.*;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.system.stored.Ledger.*;
import io.github.multipaxos.system.stored.Reminders.*;
import io.github.multipaxos.text.Settings;
import java.nio.file.Files;
import java.time.Duration;
import java.util.*;

/**
 * Writes three hosts with the ledger and the group "reminders". Arguments: the zip file, the level, which is 1 or the newest of the release,
 * and "fleet" or "listed". Listed hosts get a fourth as a witness.
 */
public class WriteHosts {
  static final Duration HOUR = Duration.ofHours(1);
  static final Duration BRIEF = Duration.ofSeconds(2);
  static final List<PaxosHost> HOSTS = new ArrayList<>();
  static final List<Replica<Ledger.State, Ledger.Request, Object>> LEDGERS = new ArrayList<>();
  static final List<Replica<Reminders.State, Reminders.Request, Boolean>> REMINDERS = new ArrayList<>();

  public static void main(String[] args) {
    write(args[0], () -> run(Integer.parseInt(args[1]), args[2].equals("fleet")));
  }

  static void run(int level, boolean isFleet) throws Exception {
    for (int id = 1; id <= 3; id++) {
      if (isFleet) Files.createFile(Files.createDirectories(root.resolve("host-" + id)).resolve(".volume"));
      PaxosHost host = start(id, isFleet
          ? Map.of("fleet.address", "127.0.0.1:710{}", "fleet.self", id - 1, "fleet.size", 3)
          : Map.of("id", id, "members", members(7100, 3).toString()), id == 2 && level > 1 ? "disk" : "heap", level);
      LEDGERS.add(Replica.builder(new Ledger()).node(host.main().andThen(it -> it.wallClock(CLOCK))).start());
      REMINDERS.add(Replica.builder(new Reminders()).node(host.group("reminders").andThen(it -> it.wallClock(CLOCK))).start());
    }
    for (var it : HOSTS) it.whenReady().get();
    var ledger = LEDGERS.get(0);
    var reminders = REMINDERS.get(0);
    if (!isFleet) {
      PaxosHost witness = start(4, Map.of("id", 4, "join-as", "127.0.0.1:7104"), "heap", level);
      for (var group : List.of(witness.main(), witness.group("reminders"))) {
        var node = PaxosNode.witness().wallClock(CLOCK);
        group.accept(node);
        node.start();
      }
      HOSTS.get(0).changeMembers(it -> it.addWitness(4, "127.0.0.1:7104")).get();
      witness.whenReady().get();
    }
    require(levelOf(ledger.node()) == level && levelOf(reminders.node()) == level, "the level " + level);

    reminders.propose(new Remind("of the snapshot", HOUR.toMillis())).get();
    reminders.propose(new Remind("in the log", 2000)).get();
    reminders.endpoint().client(ClientOptions.defaults().withTtl(BRIEF)).exec(new Visit("ann")).get();
    reminders.node().snapshot().get();
    await("a timer", () -> reminders.read(it -> it.journal().size()).get() == 1);
    try (var guest = reminders.endpoint().client(ClientOptions.defaults().withTtl(HOUR))) {
      guest.exec(new Visit("bob")).get();
    }
    reminders.propose(new Remind("of the log", HOUR.toMillis())).get();

    ledger.propose(new Stock("tea")).get();
    if (level > 1) {
      keepSecret("first secret");
      require(ledger.node().erase().get().isComplete(), "a complete erasure");
      keepSecret("second secret");
    }
    LEDGERS.get(2).read(it -> true).get();
    HOSTS.get(2).close();
    if (level > 1) { // Host 3 owes this erasure.
      require(!ledger.node().erase(ErasureOptions.defaults().withTimeout(Duration.ofSeconds(8))).get().isComplete(), "an open erasure");
    } else {
      ledger.node().snapshot().get();
    }
    ledger.endpoint().client(ClientOptions.defaults().withTtl(BRIEF)).exec(new Sit("ann")).get();
    ledger.node().backup(root.resolve("main.backup")).get();
    Thread.sleep(5000); // The members store a hash on which they agree.
    keepFiles();
    require(reminders.read(it -> it.guests().size()).get() + ledger.read(it -> it.seats().size()).get() == 2, "the sessions of Ann");
    keep("trace.txt", ledger.read(Ledger.State::lines).get());
  }

  /** The secret is in the log, but not in the state. */
  static void keepSecret(String secret) throws Exception {
    LEDGERS.get(0).propose(new Take(secret)).handle((result, e) -> null).get();
  }

  static PaxosHost start(int id, Map<String, Object> place, String store, int level) throws Exception {
    HOSTS.add(PaxosHost.builder().settings(Settings.of(place).or(Settings.of(Map.of(
        "cluster", "hosts", "data", root.resolve("host-" + id), "segment-bytes", "256KiB", "operation-timeout", "1m", "election-timeout", "2s",
        "upgrade-delay", level == 1 ? "0" : "5m", "tables.store", store, "tables.memory", "16MiB")))).start());
    return HOSTS.get(id - 1);
  }
}
