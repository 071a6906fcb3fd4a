package io.github.multipaxos.client.logic;

import io.github.multipaxos.retry.RetryPolicy;
import io.github.multipaxos.watch.Update;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * A watch that outlives members: when its member is lost, it subscribes again after the last slot
 * that it has delivered. Its state changes in tasks of the client's {@link Serial}.
 *
 * @param <E> the event type
 */
final class ResumingWatch<E> implements Flow.Subscription {

  /** The most that is asked of a member at once, which bounds what waits for the subscriber. */
  private static final int WINDOW = 64;

  /** Beyond this, in all watches of a client, those whose subscribers lag leave their member. */
  private static final long MAX_UNDELIVERED_BYTES = 32 << 20;

  private final Context<?, ?, E> context;
  private final Set<ResumingWatch<E>> open;
  private final String prefix;
  private final Flow.Subscriber<? super Update<E>> subscriber;
  private final Executor delivery;
  private long afterSlot;
  private long demand;
  private int undelivered;
  private boolean isOver;
  private boolean isGapOwed;
  private boolean isPaused;
  private @Nullable Leg leg;
  private volatile boolean isCancelled;

  /**
   * Creates a watch that has not begun.
   *
   * @param open the watches of the client, among which this one is until it ends
   */
  ResumingWatch(
      Context<?, ?, E> context,
      Set<ResumingWatch<E>> open,
      String prefix,
      long afterSlot,
      Flow.Subscriber<? super Update<E>> subscriber,
      Executor executor) {
    this.context = context;
    this.open = open;
    this.prefix = prefix;
    this.afterSlot = afterSlot;
    this.subscriber = subscriber;
    this.delivery = new Serial(executor);
  }

  /** The subscription on one member. */
  private final class Leg implements Flow.Subscriber<Update<E>>, Link.Metered {
    private Flow.@Nullable Subscription subscription;
    private long asked;
    private long nextBytes;

    @Override
    public void onBytes(long bytes) {
      nextBytes = bytes;
    }

    @Override
    public void onSubscribe(Flow.Subscription granted) {
      context
          .serial()
          .execute(
              () -> {
                subscription = granted;
                if (leg == this) {
                  ask();
                } else {
                  granted.cancel();
                }
              });
    }

    void ask() {
      long more = Math.min(demand, WINDOW - undelivered) - asked;
      if (subscription != null && more > 0 && (asked == 0 || more >= WINDOW / 2)) {
        asked += more;
        subscription.request(more);
      }
    }

    @Override
    public void onNext(Update<E> update) {
      // At once: by the time that the task runs, the slot may be one of a former cluster.
      context.onSeen(update.slot());
      long bytes = nextBytes;
      nextBytes = 0;
      ifCurrent(
          () -> {
            asked--;
            onUpdate(update, bytes);
          });
    }

    @Override
    public void onError(Throwable failure) {
      ifCurrent(() -> onLost(failure));
    }

    /** Follows only a gap, which has ended the watch. */
    @Override
    public void onComplete() {}

    private void ifCurrent(Runnable task) {
      context
          .serial()
          .execute(
              () -> {
                if (leg == this) {
                  task.run();
                }
              });
    }
  }

  void start() {
    open.add(this);
    signal(() -> subscriber.onSubscribe(this));
    subscribe();
  }

  private void subscribe() {
    if (!isOver && !isGapOwed) {
      leg = new Leg();
      try {
        context.link().watch(prefix, afterSlot).subscribe(leg);
      } catch (RuntimeException e) {
        fail(e);
      }
    }
  }

  private void onLost(Throwable failure) {
    leg = null;
    if (context.attempts().isFinal(failure)) {
      fail(failure);
    } else {
      context
          .attempts()
          .after(RetryPolicy.pauseAfter(failure), () -> context.serial().execute(this::subscribe));
    }
  }

  private void onUpdate(Update<E> update, long bytes) {
    if (update instanceof Update.Gap) {
      endWithGap(update.slot());
      return;
    }
    if (update.slot() > afterSlot) {
      afterSlot = update.slot();
      demand--;
      undelivered++;
      if (context.undeliveredBytes().addAndGet(bytes) > MAX_UNDELIVERED_BYTES && undelivered > 1) {
        isPaused = true;
        leave();
      }
      signal(() -> subscriber.onNext(update));
      delivery.execute(() -> context.serial().execute(() -> onDelivered(bytes)));
    } else {
      askForMore();
    }
  }

  private void onDelivered(long bytes) {
    context.undeliveredBytes().addAndGet(-bytes);
    if (--undelivered == 0 && isPaused) {
      isPaused = false;
      subscribe();
    }
    askForMore();
  }

  private void askForMore() {
    if (isGapOwed && demand > 0) {
      endWithGap(0);
    } else if (leg != null) {
      leg.ask();
    }
  }

  /** Ends the watch with a gap, because its slots are those of another cluster. */
  void onOtherCluster() {
    leave();
    isGapOwed = true;
    askForMore();
  }

  private void endWithGap(long slot) {
    if (end()) {
      signal(() -> subscriber.onNext(new Update.Gap<>(slot)));
      signalLast(subscriber::onComplete);
    }
  }

  void fail(Throwable failure) {
    if (end()) {
      signalLast(() -> subscriber.onError(failure));
    }
  }

  private boolean end() {
    boolean wasOpen = !isOver;
    isOver = true;
    open.remove(this);
    leave();
    return wasOpen;
  }

  private void leave() {
    if (leg != null && leg.subscription != null) {
      leg.subscription.cancel();
    }
    leg = null;
  }

  /** Calls the subscriber. One that throws would miss events unnoticed, so its watch ends. */
  private void signal(Runnable call) {
    delivery.execute(
        () -> {
          try {
            if (!isCancelled) {
              call.run();
            }
          } catch (Exception | Error e) { // other languages throw checked exceptions too
            cancel();
            subscriber.onError(e);
          }
        });
  }

  /** Sends the signal that no other may follow. What it throws is only logged. */
  private void signalLast(Runnable call) {
    delivery.execute(
        () -> {
          if (!isCancelled) {
            call.run();
          }
        });
  }

  @Override
  public void request(long count) {
    context
        .serial()
        .execute(
            () -> {
              if (count < 1) {
                fail(new IllegalArgumentException("request() needs at least 1, was " + count));
              } else {
                demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
                askForMore();
              }
            });
  }

  @Override
  public void cancel() {
    isCancelled = true;
    context.serial().execute(this::end);
  }
}
