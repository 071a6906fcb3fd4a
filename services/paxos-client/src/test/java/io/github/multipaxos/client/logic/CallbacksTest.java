package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.task.Wakeups;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A thread is a task that the test runs. A callback blocks by doing the test's next steps. */
class CallbacksTest {

  private final Queue<Runnable> threads = new ArrayDeque<>();
  private final List<Integer> seen = new ArrayList<>();
  private final FakeClock clock =
      new FakeClock() {
        @Override
        public Executor callbacks(Executor executor) {
          return callbacks;
        }
      };
  private final Callbacks callbacks = new Callbacks(threads::add, clock);

  @Test
  void runsQuickCallbacksOnOneThreadAndThenKeepsNoTimer() {
    for (int i = 0; i < 1000; i++) {
      callbacks.execute(
          () -> {
            seen.add(Thread.currentThread().isInterrupted() ? 1 : 0);
            Thread.currentThread().interrupt();
          });
    }

    threads.remove().run();
    clock.advance(2);

    assertThat(seen).hasSize(1000).containsOnly(0);
    assertThat(threads).isEmpty();
    assertThat(clock.timers()).isZero();
  }

  @Test
  void leavesACallbackThatBlocksToItself() {
    callbacks.execute(
        () -> {
          callbacks.execute(() -> seen.add(1));
          clock.advance(15);
          assertThat(threads).isEmpty();
          clock.advance(1);
          threads.remove().run();
          threads.forEach(Runnable::run);
          threads.clear();
          callbacks.execute(() -> seen.add(2));
          threads.remove().run(); // without a second wait
          seen.add(3);
        });

    threads.remove().run();

    assertThat(seen).containsExactly(1, 2, 3);
  }

  @Test
  void waitsOnlyOneCheckForACallbackThatWaitsForAnother() throws InterruptedException {
    CompletableFuture<Integer> other = new CompletableFuture<>();
    callbacks.execute(other::join);
    callbacks.execute(() -> other.complete(1));
    Thread first = new Thread(threads.remove());
    first.start();
    await().until(() -> first.getState() == Thread.State.WAITING);

    clock.advance(2);
    threads.forEach(Runnable::run);

    assertThat(other.complete(0)).isFalse();
    first.join();
  }

  /** Blocks 520 callbacks on threads of their own, and returns how many checks that has taken. */
  private int checksToBlock(Runnable block, Runnable unblock) throws InterruptedException {
    for (int i = 0; i < 520; i++) {
      callbacks.execute(block);
    }
    List<Thread> started = new ArrayList<>();
    int checks = 0;
    for (; callbacks.hasWaiting() && checks < 2000; checks++) {
      while (!threads.isEmpty()) {
        Thread thread = new Thread(threads.remove());
        started.add(thread);
        thread.start();
        while (thread.getState() != Thread.State.WAITING && thread.isAlive()) {
          thread.join(1);
        }
      }
      clock.advance(1);
    }
    unblock.run();
    for (Thread thread : started) {
      thread.join();
    }
    return checks;
  }

  @Test
  void addsAThreadBeyondItsLimitOnlyAfterAllHaveBeenStuck() throws InterruptedException {
    Semaphore database = new Semaphore(0);

    int checks = checksToBlock(database::acquireUninterruptibly, () -> database.release(520));

    assertThat(checks).isBetween(800, 900);
  }

  @Test
  void hasNoLimitForCallbacksThatMayWaitForItsResults() throws InterruptedException {
    CompletableFuture<Integer> result = new CompletableFuture<>();

    assertThat(checksToBlock(result::join, () -> result.complete(1))).isLessThan(50);
  }

  @Test
  void beginsAtTheEndOfARunOfRepliesOrWhenThatTakesLong() {
    boolean isOutermost = Wakeups.FOR_REPLIES.hold();
    try {
      callbacks.execute(() -> seen.add(1));
      assertThat(threads).isEmpty();
      clock.advance(16);
      threads.remove().run();
      callbacks.execute(() -> seen.add(2));
      assertThat(threads).isEmpty();
    } finally {
      Wakeups.FOR_REPLIES.release(isOutermost);
    }
    threads.forEach(Runnable::run);

    assertThat(seen).containsExactly(1, 2);
  }

