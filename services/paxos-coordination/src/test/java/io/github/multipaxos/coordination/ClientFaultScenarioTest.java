package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.Site.LONG;
import static io.github.multipaxos.coordination.Site.acquire;
import static io.github.multipaxos.coordination.Site.awaitSession;
import static io.github.multipaxos.coordination.Site.awaitWaiting;
import static io.github.multipaxos.coordination.Site.eventually;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Grant;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.coordination.Site.Mode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What happens to locks when their clients fail. Each case has been a bug of another system. */
class ClientFaultScenarioTest {

  /** Soon gives up a session that is cut off, but not one that a busy machine renews late. */
  private static final ClientOptions IMPATIENT =
      ClientOptions.defaults()
          .withTtl(Duration.ofSeconds(6))
          .withGrace(Duration.ofSeconds(1))
          .withTimeout(LONG);

  @Test
  void aWriteWhoseReplyIsLostWithItsMemberAppliesOnce() {
    try (Site site = Site.start(Mode.REMOTE)) {
      Coordination writer = site.client(1);
      Config<String> observed = site.client(2).config(Codec.strings());
      long version = writer.config(Codec.strings()).put("k", "old").join();

      site.dropReplies(writer);
      var written = writer.config(Codec.strings()).compareAndSet("k", version, "new");
      var first =
          eventually()
              .until(() -> observed.get("k").join().orElseThrow(), it -> it.version() > version);
      site.kill(1);

      assertThat(written.join()).hasValue(first.version());
      assertThat(observed.get("k").join()).hasValue(first);
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void anAcquisitionThatIsGivenUpAtAnyStepLeavesNoPermit(Mode mode) throws Exception {
    try (Site site = Site.start(mode)) {
      Coordination client = site.client(1);
      Coordination other = site.client(2);
      var session = client.client().session();
      for (int step = 0; step < 90; step++) {
        Permit blocking = step % 2 == 0 ? acquire(other, "a") : null;
        long nanos = 1000L * step * step / 2;
        Runnable meanwhile =
            () -> {
              Optional.ofNullable(blocking).ifPresent(Permit::close);
              LockSupport.parkNanos(nanos);
            };
        if (step % 3 == 0) {
          interrupt(client.lock("a").asLock(), meanwhile);
        } else {
          var asked = client.lock("a").acquire(step % 3 == 1 ? LONG : Duration.ofNanos(nanos));
          meanwhile.run();
          if (step % 3 == 2 || !asked.cancel(false)) {
            asked.join().ifPresent(Permit::close);
          }
        }
      }

      acquire(client, "a").close();
      eventually().until(() -> other.locks("").join().isEmpty());
      assertThat(client.client().session()).isEqualTo(session);
    }
  }

  private static void interrupt(FencedLock lock, Runnable first) throws InterruptedException {
    Thread thread =
        new Thread(
            () -> {
              try {
                lock.lockInterruptibly();
                lock.unlock();
              } catch (InterruptedException e) {
                // As intended.
              }
            });
    thread.start();
    first.run();
    thread.interrupt();
    thread.join();
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource
  void aLeaderThatIsCutOffStopsFirstAndNeverResumesItsTerm(Mode mode) throws Exception {
    try (Site site = Site.start(mode)) {
      Coordination first = site.client(3, IMPATIENT);
      Coordination second = site.client(1);
      BlockingQueue<Grant> terms = new LinkedBlockingQueue<>();
      CountDownLatch interrupted = new CountDownLatch(1);
      first
          .election("cron")
          .campaign(
              "first",
              grant -> {
                terms.add(grant);
                try {
                  new CountDownLatch(1).await();
                } finally {
                  interrupted.countDown();
                }
              });
      Grant old = terms.take();
      var session = first.client().session();
      CompletableFuture<Boolean> overlapped = new CompletableFuture<>();
      Registration successor =
          second.election("cron").campaign("second", grant -> overlapped.complete(old.isValid()));
      awaitWaiting(second, "cron", 1);

      site.cutOff(first);

      assertThat(overlapped.get(60, SECONDS)).isFalse();
      interrupted.await();
      old.lost().get(60, SECONDS);
      eventually().until(() -> session.status() == SessionStatus.ENDED);
      Leader between = second.election("cron").leader().join().orElseThrow();
      site.heal();
      awaitWaiting(second, "cron", 1);
      assertThat(terms).isEmpty();
      successor.close();
      assertThat(between.value()).isEqualTo("second");
      assertThat(terms.take().token()).isGreaterThan(between.token());
      assertThat(old.isValid()).isFalse();
    }
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource
  void aRegistrationEndsWithItsSessionAndReturnsUnlessReplaced(Mode mode) {
    try (Site site = Site.start(mode)) {
      Coordination worker = site.client(3, Duration.ofSeconds(2));
      Config<String> config = site.client(1).config(Codec.strings());
      RegisteredEntry replaced = worker.config(Codec.strings()).register("w/1", "old");
      RegisteredEntry kept = worker.config(Codec.strings()).register("w/2", "mine");
      replaced.whenWritten().join();
      kept.whenWritten().join();

      site.cutOff(worker);
      eventually().until(() -> config.list("w/").join().isEmpty());
      config.put("w/1", "new").join();
      site.heal();

      eventually().until(() -> config.get("w/2").join().isPresent());
      replaced.close();
      kept.close();
      eventually().until(() -> config.get("w/2").join().isEmpty());
      assertThat(config.get("w/1").join().orElseThrow().value()).isEqualTo("new");
    }
  }

  @Test
  @Tag("full")
  void aRefusalThatPassesLeavesNoPermitAndEndsNoWatch() {
    try (Site site = Site.start(Mode.REMOTE)) {
      Coordination client = site.client(1);
      Config<String> config = client.config(Codec.strings());
      Permit permit = acquire(client, "a");
      RegisteredEntry entry = config.register("w", "v");
      Map<String, String> seen = WatchScenarioTest.mirror(config);
      CompletableFuture<Throwable> told = new CompletableFuture<>();
      List<Optional<Leader>> leaders = new CopyOnWriteArrayList<>();
      client.election("e").watch(leaders::add, told::complete);
      eventually().until(() -> seen.containsKey("w") && !leaders.isEmpty());

      site.refuse(true);
      site.cutOff(client);
      site.heal(); // the watches must be opened again
      entry.close();
      assertThatThrownBy(permit.release()::join).hasCauseInstanceOf(RefusedException.class);
      assertThat(told.join()).isInstanceOf(RefusedException.class);
      site.refuse(false);

      acquire(site.client(2), "a");
      eventually().until(seen::isEmpty);
    }
  }

  @Test
  @Tag("full")
  @SuppressWarnings("LockNotBeforeTry")
  void aLostFencedLockThrowsUntilItIsUnlocked() {
    try (Site site = Site.start(Mode.REMOTE)) {
      Coordination client = site.client(1, IMPATIENT);
      var session = awaitSession(client);
      FencedLock lock = client.lock("a").asLock();
      lock.lock();
      lock.lock();
      long token = lock.token();

      site.cutOff(client);
      eventually().until(() -> session.status() == SessionStatus.ENDED);
      site.heal();

      assertThat(lock.isHeldByCurrentThread()).isFalse();
      assertThatThrownBy(lock::lock).isInstanceOf(IllegalMonitorStateException.class);
      assertThatThrownBy(lock::unlock).hasMessageContaining("was lost");
      assertThatThrownBy(lock::unlock).hasMessageContaining("was lost");
      assertThatThrownBy(lock::unlock).hasMessageContaining("has not locked");
      awaitSession(client);
      lock.lock();
      assertThat(lock.token()).isGreaterThan(token);
    }
  }
}
