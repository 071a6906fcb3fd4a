package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** This library with metrics, which a client in the same process reads every second. */
public final class PaxosMetrics extends Paxos {

  @Override
  public String name() {
    return "paxos-metrics";
  }

  @Override
  public String settings() {
    return "as paxos, with the metrics of every replica read over HTTP once per second";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    PaxosReplica replica = PaxosReplica.start(placement, network());
    try {
      return new Scraped(
          replica, OperationsServer.start(replica.node(), OperationsOptions.onPort(0)));
    } catch (IOException e) {
      replica.close();
      throw e;
    }
  }

  /** A replica whose metrics are read. */
  private static final class Scraped implements ReplicaAdapter {
    private final PaxosReplica replica;
    private final OperationsServer server;
    private final ScheduledExecutorService scraper = Executors.newSingleThreadScheduledExecutor();

    Scraped(PaxosReplica replica, OperationsServer server) throws IOException {
      this.replica = replica;
      this.server = server;
      URL metrics = server.page().resolve("metrics").toURL();
      scraper.scheduleAtFixedRate(() -> scrape(metrics), 1, 1, TimeUnit.SECONDS);
    }

    private void scrape(URL metrics) {
      try (InputStream in = metrics.openStream()) {
        in.readAllBytes();
      } catch (IOException e) {
        if (!scraper.isShutdown()) { // a run without scrapes would report too high a rate
          System.err.println("cannot read " + metrics + ": " + e);
          System.exit(1);
        }
      }
    }

    @Override
    public boolean leads() {
      return replica.leads();
    }

    @Override
    public Driver driver(Workload workload) {
      return replica.driver(workload);
    }

    @Override
    public void close() {
      scraper.shutdownNow();
      replica.close();
      server.close();
    }
  }
}
