package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.Site.LONG;
import static io.github.multipaxos.coordination.Site.acquire;
import static io.github.multipaxos.coordination.Site.awaitWaiting;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.logic.SystemClock;
import io.github.multipaxos.coordination.Site.Mode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What happens to locks when their clients are paused. */
@Isolated // freezes the timers of all clients
class PausedClientTest {

  /** Holds up the timers of all clients, so that none renews its session or notices the time. */
  private static CompletableFuture<Void> freezeTimers() {
    CompletableFuture<Void> frozen = new CompletableFuture<>();
    CompletableFuture<Void> thaw = new CompletableFuture<>();
    SystemClock.INSTANCE.after(
        0,
        () -> {
          frozen.complete(null);
          thaw.join();
        });
    frozen.join();
    return thaw;
  }

  @ParameterizedTest
  @EnumSource
  void aPausedHolderAndAPausedWaiterLoseToTheNextWaiter(Mode mode) throws Exception {
    try (Site site = Site.start(mode)) {
      Coordination next = site.client(1);
      next.reserveIds(1).join();
      Duration ttl = Duration.ofSeconds(3);
      Coordination holder = site.client(2, ttl);
      Coordination waiter = site.client(3, ttl);
      Permit held = acquire(holder, "a");
      var expiring = waiter.lock("a").acquire(LONG);
      awaitWaiting(next, "a", 1);
      var following = next.lock("a").acquire(LONG);
      awaitWaiting(next, "a", 2);

      CompletableFuture<Void> thaw = freezeTimers();
      try {
        var _ = holder.reserveIds(1); // the last renewal, so that the waiter expires first
        awaitWaiting(next, "a", 0);
        assertThat(held.isValid()).isFalse();
      } finally {
        thaw.complete(null);
      }

      assertThat(following.get(60, SECONDS).orElseThrow().token()).isGreaterThan(held.token());
      held.lost().get(60, SECONDS);
      assertThatThrownBy(expiring::join).hasCauseInstanceOf(RejectedException.class);
      Config<String> config = holder.config(Codec.strings());
      assertThatThrownBy(config.ifHeld(held).put("k", "late")::join)
          .hasCauseInstanceOf(NotHeldException.class);
      assertThat(config.get("k").join()).isEmpty();
      assertThat(held.release().join()).isFalse();
    }
  }
}
