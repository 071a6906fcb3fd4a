package io.github.multipaxos.server.coordination;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.operations.HostMetrics;
import io.github.multipaxos.operations.InDoubtStatus;
import io.github.multipaxos.operations.LockStatus;
import io.github.multipaxos.operations.NodeMetrics;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.server.Placement;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the service adds to the status page and the metrics of its node. It reads the local replica,
 * so that an operator sees the holders even without a quorum.
 */
final class ServiceStatus implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Placement place;
  private final Endpoint<Request, Reply, Event> endpoint;
  private final ClientServer server;
  private final PaxosClient<Request, Reply, Event> replica;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final String[] tags;

  // Read once for each scrape; no value if the replica did not answer.
  private volatile double sessions = Double.NaN;

  ServiceStatus(Placement place, Endpoint<Request, Reply, Event> endpoint, ClientServer server) {
    this.place = place;
    this.endpoint = endpoint;
    this.server = server;
    this.replica = endpoint.client();
    var identity = endpoint.node().details().identity();
    int node = place.host().map(PaxosHost::id).orElse(identity.node().value());
    this.tags = new String[] {"cluster", identity.cluster().name(), "node", String.valueOf(node)};
  }

  /** Starts the status page, which the caller closes. */
  OperationsServer serve(OperationsOptions options) throws IOException {
    place
        .host()
        .ifPresentOrElse(
            it -> HostMetrics.bind(it, registry),
            () -> NodeMetrics.bind(endpoint.node(), registry));
    options
        .data()
        .ifPresent(it -> new DiskSpaceMetrics(it.toFile(), Tags.of(tags)).bindTo(registry));
    addMetrics();
    OperationsServer page = place.serveStatus(endpoint.node(), options.withMetrics(this::scrape));
    Coordination coordination = Coordination.over(replica);
    LockStatus.of(coordination).addTo(page).bindTo(registry, tags);
    InDoubtStatus.of(coordination).addTo(page).bindTo(registry, tags);
    return page;
  }

  private void addMetrics() {
    gauge("paxos.sessions", "open sessions", () -> sessions);
    gauge("paxos.clients.connections", "clients connected to this node", server::connections);
    gauge("paxos.clients.watches", "watches open on this node", server::watches);
    count(
        "paxos.clients.requests",
        "commands, queries and session requests of clients, with renewals",
        ClientServer::requests);
    count(
        "paxos.clients.refusals",
        "requests, watches and connections that were invalid or denied",
        ClientServer::refusals);
    count(
        "paxos.clients.overloads",
        "requests and connections that were turned away at a limit of the client port",
        ClientServer::overloads);
  }

  private void gauge(String name, String description, Supplier<Number> value) {
    Gauge.builder(name, value).description(description).tags(tags).register(registry);
  }

  private void count(String name, String description, ToDoubleFunction<ClientServer> value) {
    FunctionCounter.builder(name, server, value)
        .description(description)
        .tags(tags)
        .register(registry);
  }

  /** A node that has failed or hangs must still report its other metrics. */
  private String scrape() {
    Integer count = orNull(endpoint.sessions());
    sessions = count == null ? Double.NaN : count;
    return registry.scrape();
  }

  private static <T> @Nullable T orNull(CompletableFuture<T> answer) {
    try {
      return answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // a probe needs this thread
      return null;
    } catch (ExecutionException | TimeoutException e) {
      return null;
    }
  }

  @Override
  public void close() {
    replica.close();
  }
}
