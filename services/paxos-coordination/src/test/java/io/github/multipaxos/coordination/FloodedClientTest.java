package io.github.multipaxos.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.Link;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A client that gets more calls than its line, with a round trip of 150 ms, can carry. */
class FloodedClientTest {

  private static final long MILLIS = 1_000_000;
  private static final long ROUND_TRIP = 150 * MILLIS;

  private record Timer(long at, long number, Runnable task) {}

  private final PriorityQueue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(Timer::at).thenComparingLong(Timer::number));
  private final Queue<Runnable> otherThreads = new ArrayDeque<>();
  private final List<String> sent = new ArrayList<>();
  private long now;
  private long numbers;
  private boolean isDown;
  private Runnable onPut = () -> {};

  private final ClientClock clock =
      new ClientClock() {
        @Override
        public long nanos() {
          return now;
        }

        @Override
        public Registration after(long nanos, Runnable task) {
          Timer timer = new Timer(now + nanos, numbers++, task);
          timers.add(timer);
          return () -> timers.remove(timer);
        }

        @Override
        public Executor signals() {
          return otherThreads::add;
        }
      };

  private final class Line implements Link<Request, Reply, Event> {
    @Override
    public CompletableFuture<SessionResponse<Reply>> propose(
        SessionRequest<Request> request, Duration timeout) {
      var result = new CompletableFuture<SessionResponse<Reply>>();
      var response = new SessionResponse<>(1, replyTo(request.command().orElseThrow()));
      if (isDown || timeout.toNanos() < ROUND_TRIP) {
        var lost = new OutcomeUnknownException(ErrorCodes.DEADLINE, "no reply");
        clock.after(timeout.toNanos(), () -> result.completeExceptionally(lost));
      } else {
        clock.after(ROUND_TRIP, () -> result.complete(response));
      }
      return result;
    }

    private SessionReply<Reply> replyTo(SessionCommand<Request> command) {
      if (command instanceof SessionCommand.Open) {
        return new SessionReply.Opened<>(new SessionId(1, 0), 10_000, 1024);
      } else if (command instanceof SessionCommand.Exec<Request> exec) {
        sent.add(exec.command().getName());
        if (exec.command().hasPut()) {
          onPut.run();
        }
        return new SessionReply.Applied<>(
            Reply.newBuilder().setStatus(Reply.Status.OK).setToken(sent.size()).build());
      }
      sent.add("keep-alive");
      return new SessionReply.KeptAlive<>();
    }

    @Override
    public CompletableFuture<Answer<Reply>> query(
        Consistency level, Request query, Duration timeout) {
      return new CompletableFuture<>();
    }

    @Override
    public Flow.Publisher<Update<Event>> watch(String prefix, long afterSlot) {
      return subscriber -> {};
    }

    @Override
    public boolean noticesLoss() {
      return true;
    }

    @Override
    public boolean hasOtherMembers() {
      return true;
    }
  }

  private final Coordination client =
      new Coordination(
          LinkedClient.start(
              new Line(), ClientOptions.defaults().withExecutor(Runnable::run), clock, () -> 1),
          null,
          clock,
          Runnable::run);
  private final Config<String> config = client.config(Codec.strings());

  private void runTimers(long millis, Runnable afterEach) {
    long end = now + millis * MILLIS;
    while (!timers.isEmpty() && timers.element().at() <= end) {
      Timer timer = timers.remove();
      now = Math.max(now, timer.at());
      timer.task().run();
      afterEach.run();
    }
    now = end;
  }

  private void runOtherThreads() {
    while (!otherThreads.isEmpty()) {
      otherThreads.remove().run();
    }
  }

  private void pass(long millis) {
    runOtherThreads();
    runTimers(millis, this::runOtherThreads);
  }

  private <T> List<CompletableFuture<T>> twentyASecond(
      int seconds, Supplier<CompletableFuture<T>> call) {
    List<CompletableFuture<T>> all = new ArrayList<>();
    for (int i = 0; i < 20 * seconds; i++) {
      all.add(call.get());
      pass(50);
    }
    return all;
  }

  private static void assertOverloaded(CompletableFuture<?> future) {
    assertThat(future.handle((value, failure) -> failure).getNow(null))
        .isInstanceOfSatisfying(
            RejectedException.class,
            it -> {
              assertThat(it.code()).isEqualTo(ErrorCodes.OVERLOADED);
              assertThat(it.retryAfter()).isPresent();
            });
  }

  private void assertWritesAtCapacity() {
    twentyASecond(10, () -> config.put("k", "v"));
    var writes = twentyASecond(6, () -> config.put("k", "v"));
    pass(5000);

    assertThat(
            writes.stream().filter(it -> !it.isCompletedExceptionally()).map(it -> it.getNow(0L)))
        .hasSizeGreaterThanOrEqualTo(36)
        .doesNotContain(0L)
        .isSorted();
    writes.stream()
        .filter(CompletableFuture::isCompletedExceptionally)
        .forEach(FloodedClientTest::assertOverloaded);
  }

  @Test
  void writesOneKeyAsFastAsItCanAndRejectsTheRest() {
    assertWritesAtCapacity();
  }

  @Test
  void recoversFromAnOutageThatFilledTheQueueOfAKey() {
    var _ = config.put("k", "v");
    pass(2000);
    isDown = true;
    twentyASecond(7, () -> config.put("k", "v"));
    isDown = false;

    assertWritesAtCapacity();
  }

  @Test
  void acceptsABurstThatCanFinishInTime() {
    var writes = IntStream.range(0, 30).mapToObj(i -> config.put("k", "v")).toList();
    pass(5000);

    assertThat(writes).allSatisfy(it -> assertThat(it).isCompleted());
  }

  @Test
  void namesAPauseAtItsLimitOfWrites() {
    var writes = IntStream.range(0, 10_001).mapToObj(i -> config.put("k", "v")).toList();

    assertThat(writes.get(9_999)).isNotDone();
    assertOverloaded(writes.get(10_000));
  }

  @Test
  void passesOverAcquisitionsWhoseCallersWillBeGone() {
    DistributedSemaphore semaphore = client.semaphore("s", 1000);
    twentyASecond(5, () -> semaphore.acquire(Duration.ofSeconds(1)));
    var wishes = twentyASecond(6, () -> semaphore.acquire(Duration.ofSeconds(1)));
    pass(1000);

    assertThat(wishes).allMatch(CompletableFuture::isDone);
    assertThat(wishes).filteredOn(it -> it.join().isPresent()).hasSizeGreaterThanOrEqualTo(36);
  }

  /** Makes calls while the client is busy with one, as other threads would. */
  private void flood(Runnable calls) {
    onPut =
        () -> {
          onPut = () -> {};
          calls.run();
        };
    var _ = config.put("first", "v");
  }

  @Test
  void renewsItsSessionAheadOfAFloodThatCapturesNoThread() {
    var _ = client.reserveIds(1);
    pass(1000);
    List<CompletableFuture<?>> calls = new ArrayList<>();
    flood(() -> IntStream.range(0, 1000).forEach(i -> calls.add(client.reserveIds(1))));
    assertThat(otherThreads).hasSize(1);
    runTimers(4000, () -> {});
    sent.clear();

    runOtherThreads();

    assertThat(sent).first().isEqualTo("keep-alive");
    pass(5000);
    assertThat(calls).allMatch(CompletableFuture::isDone);
  }

  @Test
  void warnsOfJeopardyAheadOfAFlood() {
    var wish = client.lock("a").acquire(Duration.ofSeconds(1));
    pass(1000);
    Permit permit = wish.join().orElseThrow();
    isDown = true;
    List<CompletableFuture<?>> writes = new ArrayList<>();
    flood(() -> IntStream.range(0, 1000).forEach(i -> writes.add(config.put("k" + i, "v"))));
    Runnable relief = otherThreads.remove();
    pass(10_000);
    assertThat(permit.isValid()).isFalse();
    var last = writes.get(999).handle((version, failure) -> otherThreads.size());
    var suspended = permit.suspended();

    relief.run();

    assertThat(last).isCompletedWithValue(1); // the warning was on its way by then
    runOtherThreads();
    assertThat(suspended).isCompleted();
  }
}
