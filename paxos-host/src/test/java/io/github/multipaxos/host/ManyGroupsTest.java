package io.github.multipaxos.host;

import static io.github.multipaxos.host.TestHosts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ManyGroupsTest {

  @TempDir private Path root;

  @Test
  void refusesAGroupBeyondTheLimit() {
    Replicas replicas = new Replicas();
    IntStream.range(0, PaxosHost.MAX_GROUPS).forEach(it -> replicas.reserve("g" + it));

    assertThatIllegalStateException()
        .isThrownBy(() -> replicas.requireFree("more"))
        .withMessageContaining("at most 1024 groups");
    replicas.remove("g0");
    replicas.reserve("more");
  }

  @Tag("full")
  @Test
  @EnabledOnOs(OS.LINUX)
  void leavesNoThreadDescriptorOrReplicaOfAThousandGroupsBehind() throws IOException {
    try (TestHosts hosts = new TestHosts(root, 1)) {
      hosts.start(
          1,
          "",
          "cluster=many",
          "tick=50ms",
          "heartbeat=100ms",
          "election-timeout=300ms",
          "segment-bytes=32k");
      List<WeakReference<?>> closed = new ArrayList<>(startAndClose(hosts, 0));
      long descriptors = descriptors();

      for (int first = 100; first < 1000; first += 100) {
        closed.addAll(startAndClose(hosts, first));
      }

      await().until(() -> descriptors() <= descriptors);
      await()
          .until(
              () -> {
                System.gc();
                return closed.stream().allMatch(it -> it.get() == null);
              });
      assertThat(hosts.host(1).groups()).isEmpty();
    }
    await()
        .untilAsserted(
            () ->
                assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(it -> it.getName().startsWith("paxos-many")));
  }

  /** Returns the state machines, which every part of a replica can reach. */
  private static List<WeakReference<?>> startAndClose(TestHosts hosts, int first)
      throws IOException {
    List<WeakReference<?>> machines = new ArrayList<>();
    List<PaxosNode<Long, Long>> nodes = new ArrayList<>();
    for (int i = first; i < first + 100; i++) {
      Total total = new Total(hosts.release);
      var builder = PaxosNode.builder(total, Codec.longs());
      hosts.host(1).group("g" + i).accept(builder);
      nodes.add(builder.start());
      machines.add(new WeakReference<>(total));
    }
    nodes.stream()
        .map(it -> it.propose(1L))
        .toList()
        .forEach(it -> assertThat(it.join()).isEqualTo(1));
    nodes.forEach(PaxosNode::close);
    return machines;
  }

  private static long descriptors() throws IOException {
    try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
      return open.count();
    }
  }
}
