package io.github.multipaxos.client.remote;

import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.ClusterMemory;
import io.github.multipaxos.client.logic.ClusterMemory.Verdict;
import io.github.multipaxos.client.logic.SystemClock;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.logging.AsyncLogger;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps a client connected: to any member that serves, and then to a better one that its {@link
 * Scout} finds. Used only by the client's event loop.
 */
final class Navigator implements ServerConnection.Listener, Scout.Guide {

  private static final Logger LOG = AsyncLogger.of(RemoteClient.class);
  private static final long MILLIS = 1_000_000;

  private static final long REFUSAL_NANOS = 1000 * MILLIS;
  private static final long WARN_NANOS = 500 * MILLIS;
  private static final long OTHER_CLUSTER_NANOS = 1000 * MILLIS;
  private static final long OTHER_CLUSTER_IF_BUSY_NANOS = 10_000 * MILLIS;

  private final DialOptions options;
  private final SharedThreads threads;
  private final EventLoop loop;
  private final Routes routes;
  private final ClusterMemory memory = new ClusterMemory(SystemClock.INSTANCE);
  private final Scout scout;
  private @Nullable Passenger passenger;
  private @Nullable ServerConnection current;

  /** The connection before a move, until its calls and watches have left it. */
  private @Nullable ServerConnection former;

  /** The connections that the client has left, and that each still owe the answer to a query. */
  private final List<ServerConnection> awaited = new ArrayList<>(0);

  private Wire.@Nullable Cluster cluster;
  private volatile @Nullable String clusterName;
  private long sessionsClusterId;
  private @Nullable Future<?> timer;
  private @Nullable RefusedException refusal;

  /** When the client lost its connection, or was refused. */
  private long sinceNanos = System.nanoTime();

  private boolean hasWarned;
  private boolean isClosed;

  /** Uses the connections. */
  interface Passenger {
    /** Reports that there may be a connection, or room on it. */
    void sendWaiting();

    /** Reports that an attempt to connect has failed, or takes long. */
    void onDelay();

    void onRefused(RefusedException why);

    /** Reports a connection that follows a lost one. */
    void onReconnect();

    /** Called while there is no connection. */
    void onOtherCluster();
  }

  Navigator(DialOptions options, SharedThreads threads, EventLoop loop) {
    this.options = options;
    this.threads = threads;
    this.loop = loop;
    List<Address> seeds = new ArrayList<>(options.seeds());
    if (options.prefersLeader()) {
      Collections.shuffle(seeds);
    }
    this.routes = new Routes(seeds);
    this.scout = new Scout(routes, this, System::nanoTime, new Random());
  }

  void start(Passenger passenger) {
    this.passenger = passenger;
    connect();
  }

  private Passenger passenger() {
    return Objects.requireNonNull(passenger);
  }

  @Nullable ServerConnection current() {
    return current;
  }

  /** Returns the id that the cluster had at the first contact, which the keys of sessions need. */
  @Override
  public long sessionsClusterId() {
    return sessionsClusterId;
  }

  String describe() {
    return routes.toString();
  }

  boolean isDisputed() {
    return routes.isAnyDisputed();
  }

  /**
   * Returns the refusal of the servers while it is fresh. A refused client dials only when it has a
   * request, so that a wrong password is not tried for ever.
   */
  @Nullable RefusedException wake() {
    if (refusal != null && System.nanoTime() - sinceNanos >= REFUSAL_NANOS) {
      refusal = null;
      routes.all().forEach(it -> it.failure = null);
      connect();
    }
    return refusal;
  }

  /** Reports a request that is about to be sent. */
  void onRequest(Call<?> call) {
    if (options.prefersLeader() && !call.isUrgent && !call.isOpen) {
      scout.onRequest(call);
    }
  }

  @Override
  public void tickLater() {
    var _ = loop.schedule(scout::tick, Scout.TICK_NANOS, TimeUnit.NANOSECONDS);
  }

