package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.Moment;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.watch.Update;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;

/**
 * Records the events that the reference publishes, and has every process watched for them.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class FeedCheck<C, R> {

  /** Separates the random numbers of the watches from all others of the seed. */
  private static final long SALT = 0x77617463686573L;

  private static final long POLL_NANOS = 100_000_000;
  private static final long CATCH_UP_NANOS = 60_000_000_000L;

  private final World<C, R> world;
  private final RandomSource random;
  private final List<Feed.Driver> drivers = new ArrayList<>();
  private final List<Recorded<C, R>> recorded = new ArrayList<>();
  private final Deque<Runnable> deliveries = new ArrayDeque<>();
  private final List<CheckedWatch> watches = new ArrayList<>();

  private record Recorded<C, R>(Plan.Watched<C, R> watched, CheckedWatch.Expected events) {}

  /** Creates an instance, with the state machine of the reference before its first command. */
  FeedCheck(World<C, R> world, StateMachine<C, R> reference) {
    this.world = world;
    this.random = new RandomSource(world.plan().line().seed() ^ SALT);
    feedsOf(reference).forEach(feed -> drivers.add(feed.driver()));
    drivers.forEach(driver -> driver.onRestore(new Moment(0, 0, 1)));
    for (Plan.Watched<C, R> watched : world.plan().application().watched()) {
      CheckedWatch.Expected events = new CheckedWatch.Expected();
      recorded.add(new Recorded<>(watched, events));
      Feed<?> feed = watched.feed().apply(reference);
      feed.watch(watched.prefix(), 0, deliveries::add).subscribe(new Recorder(events));
    }
  }

  /** Returns the feeds of a state machine. */
  List<Feed<?>> feedsOf(StateMachine<C, R> machine) {
    return world.plan().application().watched().stream()
        .<Feed<?>>map(it -> it.feed().apply(machine))
        .distinct()
        .toList();
  }

  /** Called before the reference applies a slot. */
  void beforeSlot() {
    for (Feed.Driver driver : drivers) {
      driver.beforeSlot();
    }
  }

  /** Called after the reference has applied a slot. */
  void afterSlot(long slot, long timeMillis) {
    for (Feed.Driver driver : drivers) {
      driver.afterSlot(new Moment(slot, timeMillis, 1));
    }
    while (!deliveries.isEmpty()) {
      deliveries.remove().run();
    }
    for (Recorded<C, R> each : recorded) {
      for (Object event : each.events().bySlot().getOrDefault(slot, List.of())) {
        world.plan().application().checkEvent().check(event, () -> "an event of slot " + slot);
      }
    }
  }

  /** Watches a process that has started, from slots behind and ahead of it. */
  void watch(NodeId node, SimulatedProcess<C, R> process) {
    watches.removeIf(CheckedWatch::isOver);
    for (Recorded<C, R> each : recorded) {
      Feed<?> feed = each.watched().feed().apply(process.stateMachine().machine());
      CheckedWatch watch =
          new CheckedWatch(
              world, node, process, feed, each.watched().prefix(), each.events(), random.fork());
      watches.add(watch);
      watch.subscribe(Math.max(0, world.reference().throughSlot() - random.tailed(0, 50)));
    }
  }

  /** Checks invariant I30: the watches on nodes that have applied everything get to the end. */
  void finish(LivenessPhase.Runner runner, List<NodeId> healthy) {
    long slot = world.reference().throughSlot();
    long end = world.timeline().nanos() + CATCH_UP_NANOS;
    for (var late = behind(healthy, slot); late.isPresent(); late = behind(healthy, slot)) {
      require(world.timeline().nanos() < end, "I30", "%s gets no more events", late.get());
      runner.run(POLL_NANOS);
    }
  }

  private Optional<CheckedWatch> behind(List<NodeId> nodes, long slot) {
    return watches.stream()
        .filter(it -> !it.isOver() && nodes.contains(it.node()) && it.isOwedEvents(slot))
        .findFirst();
  }

  /** Takes each slot of the reference at once, so it meets no gap. */
  private record Recorder(CheckedWatch.Expected events) implements Flow.Subscriber<Update<?>> {
    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Update<?> update) {
      if (update instanceof Update.Events<?> slot) {
        events.bySlot().put(slot.slot(), slot.events());
      }
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}
  }
}
