package io.github.multipaxos.system.stored;

import static io.github.multipaxos.system.stored.Writing.*;

import io.github.multipaxos.*;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.commit.*;
import io.github.multipaxos.commit.participant.*;
import io.github.multipaxos.coordination.*;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.lang.reflect.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import javax.transaction.xa.*;

/**
 * Writes three clusters of plain nodes: a counter in files, the lock service, and a participant of atomic commit.
 * Arguments: the zip file, and the level, which is 1 or the newest of the release.
 */
public class WriteServices {
  static final Duration DAY = Duration.ofDays(1);
  static final List<PaxosNode<Long, Long>> FILES = new ArrayList<>();
  static final List<Coordination> LOCKS = new ArrayList<>();
  static final List<PaxosNode<ParticipantCommand<Long>, ParticipantReply<String>>> WALLETS = new ArrayList<>();
  static volatile String failing = "";

  public static void main(String[] args) {
    write(args[0], () -> run(Integer.parseInt(args[1])));
  }

  static void run(int level) throws Exception {
    for (int id = 1; id <= 3; id++) start(id);
    use();
    for (var it : List.of(FILES.get(0), nodeOf(LOCKS.get(0)), WALLETS.get(0))) {
      await("the level " + level, () -> {
        if (levelOf(it) < level) it.changeMembers(MembershipEdit::upgrade).handle((members, e) -> null).get();
        return levelOf(it) == level;
      });
    }

    for (long amount = 1; amount <= 70; amount++) {
      FILES.get(amount == 40 ? 0 : 1).propose(amount).get();
      if (amount == 40 && level > 1) FILES.get(0).snapshot().get();
      if (amount == 60 && level > 1) FILES.get(1).snapshot().get();
      if (amount == 60 && level > 1) FILES.get(1).backup(root.resolve("files.backup")).get();
      if (amount == 65) FILES.get(2).close();
    }

    Coordination holder = client(DAY);
    List<String> tokens = new ArrayList<>();
    tokens.add("" + holder.lock("early").withOwner("holder").acquire(LONG).get().orElseThrow().token());
    client(DAY).lock("early").withOwner("waiter").acquire(DAY);
    await("a waiter", () -> holder.locks("early").get().get(0).waiterCount() == 1);
    holder.config(Codec.strings()).put("colour", "green").get();

    // The commit of 10 and 20 is recorded, but does not reach the branches. Those of 100 and 200 are prepared, and have no verdict.
    var east = ClusterResource.of(WALLETS.get(0), LONG);
    var west = ClusterResource.of(WALLETS.get(1), LONG);
    var commit = AtomicCommit.builder(client(Duration.ofSeconds(2))).resource("east", unreliable(east, false)).resource("west", unreliable(west, true)).start();
    transfer(commit, east, west, 1, 2);
    failing = "commit";
    transfer(commit, east, west, 10, 20);
    await("a transaction in doubt", () -> !AtomicCommit.inDoubt(holder).get().isEmpty());
    failing = "prepare";
    new Thread(() -> transfer(commit, east, west, 100, 200)).start();
    await("four prepared branches", () -> east.recover(XAResource.TMSTARTRSCAN).length == 4);

    nodeOf(LOCKS.get(0)).snapshot().get();
    WALLETS.get(0).snapshot().get();
    tokens.add("" + holder.lock("late").withOwner("holder").acquire(LONG).get().orElseThrow().token());
    nodeOf(LOCKS.get(1)).read(Consistency.LINEARIZABLE, () -> true).get();
    nodeOf(LOCKS.get(1)).backup(root.resolve("locks.backup")).get();
    Thread.sleep(5000); // The members store a hash on which they agree.
    keepFiles();
    require(east.recover(XAResource.TMSTARTRSCAN).length == 4, "four prepared branches");
    keep("tokens.txt", tokens);
  }

  static void use() throws Exception {
    FILES.get(0).propose(0L).get();
    LOCKS.get(0).reserveIds(1).get();
    WALLETS.get(0).propose(ParticipantCommand.of(0L)).get();
  }

  static void start(int id) throws Exception {
    FileCounter counter = new FileCounter(root.resolve("counter-" + id));
    var files = PaxosNode.builder(counter, Codec.longs()).diskState(counter).transport(NettyTransport.create());
    place(files, "files", id, 7100);
    FILES.add(files.start());
    LOCKS.add(Coordination.start(ClientOptions.defaults().withTimeout(LONG), node -> place(node.transport(NettyTransport.create()), "locks", id, 7110)));
    var wallet = PaxosNode.builder(new ParticipantMachine<>(new Wallet(), Codec.longs()), ParticipantCommand.codec(Codec.longs()));
    place(wallet.transport(NettyTransport.create()), "wallet", id, 7120);
    WALLETS.add(wallet.start());
  }

  static PaxosNode<?, ?> nodeOf(Coordination member) {
    return member.endpoint().orElseThrow().node();
  }

  static Coordination client(Duration ttl) {
    return Coordination.over(LOCKS.get(0).endpoint().orElseThrow().client(ClientOptions.defaults().withTtl(ttl).withTimeout(LONG)));
  }

  static void transfer(AtomicCommit commit, ClusterResource<Long> east, ClusterResource<Long> west, long eastern, long western) {
    try (Transaction transaction = commit.begin(Duration.ofMinutes(2))) {
      east.add(transaction.enlist("east"), eastern);
      west.add(transaction.enlist("west"), western);
      transaction.commit();
    }
  }

  /** Returns a resource whose commits fail once anything is failing, and whose answers to a prepare may hang. */
  static XAResource unreliable(XAResource resource, boolean mayHang) {
    return (XAResource) Proxy.newProxyInstance(WriteServices.class.getClassLoader(), new Class<?>[] {XAResource.class}, (self, method, arguments) -> {
      if (!failing.isEmpty() && method.getName().equals("commit")) throw new XAException(XAException.XAER_RMFAIL);
      try {
        Object result = method.invoke(resource, arguments);
        if (mayHang && method.getName().equals(failing)) Thread.sleep(Long.MAX_VALUE);
        return result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    });
  }
}
