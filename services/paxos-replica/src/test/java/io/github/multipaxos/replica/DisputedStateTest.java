package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule BD8 with tables and records. Member 2 is the canary, and member 3 the witness. */
class DisputedStateTest {

  record Numbers(Map<Integer, Integer> all) {}

  record Fill(int count) {}

  /** Its results do not show its error. */
  static final class Filler extends RecordMachine<Numbers, Fill, Boolean> {
    private final int error;

    Filler(int error) {
      super(new Numbers(Map.of()));
      this.error = error;
    }

    @Override
    public Boolean apply(Fill fill, Moment at) {
      for (int i = 0; i < fill.count(); i++) {
        state().all().put(i, fill.count() == 1 ? error : 0);
      }
      return true;
    }
  }

  private static void addWitness(ClusterFixture<?> cluster) {
    cluster.node(1).changeMembers(to -> to.addWitness(3, cluster.addressOf(3))).join();
  }

  private static boolean isDisputed(ClusterFixture<?> cluster, int id) {
    return cluster.node(id).details().warnings().stream()
        .anyMatch(it -> it.code().equals(NodeWarning.STATE_DISPUTED));
  }

  private static void restart(Replicas cluster, int id) {
    cluster.kill(id);
    cluster.start(id);
  }

  @Test
  void aCanaryThatIsLeftAloneAcknowledgesAndDeliversNothing() {
    try (Replicas cluster = new Replicas(3, id -> new OutboxTest.Office(true, id == 2 ? 1 : -1))) {
      addWitness(cluster);
      Replica<OutboxTest.State, Object, Object> canary = cluster.replica(2);
      List<Integer> mails = new CopyOnWriteArrayList<>();
      canary.deliver(
          OutboxTest.State::mails,
          OutboxTest.Sent::new,
          (batch, grant) -> mails.addAll(batch.values()));
      canary.client().exec(new OutboxTest.Add(0, 3)).join();
      cluster.restUntil(() -> isDisputed(cluster, 2));

      cluster.kill(1);
      cluster.restUntil(() -> canary.node().details().role() == Role.LEADER);
      var ofClient = canary.client().exec(new OutboxTest.Add(3, 4));
      cluster.rest();

      assertThatThrownBy(canary.propose(new OutboxTest.Add(4, 5))::join)
          .hasMessageContaining("the state is disputed");
      assertThat(ofClient.exceptionally(failure -> null).getNow(null)).isNull();
      assertThat(mails).isEmpty();

      cluster.deploy(id -> new OutboxTest.Office(true, -1));
      restart(cluster, 2);
      cluster.start(1);
      cluster.restUntil(() -> cluster.node(2).details().health().isReady());
      assertThat(
              cluster
                  .<OutboxTest.State>replica(2)
                  .read(it -> List.copyOf(it.mails().values()))
                  .join())
          .containsExactly(0, 1, 2);
      assertThat(cluster.failures()).isEmpty();
    }
  }

  /** Clients time out by the real clock. */
  @Test
  @Tag("full")
  void newClientsGetTheCodeOfTheDispute() throws IOException {
    try (Replicas cluster = new Replicas(3, id -> new OutboxTest.Office(true, id == 2 ? 1 : -1))) {
      addWitness(cluster);
      cluster.propose(new OutboxTest.Add(0, 3));
      cluster.restUntil(() -> isDisputed(cluster, 2));
      var endpoint = cluster.replica(2).endpoint();
      String address = "127.0.0.1:" + Loopback.freePort();
      cluster.own(
          ClientServer.builder(endpoint)
              .settings(Settings.of(Map.of("serve.listen", address)))
              .start());
      var patient = ClientOptions.defaults().withTimeout(Duration.ofSeconds(15));
      var remote =
          cluster.own(
              RemoteClient.builder(endpoint.service()).options(patient).seeds(address).start());
      Object add = new OutboxTest.Add(3, 4);

      var results =
          List.of(
              remote.exec(add), remote.query(add), cluster.own(endpoint.client(patient)).exec(add));

      assertThat(results)
          .allSatisfy(
              it ->
                  assertThatThrownBy(it::join)
                      .cause()
                      .extracting(why -> ((PaxosException) why).code())
                      .isEqualTo(ErrorCodes.STATE_DISPUTED));
    }
  }

  @Test
  @Tag("full")
  void aDisputeAboutASampledStateOutlastsRestartsButNotTheRollback() {
    try (Replicas cluster = new Replicas(3, id -> new Filler(id == 2 ? 1 : 0))) {
      addWitness(cluster);
      cluster.propose(new Fill(1000));
      cluster.rest();
      cluster.propose(new Fill(1));
      cluster.restUntil(() -> isDisputed(cluster, 2));

      restart(cluster, 1);
      restart(cluster, 2);
      var ready =
          CompletableFuture.anyOf(cluster.replica(1).whenReady(), cluster.replica(2).whenReady());
      for (int i = 0; i < 4; i++) {
        cluster.rest();
      }
      assertThat(ready).isNotDone();

      cluster.deploy(id -> new Filler(0));
      restart(cluster, 2);
      cluster.restUntil(() -> cluster.node(2).details().health().isReady());
      assertThat(cluster.<Numbers>replica(2).read(it -> it.all().get(0)).join()).isZero();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  @Test
  @Tag("full")
  void aDisputedLogCanBeReplayed(@TempDir Path root) throws IOException {
    AtomicInteger starts = new AtomicInteger();
    Path data;
    try (Production cluster =
        new Production(root, 3, () -> new Filler(starts.incrementAndGet() == 2 ? 1 : 0))) {
      addWitness(cluster);
      cluster.propose(new Fill(1));
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                cluster.rest(Duration.ofSeconds(1));
                return isDisputed(cluster, 2);
              });
      data = cluster.directory(2);
    }

    try (var copy = TestCluster.from(data, () -> new Filler(0))) {
      assertThat(copy.replay().state().all()).isEqualTo(Map.of(0, 0));
      assertThat(copy.replica(1).propose(new Fill(2)).join()).isTrue();
    }
  }
}
