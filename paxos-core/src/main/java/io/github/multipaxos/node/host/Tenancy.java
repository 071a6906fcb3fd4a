package io.github.multipaxos.node.host;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.logging.LogContext;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.HostedWork;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.observe.EventLogger;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The place of one node among {@link SharedThreads} or on a simulated host, which the node's
 * builder is given.
 *
 * @param <N> the type of the node, which this layer does not know
 */
public final class Tenancy<N> {

  /** Starts a node with this tenancy. */
  public interface Start<T> {
    T run() throws IOException;
  }

  private final @Nullable SharedThreads host;
  private final Consumer<Stop> stopHost;
  private final String group;
  private final boolean isShared;
  private final Guest<N> guest;
  private final List<NodeListener> listeners = new CopyOnWriteArrayList<>();
  private boolean hasStarted; // guarded by this
  private NodeEvent.@Nullable Stopped stopped; // guarded by this

  Tenancy(SharedThreads host, String group, boolean isShared, Guest<N> guest) {
    this(host, host.nodes()::failAll, group, isShared, guest);
  }

  /**
   * Returns a place for a {@link SteppedNode}.
   *
   * @param stopHost stops all groups of the host for a reason (rule N13)
   */
  public static <N> Tenancy<N> simulated(String group, Guest<N> guest, Consumer<Stop> stopHost) {
    return new Tenancy<>(null, stopHost, group, false, guest);
  }

  private Tenancy(
      @Nullable SharedThreads host,
      Consumer<Stop> stopHost,
      String group,
      boolean isShared,
      Guest<N> guest) {
    this.host = host;
    this.stopHost = stopHost;
    this.group = group;
    this.isShared = isShared;
    this.guest = guest;
  }

  /** Starts the node, and tells the guest. */
  public <T extends N> T start(Start<T> start) throws IOException {
    String before = LogContext.enter(group);
    try {
      guest.starting();
      T node = admitted(start);
      guest.started(node);
      onStarted();
      return node;
    } finally {
      LogContext.enter(before);
    }
  }

  private <T> T admitted(Start<T> start) throws IOException {
    try {
      return admit(start);
    } catch (IOException | RuntimeException | Error e) {
      guest.startFailed(e);
      throw e;
    }
  }

  <T> T admit(Start<T> start) throws IOException {
    String before = LogContext.enter(group);
    try {
      return host == null ? start.run() : host.admit(group, start);
    } finally {
      LogContext.enter(before);
    }
  }

  private void onStarted() {
    NodeEvent.Stopped ended;
    synchronized (this) {
      hasStarted = true;
      ended = stopped;
    }
    if (ended != null) { // it was quicker than its start
      guest.stopped(ended.failure());
    }
  }

  void onStopped(NodeEvent.Stopped last) {
    synchronized (this) {
      if (!hasStarted) {
        stopped = last;
        return;
      }
    }
    guest.stopped(last.failure());
  }

  /** Reports the end of a node that has no replica, and so no thread for its listeners. */
  void onEnded(NodeEvent.Stopped last) {
    LogContext.run(group, () -> EventLogger.write(last));
    onStopped(last);
    EventPublisher publisher = new EventPublisher(listeners, newFailStop());
    publisher.deliverOn(guest.callbacks());
    publisher.close(last);
  }

  /** Returns the listeners of the node, which outlast its replicas. */
  List<NodeListener> listeners() {
    return listeners;
  }

  Guest<N> guest() {
    return guest;
  }

  Workers workers(
      NodeSettings<?, ?> settings, FailStop failStop, UserCode userCode, EventPublisher publisher) {
    return isShared
        ? new PoolScheduler(host(), group, settings, failStop, userCode, publisher)
        : new ThreadScheduler(settings, failStop, publisher, new HostedWork(group, userCode, null));
  }

  FailStop newFailStop() {
    return new FailStop(
        group,
        why -> {
          if (!why.isSecondCluster() || guest.isRefusedWithHost()) {
            stopHost.accept(why);
          }
        });
  }

  SharedThreads host() {
    return Objects.requireNonNull(host, "a simulated host has no threads");
  }

  String group() {
    return group;
  }
}
