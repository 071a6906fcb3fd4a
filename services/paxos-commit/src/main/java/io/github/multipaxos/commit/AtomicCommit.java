package io.github.multipaxos.commit;

import io.github.multipaxos.Codec;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.Coordination;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;

/**
 * Runs transactions over several XA resources, by two-phase commit with a replicated decision. It
 * also stands for election as the resolver of each of its resources, which finishes what dead
 * coordinators have left. Thread-safe; use one for each process.
 *
 * <pre>{@code
 * try (Transaction tx = commit.begin(Duration.ofSeconds(10))) {
 *   debit(tx.connection("orders"));
 *   reserve(tx.connection("stock"));
 *   tx.commit();
 * }
 * }</pre>
 *
 * <p>Decisions are stored in the configuration of the lock service, and take about 400 bytes each.
 * While the configuration is at its size limit, commits that need a decision are rejected.
 * Applications with different resources can share one cluster.
 *
 * <p>For each database, the library opens one connection for the resolver and one for each
 * concurrent transaction. It closes a connection after a minute without use.
 *
 * <p>Do not use locks or configuration keys whose names begin with {@code xa/}, because this class
 * reserves them.
 *
 * <p>If your processes log in to PostgreSQL as different users, allow each user to {@code SET ROLE}
 * to the roles of the others. Otherwise a resolver cannot finish their branches.
 */
public final class AtomicCommit implements AutoCloseable {

  private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

  private final Coordinator coordinator;
  private final List<Resolver> resolvers = new ArrayList<>();
  private final List<Resource> resources = new ArrayList<>();
  private final Threads threads = new Threads();

  private AtomicCommit(
      Coordination coordination, Map<String, Supplier<Resource>> named, Pace pace) {
    Map<String, Resource> ofTransactions = new LinkedHashMap<>();
    named.forEach(
        (name, pools) -> {
          Resource shared = pools.get();
          Resource own = pools.get();
          ofTransactions.put(name, shared);
          resources.addAll(List.of(shared, own));
          resolvers.add(new Resolver(coordination, own, shared, threads, pace));
        });
    this.coordinator = new Coordinator(coordination, ofTransactions, threads);
  }

  /** Returns a builder. The coordination is not closed with the result, and must outlive it. */
  public static Builder builder(Coordination coordination) {
    return new Builder(Objects.requireNonNull(coordination, "coordination"));
  }

  /**
   * Returns the transactions of all applications of a cluster that have been unfinished for more
   * than two seconds, or that need an operator; the oldest first.
   */
  public static CompletableFuture<List<InDoubt>> inDoubt(Coordination coordination) {
    return coordination
        .config(Codec.strings())
        .list(InDoubt.PREFIX)
        .thenApply(
            entries -> {
              Map<String, String> values = new HashMap<>();
              entries.forEach((key, entry) -> values.put(key, entry.value()));
              return InDoubt.parse(values, Instant.now());
            });
  }

  /**
   * Begins a transaction. That waits for the cluster only the first time, and after a failure.
   *
   * @param timeout after which the transaction is rolled back unless it is decided; at most a day
   * @throws RejectedException if the cluster does not answer in that time, or this is closed
   * @throws RefusedException if the client may not take locks or write entries
   */
  public Transaction begin(Duration timeout) {
    return coordinator.begin(checked(timeout));
  }

  static Duration checked(Duration timeout) {
    Objects.requireNonNull(timeout, "timeout");
    if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(MAX_TIMEOUT) > 0) {
      throw new IllegalArgumentException(
          "the timeout of a transaction must be positive and at most a day, was " + timeout);
    }
    return timeout;
  }

  Coordinator coordinator() {
    return coordinator;
  }

  /**
   * Stops resolving, and closes the connections. Transactions that are not decided yet can no
   * longer commit. It waits a few seconds at most for a cluster or a database that does not answer.
   */
  @Override
  public void close() {
    threads.stop();
    resolvers.forEach(Resolver::close);
    coordinator.close();
    resources.forEach(it -> threads.execute(it::close));
    threads.awaitEnd();
  }

  /**
   * Collects the resources. A name has 1 to 40 ASCII letters, digits, dots, dashes and underscores,
   * and should mean the same database in all applications of a cluster.
   */
  public static final class Builder {
    private final Coordination coordination;
    private final Map<String, Supplier<Resource>> resources = new LinkedHashMap<>();
    private Pace pace = Pace.DEFAULT;

    private Builder(Coordination coordination) {
      this.coordination = coordination;
    }

    /** Adds a database, for {@link Transaction#connection}. Its connections are pooled. */
    public Builder resource(String name, XADataSource source) {
      Objects.requireNonNull(source, "source");
      return add(name, () -> new JdbcResource(name, source));
    }

    /**
     * Adds a resource for {@link Transaction#enlist} that is thread-safe, and serves many branches
     * at once. The resource of a JDBC connection is neither.
     *
     * <p>When a transaction times out, the library cannot interrupt the work on an {@code
     * XAResource}. The resource keeps its locks until you close the transaction.
     */
    public Builder resource(String name, XAResource resource) {
      Objects.requireNonNull(resource, "resource");
      Supplier<XAResource> same = () -> resource;
      return resource(name, same);
    }

    /**
     * Adds a resource for {@link Transaction#enlist}. The supplier is called for each branch, by
     * the thread that enlists it, and by another thread for the recovery scans, which keep the
     * result until one fails. What it returns is never closed.
     *
     * <p>For a database, prefer {@link #resource(String, XADataSource)}, because the {@code
     * XAResource} of some drivers behaves unsafely. That of pgjdbc reports success even after a
     * statement has failed, which the library notices only if you have not wrapped it. Closing an
     * {@code XAConnection} of H2 rolls back its prepared branch. The library also cannot interrupt
     * the work on an {@code XAResource} when a transaction times out.
     */
    public Builder resource(String name, Supplier<? extends XAResource> supplier) {
      Objects.requireNonNull(supplier, "supplier");
      return add(name, () -> new PlainResource(name, supplier));
    }

    Builder add(String name, Supplier<Resource> resource) {
      if (!BranchId.isResourceName(Objects.requireNonNull(name, "name"))) {
        throw new IllegalArgumentException(
            "the name of a resource must have 1 to 40 ASCII letters, digits, dots, dashes or"
                + " underscores, was '"
                + name
                + "'");
      }
      if (resources.putIfAbsent(name, resource) != null) {
        throw new IllegalArgumentException(
            "there is a resource '" + name + "' already; give each a name of its own");
      }
      return this;
    }

    Builder pace(Pace pace) {
      this.pace = pace;
      return this;
    }

    /** Starts the resolvers, without waiting for the cluster or the databases. */
    public AtomicCommit start() {
      if (resources.isEmpty()) {
        throw new IllegalStateException("there is no resource; call resource(…) before start()");
      }

      AtomicCommit commit = new AtomicCommit(coordination, resources, pace);
      commit.threads.repeat(pace.cleanUp(), commit.coordinator::tick);
      commit.resolvers.forEach(it -> commit.threads.repeat(pace.scan(), it::tick));
      return commit;
    }
  }
}
