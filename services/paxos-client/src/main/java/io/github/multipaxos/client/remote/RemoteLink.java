package io.github.multipaxos.client.remote;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.logic.Encodings;
import io.github.multipaxos.client.logic.Link;
import io.github.multipaxos.client.logic.MeanSize;
import io.github.multipaxos.client.logic.TraceHeaders;
import io.github.multipaxos.client.wire.LoopQueue;
import io.github.multipaxos.client.wire.Loops;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.task.Wakeups;
import io.github.multipaxos.watch.Update;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The link of a client to the members over the network. It queues what cannot be sent yet. Its
 * state belongs to one event loop.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 */
final class RemoteLink<C, R, E> implements Link<C, R, E>, Navigator.Passenger {

  private final Service<C, R, E> service;
  private final Encodings<C> encodings;
  private final SharedThreads threads = SharedThreads.acquire();
  private final EventLoop loop = threads.loops.next();
  private final LoopQueue submitted = new LoopQueue(loop, Wakeups.FOR_REQUESTS, Runnable::run);
  private final Navigator navigator;
  private final @Nullable ClassLoader loader;
  private final WaitingCalls waiting = new WaitingCalls();
  private final Set<Call<?>> urgent = new LinkedHashSet<>();
  private final Set<RemoteWatch<?>> unplaced = new LinkedHashSet<>();
  private final MeanSize commands = new MeanSize();
  private volatile int offered;
  private String toldToOpen = "";
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile Runnable onOtherCluster = () -> {};
  private volatile Runnable onReconnect = () -> {};

  /** Counts the clusters, so that nothing that was meant for one is sent to the next. */
  private final AtomicInteger era = new AtomicInteger();

  RemoteLink(Service<C, R, E> service, DialOptions options) {
    this.service = service;
    this.encodings = new Encodings<>(service.requests(), /* isRemote= */ true);
    this.loader = options.loader();
    this.navigator = new Navigator(options, threads, loop);
  }

  @Override
  public void onReconnect(Runnable task) {
    onReconnect = task;
  }

  @Override
  public void onReconnect() {
    onReconnect.run();
  }

  @Override
  public void start(Runnable onOtherCluster) {
    this.onOtherCluster = onOtherCluster;
    Loops.execute(loop, () -> navigator.start(this));
  }

  @Override
  public CompletableFuture<SessionResponse<R>> propose(
      SessionRequest<C> request, Duration timeout) {
    return propose(request, timeout, null);
  }

  @Override
  public CompletableFuture<SessionResponse<R>> propose(
      SessionRequest<C> request, Duration timeout, @Nullable TraceHeaders trace) {
    return submit(() -> Call.of(service, request, timeout), trace);
  }

  @Override
  public Bytes encode(C command) {
    return Daemons.callWith(loader, () -> encodings.of(command));
  }

  @Override
  public C copy(C request) {
    return Daemons.callWith(loader, () -> encodings.copy(request));
  }

  /** The server learns too late of commands that are larger than the last. */
  @Override
  public int window() {
    return Math.min(offered, commands.fitting(MeanSize.WINDOW_BYTES));
  }

  @Override
  public CompletableFuture<Answer<R>> query(Consistency level, C query, Duration timeout) {
    return query(level, query, timeout, null);
  }

  @Override
  public CompletableFuture<Answer<R>> query(
      Consistency level, C query, Duration timeout, @Nullable TraceHeaders trace) {
    return submit(() -> Call.of(service, level, query, timeout), trace);
  }

  private <T> CompletableFuture<T> submit(Supplier<Call<T>> encoder, @Nullable TraceHeaders trace) {
    int madeIn = era.get();
    Call<T> call = Daemons.callWith(loader, encoder);
    if (trace != null) {
      call.setTrace(trace);
    }
    if (call.isExec) {
      commands.add(call.size);
    }
    if (isClosed.get()) {
      call.fail(closed());
    } else {
      submitted.execute(() -> accept(call, madeIn));
    }
    return call.result;
  }

