package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.replica.capacity.ProcessHeap;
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
  private final ServedMachine<Books, Object, Object> served;
  private Answers.Position position = new Answers.Position(0, 0);

  /** What the present call would cost a healthy member. */
  private long callNanos;

  private long undoBytes;

  @SuppressWarnings("unchecked") // the requests of all releases are sent as objects
  MeteredShop(Node member, Cluster cluster, NodeProcess process) throws IOException {
    this.member = member;
    this.cluster = cluster;
    this.process = process;
    var shop = (Shop<Books, Object>) member.release.create(this);
    Transactions<Books> transactions = Transactions.of(shop);
    Store<Books> store = transactions.store();
    heap =
        new ModelHeap(
            () -> store.backing().isOnDisk() ? 0 : store.heapBytes(), () -> member.hasCache);
    transactions.warnings().useHeap(new ProcessHeap(heap, process::nanos));
    if (member.hasTablesOnDisk) {
      Stores.place(store, new ModelTrees());
    }
    served = new Served(shop);
  }

  ServedMachine<Books, Object, Object> served() {
    return served;
  }

  /** Returns whether the tables themselves take a large part of the heap. */
  boolean hasLargeTables() {
    return heap.tableBytes() >= heap.maxBytes() / 4;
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
    touch(2);
    cluster.answers.onTimer(next(at), kind, key, at);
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
        spend(new RandomSource(order.id()).tailed(0, cluster.plan.commandNanos()));
      } else if (callNanos > LONGEST_NANOS || heap.isExhaustedBy(undoBytes)) {
        cluster.rates.onLargeStep();
        String what =
            "%s takes %d ms, and %d KiB to undo"
                .formatted(command, callNanos / 1_000_000, undoBytes >> 10);
        if (command instanceof MigrationStep) {
          cluster.story.violate(Known.LARGE_STEP, what);
        } else {
          cluster.story.violate("V4", what);
        }
      }
      if (heap.isExhaustedBy(0) && !cluster.hasBeenFullUnheard(member)) {
        cluster.story.violate("V4", "the tables exhaust the heap of " + member);
      }
      return reply;
    }

    @Override
    public void onTime(Moment at) {
      callNanos = 0;
      super.onTime(at);
      cluster.rates.onTimers(member, callNanos);
      if (callNanos > LONGEST_NANOS) {
        cluster.story.violate(
            Known.RESTLESS_TIMER,
            "the timers of one request take " + callNanos / 1_000_000 + " ms");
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
