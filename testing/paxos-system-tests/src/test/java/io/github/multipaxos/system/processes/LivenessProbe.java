package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Probes {@code /live} of every process of a cluster all the time, as a supervisor does. Needs
 * nodes with the option {@code --status-port}.
 */
final class LivenessProbe implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final HttpClient client = HttpClient.newHttpClient();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService probes = Executors.newCachedThreadPool();
  private final Set<KvProcess> probed = ConcurrentHashMap.newKeySet(); // at the moment
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final AtomicLong successes = new AtomicLong();
  private final KvCluster cluster;

  private LivenessProbe(KvCluster cluster) {
    this.cluster = cluster;
  }

  static LivenessProbe start(KvCluster cluster) {
    LivenessProbe probe = new LivenessProbe(cluster);
    probe.timer.scheduleWithFixedDelay(probe::probeAll, 0, 100, TimeUnit.MILLISECONDS);
    return probe;
  }

  /** Probes all nodes at the same time, because a paused one does not answer. */
  private void probeAll() {
    for (KvProcess node : cluster.nodes()) {
      if (probed.add(node)) {
        probes.execute(
            () -> {
              probe(node);
              probed.remove(node);
            });
      }
    }
  }

  /** Probes a process. A failure does not count if the test has killed or paused the process. */
  private void probe(KvProcess node) {
    int life = node.life();
    if (!node.isServing()) {
      return;
    }
    String answer = ask(node);
    if (answer.startsWith("live\n")) {
      successes.incrementAndGet();
    } else if (node.life() == life && node.isServing()) {
      failures.add("node " + node.id() + ": " + answer);
    }
  }

  private String ask(KvProcess node) {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(node.statusPage().resolve("live")).timeout(TIMEOUT).build();
      HttpResponse<String> answer = client.send(request, BodyHandlers.ofString());
      return answer.body();
    } catch (IOException | RuntimeException e) {
      return e.toString();
    } catch (InterruptedException e) {
      return "the test has ended";
    }
  }

  /** Checks that every healthy process was live all the time. */
  void verify() {
    assertThat(successes).hasPositiveValue();
    assertThat(failures).isEmpty();
  }

  @Override
  public void close() {
    timer.shutdownNow();
    probes.shutdownNow();
  }
}
