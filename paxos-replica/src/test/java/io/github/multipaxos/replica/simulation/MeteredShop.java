package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.replica.capacity.ProcessHeap;
import io.github.multipaxos.replica.migration.StepTrial;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.run.Transactions;
import io.github.multipaxos.replica.simulation.shop.Books;
import io.github.multipaxos.replica.simulation.shop.Meter;
import io.github.multipaxos.replica.simulation.shop.Requests;
import io.github.multipaxos.replica.simulation.shop.Shop;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.table.store.Stores;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The shop in one process. Its calls cost virtual time and heap, and the model learns their order.
 * It checks the part of invariant V4 that concerns a single call.
 */
final class MeteredShop implements Meter {

  private static final long LONGEST_NANOS = Duration.ofSeconds(1).toNanos();

  private final Node member;
  private final Cluster cluster;
  private final NodeProcess process;
  private final ModelHeap heap;
  private final ModelTrees trees = new ModelTrees();
  private final Store<Books> store;
  private final ServedMachine<Books, Object, Object> served;
  private Answers.Position position = new Answers.Position(0, 0);

  /** What the present call would cost a healthy member. */
  private long callNanos;

  private long undoBytes;

  /** A timer that fires outside a request is only tried. */
  private boolean isInRequest;

  @SuppressWarnings("unchecked") // the requests of all releases are sent as objects
  MeteredShop(Node member, Cluster cluster, NodeProcess process) throws IOException {
    this.member = member;
    this.cluster = cluster;
    this.process = process;
    var shop = (Shop<Books, Object>) member.release.create(this);
    Transactions<Books> transactions = Transactions.of(shop);
    store = transactions.store();
    heap =
        new ModelHeap(
            () -> store.backing().isOnDisk() ? 0 : store.heapBytes(), () -> member.hasCache);
    transactions.warnings().useHeap(new ProcessHeap(heap, process::nanos));
    if (member.id % 2 == 1) { // These members keep a large step in parts, and the others whole.
      transactions.migrations().useHeap(Plan.HEAP_BYTES / 4);
    }
    if (member.hasTablesOnDisk) {
      Stores.place(store, trees);
    }
    served = new Served(shop);
  }

  ServedMachine<Books, Object, Object> served() {
    return served;
  }

  /** Returns whether the tables themselves take a large part of the heap, or of their limit. */
  boolean hasLargeTables() {
    return (cluster.plan.limitsTables() ? store.heapBytes() : heap.tableBytes())
        >= Plan.LARGE_BYTES;
  }

  Stream<byte[]> oldValuesOnDisk() {
    return trees.oldValues();
  }

  /** A few commands cost many times the mean, as in a Pareto distribution. */
  private long costOf(Requests.Order order) {
    double factor = 0.5 / Math.sqrt(1 - new RandomSource(order.id()).fraction());
    return Math.min(LONGEST_NANOS / 4, (long) (factor * cluster.plan.commandNanos()));
  }

  /** Checks a command of the library, or the trial of one. */
  private void checkStep(Object step) {
    cluster.rates.onStep(member, callNanos);
    // If the tables alone exhaust the heap, that is not the fault of this step.
    boolean undoesTooMuch = heap.isExhaustedBy(undoBytes) && !heap.isExhaustedBy(0);
    if (callNanos > LONGEST_NANOS || undoesTooMuch) {
      cluster.story.violate(
          "V4",
          "%s takes %d ms, and %d KiB to undo"
              .formatted(step, callNanos / 1_000_000, undoBytes >> 10));
    }
  }

  private Answers.Position next(Moment at) {
    position =
        new Answers.Position(at.slot(), at.slot() == position.slot() ? position.call() + 1 : 0);
    return position;
  }

  private void spend(long nanos) {
    callNanos += nanos;
    process.driven().spend((long) (nanos * member.slowness));
  }

  @Override
  public void touch(int rows) {
    spend(rows * cluster.plan.rowNanos());
  }

  @Override
  public void compute(long bytes) {
    spend(bytes * cluster.plan.byteNanos());
  }

  @Override
  public void replace(long bytes) {
    undoBytes += member.hasTablesOnDisk ? 0 : bytes;
  }

  @Override
  public void onTimer(Timer kind, Object key, Moment at) {
    long before = callNanos;
    touch(2);
    if (isInRequest) {
      cluster.answers.onTimer(next(at), kind, key, at);
    } else {
      cluster.story.count("trials of a timer");
      cluster.rates.onTimers(member, callNanos - before);
    }
  }

  private final class Served extends ServedMachine<Books, Object, Object> {

    Served(Shop<Books, Object> shop) {
      super(shop, MachineTypes.of(shop));
    }

    @Override
    public Object run(Object command, SessionId session, Moment at) {
      cluster.answers.onCommand(next(at), command, session, at);
      callNanos = 0;
      undoBytes = 0;
      Object reply = super.run(command, session, at);
      if (Keyed.inner(command) instanceof Requests.Order order) {
        spend(costOf(order));
      } else {
        checkStep(command);
      }
      if (heap.isExhaustedBy(0) && !cluster.hasBeenFullUnheard(member)) {
        cluster.story.violate("V4", "the tables exhaust the heap of " + member);
      }
      return reply;
    }

    @Override
    public StepTrial.Result tryStep(MigrationStep step, long budgetNanos, Moment at) {
      callNanos = 0;
      undoBytes = 0;
      StepTrial.Result result = super.tryStep(step, budgetNanos, at);
      cluster.story.count("trials of a step");
      checkStep("the trial of " + step);
      return result;
    }

    @Override
    public void onTime(Moment at) {
      callNanos = 0;
      isInRequest = true;
      super.onTime(at);
      isInRequest = false;
      if (callNanos > 0) {
        cluster.rates.onTimers(member, callNanos);
      }
      if (callNanos > LONGEST_NANOS) {
        cluster.story.violate(
            "V4", "the timers of one request take " + callNanos / 1_000_000 + " ms");
      }
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      if (hasExpired) {
        cluster.rates.onExpiry(session);
      }
      super.onSessionEnd(session, hasExpired, at);
    }
  }
}
