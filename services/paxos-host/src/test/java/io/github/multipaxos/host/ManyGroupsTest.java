package io.github.multipaxos.host;

import static io.github.multipaxos.host.TestHosts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("full")
@Isolated("counts the file descriptors of the process, and collects garbage")
class ManyGroupsTest {

  /** The syncs of new directories overlap. */
  private static final int AT_ONCE = 100;

  @TempDir private Path root;
  private final ExecutorService starters = Executors.newCachedThreadPool();

  @AfterEach
  void stopStarters() {
    starters.shutdown();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void leavesNoThreadDescriptorOrReplicaOfAThousandGroupsBehind() throws IOException {
    try (TestHosts hosts = new TestHosts(root, 1)) {
      hosts.start(1, "main", "cluster=many", "segment-bytes=32k").whenReady().join();
      List<WeakReference<?>> closed = new ArrayList<>(startAndClose(hosts, 0));
      long descriptors = descriptors();

      for (int first = AT_ONCE; first < 1000; first += AT_ONCE) {
        closed.addAll(startAndClose(hosts, first));
      }

      await().until(() -> descriptors() <= descriptors + 20); // jars are opened on demand
      await()
          .until(
              () -> {
                System.gc();
                return closed.stream().allMatch(it -> it.get() == null);
              });
      assertThat(hosts.host(1).groups()).containsOnlyKeys("main");
    }
    await()
        .untilAsserted(
            () ->
                assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(it -> it.getName().startsWith("paxos-many")));
  }

  /** Returns the state machines, which every part of a replica can reach. */
  private List<WeakReference<?>> startAndClose(TestHosts hosts, int first) {
    List<CompletableFuture<WeakReference<?>>> machines = new ArrayList<>();
    for (int i = first; i < first + AT_ONCE; i++) {
      String group = "g" + i;
      machines.add(CompletableFuture.supplyAsync(() -> startAndClose(hosts, group), starters));
    }
    return machines.stream().<WeakReference<?>>map(CompletableFuture::join).toList();
  }

  private static WeakReference<?> startAndClose(TestHosts hosts, String group) {
    Total total = new Total(hosts.release);
    var builder = PaxosNode.builder(total, Codec.longs());
    hosts.host(1).group(group).accept(builder);
    try (PaxosNode<Long, Long> node = builder.start()) {
      assertThat(node.propose(1L).join()).isEqualTo(1);
      return new WeakReference<>(total);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long descriptors() throws IOException {
    try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
      return open.count();
    }
  }
}