  private void connect() {
    if (isClosed || current != null || refusal != null) {
      return;
    }
    long now = System.nanoTime();
    RefusedException refused = routes.refusal(cluster != null, now);
    if (refused != null) {
      refusal = refused;
      sinceNanos = now;
      passenger().onRefused(refused);
      return;
    }
    Route next = routes.next(scout.wantsLeader() && cluster != null ? cluster.getLeader() : 0, now);
    if (next != null) {
      dial(next);
    }
    after(
        Math.max(next == null ? 0 : Route.STAGGER_NANOS, routes.untilNext(now)),
        this::connectAgain);
  }

  private void connectAgain() {
    connect();
    if (!hasWarned && System.nanoTime() - sinceNanos >= WARN_NANOS && routes.haveAllFailed()) {
      hasWarned = true;
      LOG.warn("reaches no member, and keeps trying addresses=\"{}\"", routes);
    }
    passenger().onDelay();
  }

  private void after(long nanos, Runnable task) {
    stopTimer();
    timer = loop.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  private void stopTimer() {
    if (timer != null) {
      timer.cancel(false);
    }
  }

  @Override
  public void dial(Route route) {
    if (!route.dials.isEmpty()) {
      route.turn++;
    }
    Dial dial = new Dial(route, options, threads, loop, this, this::onDialFailed);
    route.dials.add(dial);
    dial.start();
  }

  private void onDialFailed(Dial dial, Throwable why) {
    dial.route.dials.remove(dial);
    dial.route.onFailure(why);
    if (current == null) {
      connectAgain();
    } else {
      scout.onDialFailed();
    }
  }

  private static void cancelDial(Route route) {
    route.dials.forEach(Dial::cancel);
    route.dials.clear();
  }

  @Override
  public void onWelcome(ServerConnection connection) {
    Route route = connection.route;
    Wire.Welcome welcome = connection.welcome();
    Wire.Cluster found = welcome.getCluster();
    // While a member serves, the client's slot moves on, and any other member may seem behind.
    long slot = current == null ? welcome.getSlot() : Long.MAX_VALUE;
    Verdict verdict =
        memory.judge(found.getName(), found.getId(), slot, connection.dial.startedNanos);
    if (!route.dials.contains(connection.dial)) {
      connection.close(new IOException("it answered too late"));
    } else if (verdict == Verdict.UNSURE) {
      connection.close(new IOException("it is behind what this client has seen"));
    } else if (verdict == Verdict.OTHER && !mayChangeCluster(route)) {
      connection.close(
          new IOException(
              "it belongs to another cluster, '" + Messages.harmless(found.getName()) + "'"));
    } else {
      route.node = welcome.getNode();
      route.failure = null;
      route.dials.remove(connection.dial);
      connection.dial.finish();
      if (verdict == Verdict.OTHER) {
        changeCluster(found, route);
      }
      if (current == null) {
        scout.onConnected(connection, System.nanoTime() - connection.dial.startedNanos);
        if (cluster != null) {
          scout.onClusterChanged();
        }
        moveTo(connection);
      } else {
        scout.onRival(connection);
      }
    }
  }

  /** Called while there is no present connection. */
  private void changeCluster(Wire.Cluster found, Route route) {
    LOG.warn(
        "the servers now belong to another cluster name={} address={}",
        Messages.harmless(found.getName()),
        route.address);
    closeEarlier("it belongs to another cluster");
    cluster = null;
    memory.forget();
    passenger().onOtherCluster();
  }

  /** Leaves a member in use that has turned out to belong to another cluster. */
  private void leaveOther(ServerConnection connection, Wire.Cluster found) {
    IOException why = new IOException("it belongs to another cluster");
    if (current != null) {
      current.close(why);
    }
    changeCluster(found, connection.route);
  }

  @Override
  public boolean accepts(ServerConnection connection, long floor, long slot) {
    if (scout.isRival(connection)) {
      return true; // the client learns nothing from a member that it does not use
    } else if (ClusterMemory.wentBack(floor, slot)) {
      leaveOther(connection, connection.welcome().getCluster());
      return false;
    }
    memory.onSlot(slot);
    return true;
  }

  long seenSlot() {
    return memory.slot();
  }

  /** A stray address must not cost the session while the client's own cluster can be reached. */
  private boolean mayChangeCluster(Route route) {
    return current == null
        && route.isSeed
        && System.nanoTime() - sinceNanos
            >= (routes.isAnyBusy() ? OTHER_CLUSTER_IF_BUSY_NANOS : OTHER_CLUSTER_NANOS);
  }

  @Override
  public void fleeTo(ServerConnection rival) {
    moveTo(rival);
    leaveFormer();
    passenger().onReconnect();
  }

  @Override
  public void moveTo(ServerConnection connection) {
    Wire.Cluster found = connection.cluster();
    stopTimer();
    routes.all().forEach(Navigator::cancelDial);
    refusal = null;
    hasWarned = false;
    boolean isReconnect = current == null && cluster != null;
    if (cluster == null) {
      sessionsClusterId = found.getId();
    }
    if (current != null) {
      leaveFormer();
      former = current;
    }
    current = connection;
    LOG.debug(
        "uses a member node={} address={}",
        connection.welcome().getNode(),
        connection.route.address);
    learn(found);
    passenger().sendWaiting();
    if (isReconnect) {
      passenger().onReconnect();
    }
    drainFormer();
  }

  @Override
  public void onCluster(ServerConnection connection, Wire.Cluster found) {
    if (connection.equals(current) && memory.contradicts(found.getName(), found.getId())) {
      leaveOther(connection, found);
    } else if (connection.equals(current)) {
      learn(found);
      scout.onClusterChanged();
    } else if (scout.isRival(connection) && memory.contradicts(found.getName(), found.getId())) {
      scout.dropRival();
    }
  }

  /** Called by any thread. */
  Optional<String> clusterName() {
    return Optional.ofNullable(clusterName);
  }

  private void learn(Wire.Cluster found) {
    clusterName = found.getName();
    cluster = found;
    memory.onCluster(found.getName(), found.getId());
    routes.announce(found).forEach(Navigator::cancelDial);
  }

  @Override
  public void onProgress(ServerConnection connection) {
    if (connection.equals(current)) {
      passenger().sendWaiting();
    } else if (connection.equals(former)) {
      drainFormer();
    } else if (scout.isRival(connection)) {
      scout.step();
    }
  }

  /** A watch moves only when it cannot meet a gap by moving. */
  private void drainFormer() {
    ServerConnection from = former;
    ServerConnection to = current;
    if (from != null && to != null) {
      from.watches.values().stream()
          .filter(it -> it.canMoveTo(to))
          .toList()
          .forEach(it -> it.moveTo(to));
      if (from.watches.isEmpty() && from.calls.isEmpty()) {
        leaveFormer();
      }
    }
  }

  private void leaveFormer() {
    if (former != null) {
      former.leave(new IOException("the client uses another member"));
    }
  }

  private void closeEarlier(String why) {
    leaveFormer();
    List.copyOf(awaited).forEach(it -> it.close(new IOException(why)));
  }

  @Override
  public void onClosed(ServerConnection connection, Throwable why) {
    if (connection.isEnded()) {
      awaited.remove(connection);
    } else {
      awaited.add(connection);
    }
    Route route = connection.route;
    if (connection.equals(former)) {
      former = null;
    } else if (connection.equals(current)) {
      current = null;
      scout.onDisconnected();
      if (!isClosed) {
        LOG.debug("leaves a member address={} reason=\"{}\"", route.address, why.getMessage());
        sinceNanos = System.nanoTime();
        routes.all().forEach(it -> it.failure = null);
        route.onFailure(why);
        connect();
      }
    } else if (route.dials.contains(connection.dial)) {
      connection.dial.finish();
      onDialFailed(connection.dial, why);
    }
  }

  void close() {
    isClosed = true;
    stopTimer();
    routes.all().forEach(Navigator::cancelDial);
    closeEarlier("the client is closed");
    if (current != null) {
      current.close(new IOException("the client is closed"));
    }
  }
}
