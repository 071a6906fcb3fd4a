package io.github.multipaxos.system.stored;

import static io.github.multipaxos.system.stored.Writing.*;

import io.github.multipaxos.*;
import io.github.multipaxos.client.*;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.system.stored.Ledger.*;
import io.github.multipaxos.text.Settings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.LockSupport;

/** Writes three members of the ledger. Arguments: the zip file, the first level, and the last level. */
public class WriteTables {
  static final Duration MONTH = Duration.ofDays(30);
  static final List<Replica<State, Request, Object>> ALL = new ArrayList<>();
  static final Map<String, String> OUTCOMES = new TreeMap<>();
  static volatile boolean isSlow;

  public static void main(String[] args) {
    write(args[0], () -> run(Integer.parseInt(args[1]), Integer.parseInt(args[2])));
  }

  static void run(int first, int last) throws Exception {
    start(1, "heap");
    start(2, last == 11 || last >= 14 ? "disk" : "heap");
    start(3, "heap");
    for (var it : ALL) it.whenReady().get();
    for (int level = first; level <= last; level++) {
      Network.raise(ALL.stream().map(Replica::node).toList(), level);
      round("a" + level, level == first || level >= 10);
      if (level == (first == 1 && last > 1 ? 3 : first)) ALL.get(0).node().snapshot().get();
      if (level == (first == 1 && last > 1 ? 11 : last)) snapshotInBacklog();
    }
    round("b", true);
    settle();
    require(ALL.get(2).node().details().snapshotSlot() == 0, "no snapshot of member 3");
    ALL.remove(2).close();
    round("c", true);
    for (var it : ALL) it.client().call(new Draw()).get(); // The leader needs a session.
    settle();

    Network.losesVotes = true;
    var leader = ALL.stream().filter(it -> it.node().details().leader().orElseThrow().value() == ALL.indexOf(it) + 1).findAny().orElseThrow();
    long chosen = leader.node().details().chosenSlot();
    List<CompletableFuture<?>> open = new ArrayList<>();
    for (Request it : List.of(new Pile(2500), job(), new Look("open vote"))) {
      open.add(leader.propose(it));
      Thread.sleep(100);
    }
    open.add(leader.client().call(new Look("open key"), CallOptions.defaults().withKey("look open key", MONTH)));
    Thread.sleep(400);
    keepFiles();
    for (var it : ALL) require(it.node().details().chosenSlot() == chosen, "open votes");
    for (String member : List.of("ledger-1/segment", "ledger-2/segment")) {
      require(SAMPLE.entrySet().stream().anyMatch(it -> it.getKey().startsWith(member)
          && new String(it.getValue(), StandardCharsets.ISO_8859_1).contains("open key")), "the last vote in " + member);
    }

    Network.losesVotes = false; // The same members now show what the open votes do.
    for (var it : open) it.get();
    OUTCOMES.put("look open key", (String) open.get(3).get());
    keep("trace.txt", leader.read(State::lines).get());
    keep("outcomes.txt", OUTCOMES.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()).toList());
  }

  static void start(int id, String store) throws Exception {
    Ledger ledger = new Ledger() {
      @Override
      void fire(String count, int key, Moment at) {
        if (isSlow) LockSupport.parkNanos(300_000);
        super.fire(count, key, at);
      }
    };
    ALL.add(Replica.builder(ledger).node(node -> {
      node.settings(Settings.of(Map.of("tables.store", store, "tables.memory", "16MiB")));
      place(node.transport(new Network()), "ledger", id, 7100);
    }).start());
  }

  /** Uses keys and sessions, and lets commands meet a backlog and a job. */
  static void round(String name, boolean hasTimers) throws Exception {
    var replica = ALL.get(0);
    send("look " + name, new Look(name));
    send("take " + name, new Take(name));
    replica.propose(new Stock(name)).get();
    send("take " + name, new Take(name));
    replica.propose(new Stock(name + " kept")).get();
    try (var guest = replica.endpoint().client(ClientOptions.defaults().withTtl(LONG))) {
      guest.exec(new Sit(name)).get();
    }
    for (Request first : hasTimers ? List.of(new Pile(2100), job()) : List.<Request>of()) {
      List<CompletableFuture<?>> calls = new ArrayList<>(List.of(replica.client().exec(first)));
      for (int i = 0; i < 2; i++) calls.add(replica.client().exec(new Look("in a session")));
      for (var it : calls) it.get();
      for (int i = 0; i < 2; i++) replica.propose(new Look("alone")).get();
      awaitTimers();
    }
    replica.propose(new Look("end of " + name)).get();
  }

  /** At level 11, each step takes a slot. */
  static Begin job() {
    return new Begin(levelOf(ALL.get(0).node()) == 11 ? 12 : 300);
  }

  static void send(String key, Command<Ledger, String> command) throws Exception {
    OUTCOMES.put(key, ALL.get(0).client().call(command, CallOptions.defaults().withKey(key, MONTH))
        .exceptionally(e -> ((RefusedException) (e instanceof CompletionException ? e.getCause() : e)).code()).get());
  }

  static void snapshotInBacklog() throws Exception {
    var replica = ALL.get(1);
    replica.propose(new Look("before the backup")).get();
    isSlow = true;
    replica.propose(new Pile(5000)).get();
    for (int i = 0; i < (levelOf(replica.node()) < 14 ? 1 : 30); i++) replica.propose(new Look("in the backlog")).get();
    List<String> trace = replica.read(State::lines).get();
    replica.node().snapshot().get();
    replica.node().backup(root.resolve("ledger.backup")).get();
    keep("backup.txt", trace);
    isSlow = false;
    awaitTimers();
  }

  static void awaitTimers() throws Exception {
    await("the end of the timers", () -> !ALL.get(0).read(State::hasTimers).get());
  }

  /** Lets the members agree on a hash and store it. Below level 7, they compare only every 64th slot. */
  static void settle() throws Exception {
    for (int i = 0; i < (levelOf(ALL.get(0).node()) < 7 ? 70 : 2); i++) {
      ALL.get(0).propose(new Draw()).get();
    }
    Thread.sleep(6000);
  }
}
