package io.github.multipaxos.operations;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.coordination.proto.Totals;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Shows the holders and waiters of {@code paxos-coordination} as a table of the status page, and
 * their totals as metrics. The application must depend on that module. Thread-safe.
 *
 * <pre>{@code
 * LockStatus.of(coordination).addTo(operationsServer);
 * }</pre>
 *
 * <p>It reads the replica that the client uses, so it also works without a quorum, and may then be
 * out of date. The metrics have no value while that replica does not answer.
 */
// Only users of paxos-coordination call this; a transitive requirement would force it on all.
@SuppressWarnings("exports")
public final class LockStatus implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** The gauges of one scrape wait only once for a replica that hangs. */
  private static final long PAUSE_NANOS = 250_000_000;

  private final PaxosClient<Request, Reply, ?> client;
  private final List<LockMetrics> metrics = new CopyOnWriteArrayList<>();
  private volatile long retryNanos = System.nanoTime();

  private LockStatus(PaxosClient<Request, Reply, ?> client) {
    this.client = client;
  }

  /** Returns the status of the cluster that has the locks. It reads only when asked. */
  public static LockStatus of(Coordination coordination) {
    return new LockStatus(coordination.client());
  }

  /**
   * Adds the table "Locks" to a status page, and the metrics to its {@code /metrics}. A table of
   * the application with that title takes its place. If the page serves the application's registry
   * ({@link OperationsOptions#withMetrics}), call {@link #bindTo} too.
   *
   * @return this
   */
  public LockStatus addTo(OperationsServer page) {
    Request list =
        Request.newBuilder().setListLocks(Request.ListLocks.getDefaultInstance()).build();
    page.tables()
        .offer(LockTable.TITLE, LockTable.COLUMNS, () -> LockTable.rows(read(list).join()));
    Optional<PrometheusMetrics> own = page.ownMetrics();
    if (own.isPresent()) {
      metrics.add(own.get().addLocks(this::totals));
    }
    return this;
  }

  /**
   * Adds the metrics to a registry.
   *
   * @param tags keys and values in turn, such as {@code cluster} and {@code node}
   * @return this
   */
  public LockStatus bindTo(MeterRegistry registry, String... tags) {
    metrics.add(new LockMetrics(this::totals, registry, tags));
    return this;
  }

  private CompletableFuture<Reply> read(Request query) {
    return client.query(Consistency.LOCAL, query, TIMEOUT).thenApply(Answer::value);
  }

  /** A node that has failed or hangs must still report its other metrics. */
  private Optional<Totals> totals() {
    if (System.nanoTime() - retryNanos < 0) {
      return Optional.empty();
    }
    Request query =
        Request.newBuilder().setGetTotals(Request.GetTotals.getDefaultInstance()).build();
    try {
      return Optional.of(read(query).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).getTotals());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // a probe needs this thread
    } catch (ExecutionException | TimeoutException e) {
      retryNanos = System.nanoTime() + PAUSE_NANOS;
    }
    return Optional.empty();
  }

  /** Removes the metrics, which only a registry that outlives the coordination needs. */
  @Override
  public void close() {
    metrics.forEach(LockMetrics::remove);
    metrics.clear();
  }
}
