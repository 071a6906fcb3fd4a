package io.github.multipaxos.system.compatibility;

import io.github.multipaxos.Moment;
import io.github.multipaxos.operations.NodeMetrics;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.TestCluster;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Guards the metrics of requests, which the nodes of {@link RunningNodeTest} do not have. */
class RequestMetricsTest {

  record Total(long value) {}

  static final class Echo extends RecordMachine<Total, Long, Long> {
    Echo() {
      super(new Total(0));
    }

    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  @Test
  void keepTheirNamesAndLabels() throws IOException {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    try (var cluster = TestCluster.start(Echo::new)) {
      NodeMetrics metrics = NodeMetrics.bind(cluster.replica(1).node(), registry);
      List<String> all = MetricNames.of(registry.scrape());
      metrics.close();

      RecordedLines.check(
          "request-metrics.txt",
          all.stream().filter(it -> it.startsWith("paxos_requests_")).toList());
    }
  }
}
