package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.SimulatedWorld.MILLIS;
import static io.github.multipaxos.coordination.SimulatedWorld.SECONDS;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.logic.ClusterMemory;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.logic.Link;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.engine.Servers;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The way of a remote client to the members. Requests and replies are delayed, overtake each other
 * and get lost. The updates of a watch keep their order, and are lost only with their connection.
 * The client leaves a member that has not proved for two seconds that it reaches a quorum.
 */
final class SimulatedLink implements Link<Request, Reply, Event> {

  private static final long PING_NANOS = 500 * MILLIS;
  private static final long SILENCE_NANOS = 2 * SECONDS;

  private final SimulatedWorld world;
  private final ClientProcess process;
  private final RandomSource random;
  private final double loss;
  private final long meanDelayNanos;
  private final Map<Consumer<Connection>, Consumer<Throwable>> waiting = new LinkedHashMap<>();
  private @Nullable Connection connection;
  private final ClusterMemory memory;
  private Runnable onOtherCluster = () -> {};
  private Runnable onReconnect = () -> {};
  private long cutUntilNanos;
  private boolean isClosed;

  private final class Connection {
    final Servers.Server<
            OwningSessions<Request, Reply>, SessionRequest<Request>, SessionResponse<Reply>>
        server;
    final Set<Runnable> onLoss = new LinkedHashSet<>();
    long heardNanos = process.nanos();
    final boolean isToSuccessor = world.isReplaced();
    boolean isCut;

    Connection(
        Servers.Server<
                OwningSessions<Request, Reply>, SessionRequest<Request>, SessionResponse<Reply>>
            server) {
      this.server = server;
    }

    /** Carries a message in either direction; it may arrive after the client has left. */
    void carry(Runnable arrival) {
      isCut |= world.nanos() < cutUntilNanos || isToSuccessor != world.isReplaced();
      if (!isCut) {
        boolean isLate = !world.isCalm() && random.chance(loss / 2);
        long mean = world.isCalm() ? MILLIS : meanDelayNanos;
        world.after(random.tailed(MILLIS / 10, isLate ? SECONDS : mean), arrival);
      }
    }

    void toServer(Runnable task) {
      carry(() -> server.execute(task));
    }

    void toClient(Runnable task) {
      carry(
          () ->
              process.run(
                  () -> {
                    if (equals(connection)) {
                      task.run();
                    }
                  }));
    }
  }

  SimulatedLink(SimulatedWorld world, ClientProcess process, RandomSource random) {
    this.world = world;
    this.process = process;
    this.random = random;
    this.memory = new ClusterMemory(process);
    this.loss = random.pick(List.of(0.0, 0.01, 0.05, 0.2));
    this.meanDelayNanos = random.pick(List.of(1L, 1L, 10L, 100L)) * MILLIS;
  }

  @Override
  public void start(Runnable onOtherCluster) {
    this.onOtherCluster = onOtherCluster;
    connect();
  }

  @Override
  public void onReconnect(Runnable task) {
    onReconnect = task;
  }

  /** Silently drops everything for a while. */
  void cut(long nanos) {
    cutUntilNanos = world.nanos() + nanos;
  }

  private void connect() {
    if (isClosed) {
      return;
    }
    var servers = world.running();
    ClusterMemory.Verdict verdict =
        memory.judge(world.clusterName(), world.clusterId(), world.lastSlot(), process.nanos());
    if (servers.isEmpty()
        || world.nanos() < cutUntilNanos
        || verdict == ClusterMemory.Verdict.UNSURE) {
      process.after(100 * MILLIS, this::connect);
      return;
    } else if (verdict == ClusterMemory.Verdict.OTHER) {
      changeCluster();
    }
    memory.onCluster(world.clusterName(), world.clusterId());
    Connection opened = new Connection(random.pick(servers));
    connection = opened;
    ping(opened);
    List<Consumer<Connection>> all = List.copyOf(waiting.keySet());
    waiting.clear();
    all.forEach(it -> it.accept(opened));
    onReconnect.run();
  }

  /** Checks invariant Q8: a client gives up no cluster that is still there. */
  private void changeCluster() {
    world.require(world.isReplaced(), "Q8", () -> process + " takes its cluster for another");
    world.mark("other cluster noticed");
    failOver();
    memory.forget();
    Map<Consumer<Connection>, Consumer<Throwable>> unsent = new LinkedHashMap<>(waiting);
    waiting.clear();
    unsent
        .values()
        .forEach(
            it ->
                it.accept(
                    new RejectedException(
                        ErrorCodes.NO_SESSION, "another cluster", Duration.ZERO)));
    onOtherCluster.run();
  }

  private void onPing(Connection from, String name, long id) {
    from.heardNanos = process.nanos();
    if (memory.contradicts(name, id)) {
      changeCluster();
    } else {
      memory.onCluster(name, id);
    }
  }

  private void ping(Connection to) {
    if (!to.equals(connection)) {
      return;
    }
    if (process.nanos() - to.heardNanos > SILENCE_NANOS || !world.running().contains(to.server)) {
      failOver();
      return;
    }
    to.toServer(
        () ->
            Futures.when(
                to.server.read(Consistency.LINEARIZABLE, Moment::slot, Duration.ofSeconds(1)),
                Runnable::run,
                slot -> {
                  String name = world.clusterName();
                  long id = world.clusterId();
                  to.toClient(() -> onPing(to, name, id));
                },
                failure -> {}));
    process.after(PING_NANOS, () -> ping(to));
  }

  /** Leaves the member, and soon connects to any. */
  void failOver() {
    Connection left = connection;
    if (left != null) {
      world.mark("failover");
      connection = null;
      List.copyOf(left.onLoss).forEach(Runnable::run);
      process.after(random.below(100 * MILLIS), this::connect);
    }
  }

