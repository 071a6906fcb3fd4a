package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.TimeSource;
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
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the clusters of a run share: the time, the network, and the record of what happened. */
final class Site implements Links, TimeSource {
  static final long MILLIS = 1_000_000;
  static final long SECONDS = 1_000_000_000;
  private static final long BEGIN_MILLIS = 1_700_000_000_000L;

  final Timeline timeline = new Timeline();
  final RandomSource random;
  final HostNetwork network;
  final BadCommands badCommands;
  final Coverage coverage = new Coverage();
  final Set<NodeId> isolated = new HashSet<>();
  final List<String> story = new ArrayList<>();
  private @Nullable SimulationFailure failure;

  Site(long seed, boolean hasBadCommands) {
    this.badCommands = new BadCommands(this, seed, hasBadCommands);
    this.random = new RandomSource(seed);
    this.network = new HostNetwork(new StreamNetwork(timeline, random.fork(), this));
  }

  /** Adds a line to the story of the run. */
  void tell(String what) {
    story.add(String.format(Locale.ROOT, "%7d ms  %s", nanos() / MILLIS, what));
  }

  /** Tells and counts an event. */
  void count(Object who, String what) {
    tell(who + ": " + what);
    coverage.mark(what, 1);
  }

  /** Records a violation. It is not thrown, because the node that is running might catch it. */
  void fail(String invariant, String sentence) {
    if (failure == null) {
      failure = new SimulationFailure(invariant, sentence);
      tell(invariant + " is violated");
    }
  }

  /** Lets time pass, and throws the first violation. */
  void run(long nanos) {
    long end = nanos() + nanos;
    boolean hasMore = true;
    while (failure == null && hasMore) {
      hasMore = timeline.runNext(end);
    }
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public long nanos() {
    return timeline.nanos();
  }

  @Override
  public long wallMillis() {
    return BEGIN_MILLIS + nanos() / MILLIS;
  }

  @Override
  public boolean isCut(NodeId from, NodeId to) {
    return isolated.contains(from) || isolated.contains(to);
  }

  @Override
  public long delayNanos(NodeId from, NodeId to) {
    return random.tailed(MILLIS / 20, MILLIS);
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
