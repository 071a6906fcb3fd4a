package io.github.multipaxos.watch;

import io.github.multipaxos.Moment;
import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.logging.RareWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.LongUnaryOperator;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The events that a state machine publishes while it applies commands, as a field of that state
 * machine. Pass it to {@code PaxosNode.Builder.feed}.
 *
 * <p>Each replica keeps the latest events in memory; they are not in snapshots. A subscriber is
 * only a position among them, so {@code apply} never waits for one. A subscriber whose next event
 * is no longer kept, because it is slow or the replica has restored a snapshot, gets {@link
 * Update.Gap}.
 *
 * @param <E> the event type; immutable, because subscribers share the events
 */
public final class Feed<E> {

  /** About what an event takes of the heap besides its key and its own size. */
  private static final int EVENT_BYTES = 128;

  /** The size of an event whose own is not known. */
  private static final int GUESSED_BYTES = 1024;

  // Transient, because a feed is a field of a state machine but no part of the replicated state.
  private final transient ToIntFunction<? super E> size;
  private final transient Ring<E> ring;
  private final transient HeldSlots<E> slots;
  private final transient List<Ring.Keyed<E>> published = new ArrayList<>();
  private final transient RareWarning sizeWarning = new RareWarning(Feed.class);
  private transient LongUnaryOperator padding = bytes -> 0;
  private transient long publishedBytes;
  private transient boolean hasGap;
  private transient int countBeforeCall;
  private transient long bytesBeforeCall;
  private transient boolean hadGapBeforeCall;
  private transient boolean canUndo;
  private transient @Nullable Thread applying;
  private transient volatile boolean isDriven;

  private Feed(long maxBytes, ToIntFunction<? super E> size) {
    this.size = size;
    this.ring = new Ring<>(maxBytes);
    this.slots = new HeldSlots<>(ring, maxBytes);
  }

  /**
   * Returns a feed that keeps the latest events, and always those of the latest slot.
   *
   * @param maxBytes how much to keep; an event counts with its size, its key and 128 bytes
   * @param size estimates the size of an event in bytes. It is not called for null. If it throws,
   *     the event counts as 1 KiB
   * @throws IllegalArgumentException if {@code maxBytes} is below 1
   */
  public static <E> Feed<E> retaining(long maxBytes, ToIntFunction<? super E> size) {
    if (maxBytes < 1) {
      throw new IllegalArgumentException("maxBytes of a feed must be at least 1, was " + maxBytes);
    }
    return new Feed<>(maxBytes, Objects.requireNonNull(size, "size"));
  }

  /**
   * Publishes an event, which subscribers receive when the whole slot has been applied. Does
   * nothing if the feed has no node, as in a unit test of the state machine.
   *
   * @param event may be null, if the codec of remote subscribers carries that
   * @throws IllegalStateException if called outside {@code apply}
   */
  public void publish(String key, E event) {
    Objects.requireNonNull(key, "key");
    if (!isDriven) {
      return;
    }
    if (!Thread.currentThread().equals(applying)) {
      throw new IllegalStateException(
          "publish() was called outside apply(), so other replicas would lack the event; propose a"
              + " command that publishes it");
    }
    int bytes = sizeOf(event);
    published.add(new Ring.Keyed<>(key, event, padding.applyAsLong(bytes)));
    publishedBytes += (long) EVENT_BYTES + key.length() + bytes;
  }

  /**
   * Says that an event of the present command is missing, because it cannot be made. Every watch
   * gets a {@link Update.Gap} at the end of the slot. Call it only where {@link #publish} may be
   * called.
   */
  public void publishGap() {
    hasGap = isDriven;
  }

  private int sizeOf(@Nullable E event) {
    try {
      return event == null ? 0 : Math.max(0, size.applyAsInt(event));
    } catch (Throwable e) { // often it encodes the event; an estimate is not worth every replica
      if (canUndo) {
        Overflows.passOn(e);
      }
      sizeWarning.log("the size of an event is guessed; correct the function of Feed.retaining", e);
      return GUESSED_BYTES;
    }
  }

  /**
   * Returns the events whose keys begin with a prefix. To follow a state, read it together with
   * {@link Moment#slot}, and watch after that slot. A subscription completes after a {@link
   * Update.Gap}, and fails with a {@code RejectedException} when the node stops.
   *
   * @param afterSlot the last slot whose events the subscriber does not need
   * @param executor calls the subscriber. It must neither block nor run the task on the calling
   *     thread, which applies the commands
   * @throws IllegalStateException if no node has been started with this feed
   */
  public Flow.Publisher<Update<E>> watch(String prefix, long afterSlot, Executor executor) {
    Objects.requireNonNull(executor, "executor");
    check(prefix, afterSlot);
    return subscriber -> new Watch<>(ring, prefix, afterSlot, subscriber, executor).start();
  }

