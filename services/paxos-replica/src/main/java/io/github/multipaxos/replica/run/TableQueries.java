package io.github.multipaxos.replica.run;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.PooledQuery;
import io.github.multipaxos.client.logic.QueryPool;
import io.github.multipaxos.client.logic.SystemClock;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.client.timing.QueryTimer;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.Results;
import io.github.multipaxos.request.Query;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the typed queries of a {@code TableMachine}, and the reads of the status port, in a pool.
 */
public final class TableQueries<S> implements PooledQuery.Source {

  private final Transactions<S> transactions;
  private final Results results;
  private final TimedRequests timed;
  private final RareWarning failedQueries = new RareWarning(TableQueries.class);
  private volatile boolean isClosed;
  private volatile QueryPool pool = QueryPool.COMMON;
  private volatile ClientClock clock = SystemClock.INSTANCE;

  @SuppressWarnings("UnusedVariable") // The status port refers to it only weakly.
  private @Nullable RowReads rowReads;

  TableQueries(Transactions<S> transactions, Results results, TimedRequests timed) {
    this.transactions = transactions;
    this.results = results;
    this.timed = timed;
  }

  void use(QueryPool pool) {
    this.pool = pool;
  }

  /** Replaces the threads and the clock, as a simulator does once the replica has started. */
  public void use(QueryPool pool, ClientClock clock) {
    this.pool = pool;
    this.clock = clock;
  }

  @Override
  public ClientClock clock() {
    return clock;
  }

  void setRunning(boolean isRunning) {
    isClosed = !isRunning;
  }

  /** Lets the status port of a node read the tables. */
  public void offerRows(PaxosNode<?, ?> node) {
    RowReads reads = new RowReads(node, this, transactions.store().newCatalog(), timed.times());
    rowReads = reads;
    Ports.of(node).offer(reads);
  }

  @Override
  public boolean isClosed() {
    return isClosed;
  }

  @Override
  public QueryPool pool() {
    return pool;
  }

  @Override
  @SuppressWarnings("unchecked") // the query of another state fails in its handler
  public Supplier<Object> prepare(Query<?, ?> query, Moment at, BooleanSupplier hasEnded) {
    Supplier<Object> answer =
        transactions.store().query(it -> ((Query<S, Object>) query).readFrom(it, at), hasEnded);
    return () -> {
      try {
        return results.reply(query, transactions.detach(answer.get()));
      } catch (RuntimeException | AssertionError | StackOverflowError e) {
        if (!(e instanceof RefusedException) && !hasEnded.getAsBoolean()) {
          failedQueries.log(
              "the query " + query.getClass().getName() + " has thrown an exception", e);
        }
        throw e;
      }
    };
  }

  @Override
  public QueryTimer timerOf(Query<?, ?> query) {
    return timed.timerOf(query);
  }
}
