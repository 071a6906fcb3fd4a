package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.spi.DurableLog;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import java.util.stream.IntStream;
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

  /** Returns a group's usual log, which runs an action before it opens. */
  private static DurableLog logOf(PaxosHost host, String group, Runnable beforeOpening) {
    FileLog real =
        FileLog.in(host.directoryOf(group), FileLogOptions.DEFAULT.withSegmentBytes(1 << 16));
    InvocationHandler handler =
        (log, method, arguments) -> {
          if (method.getName().equals("open")) {
            beforeOpening.run();
          }
          return method.invoke(real, arguments);
        };
    Class<?>[] type = {DurableLog.class};
    return (DurableLog) Proxy.newProxyInstance(type[0].getClassLoader(), type, handler);
  }

  private static PaxosNode.Builder<Long, Long> builder(
      TestHosts hosts, Consumer<PaxosNode.Builder<?, ?>> group) {
    var node = PaxosNode.builder(new Total(hosts.release), Codec.longs());
    group.accept(node);
    return node;
  }

  @Test
  void foundsAGroupWithTheMembersOfOneThatIsStillOpening() throws Exception {
    try (TestHosts hosts = new TestHosts(root, 2)) {
      try (VirtualHosts earlier =
          new VirtualHosts(root, 2) {
            @Override
            String address(int id) {
              return hosts.address(id);
            }
          }) {
        earlier.found("old").start(3, "old");
        earlier.change(1, to -> to.replace(2, 3, hosts.address(3)));
        earlier.plus(1, "old", 1);
      }
      PaxosHost host = hosts.start(1, "");
      CompletableFuture<Void> isOpening = new CompletableFuture<>();
      Runnable slowDisk =
          () -> {
            isOpening.complete(null);
            hosts.release.join();
          };
      var old = builder(hosts, host.group("old")).log(logOf(host, "old", slowDisk));
      Future<?> first = threads.submit(old::start);
      isOpening.join();

      hosts.add(1, "new");
      hosts.start(3, "new");
      hosts.until(() -> !HostedGroup.isWaiting(NodeHandle.of(hosts.node(1, "new")).status()));
      hosts.release.complete(null);
      first.get();

      assertThat(hosts.voters(1, "new")).containsExactly(1, 3);
    }
  }

  @Test
  void foundsGroupsAtTheSameTime() throws Exception {
    try (TestHosts hosts = new TestHosts(root, 1)) {
      PaxosHost host = hosts.start(1, "");
      Phaser together = new Phaser(3);

      var nodes =
          host.startGroups(
              List.of("a", "b", "c"),
              (name, group) ->
                  builder(hosts, group)
                      .log(logOf(host, name, together::arriveAndAwaitAdvance))
                      .start());

      assertThat(nodes).containsOnlyKeys("a", "b", "c").isEqualTo(host.groups());
    }
  }

  @Test
  void startsGroupsWithADirectoryFirstAndThenTheMainGroup() throws Exception {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      PaxosHost host = hosts.found("z").start(1, "");
      List<String> order = new ArrayList<>();

      host.startGroups(
          List.of("a", "main", "z", "a"),
          (name, group) -> {
            order.add(name);
            return builder(hosts, group).start();
          });

      assertThat(order).containsExactly("z", "main", "a");
      assertThat(hosts.plus(1, "a", 5)).isEqualTo(5);
    }
  }

  @Test
  void closesOnlyWhatItHasStartedIfOneStartFails() throws Exception {
    try (VirtualHosts hosts = new VirtualHosts(root, 1)) {
      PaxosHost host = hosts.found("other").host(1);
      List<String> closed = new ArrayList<>();
      PaxosHost.Starter<AutoCloseable> starter =
          (name, group) -> {
            builder(hosts, group).start();
            if (name.equals("b")) {
              throw new IOException("no service");
            }
            return () -> closed.add(name);
          };

      assertThatThrownBy(() -> host.startGroups(List.of("a", "b", "c"), starter))
          .isInstanceOf(IOException.class)
          .hasMessage("no service");
      assertThatThrownBy(() -> host.startGroups(List.of("other"), starter))
          .hasMessageContaining("was started on this host already");

      assertThat(closed).containsExactly("a");
      assertThat(host.groups()).containsOnlyKeys("other");
      assertThat(host.directoryOf("c")).doesNotExist();
      hosts.add(1, "b");
      assertThat(hosts.plus(1, "b", 5)).isEqualTo(5);
    }
  }

  @Test
  void endsTheStartOfSeveralGroupsWhenTheHostCloses() throws Exception {
    try (TestHosts hosts = new TestHosts(root, 1)) {
      PaxosHost host = hosts.start(1, "");
      CompletableFuture<Void> isOpening = new CompletableFuture<>();
      Runnable slowDisk =
          () -> {
            isOpening.complete(null);
            TestHosts.await().until(() -> !host.isRunning());
          };
      List<String> names = IntStream.range(0, 12).mapToObj(it -> "g" + it).toList();
      PaxosHost.Starter<PaxosNode<?, ?>> starter =
          (name, group) -> builder(hosts, group).log(logOf(host, name, slowDisk)).start();
      Future<?> start = threads.submit(() -> host.startGroups(names, starter));
      isOpening.join();

      host.close();

      assertThatThrownBy(start::get).hasCauseInstanceOf(IllegalStateException.class);
      assertThat(host.directoryOf("g11")).doesNotExist();
      PaxosHost again = hosts.start(1, "");
      assertThat(again.startGroups(names, (name, group) -> builder(hosts, group).start()))
          .hasSize(12);
    }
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
