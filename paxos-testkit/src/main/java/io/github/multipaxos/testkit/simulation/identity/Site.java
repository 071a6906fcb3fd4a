package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.Coverage;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.SimulationFailure;
import io.github.multipaxos.testkit.simulation.engine.Links;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import io.github.multipaxos.testkit.simulation.wire.HostNetwork;
import io.github.multipaxos.testkit.simulation.wire.StreamNetwork;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the clusters of a run share: the time, the network, and the record of what happened. */
final class Site implements Links {

  static final long MILLIS = 1_000_000;
  static final long SECONDS = 1_000_000_000;

  private final Timeline timeline = new Timeline();
  private final RandomSource random;
  private final StreamNetwork streams;
  private final HostNetwork network;
  private final long meanDelayNanos;
  private final Set<NodeId> isolated = new HashSet<>();
  private final List<Machine> machines = new ArrayList<>();
  private final Origins origins = new Origins(this);
  private final Coverage coverage = new Coverage();
  private final List<String> story = new ArrayList<>();
  private @Nullable SimulationFailure failure;

  Site(RandomSource random) {
    this.random = random;
    this.meanDelayNanos = random.pick(List.of(MILLIS / 10, MILLIS, 5 * MILLIS));
    this.streams = new StreamNetwork(timeline, random.fork(), this);
    this.network = new HostNetwork(streams);
  }

  Timeline timeline() {
    return timeline;
  }

  RandomSource random() {
    return random;
  }

  HostNetwork network() {
    return network;
  }

  Origins origins() {
    return origins;
  }

  void add(Machine machine) {
    machines.add(machine);
  }

  List<Machine> machines(Predicate<Machine> which) {
    return machines.stream().filter(which).toList();
  }

  /** Draws one of the machines that match. */
  Optional<Machine> any(Predicate<Machine> which) {
    List<Machine> found = machines(which);
    return found.isEmpty() ? Optional.empty() : Optional.of(random.pick(found));
  }

  /** Returns the ids of the nodes that are cut off, in both clusters. The caller may change it. */
  Set<NodeId> isolated() {
    return isolated;
  }

  /** Counts an event. */
  void count(String what) {
    coverage.mark(what, 1);
  }

  /** Returns how often each event occurred. Called once, at the end of the run. */
  Coverage coverage() {
    streams.refused().forEach((reason, times) -> coverage.mark("refused as " + reason, times));
    return coverage;
  }

  /** Adds a line to the story of the run. */
  void tell(String what) {
    story.add(String.format(Locale.ROOT, "%7d ms  %s", timeline.nanos() / MILLIS, what));
  }

  List<String> story() {
    return story;
  }

  /** Records a violation. It is not thrown, because the node that is running might catch it. */
  void fail(String invariant, String sentence) {
    if (failure == null) {
      failure = new SimulationFailure(invariant, sentence);
      tell(invariant + " is violated");
    }
  }

  Optional<SimulationFailure> failure() {
    return Optional.ofNullable(failure);
  }

  /** Lets time pass, unless an invariant is violated. */
  void run(long nanos) {
    long end = timeline.nanos() + nanos;
    boolean hasMore = true;
    while (failure == null && hasMore) {
      hasMore = timeline.runNext(end);
    }
  }

  @Override
  public boolean isCut(NodeId from, NodeId to) {
    return isolated.contains(from) || isolated.contains(to);
  }

  @Override
  public long delayNanos(NodeId from, NodeId to) {
    return random.tailed(MILLIS / 20, meanDelayNanos);
  }

  @Override
  public long transmitNanos(NodeId from, NodeId to, long bytes) {
    return 0;
  }

  @Override
  public boolean isLost(NodeId from, NodeId to) {
    return false;
  }

  @Override
  public boolean isRepeated(NodeId from, NodeId to) {
    return false;
  }

  @Override
  public boolean isCorrupted(NodeId from, NodeId to) {
    return false;
  }
}
