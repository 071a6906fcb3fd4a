package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.replica.capacity.ProcessHeap;
import io.github.multipaxos.replica.migration.StepTrial;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.simulation.shop.Books;
import io.github.multipaxos.replica.simulation.shop.Meter;
import io.github.multipaxos.replica.simulation.shop.Requests;
import io.github.multipaxos.replica.simulation.shop.Shop;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.table.store.Stores;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.wrapper.TableKeys;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The shop in one process. Its calls cost virtual time and heap, and the model learns their order.
 * So does the work of the library. It checks the part of invariant V4 that concerns a single call.
 */
final class MeteredShop implements Meter {

  private static final long LONGEST_NANOS = Duration.ofSeconds(1).toNanos();

  /** The hidden table whose size is the number of the idempotency keys. */
  private static final String KEYS = "paxos:used";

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

  private long busyNanos;
  private long discardMillis;

  private int touchedRows;
  private long undoBytes;
  private boolean hasExhaustedHeap;

  /** The slot of the present request. A call outside a request is only tried, and has 0. */
  private long slot;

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
            cluster.plan,
            member.heapBytes,
            () -> store.backing().isOnDisk() ? store.residentSize().heapBytes() : store.heapBytes(),
            () -> member.hasCache);
    transactions.warnings().useHeap(new ProcessHeap(heap, process::nanos));
    if (member.id % 2 == 1) { // These members keep a large step in parts, and the others whole.
      transactions.migrations().useHeap(member.heapBytes / 4);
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

  /** Returns for how long its work would have occupied a healthy member. */
  long busyNanos() {
    return busyNanos;
  }

  /** Notes a query that has just got a thread, and keeps that and its version for so long. */
  void onQuery(long versionSlot, long nanos) {
    if (nanos > 0) {
      process.threads().occupy(nanos);
    }
    if (!member.hasTablesOnDisk) {
      var _ = process.after(nanos + 1, heap.kept.hold(versionSlot, heap.tableBytes()));
      checkHeap();
    }
  }

  /** The process ends as with {@code -XX:+ExitOnOutOfMemoryError}, also in a trial. */
  private void checkHeap() {
    if (!hasExhaustedHeap && heap.isExhaustedBy(undoBytes)) {
      hasExhaustedHeap = true;
      if (heap.lacksRoomForACopy()) {
        member.onUnhealthy();
      }
      long tableBytes = heap.isExhaustedByTables() ? heap.tableBytes() : 0;
      String contents =
          "%d KiB of tables, %d KiB to undo and %d KiB for queries"
              .formatted(heap.tableBytes() >> 10, undoBytes >> 10, heap.kept.bytes() >> 10);
      cluster.driver.execute(() -> cluster.onExhaustedHeap(member, process, tableBytes, contents));
    }
  }

  /** A few commands cost many times the mean, as in a Pareto distribution. */
  private long costOf(Requests.Order order) {
    if (order instanceof Requests.Edit) { // These come on top of the rate of the plan.
      return 0;
    }
    double factor = 0.5 / Math.sqrt(1 - new RandomSource(order.id()).fraction());
    return Math.min(LONGEST_NANOS / 4, (long) (factor * cluster.plan.commandNanos()));
  }

  /** A command can remove the documents that a turn or a step was tried on (rules BD12 and RL9). */
  private boolean isTooLong(Moment at) {
    return callNanos > LONGEST_NANOS && at.timeMillis() - discardMillis > 2000;
  }

  /** Checks a command of the library, or the trial of one. */
  private void checkStep(Object step, boolean isTooLong) {
    cluster.rates.onStep(member, callNanos);
    if (isTooLong) {
      cluster.story.violate("V4", step + " takes " + callNanos / 1_000_000 + " ms");
    }
  }

  private Answers.Position next(Moment at) {
    position =
        new Answers.Position(at.slot(), at.slot() == position.slot() ? position.call() + 1 : 0);
    return position;
  }

  private void spend(long nanos) {
    callNanos += nanos;
    busyNanos += nanos;
    process.driven().spend((long) (nanos * member.slowness));
  }

  @Override
  public void touch(int rows) {
    spend(rows * cluster.plan.rowNanos());
    touchedRows += rows;
    if (slot == 0) { // The library will undo these rows.
      spendOnRows(rows);
    }
  }

  @Override
  public void work(long nanos) {
    spend(nanos);
  }

  @Override
  public void compute(long bytes) {
    spend(bytes * cluster.plan.byteNanos());
  }

  @Override
  public void write(Object row, long oldBytes) {
    if (!member.hasTablesOnDisk) {
      undoBytes += oldBytes;
      if (slot > 0) {
        heap.kept.onWrite(row, oldBytes, slot);
      }
      checkHeap();
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // only the same object saves room
  public void onKey(Object given, Object kept) {
    heap.sharesKeys = given == kept;
  }

  @Override
  public void onTimer(Timer kind, Object key, Moment at) {
    touch(2);
    if (slot > 0) {
      cluster.answers.onTimer(next(at), kind, key, at);
    } else {
      cluster.story.count("trials of a timer");
    }
    if (kind == Timer.JOB) {
      checkHeap();
    }
  }

  /** Charges the library's own work on so many rows. */
  private void spendOnRows(long rows) {
    spend(rows * cluster.plan.libraryRowNanos());
  }

  /** Runs a part of a request, and charges the rows that it removes from a table. */
  private <T> T removingFrom(String table, Supplier<T> work) {
    long before = sizeOf(table);
    T result = work.get();
    spendOnRows(Math.max(0, before - sizeOf(table)));
    return result;
  }

  private long sizeOf(String table) {
    return store.keys().stream()
        .filter(it -> it.table().equals(table))
        .mapToLong(TableKeys::rows)
        .sum();
  }

  private void beginCall(long slotOfRequest) {
    slot = slotOfRequest;
    callNanos = 0;
    touchedRows = 0;
  }

  private void endCall() {
    slot = 0;
    undoBytes = 0;
    checkHeap();
    if (!hasExhaustedHeap && member.isHealthySince(cluster.nanos())) {
      cluster.onAccepted(member, heap.tableBytes());
    }
  }

  private final class Served extends ServedMachine<Books, Object, Object> {

    Served(Shop<Books, Object> shop) {
      super(shop, MachineTypes.of(shop));
    }

    @Override
    public Object run(Object command, SessionId session, Moment at) {
      cluster.answers.onCommand(next(at), command, session, at);
      beginCall(at.slot());
      Object reply =
          command instanceof Removal removal
              ? removingFrom(removal.table(), () -> super.run(command, session, at))
              : super.run(command, session, at);
      spendOnRows(reply instanceof ApplyFailure ? touchedRows : 0);
      if (Keyed.inner(command) instanceof Requests.Order order) {
        spend(costOf(order));
        discardMillis = order instanceof Requests.Discard ? at.timeMillis() : discardMillis;
      } else {
        checkStep(
            command, command instanceof MigrationStep ? isTooLong(at) : callNanos > LONGEST_NANOS);
      }
      endCall();
      return reply;
    }

    @Override
    public StepTrial.Result tryStep(MigrationStep step, long budgetNanos, Moment at) {
      beginCall(0);
      StepTrial.Result result = super.tryStep(step, budgetNanos, at);
      cluster.story.count("trials of a step");
      checkStep("the trial of " + step, callNanos > LONGEST_NANOS);
      endCall();
      return result;
    }

    @Override
    public void onTime(Moment at) {
      beginCall(at.slot());
      undoBytes = 0;
      if (nextDeadlineMillis() <= at.timeMillis()) {
        var _ =
            removingFrom(
                KEYS,
                () -> {
                  super.onTime(at);
                  return at;
                });
      } else {
        super.onTime(at);
      }
      if (callNanos > 0) {
        cluster.rates.onTimers(member, callNanos);
      }
      if (isTooLong(at)) {
        cluster.story.violate(
            "V4", "the timers of one request take " + callNanos / 1_000_000 + " ms");
      }
      endCall();
    }

    /** The sizes include the indexes, which a restore builds. */
    @Override
    public void restore(InputStream in) throws IOException {
      super.restore(in);
      if (position.slot() > 0) {
        cluster.answers.onCatchUp();
      }
      spendOnRows(store.sizes().stream().mapToLong(Store.Size::rows).sum());
      heap.onRestore();
      checkHeap();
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
