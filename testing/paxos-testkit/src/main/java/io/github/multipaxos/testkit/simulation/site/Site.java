package io.github.multipaxos.testkit.simulation.site;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.simulation.Coverage;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.SimulationFailure;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.testkit.simulation.engine.Links;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import io.github.multipaxos.testkit.simulation.wire.HostNetwork;
import io.github.multipaxos.testkit.simulation.wire.StreamNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the clusters of a seeded search share: a {@link Driver}, a network of streams between hosts,
 * work that takes time, and the record of what happened.
 */
public class Site implements Links {

  public static final long MILLIS = 1_000_000;
  public static final long SECONDS = 1_000_000_000;

  private static final long WORK_NANOS = 20_000;
  private static final long SYNC_NANOS = 200_000;

  private final Timeline timeline = new Timeline();
  private final Driver driver = new Driver(timeline);
  private final RandomSource random;
  private final StreamNetwork streams;
  private final HostNetwork network;
  private final long meanDelayNanos;
  private final Set<NodeId> isolated = new HashSet<>();
  private final Coverage coverage = new Coverage();
  private final List<String> story = new ArrayList<>();
  private @Nullable SimulationFailure failure;

  /** Creates a site whose links have this mean delay. */
  @SuppressWarnings("this-escape") // the network asks for the links only when it carries data
  public Site(RandomSource random, long meanDelayNanos) {
    this.random = random;
    this.meanDelayNanos = meanDelayNanos;
    this.streams = new StreamNetwork(timeline, random.fork(), this);
    this.network = new HostNetwork(streams);
  }

  public Driver driver() {
    return driver;
  }

  public Timeline timeline() {
    return timeline;
  }

  public RandomSource random() {
    return random;
  }

  public HostNetwork network() {
    return network;
  }

  /** Returns the ids of the nodes that are cut off, in both clusters. The caller may change it. */
  public Set<NodeId> isolated() {
    return isolated;
  }

  /** Counts an event. */
  public void count(String what) {
    coverage.mark(what, 1);
  }

  /** Returns how often each event occurred. Called once, at the end of the run. */
  public Coverage coverage() {
    streams.refused().forEach((reason, times) -> coverage.mark("refused as " + reason, times));
    return coverage;
  }

  /** Adds a line to the story of the run. */
  public void tell(String what) {
    story.add(String.format(Locale.ROOT, "%7d ms  %s", timeline.nanos() / MILLIS, what));
  }

  public List<String> story() {
    return story;
  }

  /** Records a violation. It is not thrown, because the node that is running might catch it. */
  public void fail(String invariant, String sentence) {
    if (failure == null) {
      failure = new SimulationFailure(invariant, sentence);
      tell(invariant + " is violated");
    }
  }

  public Optional<SimulationFailure> failure() {
    return Optional.ofNullable(failure);
  }

  /** Lets time pass, unless an invariant is violated. */
  public void run(long nanos) {
    driver.runUntil(() -> failure != null, Duration.ofNanos(nanos));
  }

  /** Returns the threads for a log, each of whose syncs takes a random time. */
  public TimelineThreads newLogThreads() {
    return new TimelineThreads(timeline, () -> random.tailed(SYNC_NANOS, SYNC_NANOS));
  }

  /** Places a builder on the driver. Its node's background tasks take about so long. */
  public DrivenNode place(PaxosNode.Builder<?, ?> builder, long meanBackgroundNanos) {
    DrivenNode process = driver.place(builder);
    process.costs(() -> WORK_NANOS, () -> random.tailed(WORK_NANOS, meanBackgroundNanos));
    return process;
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
  public long lineNanos(NodeId from, NodeId to) {
    return driver.delays().drawLinkNanos(from, to);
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