  private void accept(Call<?> call, int madeIn) {
    if (isClosed.get()) { // on any thread, if the loop has ended
      call.fail(closed());
      return;
    }
    RefusedException refusal = navigator.wake();
    ServerConnection connection = navigator.current();
    if (madeIn != era.get()) {
      call.fail(otherCluster());
    } else if (refusal != null && !call.isUrgent) {
      call.fail(refusal);
    } else if (!call.isUrgent && waiting.isFullFor(call)) {
      call.fail(waiting.overload(call));
    } else if (call.isExec
        && connection != null
        && waiting.next(connection) == null
        && connection.hasRoomFor(call)
        && !connection.isEnded()) {
      connection.watchDeadline(call.deadlineNanos);
      send(call, connection);
    } else {
      call.timer =
          loop.schedule(
              () -> expire(call), call.deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (call.isUrgent) {
        urgent.add(call);
      } else {
        waiting.add(call);
      }
      sendWaiting();
    }
  }

  private void expire(Call<?> call) {
    waiting.remove(call);
    urgent.remove(call);
    if (call.server() != null) {
      call.onOverdue();
    } else if (navigator.current() != null) {
      call.abandon("the request timed out behind earlier requests of this client");
    } else if (navigator.isDisputed()) {
      call.fail(new RejectedException(ErrorCodes.STATE_DISPUTED, unreachable()));
    } else {
      call.abandon(unreachable());
    }
  }

  private String unreachable() {
    return "no member could be reached: " + navigator.describe();
  }

  /**
   * Commands that wait for a session time out with the last failure of its Open. So that attempt
   * ends as soon as there is something new to say.
   */
  @Override
  public void onDelay() {
    Call<?> open = waiting.firstOpen();
    if (open != null && navigator.current() == null && !unreachable().equals(toldToOpen)) {
      toldToOpen = unreachable();
      expire(open);
    }
  }

  @Override
  public void sendWaiting() {
    ServerConnection connection = navigator.current();
    if (connection == null) {
      return;
    }
    if (offered != connection.window()) {
      offered = connection.window();
    }
    take(urgent).forEach(call -> send(call, connection));
    take(unplaced).forEach(watch -> watch.moveTo(connection));
    while (!connection.isEnded()) {
      Call<?> call = waiting.next(connection);
      if (call == null || !connection.hasRoomFor(call)) {
        return;
      }
      waiting.remove(call);
      send(call, connection);
    }
  }

  private void send(Call<?> call, ServerConnection connection) {
    navigator.onRequest(call);
    connection.start(call, navigator.sessionsClusterId(), navigator.seenSlot());
  }

  private static <T> List<T> take(Set<T> all) {
    if (all.isEmpty()) {
      return List.of();
    }
    List<T> taken = List.copyOf(all);
    all.clear();
    return taken;
  }

  @Override
  public Flow.Publisher<Update<E>> watch(String prefix, long afterSlot) {
    return subscriber -> {
      RemoteWatch<E> watch =
          new RemoteWatch<>(
              loop, service.events(), prefix, afterSlot, subscriber, unplaced::remove);
      int madeIn = era.get();
      subscriber.onSubscribe(watch);
      if (!Loops.execute(loop, () -> place(watch, prefix, madeIn))) {
        subscriber.onError(closed());
      }
    };
  }

  private void place(RemoteWatch<E> watch, String prefix, int madeIn) {
    RuntimeException failure = isClosed.get() ? closed() : Protocol.refusalOf(prefix);
    failure = failure == null ? navigator.wake() : failure;
    if (failure != null) {
      watch.fail(failure);
    } else if (madeIn != era.get()) {
      watch.fail(otherCluster());
    } else {
      unplaced.add(watch);
      sendWaiting();
    }
  }

  /** Keep-alives go on waiting: a refusal would end a session that the grace period may save. */
  @Override
  public void onRefused(RefusedException why) {
    failWaiting(why);
  }

  @Override
  public void onOtherCluster() {
    failAll(otherCluster());
    onOtherCluster.run();
    era.incrementAndGet();
  }

  /** It names a pause, because queries and watches go on with the other cluster. */
  private static RejectedException otherCluster() {
    return new RejectedException(
        ErrorCodes.OTHER_CLUSTER, "the servers now belong to another cluster", Duration.ZERO);
  }

  private void failWaiting(Throwable why) {
    waiting.takeAll().forEach(call -> call.fail(why));
    take(unplaced).forEach(watch -> watch.fail(why));
  }

  private void failAll(Throwable why) {
    take(urgent).forEach(call -> call.fail(why));
    failWaiting(why);
  }

  @Override
  public Optional<String> cluster() {
    return navigator.clusterName();
  }

  @Override
  public boolean isUrgent(C request) {
    return service.isUrgent(request);
  }

  @Override
  public boolean noticesLoss() {
    return true;
  }

  @Override
  public boolean hasOtherMembers() {
    return true;
  }

  @Override
  public void close() {
    if (isClosed.compareAndSet(false, true)) {
      Loops.execute(
          loop,
          () -> {
            try {
              navigator.close();
              failAll(closed());
            } finally {
              SharedThreads.release(threads);
            }
          });
    }
  }

  private static RejectedException closed() {
    return new RejectedException(ErrorCodes.STOPPED, "the client is closed");
  }
}
