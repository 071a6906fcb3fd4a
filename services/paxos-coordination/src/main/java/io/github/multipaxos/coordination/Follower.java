package io.github.multipaxos.coordination;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.Futures;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.client.logic.Serial;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Follows a part of the state: queries it, watches it from there, and begins again after a gap. */
final class Follower implements Registration, Flow.Subscriber<Update<Event>> {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.coordination");
  private static final Duration RETRY = Duration.ofMillis(200);
  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(5);

  private final Calls calls;
  private final Function<String, Request> query;
  private final String prefix;
  private final Executor executor;
  private final View view;
  private boolean hasLoaded;
  private boolean hasFailed;
  private volatile int era;
  private volatile boolean isClosed;
  private volatile Flow.@Nullable Subscription subscription;

  /** Receives the state, one call at a time. */
  interface View {
    /** Replaces what is known. Later pages may include events that are still to come. */
    void onLoaded(List<Answer<Reply>> pages);

    void onEvents(long slot, List<Event> events);

    default void onFailure(Throwable failure) {}

    /** Returns whether queries take the place of a watch for which the server has no room. */
    default boolean mayPoll() {
      return false;
    }
  }

  /**
   * Creates a follower that has not begun.
   *
   * @param query returns the query for the page after a key
   * @param executor calls the view
   */
  Follower(
      Calls calls, Function<String, Request> query, String prefix, Executor executor, View view) {
    this.calls = calls;
    this.query = query;
    this.prefix = prefix;
    this.executor = executor;
    this.view = view;
  }

  void load() {
    if (!isClosed) {
      era = LinkedClient.era(calls.client());
      Futures.when(calls.pages(query), executor, this::onLoaded, this::onError);
    }
  }

  private void onLoaded(List<Answer<Reply>> pages) {
    if (!isClosed) {
      hasLoaded = true;
      hasFailed = false;
      view.onLoaded(pages);
      calls.client().on(executor).watch(prefix, pages.get(0).slot()).subscribe(this);
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription granted) {
    subscription = granted;
    if (isClosed) {
      granted.cancel();
    } else if (era != LinkedClient.era(calls.client())) { // the pages are of a former cluster
      granted.cancel();
      load();
    } else {
      granted.request(Long.MAX_VALUE); // the client asks for no more than the executor works off
    }
  }

  @Override
  public void onNext(Update<Event> update) {
    if (!isClosed && update instanceof Update.Events<Event> events) {
      view.onEvents(events.slot(), events.events());
    }
  }

  @Override
  public void onComplete() {
    load();
  }

  @Override
  public void onError(Throwable failure) {
    if (isClosed || calls.isClosed()) {
      return;
    }
    if (view.mayPoll()
        && failure instanceof RefusedException refused
        && refused.code().equals(ErrorCodes.TOO_MANY_WATCHES)) {
      calls.after(RETRY, () -> Serial.handOver(executor, this::load));
      return;
    }
    // A refusal of what was allowed before may pass, as when a password is changed.
    boolean isRefused = failure instanceof RefusedException;
    boolean isFinal = isRefused && !hasLoaded;
    if (!hasFailed || isRefused) {
      hasFailed = true;
      LOG.warn(
          "a watch {} prefix={} cause={}",
          isFinal ? "has ended" : "is interrupted, and will catch up",
          prefix.strip(),
          failure.getMessage());
      view.onFailure(failure);
    }
    if (!isFinal) {
      calls.after(isRefused ? AFTER_REFUSAL : RETRY, () -> Serial.handOver(executor, this::load));
    }
  }

  @Override
  public void close() {
    isClosed = true;
    calls.forget(this);
    Flow.Subscription last = subscription;
    if (last != null) {
      last.cancel();
    }
  }

  /** Calls a listener of the application, which cannot end the watch by throwing. */
  static void guarded(Runnable call) {
    try {
      call.run();
    } catch (RuntimeException | Error e) {
      LOG.error("a listener threw an exception", e);
    }
  }
}
