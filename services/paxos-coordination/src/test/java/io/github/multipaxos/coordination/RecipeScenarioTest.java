package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.Site.LONG;
import static io.github.multipaxos.coordination.Site.acquire;
import static io.github.multipaxos.coordination.Site.awaitWaiting;
import static io.github.multipaxos.coordination.Site.eventually;
import static io.github.multipaxos.coordination.Site.pass;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Grant;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.Site.Mode;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The recipes on a healthy cluster. */
@SuppressWarnings("LockNotBeforeTry") // a failed test closes its clients
class RecipeScenarioTest {

  private long unguarded;

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void threadsOfSeveralClientsTakeTurnsWithRisingTokens(Mode mode) throws Exception {
    try (Site site = Site.start(mode)) {
      List<Long> tokens = new CopyOnWriteArrayList<>();
      List<Thread> threads = new ArrayList<>();
      for (int id = 1; id <= 3; id++) {
        Coordination client = site.client(id);
        for (int i = 0; i < 2; i++) {
          threads.add(
              new Thread(() -> IntStream.range(0, 25).forEach(round -> increment(client, tokens))));
        }
      }

      threads.forEach(Thread::start);
      for (Thread thread : threads) {
        thread.join();
      }

      assertThat(unguarded).isEqualTo(150);
      assertThat(tokens).isSorted().doesNotHaveDuplicates();
    }
  }

