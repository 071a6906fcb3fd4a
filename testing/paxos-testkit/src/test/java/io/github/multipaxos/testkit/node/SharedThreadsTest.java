package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.THREADS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.host.Guest;
import io.github.multipaxos.node.host.NodeSlot;
import io.github.multipaxos.node.host.SharedThreads;
import io.github.multipaxos.node.identity.LocalNode;
import io.github.multipaxos.node.identity.VoterDirectories;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Handshake;
import io.github.multipaxos.spi.PeerMemory;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups on the threads of one host. */
class SharedThreadsTest {

  private static final AtomicInteger NAMES = new AtomicInteger();

  private final String name = "host" + NAMES.incrementAndGet();
  private final CompletableFuture<String> fatal = new CompletableFuture<>();
  private final Observations<String> told = new Observations<>();
  private final List<Gate> gates = new ArrayList<>();
  private final List<Cluster<Journal>> clusters = new ArrayList<>();
  private final List<WeakReference<NodeSlot<?, ?>>> slots = new CopyOnWriteArrayList<>();
  private final SharedThreads host =
      new SharedThreads(
          name, PaxosConfig.builder().closeTimeout(Observations.MAX_WAIT).build(), fatal::complete);

  @AfterEach
  void close() {
    gates.forEach(Gate::open);
    clusters.forEach(Cluster::close);
    host.close();
  }

  /** Places the given member of a cluster on the host. */
  private TestMember<Journal> hosted(Cluster<Journal> cluster, int id, boolean isApart) {
    clusters.add(cluster);
    String group = "g" + clusters.size();
    Guest<PaxosNode<?, ?>> guest =
        new Guest<>() {
          @Override
          public void placed(NodeSlot<?, ?> slot) {
            slots.add(new WeakReference<>(slot)); // A closed group must remain collectable.
          }

          @Override
          public void started(PaxosNode<?, ?> node) {
            told.add("started " + node.group().orElseThrow());
          }

          @Override
          public void startFailed(Throwable cause) {
            told.add("refused " + group);
          }

          @Override
          public void stopped(Optional<String> failure) {
            told.add((failure.isPresent() ? "failed " : "closed ") + group);
          }
        };
    return cluster
        .testMember(id)
        .hostedBy(isApart ? host.tenancyApart(group, guest) : host.tenancy(group, guest));
  }

  private TestMember<Journal> group() {
    return hosted(THREADS.quick(1), 1, false);
  }

  private static TestMember<Journal> started(TestMember<Journal> group) {
    group.start();
    group.write();
    return group;
  }

  private Gate gate() {
    gates.add(new Gate());
    return gates.get(gates.size() - 1);
  }

  /** Returns a member that has no quorum, so that its loop or the watchdog fails its operations. */
  private TestMember<Journal> withoutQuorum() {
    TestMember<Journal> group = hosted(THREADS.quick(3), 1, false);
    group.start();
    return group;
  }

  private static void hangInCallbackOfFailure(TestMember<Journal> group, Gate gate) {
    Thread test = Thread.currentThread();
    CompletableFuture<Boolean> isOnNode;
    do { // a future that has failed already runs the callback here
      CompletableFuture<Boolean> runs = new CompletableFuture<>();
      isOnNode = runs;
      var _ =
          group
              .propose("x", Duration.ofMillis(20))
              .whenComplete(
                  (result, failure) -> {
                    runs.complete(!Thread.currentThread().equals(test));
                    if (runs.join()) {
                      gate.pass();
                    }
                  });
    } while (!isOnNode.join());
  }