  @Test
  void holdsUpNoRenewalOfTheSession() {
    FakeLink link = new FakeLink(clock);
    PaxosClient<String, String, String> client =
        LinkedClient.start(link, ClientOptions.defaults(), clock, () -> 1);
    CompletableFuture<String> result = client.exec("first");
    link.only(SessionCommand.Open.class)
        .reply(new SessionReply.Opened<>(WithFakeLink.ID, 3000, 32));
    link.only(SessionCommand.Exec.class).reply(new SessionReply.Applied<>("done"));

    clock.advance(1001); // in which no callback gets its turn

    assertThat(link.pending(SessionCommand.KeepAlive.class)).hasSize(1);
    threads.remove().run();
    assertThat(result).isCompletedWithValue("done");
  }

  @Test
  void sendsTheCommandsOfOneRoundOfCallbacksTogetherAndALoneOneAtOnce() {
    FakeLink link = new FakeLink(clock);
    PaxosClient<String, String, String> client =
        LinkedClient.start(link, ClientOptions.defaults(), clock, () -> 1);
    client.session();
    link.only(SessionCommand.Open.class)
        .reply(new SessionReply.Opened<>(WithFakeLink.ID, 10_000, 32));
    Runnable next =
        () -> {
          var _ = client.exec("next");
          seen.add(link.pending(SessionCommand.Exec.class).size());
        };

    for (int count : List.of(1, 3)) {
      for (int i = 0; i < count; i++) {
        var _ = client.exec("first").thenRun(next);
      }
      link.pending(SessionCommand.Exec.class)
          .forEach(it -> it.reply(new SessionReply.Applied<>("done")));
      threads.remove().run();
    }

    assertThat(seen).containsExactly(1, 0, 0, 0);
    assertThat(link.pending(SessionCommand.Exec.class)).hasSize(3);
    assertThat(threads).isEmpty();
  }

  /** Has a client ask in so many callbacks, and notes the queries that each wake-up finds. */
  private void askInCallbacks(int count, Runnable afterAsking) {
    FakeLink link = new FakeLink(clock);
    Runnable wake = () -> seen.add(link.queries.size());
    link.onQuery = () -> Wakeups.FOR_REQUESTS.wake(wake);
    PaxosClient<String, String, String> client =
        LinkedClient.start(link, ClientOptions.defaults(), clock, () -> 1);
    for (int i = 0; i < count; i++) {
      callbacks.execute(
          () -> {
            var _ = client.query(Consistency.LINEARIZABLE, "next", Duration.ofMinutes(1));
            afterAsking.run();
          });
    }
    threads.remove().run();
  }

  @Test
  void wakesTheLinkAfterTheQueriesOfOneRoundOfCallbacks() {
    askInCallbacks(3, () -> {});

    assertThat(seen).containsOnly(3);
  }

  @Test
  void wakesTheLinkAtOnceForALoneQuery() {
    askInCallbacks(1, () -> seen.add(0));

    assertThat(seen).containsExactly(1, 0);
  }

  @Test
  void wakesTheLinkAlthoughTheCallbackThatHasAskedBlocks() {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    askInCallbacks(
        2,
        () -> {
          if (isFirst.getAndSet(false)) {
            clock.advance(20);
            threads.remove().run();
            seen.add(0);
          }
        });

    assertThat(seen).startsWith(1).endsWith(0);
  }

  @Test
  void slowCallbacksHoldBackAQueryOnlyUntilTheNextCheck() {
    askInCallbacks(
        3,
        () -> {
          clock.advance(1);
          seen.add(0);
        });

    assertThat(seen).startsWith(1, 0, 2, 0);
  }
}