  private void whenConnected(Consumer<Connection> action, Consumer<Throwable> otherwise) {
    if (connection == null) {
      waiting.put(action, otherwise);
    } else {
      action.accept(connection);
    }
  }

  private boolean isLost() {
    return !world.isCalm() && random.chance(loss);
  }

  private static RejectedException noAnswer() {
    return new RejectedException(ErrorCodes.DEADLINE, "no member has answered");
  }

  private <T> CompletableFuture<T> attempt(
      Duration timeout, ToLongFunction<T> slot, Function<Connection, CompletableFuture<T>> call) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable giveUp =
        () ->
            result.completeExceptionally(
                new OutcomeUnknownException(ErrorCodes.DEADLINE, "the reply is missing"));
    Consumer<Connection> send =
        over -> {
          over.onLoss.add(giveUp);
          var _ = result.whenComplete((value, failure) -> over.onLoss.remove(giveUp));
          if (!isLost()) {
            long floor = memory.slot();
            Consumer<T> onReply =
                reply -> {
                  if (ClusterMemory.wentBack(floor, slot.applyAsLong(reply))) {
                    changeCluster();
                  } else {
                    memory.onSlot(slot.applyAsLong(reply));
                    result.complete(reply);
                  }
                };
            over.toServer(() -> reply(over, call.apply(over), onReply, result));
          }
        };
    process.after(
        timeout.toNanos(),
        () -> {
          if (waiting.remove(send) != null) {
            result.completeExceptionally(noAnswer());
          } else if (!result.isDone()) {
            giveUp.run();
          }
        });
    whenConnected(send, result::completeExceptionally);
    return result;
  }

  private <T> void reply(
      Connection over,
      CompletableFuture<T> outcome,
      Consumer<T> onReply,
      CompletableFuture<T> result) {
    if (!isLost()) {
      Futures.when(outcome, over::toClient, onReply, result::completeExceptionally);
    }
  }

  @Override
  public CompletableFuture<SessionResponse<Reply>> propose(
      SessionRequest<Request> request, Duration timeout) {
    return attempt(
        timeout,
        SessionResponse::slot,
        over -> over.server.propose(withoutOwner(request), timeout));
  }

  /** The default owner names this JVM's process, and the size of a command affects the run. */
  private static SessionRequest<Request> withoutOwner(SessionRequest<Request> request) {
    if (request.command().orElseThrow() instanceof SessionCommand.Exec<Request> exec
        && exec.command().hasAcquire()) {
      Request plain =
          exec.command().toBuilder()
              .setAcquire(exec.command().getAcquire().toBuilder().clearOwner())
              .build();
      return SessionRequest.of(
          request.key(),
          new SessionCommand.Exec<>(
              exec.session(), exec.sequence(), exec.acknowledgedThrough(), plain));
    }
    return request;
  }

  @Override
  public CompletableFuture<Answer<Reply>> query(
      Consistency level, Request query, Duration timeout) {
    return attempt(
        timeout,
        answer -> level.equals(Consistency.LINEARIZABLE) ? answer.slot() : 0,
        over ->
            over.server.read(
                level,
                at ->
                    new Answer<>(
                        SimulatedWorld.machineOf(over.server.machine()).query(query, at),
                        at.slot()),
                timeout));
  }

  @Override
  public Flow.Publisher<Update<Event>> watch(String prefix, long afterSlot) {
    return subscriber ->
        whenConnected(
            over -> new Relay(over, subscriber).start(prefix, afterSlot), subscriber::onError);
  }

  /** Carries one watch. Each arrival takes the oldest message, which keeps them in order. */
  private final class Relay implements Flow.Subscriber<Update<Event>>, Flow.Subscription {
    private final Connection over;
    private final Flow.Subscriber<? super Update<Event>> client;
    private final Runnable onLoss;
    private final Queue<Runnable> upward = new ArrayDeque<>();
    private final Queue<Runnable> downward = new ArrayDeque<>();
    private Flow.@Nullable Subscription subscription;

    Relay(Connection over, Flow.Subscriber<? super Update<Event>> client) {
      this.over = over;
      this.client = client;
      this.onLoss =
          () -> {
            cancel();
            client.onError(noAnswer());
          };
    }

    void start(String prefix, long afterSlot) {
      over.onLoss.add(onLoss);
      Feed<Event> feed = SimulatedWorld.machineOf(over.server.machine()).feed();
      up(() -> feed.watch(prefix, afterSlot, over.server).subscribe(this));
      client.onSubscribe(this);
    }

    private void up(Runnable message) {
      upward.add(message);
      over.toServer(() -> upward.remove().run());
    }

    private void down(Runnable message) {
      downward.add(message);
      over.toClient(() -> downward.remove().run());
    }

    @Override
    public void request(long count) {
      up(() -> Objects.requireNonNull(subscription).request(count));
    }

    @Override
    public void cancel() {
      over.onLoss.remove(onLoss);
      up(() -> Objects.requireNonNull(subscription).cancel());
    }

    @Override
    public void onSubscribe(Flow.Subscription granted) {
      subscription = granted;
    }

    @Override
    public void onNext(Update<Event> update) {
      down(
          () -> {
            memory.onSlot(update.slot());
            client.onNext(update);
          });
    }

    @Override
    public void onError(Throwable failure) {
      down(() -> client.onError(failure));
    }

    @Override
    public void onComplete() {
      down(client::onComplete);
    }
  }

  @Override
  public boolean hasOtherMembers() {
    return true;
  }

  @Override
  public void close() {
    isClosed = true;
    failOver();
  }
}