  @Test
  void groupsThatHangInAnyKindOfApplicationCodeLeaveAnotherServing() {
    Gate listening = gate();
    TestMember<Journal> healthy = started(group());
    List<TestMember<Journal>> groups =
        IntStream.range(0, 8).mapToObj(i -> started(group())).toList();
    for (int i = 0; i < groups.size(); i += 4) {
      groups.get(i).machine().holdUp("hangs", gate());
      var _ = groups.get(i).propose("hangs");
      groups.get(i + 1).machine().beforeWriting(gate()::pass);
      var unusedSlot = groups.get(i + 1).node().snapshot();
      groups.get(i + 2).machine().beforeCapture(gate()::pass);
      unusedSlot = groups.get(i + 2).node().snapshot();
      Gate querying = gate();
      var unusedResult =
          groups
              .get(i + 3)
              .read(
                  machine -> {
                    querying.pass();
                    return 0;
                  });
    }
    group().listener(event -> listening.pass()).start();
    hangInCallbackOfFailure(withoutQuorum(), gate());
    gates.forEach(Gate::awaitSomebody);

    assertThat(OperationResult.of(healthy.propose("x")).isDone()).isTrue();
    assertThat(OperationResult.of(healthy.read(Journal::size)).isDone()).isTrue();
    assertThat(OperationResult.of(healthy.node().snapshot()).isDone()).isTrue();
    healthy.close();
    healthy.events().awaitOne("the last event", it -> it instanceof NodeEvent.Stopped);
  }

  @Test
  void groupsWithSlowCommandsGiveUpTheirThreadInTheMiddleOfASlot() {
    Map<Thread, Stint> latest = new ConcurrentHashMap<>();
    Map<Journal, List<Stint>> stints = new HashMap<>();
    List<TestMember<Journal>> groups = // more than the pool has threads
        IntStream.range(0, 9).mapToObj(i -> started(group())).toList();
    for (TestMember<Journal> group : groups) {
      Journal journal = group.machine();
      List<Stint> own = new CopyOnWriteArrayList<>();
      stints.put(journal, own);
      journal.beforeEach(
          command -> {
            own.add(
                latest.compute(
                    Thread.currentThread(),
                    (thread, last) ->
                        last != null && last.of().equals(journal)
                            ? last
                            : new Stint(journal, new Object())));
            LockSupport.parkNanos(1_000_000);
          });
    }

    Waiter.POLLING.await(
        "a slot that was applied in two stints",
        () -> {
          groups.stream()
              .flatMap(group -> IntStream.range(0, 30).mapToObj(i -> group.propose("slow")))
              .toList()
              .forEach(CompletableFuture::join);
          return stints.entrySet().stream().anyMatch(it -> splitsASlot(it.getKey(), it.getValue()));
        });
  }

  /** The time for which a thread applies the commands of one group without those of another. */
  private record Stint(Journal of, Object identity) {}

  private static boolean splitsASlot(Journal journal, List<Stint> stints) {
    List<Journal.Entry> slow =
        journal.entries().stream().filter(it -> it.command().equals("slow")).toList();
    return IntStream.range(1, slow.size())
        .anyMatch(
            i ->
                slow.get(i).at().slot() == slow.get(i - 1).at().slot()
                    && !stints.get(i).equals(stints.get(i - 1)));
  }

  @Test
  void aCallbackThatHangsLeavesTheOtherFuturesOfItsGroupCompleting() {
    TestMember<Journal> group = withoutQuorum();
    hangInCallbackOfFailure(group, gate());

    assertThat(OperationResult.of(group.propose("y", Duration.ofMillis(20))).isDone()).isFalse();
  }

  @Test
  void aSoleVoterDoesNotSyncOnTheSharedLoop() {
    TestMember<Journal> group = group();
    Logs logs = new Logs(clusters.get(0));

    started(group);

    assertThat(logs.of(group).hasAppendedNow()).isFalse();
  }

