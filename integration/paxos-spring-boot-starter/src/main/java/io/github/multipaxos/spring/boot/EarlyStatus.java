package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.operations.HostOperations;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Opens the status port before the member restores its snapshots, which is long before the bean of
 * that port can be created. Closes the port if the application fails before then.
 */
final class EarlyStatus implements ApplicationListener<ContextRefreshedEvent>, AutoCloseable {

  private final OperationsOptions options;
  private final Settings settings;
  private final ApplicationContext context;
  private @Nullable OperationsServer ofHost;
  private Runnable closeOfNode = () -> {};
  private Runnable release = () -> {};

  EarlyStatus(OperationsOptions options, Settings settings, ApplicationContext context) {
    this.settings = settings;
    this.options = options;
    this.context = context;
  }

  /** Serves a host, which is not ready until the application and its web server have started. */
  synchronized void open(PaxosHost host) throws IOException {
    release = HostHandle.of(host).holdReadiness();
    ofHost = HostOperations.start(host, options);
    ofHost.allowReaders(settings);
  }

  /** Serves the start of a node without a host. */
  synchronized void open(PaxosNode.Builder<?, ?> node) {
    closeOfNode = OperationsServer.whileStarting(node, options);
  }

  /** Returns the server of the member, which the caller closes. */
  synchronized OperationsServer handOver(Connection connection) throws IOException {
    OperationsServer server = serverOf(connection);
    server.allowReaders(settings);
    closeOfNode.run(); // With port 0, the member's server has not taken its place.
    return server;
  }

  private OperationsServer serverOf(Connection connection) throws IOException {
    Optional<OperationsServer> open = Optional.ofNullable(ofHost);
    ofHost = null;
    if (open.isPresent()) {
      return open.get();
    }
    return connection.host().isPresent()
        ? HostOperations.start(connection.host().get(), options)
        : OperationsServer.start(connection.nodeFor("paxos.status.listen"), options);
  }

  @Override
  public synchronized void onApplicationEvent(ContextRefreshedEvent event) {
    if (event.getApplicationContext().equals(context)) { // and not a child
      release.run();
    }
  }

  @Override
  public synchronized void close() {
    closeOfNode.run();
    if (ofHost != null) {
      ofHost.close();
      ofHost = null;
    }
  }
}