  /**
   * Works like {@link #watch}, for a server that passes events on to clients that may be slow.
   *
   * @param onNews called when a poll may find something, by the thread that applies the commands.
   *     It must neither block nor throw
   */
  public FeedReader<E> reader(String prefix, long afterSlot, Runnable onNews) {
    check(prefix, afterSlot);
    return new FeedReader<>(ring, prefix, afterSlot, Objects.requireNonNull(onNews, "onNews"));
  }

  private void check(String prefix, long afterSlot) {
    Objects.requireNonNull(prefix, "prefix");
    if (afterSlot < 0) {
      throw new IllegalArgumentException("afterSlot must be at least 0, was " + afterSlot);
    }
    if (!isDriven) {
      throw new IllegalStateException(
          "this feed has no node; pass it to feed(…) of the node's builder, and start the node");
    }
  }

  /** Returns the number of subscriptions that have not ended. */
  public int subscriptions() {
    return ring.watches();
  }

  /** Returns the side of this feed that the node calls. An application does not need it. */
  public Driver driver() {
    return new Driver(this);
  }

  /** Tells a feed what happens to its state machine. Called by one thread at a time. */
  public static final class Driver {
    private final Feed<?> feed;

    private Driver(Feed<?> feed) {
      this.feed = feed;
    }

    /** Sets what this heap loses to an event of a size. Only the retention may depend on that. */
    public void followPadding(LongUnaryOperator padding) {
      feed.padding = padding;
    }

    /** Reports that the state is that of {@code at}, at the start or from a snapshot. */
    public void onRestore(Moment at) {
      feed.isDriven = true;
      feed.slots.restart(at);
    }

    /** Reports that the calling thread is about to apply a slot. */
    public void beforeSlot() {
      feed.applying = Thread.currentThread();
      feed.published.clear(); // of a slot that has failed
      feed.publishedBytes = 0;
    }

    /** Reports that the calling thread leaves a slot unfinished, or continues such a slot. */
    public void setApplying(boolean isApplying) {
      feed.applying = isApplying ? Thread.currentThread() : null;
    }

    /** Reports that a call begins which may be {@linkplain #undoCall undone}. */
    public void beforeCall() {
      feed.canUndo = true;
      feed.countBeforeCall = feed.published.size();
      feed.bytesBeforeCall = feed.publishedBytes;
      feed.hadGapBeforeCall = feed.hasGap;
    }

    /** Drops the events since {@link #beforeCall}. */
    public void undoCall() {
      feed.published.subList(feed.countBeforeCall, feed.published.size()).clear();
      feed.publishedBytes = feed.bytesBeforeCall;
      feed.hasGap = feed.hadGapBeforeCall;
    }

    /** Returns what drops the events that the present call publishes from now on. */
    public Runnable savepoint() {
      return new Savepoint(feed, feed.published.size(), feed.publishedBytes, feed.hasGap);
    }

    /** Returns the size of the events of the present slot so far, which has no padding. */
    public long publishedBytes() {
      return feed.publishedBytes;
    }

    /** Reports that a slot has been applied, which releases its events. */
    public void afterSlot(Moment at) {
      afterSlot(at, Long.MAX_VALUE);
    }

    /**
     * Reports that a slot has been applied, and returns whether its events wait for {@link
     * #release}.
     *
     * @param limit the last slot whose events may be shown
     */
    public boolean afterSlot(Moment at, long limit) {
      return feed.endSlot(at, limit);
    }

    /** Releases the events that have waited, up to a slot. */
    public void release(long limit) {
      feed.slots.release(limit);
    }

    /** Fails all subscriptions, because the node has stopped. Called by any thread. */
    public void onStop(String why) {
      feed.ring.stop(why);
    }
  }

  private record Savepoint(Feed<?> feed, int count, long bytes, boolean hadGap)
      implements Runnable {
    @Override
    public void run() {
      feed.published.subList(count, feed.published.size()).clear();
      feed.publishedBytes = bytes;
      feed.hasGap = hadGap;
    }
  }

  private boolean endSlot(Moment at, long limit) {
    applying = null;
    List<Ring.Keyed<E>> events = List.copyOf(published);
    long bytes = publishedBytes + events.stream().mapToLong(Ring.Keyed::padding).sum();
    published.clear();
    publishedBytes = 0;
    if (hasGap) {
      hasGap = false;
      slots.restart(at);
      return false;
    }
    return slots.add(at, events, bytes, limit);
  }
}