  @Test
  void aGroupThatThrowsStopsAlone() {
    TestMember<Journal> healthy = started(group());
    TestMember<Journal> broken = started(group());
    broken
        .machine()
        .beforeEach(
            command -> {
              throw new IllegalStateException("a bug");
            });

    var _ = broken.propose("x");

    assertThat(broken.awaitFailure()).contains("a bug");
    assertThat(OperationResult.of(healthy.propose("x")).isDone()).isTrue();
    assertThat(told.all()).containsExactly("started g1", "started g2", "failed g2");
    assertThat(fatal).isNotDone();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void applyMayNeitherProposeToAnotherGroupNorWaitForIt(boolean isApart) {
    TestMember<Journal> group = started(hosted(THREADS.quick(1), 1, isApart));
    TestMember<Journal> other = withoutQuorum();
    CompletableFuture<Void> never = other.node().whenReady();
    Observations<OperationResult> results = new Observations<>();
    group
        .machine()
        .beforeEach(
            command -> {
              assertThatIllegalStateException().isThrownBy(never::join);
              results.add(OperationResult.of(other.propose("inside")));
            });

    assertThat(OperationResult.of(group.propose("x")).isDone()).isTrue();

    assertThat(results.all())
        .contains(new OperationResult.Rejected(ErrorCodes.INSIDE_STATE_MACHINE));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void runningOutOfMemoryStopsAllGroups(boolean isApart) {
    TestMember<Journal> other = started(hosted(THREADS.quick(1), 1, !isApart));
    TestMember<Journal> group = started(hosted(THREADS.quick(1), 1, isApart));
    group
        .machine()
        .beforeEach(
            command -> {
              throw new OutOfMemoryError("Java heap space");
            });

    var _ = group.propose("x");

    assertThat(other.awaitFailure()).contains("group g2", "OutOfMemoryError");
    assertThat(fatal.join()).isEqualTo(other.awaitFailure());
    assertThatIllegalStateException().isThrownBy(group()::start).withMessageContaining("g2");
  }

  @Test
  void aStartDoesNotWaitForListeningAndACallerThatStopsOneGroupStopsAll() {
    TestMember<Journal> other = started(group());
    CompletableFuture<LocalNode> node = new CompletableFuture<>();
    TestMember<Journal> emptied =
        group()
            .transport(
                plain ->
                    new ForwardingTransport(plain) {
                      @Override
                      public Handshake handshake(Identity self, String address, PeerMemory peers) {
                        Handshake handshake = super.handshake(self, address, peers);
                        node.complete(LocalNode.of(handshake));
                        return handshake;
                      }

                      @Override
                      public Duration redialTime() {
                        return Duration.ofHours(1);
                      }
                    });
    emptied.start();

    node.join().mistaken(NodeId.of(4), 901, new TreeSet<>(), new VoterDirectories(new TreeMap<>()));

    assertThat(other.awaitFailure()).contains("group g2", "must not found a second cluster");
    assertThat(fatal.join()).isEqualTo(other.awaitFailure());
  }

  @Test
  void closingHandsOverEveryLeadershipWhileAnotherGroupStillWaits() {
    TestMember<Journal> busy = started(group());
    Gate gate = gate();
    busy.machine().holdUp("slow", gate);
    CompletableFuture<String> slow = busy.propose("slow");
    Cluster<Journal> cluster = THREADS.steady(3);
    hosted(cluster, Cluster.LEADER, false);
    cluster.startLed().testMember(Cluster.LEADER).write();

    CompletableFuture<Void> closed = CompletableFuture.runAsync(host::closeNodes);

    cluster.awaitLeader(1, 3);
    gate.open();
    closed.join();
    assertThat(slow).isCompleted();
    assertThat(told.all()).contains("closed g1", "closed g2");
    assertThatIllegalStateException().isThrownBy(group()::start).withMessageContaining("closed");
    assertThat(told.all()).endsWith("refused g3");
  }

  @Test
  void aClosedGroupCanBeCollectedAndAClosedHostLeavesNoThread() {
    started(group());
    WeakReference<Journal> closed = closedGroup();

    while (closed.get() != null) { // a thread may still be on its way out of the last task
      System.gc();
    }
    host.close();

    Threads.named("paxos-" + name + "-").forEach(it -> Threads.awaitEnd(it.getName()));
    assertThat(told.all()).contains("closed g1", "closed g2");
  }

  private WeakReference<Journal> closedGroup() {
    TestMember<Journal> group = started(group());
    Logs.snapshot(group);
    group.close();
    clusters.remove(clusters.size() - 1).close();
    return new WeakReference<>(group.machine());
  }

  @Test
  void aGroupHasNoThreadOfItsOwn() {
    Logs.snapshot(started(group()));

    assertThat(Threads.named("paxos-" + clusters.get(0).name() + "-")).isEmpty();
  }

  @Test
  void aNodeKeepsTheFailureOfItsHostThatComesWhileItGivesUpItsReplica() throws Exception {
    PaxosNode<?, ?> node = withoutQuorum().node();
    NodeSlot<?, ?> slot = slots.get(0).get();

    synchronized (slot) { // The replica cannot finish leaving without this lock.
      assertThat(slot.vacate(() -> {})).isTrue();
      slot.end(Optional.of("the host must restart"));
      slot.end(Optional.empty());
    }

    assertThat(node.awaitStop()).contains("the host must restart");
  }
}
