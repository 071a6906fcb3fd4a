package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule M12: what callers see of a new cluster. */
class FoundingTest {
  private static final Versions FOUNDED = new Versions(Versions.NEWEST_LEVEL, 1);
  private static final Versions LOWEST = new Versions(LevelRules.SERVED, 1);

  private final List<NodeEvent> events = new ArrayList<>();
  private PaxosConfig config = PaxosConfig.defaults();
  private int foundingVersion = 1;
  private DrivenCluster<Long, Long> cluster;
  private Driver driver;

  /** Answers each command with the command version at which it is applied. */
  private record Release(int newestCommandVersion, int foundingCommandVersion)
      implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return (long) at.commandVersion();
    }
  }

  private PaxosNode.Builder<Long, Long> release(int newest) {
    return PaxosNode.builder(new Release(newest, foundingVersion), Codec.longs()).config(config);
  }

  private void prepare(int size) {
    cluster = new DrivenCluster<>(size, id -> release(2));
    driver = cluster.driver();
  }

  /** Starts the founders, which greet each other. No time passes. */
  private void greet() {
    cluster.startAll();
    driver.settle();
  }

  private NodeStatus status(int id) {
    return NodeHandle.of(cluster.node(id)).status();
  }

  private Versions versionsWhenReady(int id) {
    driver.await(() -> Details.of(status(id)).health().isReady());
    return status(id).members().versions();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  void showsNoLeaderAndIsNotReadyBeforeItsUpgrade(int size) {
    prepare(size);
    cluster.startAll();
    cluster.node(1).addListener(events::add);
    CompletableFuture<Void> ready = cluster.node(size).whenReady();

    driver.await(
        () ->
            ready.isDone()
                || IntStream.rangeClosed(1, size)
                    .anyMatch(
                        id ->
                            status(id).members().clusterId() == 0
                                && (status(id).leader().isPresent()
                                    || status(id).role() == Role.LEADER
                                    || cluster.process(id).leaderToken() != 0)));

    assertThat(ready).isCompleted();
    assertThat(status(size).members().versions()).isEqualTo(FOUNDED);
    driver.advance(Duration.ofSeconds(10));
    assertThat(events).filteredOn(NodeEvent.LeaderChanged.class::isInstance).hasSize(1);
  }

  @Test
  void answersTheFirstOperationsAtTheFoundingCommandVersion() {
    foundingVersion = 2;
    prepare(3);
    cluster.startAll();

    CompletableFuture<Long> write = cluster.node(1).propose(7L);
    CompletableFuture<Integer> read =
        cluster.node(2).read(Consistency.LINEARIZABLE, Moment::commandVersion);

    assertThat(driver.await(write)).isEqualTo(2);
    assertThat(driver.await(read)).isEqualTo(2);
  }

  @Test
  void leavesANewerCommandVersionToTheDelay() {
    prepare(3);
    greet();

    assertThat(versionsWhenReady(1)).isEqualTo(FOUNDED);

    cluster.kill(3);
    cluster.start(3, release(1));
    assertThat(versionsWhenReady(3)).isEqualTo(FOUNDED);
  }

  @Test
  void letsAFounderRejoinThatIsRolledBackAfterItsGreeting() {
    foundingVersion = 2;
    prepare(3);
    greet();
    cluster.kill(3);
    assertThat(versionsWhenReady(1)).isEqualTo(LOWEST);

    cluster.start(3, release(1));

    assertThat(driver.await(cluster.node(3).propose(7L))).isEqualTo(1);
  }

  @Test
  void takesTheLatestGreetingOfAFounderThatRestartsDuringTheWait() {
    foundingVersion = 2;
    prepare(3);
    greet();
    cluster.kill(3);
    awaitFirstTerm();

    cluster.start(3, release(1));

    assertThat(versionsWhenReady(3)).isEqualTo(FOUNDED);
  }

  private void awaitFirstTerm() {
    driver.await(() -> status(1).chosenSlot() > 0 && status(2).chosenSlot() > 0);
  }

  @Test
  void rejectsWhatTimesOutWhileItWaitsForADeadFounderAndThenServes() {
    foundingVersion = 2;
    prepare(3);
    greet();
    cluster.kill(3);
    awaitFirstTerm();

    CompletableFuture<Long> patient = cluster.node(1).propose(7L);
    for (int id = 1; id <= 2; id++) { // one of them leads
      CompletableFuture<Long> hasty = cluster.node(id).propose(8L, Duration.ofMillis(100));
      assertThatThrownBy(() -> driver.await(hasty))
          .cause()
          .hasMessageContaining("the cluster is being founded")
          .isInstanceOfSatisfying(
              RejectedException.class, it -> assertThat(it.code()).isEqualTo(ErrorCodes.DEADLINE));
    }

    driver.advance(config.electionTimeout().multipliedBy(3));
    assertThat(patient).isCompleted();
    assertThat(cluster.node(1).whenReady()).isCompleted();
    assertThat(cluster.node(2).whenReady()).isCompleted();
    assertThat(cluster.process(cluster.leader()).leaderToken()).isPositive();
  }

  /** Rule N13. */
  @Test
  void doesNotWaitForAFounderThatStillListens() {
    foundingVersion = 2;
    foundWhileTheLastListensForAMinute();

    assertThat(versionsWhenReady(1).commands()).isEqualTo(2);
  }

  /** An operator who sees all members ready may restart one of them. */
  @Test
  void aFounderThatStillListensIsNotReady() {
    foundWhileTheLastListensForAMinute();
    driver.advance(Duration.ofSeconds(55));

    assertThat(cluster.node(3).details().leader()).isPresent();
    assertThat(cluster.node(3).whenReady()).isNotDone();
    assertThat(cluster.node(3).details().health().reasons())
        .anyMatch(it -> it.contains("does not vote yet"));

    driver.advance(Duration.ofSeconds(6));
    assertThat(cluster.node(3).whenReady()).isCompleted();
  }

  private void foundWhileTheLastListensForAMinute() {
    prepare(3);
    cluster.wrapTransport(
        3,
        transport ->
            new ForwardingTransport(transport) {
              @Override
              public Duration redialTime() {
                return Duration.ofMinutes(1);
              }
            });
    greet();
  }

  /** The last founder first answers the heartbeat after its listening, whenever that is due. */
  @ParameterizedTest
  @ValueSource(ints = {2480, 2500, 2520})
  void waitsForTheReportOfAFounderThatListensIfNoGreetingIsPassedOn(int redialMillis) {
    foundingVersion = 2;
    prepare(3);
    for (int id = 1; id <= 3; id++) {
      cluster.wrapTransport(id, transport -> new NoGreetings(transport, redialMillis));
    }
    cluster.start(1);
    cluster.start(2);
    driver.advance(Duration.ofSeconds(10));

    cluster.start(3);

    assertThat(versionsWhenReady(1).commands()).isEqualTo(2);
  }

  /** Wraps the memory too, in which the handshake would leave the greetings for the node. */
  private static final class NoGreetings extends ForwardingTransport {
    private final Duration redialTime;

    NoGreetings(Transport transport, int redialMillis) {
      super(transport);
      this.redialTime = Duration.ofMillis(redialMillis);
    }

    @Override
    public void start(Identity self, Members members, PeerMemory peers, Receiver receiver)
        throws IOException {
      Object wrapped =
          Proxy.newProxyInstance(
              PeerMemory.class.getClassLoader(),
              new Class<?>[] {PeerMemory.class},
              (proxy, method, arguments) -> method.invoke(peers, arguments));
      super.start(self, members, (PeerMemory) wrapped, receiver);
    }

    @Override
    public Duration redialTime() {
      return redialTime;
    }
  }

  @Test
  void takesOnlyTheLowestLevelWithoutAutomaticUpgrades() {
    foundingVersion = 2;
    config = PaxosConfig.builder().upgradeDelay(Duration.ZERO).build();
    prepare(3);
    greet();

    assertThat(versionsWhenReady(1)).isEqualTo(LOWEST);
  }

  /** A task that saw its grant lapse would return, and not be run again in the same term. */
  @Test
  void theFirstTaskOfASoleVoterOutlastsTheFoundingAndAPause() {
    prepare(1);
    greet();
    List<Grant> grants = new CopyOnWriteArrayList<>();
    LeaderTask task =
        grant -> {
          grants.add(grant);
          new CountDownLatch(1).await();
        };

    Registration registration = cluster.node(1).whileLeading(task);
    try (registration) {
      driver.await(() -> !grants.isEmpty());
      cluster.process(1).pause();
      driver.advance(Duration.ofSeconds(30));
      assertThat(grants).singleElement().matches(Grant::isValid);

      cluster.process(1).resume();
      driver.advance(Duration.ofSeconds(5));
      assertThat(grants).singleElement().matches(Grant::isValid);
    }
  }
}
