package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.watch.Update;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber in one process, which is sometimes slow and watches again after a gap. Checks
 * invariant I30: it gets exactly the events of the reference.
 */
final class CheckedWatch implements Flow.Subscriber<Update<?>> {

  private static final long MILLIS = 1_000_000;
  private static final double STALLS = 0.02;

  /** The events with one prefix that the reference has published. */
  record Expected(NavigableMap<Long, List<?>> bySlot) {
    Expected() {
      this(new TreeMap<>());
    }
  }

  private final World<?, ?> world;
  private final NodeId node;
  private final SimulatedProcess<?, ?> process;
  private final Feed<?> feed;
  private final String prefix;
  private final Expected expected;
  private final RandomSource random;
  private Flow.@Nullable Subscription subscription;
  private long afterSlot;
  private long demand;

  CheckedWatch(
      World<?, ?> world,
      NodeId node,
      SimulatedProcess<?, ?> process,
      Feed<?> feed,
      String prefix,
      Expected expected,
      RandomSource random) {
    this.world = world;
    this.node = node;
    this.process = process;
    this.feed = feed;
    this.prefix = prefix;
    this.expected = expected;
    this.random = random;
  }

  void subscribe(long slot) {
    afterSlot = slot;
    feed.watch(prefix, slot, task -> process.after(random.below(MILLIS), task)).subscribe(this);
  }

  @Override
  public void onSubscribe(Flow.Subscription granted) {
    subscription = granted;
    ask(granted);
  }

  private void ask(Flow.Subscription from) {
    long count = random.between(1, 16);
    long mostNanos = random.chance(STALLS) ? 3000 * MILLIS : MILLIS;
    demand = count;
    process.after(random.below(mostNanos), () -> from.request(count));
  }

  @Override
  public void onNext(Update<?> update) {
    world.guard(() -> compare(update));
    if (update instanceof Update.Gap) {
      world.coverage().mark("watch told of a gap");
      process.after(MILLIS, () -> subscribe(update.slot()));
    } else {
      afterSlot = update.slot();
      if (--demand == 0 && subscription != null) {
        ask(subscription);
      }
    }
  }

  private void compare(Update<?> update) {
    Map.Entry<Long, List<?>> next = expected.bySlot().higherEntry(afterSlot);
    boolean isRight = update.slot() <= world.reference().throughSlot();
    if (update instanceof Update.Events<?> events) {
      world.coverage().mark("watch told of events");
      isRight &= Map.entry(events.slot(), events.events()).equals(next);
    } else if (update instanceof Update.Progress) {
      isRight &= update.slot() > afterSlot && (next == null || next.getKey() > update.slot());
    }
    require(
        isRight,
        "I30",
        "%s gets %s, but the next slot with events is %s; events must depend only on the log, and"
            + " have equals",
        this,
        update,
        next);
  }

  /** The node has stopped, or {@link #compare} has failed the run. */
  @Override
  public void onError(Throwable failure) {}

  @Override
  public void onComplete() {}

  NodeId node() {
    return node;
  }

  boolean isOver() {
    return process.isOver();
  }

  /** Returns whether events up to a slot have not been delivered yet. */
  boolean isOwedEvents(long throughSlot) {
    Long next = expected.bySlot().higherKey(afterSlot);
    return next != null && next <= throughSlot;
  }

  @Override
  public String toString() {
    return "the watch of '" + prefix + "' on node " + node + " after slot " + afterSlot;
  }
}
