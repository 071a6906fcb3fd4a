package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.testkit.simulation.engine.SimulatedNetwork;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state that all parts of a run share: time, the network, and knowledge that no single node
 * has.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class World<C, R> {

  private static final long LARGE_SNAPSHOT_BYTES = 64 << 10;
  private static final long LARGE_DECREE_BYTES = 4 << 10;

  /** The size of a snapshot without the state machine's part. */
  private static final long NODE_BYTES = 3000;

  /** Separates the numbers that are drawn for membership changes from all others of the seed. */
  private static final long MEMBERS_SALT = 0x6D656D62657273L;

  /** Separates the random numbers for the releases of the nodes from all others of the seed. */
  private static final long RELEASES_SALT = 0x72656C6561736573L;

  private final Plan<C, R> plan;
  private final RandomSource random;
  private final RunSettings settings;
  private final Timeline timeline;
  private final RunTrace trace;
  private final StepOrder steps;
  private final Coverage coverage = new Coverage();
  private final OperationTracker operations = new OperationTracker();
  private final LeaseTimes leases = new LeaseTimes();
  private final PastAnswers pastAnswers = new PastAnswers();
  private final LeaderTokens leaderTokens = new LeaderTokens();
  private final WakeUpCheck<C, R> wakeUps = new WakeUpCheck<>(this);
  private final FeedCheck<C, R> feeds;
  private final ReplicatedTimes times;
  private final Reference<C, R> reference;
  private final EpochHistory epochs;
  private final GlobalLog global;
  private final VotingRights votingRights;
  private final LinkFaults linkFaults;
  private final SimulatedNetwork network;
  private final Machines<C, R> machines;
  private @Nullable SimulationFailure failure;
  private long snapshotBytes;

  /** Creates a world in which time passes as on that timeline. */
  World(Plan<C, R> plan, Timeline timeline) {
    this.plan = plan;
    this.timeline = timeline;
    this.trace = new RunTrace(timeline);
    this.steps = new StepOrder(plan.observer());
    this.random = new RandomSource(plan.line().seed());
    RandomSource membersRandom = new RandomSource(plan.line().seed() ^ MEMBERS_SALT);
    Plan.Application<C, R> application = plan.application();
    StateMachine<C, R> referenceMachine = application.machine().get();
    this.settings = RunSettings.draw(plan, random, membersRandom).forMachine(referenceMachine);
    Faults faults = settings.faults();
    this.epochs = new EpochHistory(settings.size());
    this.times = new ReplicatedTimes(epochs, faults);
    if (referenceMachine.innermost() instanceof DiskState) {
      throw new IllegalArgumentException(
          referenceMachine.innermost().getClass().getName()
              + " is a DiskState, but a simulation has no files; check it with DiskStateCheck");
    }
    this.reference =
        new Reference<>(referenceMachine, codec(), application.digest(), application.checkResult());
    this.feeds = new FeedCheck<>(this, referenceMachine);
    this.global = new GlobalLog(epochs, operations, this::place);
    this.votingRights = new VotingRights(settings.size(), epochs);
    this.linkFaults = new LinkFaults(faults, random.fork(), timeline, settings.lastId());
    this.network =
        Tiers.network(
            plan.line().tier(), timeline, random.fork(), linkFaults, faults, settings.lastId());
    Releases releases =
        new Releases(
            faults,
            referenceMachine,
            new RandomSource(plan.line().seed() ^ RELEASES_SALT),
            coverage);
    this.machines = new Machines<>(this, membersRandom, releases);
    machines.addFirst(random);
  }

  /** Handles the growth of the chosen prefix by one slot. */
  private void place(long slot, Decree decree) {
    int first = reference.places();
    if (decree.bytes() > LARGE_DECREE_BYTES) {
      coverage.mark("decree of more than 4 KiB");
    }
    feeds.beforeSlot();
    reference.apply(slot, decree);
    feeds.afterSlot(slot, reference.timeMillis());
    times.onApplied(slot, reference.timeMillis(), timeline.nanos());
    for (int place = first; place < reference.places(); place++) {
      operations.onPlaced(reference.at(place).number(), place);
    }
  }

  /** Runs a task, and records its failure, which would otherwise be lost. */
  void guard(Runnable task) {
    try {
      task.run();
    } catch (SimulationFailure e) {
      fail(e);
      throw e;
    }
  }

  /** Records a failure, unless there was an earlier one. */
  void fail(SimulationFailure found) {
    if (failure == null) {
      failure = found;
    }
  }

  /** Records the size of a snapshot that a state machine has written. */
  void onSnapshot(long bytes) {
    snapshotBytes = Math.max(snapshotBytes, bytes);
    if (bytes > LARGE_SNAPSHOT_BYTES) {
      coverage.mark("snapshot of more than 64 KiB");
    }
  }

  /** Returns how long it takes to fetch the largest snapshot, in nanoseconds. */
  long transferNanos() {
    return 1_000_000_000 * (snapshotBytes + NODE_BYTES) / config().transferBytesPerSecond();
  }

  /** Throws the recorded failure, if there is one. */
  void requireNoFailure() {
    if (failure != null) {
      throw failure;
    }
  }

  Plan<C, R> plan() {
    return plan;
  }

  RandomSource random() {
    return random;
  }

  Faults faults() {
    return settings.faults();
  }

  /** Returns the number of first members, which are the nodes 1 to {@code size}. */
  int size() {
    return settings.size();
  }

  /** Returns the highest id that a node may have; above {@link #size} if members change. */
  int lastId() {
    return settings.lastId();
  }

  /** Returns the codec of the nodes. */
  Codec<NumberedCommand<C>> codec() {
    return NumberedCommand.codec(plan.application().codec(), padding());
  }

  /** Returns how much larger commands and snapshots are than those of the application. */
  Padding padding() {
    return settings.padding();
  }

  PaxosConfig config() {
    return settings.config();
  }

  Timeline timeline() {
    return timeline;
  }

  RunTrace trace() {
    return trace;
  }

  Coverage coverage() {
    return coverage;
  }

  OperationTracker operations() {
    return operations;
  }

  VotingRights votingRights() {
    return votingRights;
  }

  LeaseTimes leases() {
    return leases;
  }

  LeaderTokens leaderTokens() {
    return leaderTokens;
  }

  WakeUpCheck<C, R> wakeUps() {
    return wakeUps;
  }

  FeedCheck<C, R> feeds() {
    return feeds;
  }

  ReplicatedTimes times() {
    return times;
  }

  PastAnswers pastAnswers() {
    return pastAnswers;
  }

  Reference<C, R> reference() {
    return reference;
  }

  EpochHistory epochs() {
    return epochs;
  }

  /** Returns the release that each node runs. */
  Releases releases() {
    return machines.releases();
  }

  GlobalLog global() {
    return global;
  }

  LinkFaults linkFaults() {
    return linkFaults;
  }

  RunObserver<C, R> observer() {
    return plan.observer();
  }

  /** Returns the observer of steps, durable records and messages. */
  StepOrder steps() {
    return steps;
  }

  SimulatedNetwork network() {
    return network;
  }

  /** Returns the nodes on all machines that exist now. */
  List<SimulatedNode<C, R>> nodes() {
    return machines.nodes();
  }

  Machines<C, R> machines() {
    return machines;
  }
}
