package io.github.multipaxos.spring.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.spring.TestCluster;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests that ShedLock publishes for its providers. They sleep for about eight seconds. */
@Tag("full")
class PublishedSuiteTest extends AbstractExtensibleLockProviderIntegrationTest {

  private static final AtomicInteger TURN = new AtomicInteger();
  private static TestCluster cluster;

  @BeforeAll
  static void start() {
    cluster = new TestCluster(ClientOptions.defaults().withTimeout(Duration.ofSeconds(30)));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /** Each call returns a provider on another member, so that they share only the cluster. */
  @Override
  protected ExtensibleLockProvider getLockProvider() {
    return new PaxosLockProvider(cluster.member(TURN.incrementAndGet() % 3 + 1));
  }

  /** Waits, because an expired entry is visible until the next command or tick. */
  @Override
  protected void assertUnlocked(String name) {
    await().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1)).until(() -> !exists(name));
  }

  /** Sleeps by the replicated clock, by which locks expire, and which may lag behind this one. */
  @Override
  protected void sleepFor(Duration time) {
    cluster.member(1).config(Codec.strings()).expiringAfter(time).put("shedlock/sleep", "").join();
    assertUnlocked("sleep");
  }

  /** Allows the replicated clock a lag of a second, not of 100 ms. */
  @Test
  @Override
  public void shouldLockAtLeastFor() throws InterruptedException {
    doTestShouldLockAtLeastFor(1000);
  }

  @Override
  protected void assertLocked(String name) {
    assertThat(exists(name)).isTrue();
  }

  private static boolean exists(String name) {
    return cluster.member(1).config(Codec.strings()).get("shedlock/" + name).join().isPresent();
  }
}
