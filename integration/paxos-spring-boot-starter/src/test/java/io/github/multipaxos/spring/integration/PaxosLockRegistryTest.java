package io.github.multipaxos.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.spring.TestCluster;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

class PaxosLockRegistryTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Test
  void locksAreExclusiveReentrantAndFenced() throws Exception {
    try (TestCluster cluster = new TestCluster(ClientOptions.defaults().withTimeout(PATIENCE))) {
      PaxosLockRegistry one = new PaxosLockRegistry(cluster.member(1));
      PaxosLockRegistry two = new PaxosLockRegistry(cluster.member(2));
      UUID key = new UUID(1, 2);
      assertThat(one.obtain(key).tryLock(1, TimeUnit.MINUTES)).isTrue();
      long token = one.token(key);

      assertThat(one.executeLocked(key.toString(), () -> one.token(key))).isEqualTo(token);
      assertThat(two.obtain(key).tryLock()).isFalse();
      one.obtain(key).unlock();
      assertThat(two.executeLocked(key, PATIENCE, () -> two.token(key))).isGreaterThan(token);
      assertThatThrownBy(() -> one.obtain(new Object())).hasMessageContaining("pass a string");
    }
  }

  @Test
  void withoutAQuorumTryLockEndsAndAcquiresNothingLater() throws Exception {
    try (TestCluster cluster = new TestCluster(ClientOptions.defaults().withTimeout(PATIENCE))) {
      PaxosLockRegistry registry = new PaxosLockRegistry(cluster.member(1));
      registry.executeLocked("opens the session", () -> {});
      cluster.isolate(1);

      assertThat(registry.obtain("a").tryLock(200, TimeUnit.MILLISECONDS)).isFalse();

      cluster.heal();
      // It would queue behind the first attempt, if that had stayed.
      assertThat(registry.executeLocked("a", PATIENCE, () -> true)).isTrue();
      await().atMost(PATIENCE).until(() -> cluster.member(2).locks("").join().isEmpty());
    }
  }

  @Test
  @Tag("full")
  void aLeaderInitiatorThatIsCutOffStepsDownAndLeadsAgain() throws Exception {
    ClientOptions options =
        ClientOptions.defaults().withTtl(Duration.ofSeconds(3)).withGrace(Duration.ofHours(1));
    try (TestCluster cluster = new TestCluster(options)) {
      var revocations = new CountDownLatch(1);
      var initiator =
          new LockRegistryLeaderInitiator(
              new PaxosLockRegistry(cluster.member(1)),
              new DefaultCandidate() {
                @Override
                public void onRevoked(Context context) {
                  revocations.countDown();
                }
              });
      initiator.start();
      try {
        await().atMost(PATIENCE).until(() -> initiator.getContext().isLeader());
        cluster.isolate(1);
        assertThat(revocations.await(1, TimeUnit.MINUTES)).isTrue();
        cluster.heal();
        await().atMost(PATIENCE).until(() -> initiator.getContext().isLeader());
      } finally {
        initiator.destroy();
      }
    }
  }
}
