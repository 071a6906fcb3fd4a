package io.github.multipaxos.testkit.simulation.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.host.Guest;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.testkit.Stateless;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class DriverTest {

  private final List<String> story = new CopyOnWriteArrayList<>();
  private final DrivenCluster<Long, Long> cluster = started(story);
  private final Driver driver = cluster.driver();

  private static final class Echo implements Stateless<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  private static DrivenCluster<Long, Long> started(List<String> story) {
    DrivenCluster<Long, Long> cluster =
        new DrivenCluster<>(
            3,
            id ->
                PaxosNode.builder(new Echo(), Codec.longs())
                    .listener(event -> story.add(id + " " + event)));
    cluster.startAll().node(1).whenReady().join();
    cluster.driver().advance(Duration.ofSeconds(3));
    cluster.driver().elect(2);
    return cluster;
  }

  @Test
  void repeatsARunAtTheNewestLevel() {
    List<String> again = new ArrayList<>();

    assertThat(started(again).driver().nanos()).isEqualTo(driver.nanos());
    assertThat(again).isNotEmpty().isEqualTo(story);
    assertThat(NodeHandle.of(cluster.node(3)).status().members().versions().level())
        .isEqualTo(Versions.NEWEST_LEVEL);
  }

  @Test
  void electsAndCommitsEverywhereWhileTimeStands() {
    long before = driver.nanos();

    driver.elect(3);
    long result = cluster.node(3).propose(7L).join();

    assertThat(result).isEqualTo(7);
    assertThat(cluster.leader()).isEqualTo(3);
    assertThat(NodeHandle.of(cluster.node(1)).status().appliedSlot())
        .isEqualTo(NodeHandle.of(cluster.node(3)).status().appliedSlot());
    assertThat(driver.nanos()).isEqualTo(before);
  }

  private Tally writesAt(int id, Duration time) {
    OpenLoad load =
        OpenLoad.start(driver, 100, Duration.ofSeconds(1), it -> cluster.node(id).propose(7L, it));
    driver.advance(time);
    return load.finish();
  }

  @Test
  void takesARoundTripAndASyncForAWrite() {
    cluster.delays().roundTrips(3, Duration.ofMillis(30)).syncs(3, Duration.ofMillis(4));
    long before = driver.nanos();

    cluster.node(2).propose(7L).join();

    assertThat(driver.nanos() - before).isEqualTo(34_000_000);
  }

  @Test
  void tellsTheFollowersOfAKilledLeaderOverDelayedLinks() {
    cluster.delays().roundTrips(3, Duration.ofMillis(2));

    cluster.kill(2);
    driver.advance(Duration.ofMillis(200));

    assertThat(cluster.leader()).isIn(1, 3);
  }

  @Test
  void throttlesANodeUntilThatIsEnded() {
    cluster.process(2).throttle(Duration.ofMillis(80), Duration.ofMillis(100));
    Tally throttled = writesAt(2, Duration.ofSeconds(1));
    cluster.process(2).throttle(Duration.ZERO, Duration.ofMillis(100));
    Tally free = writesAt(2, Duration.ofSeconds(1));

    assertThat(throttled.percentile(0)).isZero();
    assertThat(throttled.percentile(100)).isEqualTo(Duration.ofMillis(80));
    assertThat(free.percentile(100)).isZero();
  }

  @Test
  void letsALoadCountFailuresByTheirReason() {
    List.of(1, 3).forEach(id -> cluster.disk(id).stallSyncs());
    Tally stalled = writesAt(2, Duration.ofMillis(5));
    cluster.node(1).close();
    Tally closed = writesAt(1, Duration.ofMillis(15));

    assertThat(stalled.failures()).isEqualTo(Map.of("UNKNOWN", 1));
    assertThat(closed.failures()).isEqualTo(Map.of("STOPPED", 2));
  }

  @Test
  void leavesStalledSyncsPending() {
    List.of(1, 3).forEach(id -> cluster.disk(id).stallSyncs());
    CompletableFuture<Long> write = cluster.node(2).propose(7L);
    driver.advance(Duration.ofMillis(500));
    assertThat(write).isNotDone();

    cluster.disk(1).resumeSyncs();
    driver.settle();

    assertThat(write).isCompletedWithValue(7L);
  }

  @Test
  void replacesAPausedLeaderWhichThenFollows() {
    cluster.process(2).pause();
    driver.elect(1);
    assertThat(NodeHandle.of(cluster.node(2)).status().leader()).contains(NodeId.of(2));

    cluster.process(2).resume();

    assertThat(cluster.node(2).propose(7L).join()).isEqualTo(7);
    assertThat(cluster.leader()).isEqualTo(1);
  }

  @Test
  void closesALeaderAfterItHasHandedOver() throws InterruptedException {
    cluster.node(2).close();

    assertThat(story).contains("2 " + new NodeEvent.Stopped(Optional.empty()));
    assertThat(cluster.node(2).awaitStop()).isEmpty();
    assertThat(cluster.node(2).propose(7L)).isCompletedExceptionally();
    driver.settle();
    assertThat(cluster.leader()).isIn(1, 3);
    cluster.start(2); // the disk and the address are free
  }

  @Test
  void shutsAFailedNodeDown() throws InterruptedException {
    cluster.disk(2).failNextSync("worn out");
    CompletableFuture<Long> write = cluster.node(2).propose(7L);

    Optional<String> failure = cluster.node(2).awaitStop();

    assertThat(failure.orElseThrow()).contains("worn out");
    assertThat(story).contains("2 " + new NodeEvent.Stopped(failure));
    assertThat(write).isDone();
  }

  @Test
  void failsTheOperationsOfAKilledNode() {
    PaxosNode<Long, Long> killed = cluster.node(1);
    CompletableFuture<Long> write = killed.propose(7L);

    cluster.kill(1);

    assertThat(write).isCompletedExceptionally();
    assertThatThrownBy(killed.propose(8L)::join).hasCauseInstanceOf(RejectedException.class);
  }

  @Test
  void throwsAnUnexpectedExceptionToTheTest() {
    AtomicBoolean isBroken = new AtomicBoolean();
    cluster.kill(1);
    cluster.wrapTransport(
        1,
        plain ->
            new ForwardingTransport(plain) {
              @Override
              public void send(NodeId to, Message message) {
                if (isBroken.get()) {
                  throw new ArithmeticException("a bug");
                }
                super.send(to, message);
              }
            });
    cluster.start(1);
    driver.settle();
    isBroken.set(true);

    assertThatThrownBy(() -> driver.advance(Duration.ofSeconds(1))).hasMessageContaining("a bug");
  }

  @Test
  void refusesToWaitInACallback() {
    PaxosNode<Long, Long> node = cluster.node(2);

    CompletableFuture<Long> both = node.propose(7L).thenApply(first -> node.propose(8L).join());

    assertThatThrownBy(both::join).hasCauseInstanceOf(IllegalStateException.class);
  }

  @Test
  void takesTurnsWithALeaderTask() {
    story.clear();
    PaxosNode<Long, Long> node = cluster.node(2);
    var _ =
        node.whileLeading(
            grant -> {
              story.add("wrote " + node.propose(7L).join());
              grant.lost().join();
              story.add("lost");
            });
    driver.settle();
    assertThat(story).containsExactly("wrote 7");

    driver.elect(1);

    assertThat(story).contains("lost");
  }

  @Test
  void tellsAHostWhatBecomesOfItsGroup() throws IOException {
    PaxosNode.Builder<Long, Long> builder =
        PaxosNode.builder(new Echo(), Codec.longs())
            .cluster("alone")
            .log(driver.newLog(new MemoryDisk(9)))
            .transport(driver.network().newTransport());
    Guest<PaxosNode<?, ?>> guest =
        new Guest<>() {
          @Override
          public void starting() {
            builder.self(9).members("9=memory:9");
          }

          @Override
          public void stopped(Optional<String> failure) {
            story.add("stopped " + failure.orElseThrow());
          }
        };
    DrivenNode process = driver.place(builder, "orders", guest, why -> {});
    assertThat(builder.start().group()).contains("orders");

    process.failWithHost(Stop.other("with the host"));
    driver.settle();

    assertThat(story).contains("stopped with the host");
  }
}
