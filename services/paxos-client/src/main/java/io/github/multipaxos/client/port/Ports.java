package io.github.multipaxos.client.port;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.node.handle.NodeHandle;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the service of a node and its port for clients offer to paxos-operations. Thread-safe. */
public final class Ports {

  private final List<Supplier<Optional<Duration>>> certificates = new CopyOnWriteArrayList<>();
  private volatile RequestTimes times = new RequestTimes();
  private volatile @Nullable CallSource calls;
  private volatile @Nullable RowSource rows;

  private Ports() {}

  /** Returns the instance of a node. */
  public static Ports of(PaxosNode<?, ?> node) {
    return NodeHandle.of(node).extensions().get(Ports.class, Ports::new);
  }

  /** Offers the times of the requests. */
  public void offer(RequestTimes times) {
    this.times = times;
  }

  /** Offers the typed requests. */
  public void offer(CallSource calls) {
    this.calls = calls;
  }

  /** Offers the rows of the tables. */
  public void offer(RowSource rows) {
    this.rows = rows;
  }

  /** Returns the times of the requests, which are empty for a plain state machine. */
  public RequestTimes times() {
    return times;
  }

  /** Returns the typed requests; empty if the state machine has no tables. */
  public Optional<CallSource> calls() {
    return Optional.ofNullable(calls);
  }

  /** Returns the rows; empty if the state machine has no tables. */
  public Optional<RowSource> rows() {
    return Optional.ofNullable(rows);
  }

  /** Notes an open port, which tells for how long its certificate is valid. */
  public void addCertificate(Supplier<Optional<Duration>> validity) {
    certificates.add(validity);
  }

  /** Forgets a port that has closed. */
  public void removeCertificate(Supplier<Optional<Duration>> validity) {
    certificates.remove(validity);
  }

  /** Returns the shortest validity among the certificates of the open ports. */
  public Optional<Duration> certificateValidity() {
    return certificates.stream().flatMap(it -> it.get().stream()).min(Comparator.naturalOrder());
  }
}
