package io.github.multipaxos.spring.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.spring.TestCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PaxosLockProviderTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static TestCluster cluster;

  private final String name = UUID.randomUUID().toString();
  private final PaxosLockProvider other = new PaxosLockProvider(cluster.member(2));
  private volatile boolean losesReplies;
  private volatile boolean failsReads;
  private final AtomicReference<Runnable> beforeNextReply = new AtomicReference<>();
  private Coordination flaky;
  private PaxosLockProvider provider;

  @BeforeAll
  static void start() {
    cluster = new TestCluster(ClientOptions.defaults().withTimeout(PATIENCE).withTtl(PATIENCE));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  @SuppressWarnings("unchecked")
  void connect() {
    var client =
        cluster.member(1).endpoint().orElseThrow().client(cluster.member(1).client().options());
    flaky = Coordination.over(failing(PaxosClient.class, client));
    provider = new PaxosLockProvider(flaky);
  }

  @AfterEach
  void disconnect() {
    flaky.close();
  }

  @Test
  void theLeastTimeCountsFromTheGrant() {
    Instant asked = Instant.now().minus(HOUR);
    provider.lock(new LockConfiguration(asked, name, HOUR, HOUR)).orElseThrow().unlock();

    assertThat(other.lock(new LockConfiguration(Instant.now(), name, HOUR, Duration.ZERO)))
        .isEmpty();
  }

  /** Wraps a client or its session: commands take effect, but their replies can be lost. */
  private <T> T failing(Class<T> type, T real) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              Object result = method.invoke(real, arguments);
              if (result instanceof PaxosClient<?, ?, ?> view) {
                return failing(PaxosClient.class, view);
              } else if (result instanceof ClientSession<?, ?> session) {
                return failing(ClientSession.class, session);
              } else if (method.getName().equals("exec") && beforeNextReply.get() != null) {
                Runnable meanwhile = beforeNextReply.getAndSet(null);
                return ((CompletableFuture<?>) result)
                    .thenApplyAsync(
                        reply -> {
                          meanwhile.run();
                          return reply;
                        });
              } else if (method.getName().equals("exec") && losesReplies) {
                var lost = new OutcomeUnknownException(ErrorCodes.DEADLINE, "lost");
                return ((CompletableFuture<?>) result)
                    .thenCompose(reply -> CompletableFuture.failedFuture(lost));
              } else if (method.getName().equals("query") && failsReads) {
                return CompletableFuture.failedFuture(
                    new RejectedException(ErrorCodes.DEADLINE, "no quorum"));
              }
              return result;
            }));
  }

  @Test
  void aStaleHolderLeavesTheSuccessorItsLock() {
    SimpleLock stale = provider.lock(atMost(Duration.ofMillis(20))).orElseThrow();
    SimpleLock staler =
        await()
            .atMost(PATIENCE)
            .until(() -> other.lock(atMost(Duration.ZERO)), Optional::isPresent)
            .get();
    await().atMost(PATIENCE).until(() -> other.lock(atMost(HOUR)).isPresent());

    stale.unlock();

    assertThat(staler.extend(HOUR, Duration.ZERO)).isEmpty();
    assertThat(provider.lock(atMost(HOUR))).isEmpty();
    assertThat(other.lock(atMost(HOUR))).isEmpty();
  }

  @Test
  void keepsAnUnlockedLockForItsLeastTime() {
    provider.lock(new LockConfiguration(Instant.now(), name, HOUR, HOUR)).orElseThrow().unlock();

    assertThat(provider.lock(atMost(HOUR))).isEmpty();
    assertThat(other.lock(atMost(HOUR))).isEmpty();
  }

  @Test
  void readsWhetherALostReplyHadGrantedTheLock() {
    losesReplies = true;
    SimpleLock lock = provider.lock(atMost(HOUR)).orElseThrow();
    assertThatThrownBy(() -> provider.lock(atMost(HOUR))).isInstanceOf(LockException.class);
    losesReplies = false;

    lock.unlock();

    assertThat(other.lock(atMost(HOUR))).isPresent();
  }

  @Test
  void takesOverWhatAnUnknownOutcomeHasLeftBehind() {
    whileCutOff(() -> provider.lock(atMost(HOUR)));

    assertThat(other.lock(atMost(HOUR))).isEmpty();
    assertThat(provider.lock(atMost(HOUR))).isPresent();
    assertThat(provider.lock(atMost(HOUR))).isEmpty();
  }

  @Test
  void unlocksAfterAnExtensionWithAnUnknownOutcome() {
    SimpleLock lock = provider.lock(atMost(HOUR)).orElseThrow();
    Thread.currentThread().interrupt();
    whileCutOff(() -> lock.extend(HOUR, Duration.ZERO));
    assertThat(Thread.interrupted()).isTrue();

    lock.unlock();

    assertThat(other.lock(atMost(HOUR))).isPresent();
  }

  @Test
  void anAnswerThatComesAfterTheNextHolderGrantsNothing() {
    beforeNextReply.set(
        () -> await().atMost(PATIENCE).until(() -> other.lock(atMost(HOUR)).isPresent()));

    assertThat(provider.lock(atMost(Duration.ofMillis(20)))).isEmpty();
  }

  @Test
  void norDoesASecondLateAnswer() {
    // The replicated clock may catch up by the delay of a message, and end the entry early. The
    // answers must also be late by the clock of the provider.
    Duration ttl = Duration.ofSeconds(1);
    var late = await().pollDelay(ttl).atMost(PATIENCE);
    Runnable takeOver = () -> late.until(() -> other.lock(atMost(HOUR)).isPresent());
    beforeNextReply.set(
        () -> {
          late.until(() -> lockAndUnlock(other));
          beforeNextReply.set(() -> beforeNextReply.set(takeOver)); // after the failed renewal
        });

    assertThat(provider.lock(atMost(ttl))).isEmpty();
  }

  private boolean lockAndUnlock(PaxosLockProvider by) {
    var lock = by.lock(atMost(HOUR));
    lock.ifPresent(SimpleLock::unlock);
    return lock.isPresent();
  }

  @Test
  void anExtensionOutlastsAnOutage() {
    SimpleLock lock = provider.lock(atMost(HOUR)).orElseThrow();
    beforeNextReply.set(
        () -> {
          throw new RejectedException(ErrorCodes.DEADLINE, "no quorum");
        });

    assertThat(lock.extend(HOUR, Duration.ZERO)).isPresent();
  }

  @Test
  void anInterruptedTaskUnlocks() {
    SimpleLock lock = provider.lock(atMost(HOUR)).orElseThrow();
    Thread.currentThread().interrupt();

    lock.unlock();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(other.lock(atMost(HOUR))).isPresent();
  }

  private void whileCutOff(Callable<?> call) {
    losesReplies = true;
    failsReads = true;
    assertThatThrownBy(call::call).isInstanceOf(LockException.class).hasMessageContaining(name);
    losesReplies = false;
    failsReads = false;
  }

  private LockConfiguration atMost(Duration time) {
    return new LockConfiguration(Instant.now(), name, time, Duration.ZERO);
  }
}
