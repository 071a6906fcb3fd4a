package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.spi.DurableLog;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several threads start the groups of one host. */
class ParallelStartTest {

  private final ExecutorService threads = Executors.newCachedThreadPool();

  @TempDir private Path root;

  @AfterEach
  void close() {
    threads.shutdownNow();
  }

  @Test
  void addsNoGroupUntilAStartThatIsUnderWayHasEnded() throws Exception {
    try (TestHosts hosts = new TestHosts(root, 1)) {
      CompletableFuture<Void> isOpening = new CompletableFuture<>();
      InvocationHandler slowDisk =
          (log, method, arguments) -> {
            isOpening.complete(null);
            hosts.release.join();
            throw new IllegalStateException("a broken disk");
          };
      Class<?>[] type = {DurableLog.class};
      var slow = PaxosNode.builder(new Total(hosts.release), Codec.longs());
      hosts.start(1, "").group("a").accept(slow);
      slow.log((DurableLog) Proxy.newProxyInstance(type[0].getClassLoader(), type, slowDisk));
      Future<?> first = threads.submit(slow::start);
      isOpening.join();

      FutureTask<?> second = new FutureTask<>(() -> hosts.add(1, "b"));
      Thread thread = new Thread(second);
      thread.start();
      TestHosts.await().until(() -> second.isDone() || thread.getState() == Thread.State.WAITING);
      assertThat(hosts.host(1).directoryOf("b")).doesNotExist();

      hosts.release.complete(null);
      assertThatThrownBy(first::get).hasMessageContaining("a broken disk");
      second.get();
      assertThat(hosts.plus(1, "b", 5)).isEqualTo(5);
    }
  }

  @Test
  void stopsWaitingForAStartWhenTheHostStops() {
    Replicas replicas = new Replicas();
    replicas.opening("a");
    Future<?> waiting = threads.submit(replicas::whenOpened);

    replicas.refuseMore();

    assertThatThrownBy(waiting::get).hasMessageContaining("its host has stopped");
  }

  @Test
  void addsGroupsWhileOthersOpenTheirDirectories() throws Exception {
    try (TestHosts hosts = new TestHosts(root, 1).found("a b")) {
      hosts.plus(1, "a", 5);
      hosts.plus(1, "b", 5);
      hosts.start(1, "", "existing=true");
      List<Callable<Long>> starts =
          Stream.of("a", "b", "c", "d", "e", "f")
              .<Callable<Long>>map(
                  group ->
                      () -> {
                        hosts.add(1, group);
                        return hosts.plus(1, group, 1);
                      })
              .toList();

      assertThat(threads.invokeAll(starts))
          .map(Future::get)
          .containsExactly(6L, 6L, 1L, 1L, 1L, 1L);
    }
  }
}
