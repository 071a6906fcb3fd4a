package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Grant;
import io.github.multipaxos.Registration;
import io.github.multipaxos.testkit.memory.MemoryCluster;
import io.github.multipaxos.testkit.simulation.engine.HeldClock;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tasks that run while their node leads. Only tests about elections have a second voter. */
class LeaderTaskTest {

  private final BlockingQueue<Run> runs = new LinkedBlockingQueue<>();
  private final HeldClock clock = new HeldClock();
  private MemoryCluster<Alarms, String, Long> cluster;

  private record Run(int node, Grant grant, String rung, CompletableFuture<Void> interrupted) {
    void assertEnds() {
      interrupted.join();
      grant.lost().join();
      assertThat(grant.isValid()).isFalse();
    }
  }

  @AfterEach
  void close() {
    cluster.close();
    clock.close();
  }

  private MemoryCluster<Alarms, String, Long> start(int nodes) {
    return MemoryCluster.start(
        nodes, Alarms::new, Codec.strings(), (alarms, node) -> clock.attach(node));
  }

  private Registration register(int id) {
    Alarms alarms = cluster.machine(id);
    return cluster.node(id).whileLeading(grant -> runUntilInterrupted(id, grant, alarms.rung));
  }

  private void runUntilInterrupted(int id, Grant grant, String rung) {
    Run run = new Run(id, grant, rung, new CompletableFuture<>());
    runs.add(run);
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      run.interrupted.complete(null);
    }
  }

  private void beginEpoch() {
    cluster.join(2);
    cluster.node(1).changeMembers(it -> it.addLearner(2, cluster.addressOf(2))).join();
  }

  @Test
  void movesToTheNextLeaderWithAHigherTokenAndTheWholeState() throws Exception {
    cluster = start(3);
    cluster.node(1).propose("before 0").join();
    int first = cluster.node(1).details().leader().orElseThrow().value();
    for (int id = 1; id <= 3; id++) {
      register(id);
    }
    Run old = runs.take();
    long slot = cluster.node(first).propose("last 0").join();

    cluster.isolate(old.node);

    old.assertEnds();

    Run next = runs.take();
    assertThat(next.grant.token()).isGreaterThan(old.grant.token()).isGreaterThan(slot);
    assertThat(next.rung).contains("last@");
  }

  @Test
  void beginsAgainAfterAChangeOfTheMembers() throws Exception {
    cluster = start(1);
    register(1);
    Run old = runs.take();
    Waiter.POLLING.await("a valid grant", old.grant::isValid);

    beginEpoch();

    old.assertEnds();
    assertThat(runs.take().grant.token()).isGreaterThan(old.grant.token());
  }

  @Test
  void waitsForTheRunOfTheEarlierTerm() throws Exception {
    cluster = start(1);
    CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    BlockingQueue<Boolean> starts = new LinkedBlockingQueue<>();
    cluster
        .node(1)
        .whileLeading(
            grant -> {
              starts.add(mayReturn.isDone());
              mayReturn.join();
            });
    register(1);
    starts.take();
    runs.take();

    beginEpoch();
    runs.take(); // the other task shows that the next term has begun
    cluster.node(1).propose("a 0").join();
    mayReturn.complete(null);

    assertThat(starts.take()).isTrue();
  }

  @Test
  void hasReturnedWhenItsRegistrationOrItsNodeIsClosed() throws Exception {
    cluster = start(1);
    Registration registration = register(1);
    Run first = runs.take();
    register(1);
    Run second = runs.take();

    registration.close();
    registration.close();
    assertThat(first.interrupted).isDone();
    assertThat(second.interrupted).isNotDone();

    cluster.node(1).close();
    assertThat(second.interrupted).isDone();
    register(1).close();
    assertThat(runs).isEmpty();
  }

  @Test
  void endsWhenItsNodeFails() throws Exception {
    cluster = start(1);
    register(1);
    Run run = runs.take();

    cluster.machine(1).isFragile = true;
    var _ = cluster.node(1).propose(Alarms.CRASH);

    run.assertEnds();
  }

  @Test
  void mayCloseItsOwnNode() throws Exception {
    cluster = start(1);
    var node = cluster.node(1);

    node.whileLeading(grant -> node.close());

    assertThat(node.awaitStop()).isEmpty();
  }

  @Test
  void runsAgainInItsTermAfterAnExceptionButNotAfterAReturn() throws Exception {
    cluster = start(1);
    BlockingQueue<Grant> returning = new LinkedBlockingQueue<>();
    cluster.node(1).whileLeading(returning::add);
    Grant kept = returning.take();
    AtomicInteger attempts = new AtomicInteger();
    cluster
        .node(1)
        .whileLeading(
            grant -> {
              if (attempts.incrementAndGet() == 1) {
                throw new IllegalStateException("a bug");
              }
              runUntilInterrupted(1, grant, "");
            });

    assertThat(runs.take().grant.token()).isEqualTo(kept.token());
    assertThat(returning).isEmpty();
    Waiter.POLLING.await("a valid grant", kept::isValid);
    cluster.node(1).close();
    kept.lost().join();
  }

  @Test
  void neverLosesAGrantThatItHasClosed() throws Exception {
    cluster = start(1);
    Registration registration = register(1);
    Run run = runs.take();

    run.grant.close();

    assertThat(run.grant.isValid()).isFalse();
    registration.close();
    assertThat(run.grant.lost()).isNotDone();
  }
}
