package io.github.multipaxos.system.reference;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.operations.HostMetrics;
import io.github.multipaxos.operations.NodeMetrics;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.server.RunningServer;
import io.github.multipaxos.server.ServerProcess;
import io.github.multipaxos.server.coordination.CoordinationServer;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.transport.netty.Loopback;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs each kind of member until it has all its meters, and returns what Prometheus would read. */
final class Scrapes {

  private Scrapes() {}

  /** Has a table with an index and a migration, and throws at a negative amount. */
  static final class Amounts extends TableMachine<Amounts.State, Amounts.Put, Long> {

    record State(Table<Long, Long> amounts) {}

    record Put(long amount) {}

    Amounts() {
      declareIndex(State::amounts, Index.of("amount", Long.class, (Long it) -> it));
      declareMigration(2, State::amounts, (key, amount, at) -> {});
    }

    @Override
    public Long apply(Put put, Moment at) {
      if (put.amount() < 0) {
        throw new IllegalStateException("negative");
      }
      state().amounts().put(put.amount(), put.amount());
      return put.amount();
    }
  }

  static String ofMember(Path data) {
    try (var cluster = TestCluster.start(Amounts::new)) {
      cluster.propose(new Amounts.Put(1)).join();
      assertThatThrownBy(cluster.propose(new Amounts.Put(-1))::join)
          .hasMessageContaining("negative");
      var replica = cluster.replica(1);
      replica.read(state -> state.amounts().size()).join(); // it has then applied both

      var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
      NodeMetrics metrics = NodeMetrics.bind(replica.node(), registry);
      new DiskSpaceMetrics(data.toFile()).bindTo(registry);
      String scrape = registry.scrape();
      metrics.close();
      return scrape;
    }
  }

  static String ofHost(Path data) throws IOException {
    try (var host = PaxosHost.builder().self(1).members(Loopback.members(1)).data(data).start()) {
      var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
      HostMetrics metrics = HostMetrics.bind(host, registry);
      String scrape = registry.scrape();
      metrics.close();
      return scrape;
    }
  }

  /** Starts the server as its main method does, but in this process. */
  static String ofCoordinationServer(Path data) throws Exception {
    CommandLine line = (CommandLine) method("commandLine").invoke(null);
    line.parseArgs(
        "--id=1",
        "--members=" + Loopback.members(1),
        "--data=" + data,
        "--port=0",
        "--segment-size=1MiB",
        "--set=max-reconnect=50ms");
    Object options = method("options").invoke(line.getCommand(), Map.of());
    try (RunningServer server =
        ((ServerProcess.Starter) method("prepare").invoke(null, options)).start()) {
      URI page = server.serveStatus(OperationsOptions.onPort(0));
      try (InputStream answer = page.resolve("metrics").toURL().openStream()) {
        return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
      }
    }
  }

  private static Method method(String name) {
    Method method =
        Stream.of(CoordinationServer.class.getDeclaredMethods())
            .filter(it -> it.getName().equals(name))
            .findAny()
            .orElseThrow();
    method.setAccessible(true);
    return method;
  }
}