  private void increment(Coordination client, List<Long> tokens) {
    FencedLock lock = client.lock("a").asLock();
    lock.lock();
    try {
      long before = unguarded;
      FencedLock again = client.lock("a").asLock();
      again.lock();
      tokens.add(again.token());
      again.unlock();
      client.reserveIds(1).join();
      unguarded = before + 1;
    } finally {
      lock.unlock();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSemaphoreIsFairAndCanBeListed(Mode mode) {
    try (Site site = Site.start(mode)) {
      Coordination client = site.client(1);
      var asked =
          IntStream.range(0, 5)
              .mapToObj(i -> client.semaphore("s", 2).withOwner("w" + i).acquire(LONG))
              .toList();
      awaitWaiting(client, "s", 3);

      asked.get(1).join().orElseThrow().close();

      Permit third = asked.get(2).join().orElseThrow();
      LockInfo info = client.locks("").join().get(0);
      assertThat(info.holders()).extracting(LockInfo.Claimant::owner).containsExactly("w0", "w2");
      assertThat(info.waiters()).extracting(LockInfo.Claimant::owner).containsExactly("w3", "w4");
      assertThat(info.holders().get(1).token()).isEqualTo(third.token());
      assertThat(client.semaphore("s", 2).acquire(Duration.ZERO).join()).isEmpty();
      assertThatThrownBy(client.lock("s").acquire(LONG)::join)
          .hasCauseInstanceOf(RefusedException.class)
          .hasMessageContaining("2 permits, not 1");
    }
  }

  @Test
  void aTimeoutShorterThanTheWayToTheClusterCanGetAFreeLock() {
    try (Site site = Site.start(Mode.REMOTE)) {
      DistributedLock lock = site.client(1).lock("a");

      eventually().until(() -> lock.acquire(Duration.ofNanos(1)).join().isPresent());
      assertThat(lock.acquire(Duration.ofNanos(1)).join()).isEmpty();
    }
  }

  @Test
  void closingAClientReleasesWhatItOwns() {
    try (Site site = Site.start(Mode.REMOTE)) {
      Coordination leaving = site.client(1);
      Coordination staying = site.client(2);
      Permit permit = acquire(leaving, "a");
      var waiting = leaving.lock("a").acquire(LONG);
      leaving.config(Codec.strings()).register("w", "v").whenWritten().join();

      leaving.close();

      assertThat(permit.isValid()).isFalse();
      assertThatThrownBy(waiting::join).hasMessageContaining("closed");
      assertThatThrownBy(leaving.lock("b").acquire(LONG)::join).hasMessageContaining("closed");
      acquire(staying, "a");
      assertThat(staying.config(Codec.strings()).get("w").join()).isEmpty();
    }
  }

  @Test
  void anElectionMovesOnOnlyWhenTheTaskHasReturned() throws Exception {
    try (Site site = Site.start(Mode.EMBEDDED)) {
      Coordination observer = site.client(3);
      BlockingQueue<String> leaders = new LinkedBlockingQueue<>();
      observer.election("e").watch(leader -> leaders.add(leader.map(Leader::value).orElse("none")));
      assertThat(leaders.take()).isEqualTo("none");
      CompletableFuture<Grant> first = new CompletableFuture<>();
      CompletableFuture<Void> mayReturn = new CompletableFuture<>();
      Registration one =
          site.client(1)
              .election("e")
              .campaign(
                  "one",
                  grant -> {
                    first.complete(grant);
                    mayReturn.join();
                  });
      assertThat(leaders.take()).isEqualTo("one");
      Registration two = site.client(2).election("e").campaign("two", grant -> {});
      awaitWaiting(observer, "e", 1);

      first.join().close();
      pass(Duration.ofMillis(200));
      assertThat(observer.isHeld(first.join().token()).join()).isTrue();
      mayReturn.complete(null);

      assertThat(leaders.take()).isEqualTo("two");
      awaitWaiting(observer, "e", 1);
      one.close();
      awaitWaiting(observer, "e", 0);
      two.close();
      assertThat(leaders.take()).isEqualTo("none");
    }
  }

  @Test
  void writesOfAKeyApplyInOrderAndRespectTheirConditions() {
    try (Site site = Site.start(Mode.REMOTE)) {
      Coordination client = site.client(1);
      Config<String> config = client.config(Codec.strings());
      var versions = IntStream.range(0, 40).mapToObj(i -> config.put("k", "" + i)).toList();
      assertThat(versions.stream().map(CompletableFuture::join).toList()).isSorted();
      long last = versions.get(39).join();
      assertThat(config.get("k").join()).hasValue(new Versioned<>("39", last));

      assertThat(config.compareAndSet("k", 0, "x").join()).isEmpty();
      assertThat(config.compareAndDelete("k", last - 1).join()).isFalse();
      assertThatThrownBy(config.ifHeld(last).delete("k")::join)
          .hasCauseInstanceOf(NotHeldException.class);
      assertThatThrownBy(client.config(Codec.longs()).get("k")::join)
          .hasMessageContaining("'k' was not written with this codec");
      Codec<Boolean> quoting =
          Codec.of(
              it -> new byte[0],
              bytes -> {
                throw new IllegalStateException("hunter2");
              });
      assertThatThrownBy(client.config(quoting).get("k")::join).hasMessageNotContaining("hunter2");
      assertThat(config.ifHeld(acquire(client, "a")).compareAndDelete("k", last).join()).isTrue();
      assertThat(config.delete("k").join()).isFalse();
      assertThat(
              config
                  .expiringAfter(Duration.ofMillis(50))
                  .compareAndSet("k", 0, "y")
                  .join()
                  .orElseThrow())
          .isGreaterThan(last);
      eventually().until(() -> config.get("k").join().isEmpty());
      assertThatThrownBy(() -> config.put("a\tb", "v"))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void releasedNamesLeaveNothingInTheClient() {
    try (Site site = Site.start(Mode.REMOTE)) {
      Coordination client = site.client(1);
      List<WeakReference<String>> names = new ArrayList<>();
      for (int i = 0; i < 50; i++) {
        names.add(use(client, "name-" + i));
      }

      eventually()
          .until(
              () -> {
                System.gc();
                return names.stream().allMatch(it -> it.get() == null);
              });
    }
  }

  private static WeakReference<String> use(Coordination client, String name) {
    FencedLock lock = client.lock(name).asLock();
    lock.lock();
    var queued = client.lock(name).acquire(LONG);
    assertThat(client.lock(name).acquire(Duration.ZERO).join()).isEmpty();
    lock.unlock();
    queued.join().orElseThrow().release().join();
    client.config(Codec.strings()).put(name, "v").join();
    return new WeakReference<>(name);
  }
}
