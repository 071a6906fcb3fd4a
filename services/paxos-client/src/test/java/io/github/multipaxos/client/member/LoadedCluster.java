package io.github.multipaxos.client.member;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.testkit.simulation.engine.OpenLoad;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** Three members in virtual time, whose delays and capacity a test may change. Member 1 leads. */
final class LoadedCluster {

  /** How a caller reaches a member. */
  enum Way {
    PROPOSE,
    READ,
    EXEC,
    QUERY
  }

  private static final Service<Long, Long, Long> SERVICE =
      Service.of("loaded", Codec.longs(), Codec.longs(), Codec.longs());

  final Driver driver = new Driver();

  /** What a command or a query costs the state machine. */
  long applyNanos;

  /** How long a command occupies a link of the leader. No node can see this queue. */
  long wireNanos;

  private final long[] extraNanos = new long[4];
  private final List<Endpoint<Long, Long, Long>> members = new ArrayList<>();
  private final List<DrivenNode> processes = new ArrayList<>();
  private final List<MemoryDisk> disks = new ArrayList<>();
  private long keys;

  LoadedCluster(int roundTripMillis, int syncMillis, long seed) throws IOException {
    driver.delays().seed(seed);
    delay(2, 1);
    for (int id = 1; id <= 3; id++) {
      disks.add(new MemoryDisk(id));
      members.add(start(id, processes::add));
    }
    driver.elect(1);
    members.forEach(it -> driver.await(it.node().whenReady()));
    delay(roundTripMillis, syncMillis);
    advance(1000);
  }

  private Endpoint<Long, Long, Long> start(int id, Consumer<DrivenNode> onPlaced)
      throws IOException {
    return Endpoint.start(
        SERVICE,
        new Costly(id),
        node -> {
          node.self(id)
              .members(DrivenCluster.members(3))
              .log(driver.newLog(id, disks.get(id - 1)))
              .transport(new NarrowLinks());
          onPlaced.accept(driver.place(node));
        });
  }

  /** Sets the delays. Each packet takes up to a tenth longer. */
  void delay(int roundTripMillis, int syncMillis) {
    Duration roundTrip = Duration.ofMillis(roundTripMillis);
    driver.delays().roundTrips(3, roundTrip).syncs(3, Duration.ofMillis(syncMillis));
    for (int from = 1; from <= 3; from++) {
      driver.delays().jitter(from, 1 + from % 3, roundTrip.dividedBy(20));
      driver.delays().jitter(1 + from % 3, from, roundTrip.dividedBy(20));
    }
  }

  void advance(int millis) {
    driver.advance(Duration.ofMillis(millis));
  }

  /** Lets each command and query cost one member so much more than the others. */
  void slowDown(int id, Duration extra) {
    extraNanos[id] = extra.toNanos();
  }

  Endpoint<Long, Long, Long> member(int id) {
    return members.get(id - 1);
  }

  /** Returns a new client of a member, which has opened its session. */
  PaxosClient<Long, Long, Long> client(int id) {
    var options = ClientOptions.defaults().withExecutor(Runnable::run);
    var client =
        LinkedClient.start(
            new LocalLink<>(member(id)), options, new DrivenClock(driver), () -> ++keys);
    driver.await(client.exec(0L));
    return client;
  }

  void kill(int id) {
    processes.get(id - 1).kill();
  }

  /** Kills a member, and starts it again at once. */
  void restart(int id) throws IOException {
    kill(id);
    disks.get(id - 1).kill();
    members.set(id - 1, start(id, it -> processes.set(id - 1, it)));
  }

  void pauseFollowers(int millis) {
    processes.subList(1, 3).forEach(DrivenNode::pause);
    advance(millis);
    processes.subList(1, 3).forEach(DrivenNode::resume);
  }

  boolean warnsOfOverload(int id) {
    return members.get(id - 1).node().details().warnings().stream()
        .anyMatch(it -> it.code().equals(NodeWarning.OVERLOADED));
  }

  /** Returns a function that makes one call with a timeout. It has a client of its own. */
  Function<Duration, CompletableFuture<?>> caller(Way way, int id) {
    Endpoint<Long, Long, Long> member = members.get(id - 1);
    if (way == Way.PROPOSE) {
      var command = SessionRequest.of(0, new SessionCommand.Plain<>(0L));
      @SuppressWarnings("unchecked") // an endpoint hides the type of its node's commands
      var node = (PaxosNode<SessionRequest<Long>, ?>) member.node();
      return timeout -> node.propose(command, timeout);
    } else if (way == Way.READ) {
      return timeout -> member.node().read(Consistency.LINEARIZABLE, at -> work(id), timeout);
    }
    var client = client(id);
    return way == Way.EXEC
        ? timeout -> client.exec(0L, timeout)
        : timeout -> client.query(Consistency.LINEARIZABLE, 0L, timeout);
  }

  /** Starts a load that goes to the members in turn, each named once for each of its callers. */
  OpenLoad load(Way way, int perSecond, int timeoutMillis, String ids) {
    var callers = ids.chars().mapToObj(id -> caller(way, id - '0')).toList();
    AtomicInteger turn = new AtomicInteger();
    return OpenLoad.start(
        driver,
        perSecond,
        Duration.ofMillis(timeoutMillis),
        timeout -> callers.get(turn.getAndIncrement() % callers.size()).apply(timeout));
  }

  private long work(int id) {
    if (applyNanos + extraNanos[id] > 0) {
      processes.get(id - 1).spend(applyNanos + extraNanos[id]);
    }
    return 0;
  }

  private final class NarrowLinks extends ForwardingTransport {
    private final long[] freeNanos = new long[4];

    private final long[] sentSlots = new long[4];

    NarrowLinks() {
      super(driver.newTransport());
    }

    @Override
    public void send(NodeId to, Message message) {
      if (wireNanos > 0
          && message instanceof Message.Accept accept
          && accept.decree() instanceof Decree.CommandBatch batch) {
        if (accept.slot() <= sentSlots[to.value()]) {
          return; // these links lose nothing, so a retransmission would only add load
        }
        sentSlots[to.value()] = accept.slot();
        long now = driver.nanos();
        long free = Math.max(now, freeNanos[to.value()]) + wireNanos * batch.commandList().size();
        freeNanos[to.value()] = free;
        driver.after(
            Duration.ofNanos(free - now),
            () -> {
              super.send(to, message);
              super.flush();
            });
      } else {
        super.send(to, message);
      }
    }
  }

  private final class Costly implements ServiceMachine<Long, Long, Long> {
    private final Feed<Long> feed = Feed.retaining(16, event -> 8);
    private final int id;

    Costly(int id) {
      this.id = id;
    }

    @Override
    public Long apply(Long command, Moment at) {
      return work(id);
    }

    @Override
    public Long query(Long query, Moment at) {
      return work(id);
    }

    @Override
    public Feed<Long> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      return out -> out.write(0);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.readAllBytes();
    }
  }
}
