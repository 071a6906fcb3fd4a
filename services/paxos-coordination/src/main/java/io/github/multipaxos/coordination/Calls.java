package io.github.multipaxos.coordination;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.logic.Serial;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.task.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * What the recipes of one {@link Coordination} share: the client, the clock, and the serial
 * executor in whose tasks their state changes. No code of the application runs in those tasks.
 */
final class Calls {

  /** The pause before something that was refused is tried again. */
  static final Duration AFTER_REFUSAL = Duration.ofSeconds(1);

  private final Serial serial;
  private final PaxosClient<Request, Reply, Event> client;
  private final Executor callbacks;
  private final Executor signals;
  private final ClientClock clock;
  private final Executor taskThreads;
  private final Set<Registration> open = new LinkedHashSet<>();
  private final Map<Grant, ClientSession<?, ?>> terms = new WeakHashMap<>();
  private final Map<Long, CompletableFuture<?>> writesByToken = new HashMap<>();
  private volatile boolean isClosed;

  /**
   * Creates an instance.
   *
   * @param taskThreads runs the tasks of leaders
   */
  Calls(PaxosClient<Request, Reply, Event> client, ClientClock clock, Executor taskThreads) {
    this.client = client.on(Serial.DIRECT);
    this.callbacks = clock.callbacks(client.options().executor());
    this.signals = clock.signals();
    this.serial = Serial.inline(signals);
    this.clock = clock;
    this.taskThreads = Daemons.withCallersLoader(taskThreads);
  }

  /** Returns the client, whose callbacks run on its own threads. */
  PaxosClient<Request, Reply, Event> client() {
    return client;
  }

  Serial serial() {
    return serial;
  }

  /** Returns the executor for code of the application. */
  Executor callbacks() {
    return callbacks;
  }

  /** Returns the executor for warnings, which wait for no other code of the application. */
  Executor signals() {
    return signals;
  }

  Executor taskThreads() {
    return taskThreads;
  }

  long nanos() {
    return clock.nanos();
  }

  Duration timeout() {
    return client.options().timeout();
  }

  /** Runs a serial task after a delay, unless the result is closed first. */
  Registration after(Duration delay, Runnable task) {
    return clock.after(ClientClock.bounded(delay), () -> serial.execute(task));
  }

  /** Notes a write that needs the permit with this token. Called in a serial task. */
  void onWriteIfHeld(long token, CompletableFuture<?> write) {
    CompletableFuture<?> earlier = writesByToken.get(token);
    CompletableFuture<?> all = earlier == null ? write : CompletableFuture.allOf(earlier, write);
    writesByToken.put(token, all);
    var _ = all.whenCompleteAsync((done, failure) -> writesByToken.remove(token, all), serial);
  }

  /** Runs a serial task once the writes so far that need this token have ended. Called in one. */
  void afterWritesIfHeld(long token, Runnable task) {
    CompletableFuture<?> writes = writesByToken.get(token);
    if (writes == null) {
      task.run();
    } else {
      var _ = writes.whenComplete((done, failure) -> serial.execute(task));
    }
  }

  /** Returns a request that a member will accept, or throws an IllegalArgumentException. */
  static Request checked(Request.Builder builder) {
    Request request = builder.build();
    try {
      CoordinationService.SERVICE.check(request, Integer.MAX_VALUE);
    } catch (RefusedException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return request;
  }

  static Request.Builder request(String name) {
    return Request.newBuilder().setName(name);
  }

  /** Returns a duration in milliseconds, rounded up; -1 if it is negative. */
  static long millis(Duration duration) {
    if (duration.isNegative()) {
      return -1;
    }
    return duration.toDays() > 1_000_000 ? Long.MAX_VALUE : duration.plusNanos(999_999).toMillis();
  }

  /** What the status {@code FULL} means, which depends on the request. */
  enum Full {
    IDS(ErrorCodes.OVERLOADED),
    PERMITS(ErrorCodes.TOO_MANY_PERMITS),
    ENTRIES(ErrorCodes.STORE_FULL);

    private final String code;

    Full(String code) {
      this.code = code;
    }
  }

  /** Returns the exception for a reply that no caller expects. */
  static RuntimeException failure(Reply reply, Full full) {
    return reply.getStatus() == Reply.Status.FULL
        ? new RejectedException(full.code, reply.getMessage())
        : RefusedException.invalid(reply.getMessage());
  }

  /** Returns a future for the application. */
  <T, U> CompletableFuture<U> handOver(CompletableFuture<T> future, Function<T, U> function) {
    return Futures.map(future, callbacks, function);
  }

  <T> CompletableFuture<T> query(Request request, Function<Reply, T> function) {
    return handOver(client.query(request), answer -> function.apply(answer.value()));
  }

  /**
   * Queries page after page.
   *
   * @param request returns the query for the page after a key
   */
  CompletableFuture<List<Answer<Reply>>> pages(Function<String, Request> request) {
    CompletableFuture<List<Answer<Reply>>> result = new CompletableFuture<>();
    nextPage(request, "", new ArrayList<>(), result);
    return result;
  }

  private void nextPage(
      Function<String, Request> request,
      String after,
      List<Answer<Reply>> pages,
      CompletableFuture<List<Answer<Reply>>> result) {
    Futures.when(
        client.query(request.apply(after)),
        serial,
        page -> {
          pages.add(page);
          if (page.value().getHasMore()) {
            nextPage(request, lastKey(page.value()), pages, result);
          } else {
            result.complete(pages);
          }
        },
        result::completeExceptionally);
  }

  static String lastKey(Reply page) {
    return page.getEntriesCount() > 0
        ? page.getEntries(page.getEntriesCount() - 1).getKey()
        : page.getLocks(page.getLocksCount() - 1).getName();
  }

  /**
   * Has {@link #close} close something too.
   *
   * @throws IllegalStateException if that has been called
   */
  synchronized void track(Registration registration) {
    if (isClosed) {
      throw new IllegalStateException("this Coordination is closed");
    }
    open.add(registration);
  }

  synchronized void forget(Registration registration) {
    open.remove(registration);
  }

  synchronized void onTerm(Grant term, Permit permit) {
    terms.put(term, permit.session());
  }

  /** Returns what tells whether a grant is lost for good, as far as this client knows. */
  synchronized BooleanSupplier lossOf(Grant grant) {
    ClientSession<?, ?> session = grant instanceof Permit it ? it.session() : terms.get(grant);
    return () -> session != null && session.status() == SessionStatus.ENDED;
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Closes the campaigns, the watches and the registrations. */
  void close() {
    List<Registration> all;
    synchronized (this) {
      isClosed = true;
      all = List.copyOf(open);
    }
    all.forEach(Registration::close);
  }
}
