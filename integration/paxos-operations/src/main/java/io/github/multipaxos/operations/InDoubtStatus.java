package io.github.multipaxos.operations;

import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.operations.text.InDoubtTable;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Shows the transactions of {@code paxos-commit} that are in doubt, as a table of the status page
 * and as metrics. The application must depend on that module. Thread-safe.
 *
 * <pre>{@code
 * InDoubtStatus.of(coordination).addTo(operationsServer);
 * }</pre>
 *
 * <p>It reads the replica that the client uses, so it also works without a quorum, and may then be
 * out of date. The metrics have no value while that replica does not answer.
 */
// Only users of paxos-commit call this; a transitive requirement would force it on all others.
@SuppressWarnings("exports")
public final class InDoubtStatus implements AutoCloseable {

  private final Coordination coordination;
  private final InDoubtReader reader;
  private final List<InDoubtMetrics> metrics = new CopyOnWriteArrayList<>();

  private InDoubtStatus(Coordination coordination) {
    this.coordination = coordination;
    this.reader = new InDoubtReader(coordination.client());
  }

  /** Returns the status of the cluster that holds the decisions. It reads only when asked. */
  public static InDoubtStatus of(Coordination coordination) {
    return new InDoubtStatus(Objects.requireNonNull(coordination, "coordination"));
  }

  /**
   * Adds the table to a status page, and the metrics to its {@code /metrics}. If the page serves
   * the application's registry ({@link OperationsOptions#withMetrics}), call {@link #bindTo} too. A
   * page that has the table already, as that of the Spring Boot starter does, keeps it.
   *
   * @return this
   */
  public InDoubtStatus addTo(OperationsServer page) {
    page.tables()
        .offer(
            "Transactions in doubt", InDoubtTable.COLUMNS, () -> InDoubtTable.rows(reader.read()));
    Optional<PrometheusMetrics> own = page.ownMetrics();
    if (own.isPresent()) {
      Optional<String> cluster =
          coordination.endpoint().map(it -> it.node().details().identity().cluster().name());
      metrics.add(own.get().addInDoubt(reader::read, cluster));
    }
    return this;
  }

  /**
   * Adds the metrics to a registry.
   *
   * @param tags keys and values in turn. Without any, a coordination that is a member gives its
   *     {@code cluster} and {@code node}. The alert rule needs {@code cluster}
   * @return this
   */
  public InDoubtStatus bindTo(MeterRegistry registry, String... tags) {
    metrics.add(new InDoubtMetrics(reader::read, registry, tags.length > 0 ? tags : memberTags()));
    return this;
  }

  private String[] memberTags() {
    return coordination.endpoint().map(it -> NodeMetrics.tagsOf(it.node())).orElse(new String[0]);
  }

  /** Removes the metrics, which only a registry that outlives the coordination needs. */
  @Override
  public void close() {
    metrics.forEach(InDoubtMetrics::remove);
    metrics.clear();
  }
}
