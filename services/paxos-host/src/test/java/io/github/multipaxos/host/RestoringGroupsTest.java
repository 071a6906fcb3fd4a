package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the threads of a host whose groups restore their snapshots (rule E15). */
@Tag("full")
class RestoringGroupsTest {

  private final AtomicInteger restores = new AtomicInteger();
  private final CompletableFuture<Void> latch = new CompletableFuture<>();
  private final List<NodeEvent> events = new CopyOnWriteArrayList<>();
  @TempDir Path root;

  private final class Held implements StateMachine<Long, Long> {
    private final Total total = new Total(latch);

    @Override
    public Long apply(Long command, Moment at) {
      return total.apply(command, at);
    }

    @Override
    public Snapshot snapshot() {
      return total.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      restores.incrementAndGet();
      latch.join();
      total.restore(in);
    }
  }

  /** Restarts the second of two hosts, without whose votes nothing is chosen. */
  private FutureTask<?> restart(TestHosts hosts, List<String> groups) throws IOException {
    hosts.found(String.join(" ", groups));
    for (String group : groups) {
      hosts.plus(2, group, 1);
      hosts.node(2, group).snapshot().join();
    }
    PaxosHost host = hosts.start(2, "");
    FutureTask<?> start =
        new FutureTask<>(
            () ->
                host.startGroups(
                    groups,
                    (name, place) -> {
                      var node = PaxosNode.builder(new Held(), Codec.longs()).listener(events::add);
                      place.accept(node);
                      return node.start();
                    }));
    new Thread(start).start();
    groups.forEach(it -> assertThat(hosts.plus(1, it, 1)).isEqualTo(2));
    return start;
  }

  @Test
  void allGroupsVoteWhileEightRestore() throws Exception {
    List<String> groups = List.of("main", "a", "b", "c", "d", "e", "f", "g", "h", "i");
    try (TestHosts hosts = new TestHosts(root, 2)) {
      FutureTask<?> start = restart(hosts, groups);
      hosts.until(() -> restores.get() == 8);
      assertThat(events).isEmpty();

      latch.complete(null);
      start.get();
      groups.forEach(it -> assertThat(hosts.plus(2, it, 1)).isEqualTo(3));
      hosts.until(() -> !events.isEmpty());
    }
  }

  @Test
  void aFailedRestoreTellsNoListenerAndFreesItsGroup() throws Exception {
    List<String> groups = List.of("main", "a");
    try (TestHosts hosts = new TestHosts(root, 2)) {
      FutureTask<?> start = restart(hosts, groups);
      latch.completeExceptionally(new IllegalStateException("unreadable"));
      assertThatThrownBy(start::get).hasCauseInstanceOf(IOException.class);

      for (String group : groups) {
        hosts.add(2, group);
        assertThat(hosts.plus(2, group, 1)).isEqualTo(3);
      }
      assertThat(events).isEmpty();
    }
  }

  @Test
  @Tag("full")
  void aStartThrowsIfItsHostClosesDuringTheRestore() throws Exception {
    try (TestHosts hosts = new TestHosts(root, 2)) {
      hosts.found("main");
      hosts.plus(2, "main", 1);
      hosts.node(2, "main").snapshot().join();
      PaxosHost host = hosts.start(2, "");
      var node = PaxosNode.builder(new Held(), Codec.longs());
      host.group("main").accept(node);
      var start = new FutureTask<>(node::start);
      new Thread(start).start();
      hosts.until(() -> restores.get() == 1);

      host.close();
      latch.completeExceptionally(new IllegalStateException("cut short"));

      assertThatThrownBy(start::get).hasMessageContaining("stopped while it restored");
    }
  }
}
