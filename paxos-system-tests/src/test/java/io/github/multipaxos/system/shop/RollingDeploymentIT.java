package io.github.multipaxos.system.shop;

import static io.github.multipaxos.testkit.process.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.system.shop.NewShop.Command;
import io.github.multipaxos.system.shop.NewShop.Order;
import io.github.multipaxos.system.shop.NewShop.Refund;
import io.github.multipaxos.system.shop.NewShop.Reply;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys a release with a new component and a new record, while clients try to use both. */
@Tag("full")
class RollingDeploymentIT {

  private static final Duration WAIT = Duration.ofSeconds(90);

  @TempDir private Path directory;

  private final String members =
      "1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d"
          .formatted(Loopback.freePort(), Loopback.freePort(), Loopback.freePort());
  private final List<Integer> ports =
      List.of(Loopback.freePort(), Loopback.freePort(), Loopback.freePort());
  private final Map<Integer, Child> running = new TreeMap<>();
  private final List<PaxosClient<Command, Reply, String>> clients = new ArrayList<>();
  private final List<Thread> load = new ArrayList<>();
  private final AtomicLong ids = new AtomicLong();
  private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<Long> rejected = ConcurrentHashMap.newKeySet();
  private final AtomicInteger unreadable = new AtomicInteger();
  private final AtomicInteger newlyApplied = new AtomicInteger();
  private volatile boolean isOver;
  private int starts;

  @AfterEach
  void close() throws InterruptedException {
    isOver = true;
    clients.forEach(PaxosClient::close);
    running.values().forEach(Child::close);
    for (Thread thread : load) {
      thread.join();
    }
  }

  private void start(int id, String release) throws IOException {
    running.put(
        id,
        Jvm.small(128)
            .main(ShopMember.class)
            .add(release, id, members, directory.resolve("node-" + id), ports.get(id - 1))
            .start(directory.resolve("output-" + ++starts)));
  }

  private void awaitWhileAllRun(Callable<Boolean> condition) {
    await()
        .failFast(
            () -> running.values().forEach(it -> assertThat(it.isAlive()).as(it::output).isTrue()))
        .until(condition);
  }

  private void deploy(int id, String release) throws IOException {
    running.get(id).kill();
    start(id, release);
    awaitWhileAllRun(() -> running.get(id).output().contains(ShopMember.READY));
    int before = acknowledged.size();
    awaitWhileAllRun(() -> acknowledged.size() > before + 50);
  }

  private void awaitRejections() {
    int before = unreadable.get();
    awaitWhileAllRun(() -> unreadable.get() > before + 10);
    assertThat(newlyApplied).hasValue(0);
  }

  private void work(PaxosClient<Command, Reply, String> client) {
    while (!isOver) {
      send(client, new Order(ids.incrementAndGet(), Optional.of("gift")), true);
      send(client, new Refund(ids.incrementAndGet()), true);
      send(client, new Order(ids.incrementAndGet(), Optional.empty()), false);
    }
  }

  private void send(PaxosClient<Command, Reply, String> client, Command command, boolean isNew) {
    try {
      client.exec(command, Duration.ofSeconds(3)).join();
      acknowledged.add(command.id());
      newlyApplied.addAndGet(isNew ? 1 : 0);
    } catch (CompletionException e) {
      if (e.getCause() instanceof RejectedException || e.getCause() instanceof RefusedException) {
        rejected.add(command.id());
      }
      if (e.getCause() instanceof RejectedException why
          && why.code().equals(ErrorCodes.UNREADABLE_COMMAND)) {
        unreadable.incrementAndGet();
      }
    }
  }

  @Test
  void stopsNoMemberAndLosesNoCommandAlsoWhenItIsRolledBackHalfway() throws Exception {
    for (int id = 1; id <= 3; id++) {
      start(id, "old");
      clients.add(
          RemoteClient.builder(NewShop.SERVICE)
              .seeds("127.0.0.1:" + ports.get(id - 1))
              .stayWithFirstSeed()
              .start());
    }
    awaitWhileAllRun(
        () -> running.values().stream().allMatch(it -> it.output().contains(ShopMember.READY)));
    for (PaxosClient<Command, Reply, String> client : clients) {
      client.exec(new Order(ids.incrementAndGet(), Optional.empty()), WAIT).join();
      Thread thread = new Thread(() -> work(client));
      load.add(thread);
      thread.start();
    }

    deploy(1, "new");
    deploy(2, "new");
    awaitRejections();
    deploy(2, "old");
    awaitRejections();
    deploy(2, "new");
    deploy(3, "new");
    awaitWhileAllRun(() -> newlyApplied.get() > 50);
    isOver = true;
    for (Thread thread : load) {
      thread.join();
    }

    for (PaxosClient<Command, Reply, String> client : clients) {
      List<Long> applied =
          client.query(Consistency.LINEARIZABLE, new Refund(0), WAIT).join().value().ids();
      assertThat(applied).doesNotHaveDuplicates();
      assertThat(Set.copyOf(applied).containsAll(acknowledged)).isTrue();
      assertThat(applied).noneMatch(rejected::contains);
    }
  }
}
