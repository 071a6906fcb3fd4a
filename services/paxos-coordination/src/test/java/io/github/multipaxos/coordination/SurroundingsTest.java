package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.Site.LONG;
import static io.github.multipaxos.coordination.Site.acquire;
import static io.github.multipaxos.coordination.Site.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Grant;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.SessionStatus;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Locks beside an application's own threads, executors and class loaders, and an operator. */
class SurroundingsTest {

  private static final ClientOptions OPTIONS =
      ClientOptions.defaults().withTtl(LONG).withTimeout(LONG);

  private final Site site = Site.start(Site.Mode.REMOTE);
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();

  @AfterEach
  void close() {
    end.complete(true);
    site.close();
  }

  private static void revoke(Coordination operator, long token) {
    assertThat(operator.revoke(token).join()).isTrue();
  }

  @Test
  void warnsWhileCallbacksAndTheExecutorBlock() {
    Executor callerRuns = Runnable::run;
    Coordination holder = site.client(1, OPTIONS.withExecutor(callerRuns));
    Coordination operator = site.client(2);
    Permit permit = acquire(holder, "lock");
    var term = new CompletableFuture<Grant>();
    holder.election("cron").campaign("here", term::complete);
    Semaphore begun = new Semaphore(0);
    Runnable block =
        () -> {
          begun.release();
          end.join();
        };
    for (var signal : List.of(permit.suspended(), permit.lost(), term.join().lost())) {
      var unusedFirst = signal.thenRun(block);
      var unusedSecond = signal.thenRun(block);
    }
    operator.config(Codec.strings()).put("key", "value").join();
    holder.config(Codec.strings()).watch("key", (key, value) -> block.run());
    begun.acquireUninterruptibly();
    var session = new CompletableFuture<SessionStatus>();
    holder.client().session().onStatus(session::complete);

    revoke(operator, permit.token());
    revoke(operator, term.join().token());

    eventually().until(() -> begun.availablePermits() == 6);
    assertThat(permit.isValid()).isFalse();
    assertThat(session.join()).isEqualTo(SessionStatus.SAFE);
  }

  @Test
  void passesOnARevokedLockAndKeepsTheSession() {
    Coordination holder = site.client(1);
    Coordination next = site.client(2);
    FencedLock lock = holder.lock("lock").asLock();
    lock.lock();
    Permit other = acquire(holder, "other");

    revoke(next, lock.token());
    acquire(next, "lock").close();

    assertThat(lock.isHeldByCurrentThread()).isFalse();
    assertThatThrownBy(lock::unlock).hasMessageContaining("revoked");
    assertThat(other.isValid()).isTrue();
  }

  @Test
  void callsBackWithTheClassLoaderOfItsOwnDeployment() throws Exception {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    acquire(site.client(1), "warm-up").close();
    try (URLClassLoader own = new URLClassLoader(new URL[0], before)) {
      Coordination client;
      Thread.currentThread().setContextClassLoader(own);
      try {
        client = site.client(1);
      } finally {
        Thread.currentThread().setContextClassLoader(before);
      }
      var listener = new CompletableFuture<ClassLoader>();
      var task = new CompletableFuture<ClassLoader>();

      client.election("cron").watch(leader -> listener.complete(contextLoader()));
      client.election("cron").campaign("here", grant -> task.complete(contextLoader()));

      assertThat(List.of(listener.join(), task.join())).containsOnly(own);
      client.close();
      eventually()
          .until(
              () ->
                  Thread.getAllStackTraces().keySet().stream()
                      .filter(it -> it.getName().startsWith("paxos-"))
                      .noneMatch(it -> own.equals(it.getContextClassLoader())));
    }
  }

  private static ClassLoader contextLoader() {
    return Thread.currentThread().getContextClassLoader();
  }

  @Test
  @Tag("full")
  void waitsForServersThatComeAfterTheGracePeriod() {
    Coordination client = site.client(1, OPTIONS.withGrace(Duration.ofSeconds(1)));
    List.of(1, 2, 3).forEach(site::kill);
    var first = client.client().session();
    var permit = client.lock("a").acquire(LONG);
    var locked = CompletableFuture.runAsync(client.lock("b").asLock()::lock);

    eventually().until(() -> first.status() == SessionStatus.ENDED);
    List.of(1, 2, 3).forEach(site::start);

    assertThat(permit.join()).isPresent();
    locked.join();
  }
}
