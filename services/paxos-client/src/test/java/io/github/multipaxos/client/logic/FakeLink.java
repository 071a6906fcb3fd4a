package io.github.multipaxos.client.logic;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** A link whose attempts a test answers. Those that it leaves alone time out. */
final class FakeLink implements Link<String, String, String> {

  record Proposal(
      SessionRequest<String> request, CompletableFuture<SessionResponse<String>> result) {
    SessionCommand<String> command() {
      return request.command().orElseThrow();
    }

    void reply(SessionReply<String> reply) {
      result.complete(new SessionResponse<>(1, reply));
    }

    void fail(Throwable failure) {
      result.completeExceptionally(failure);
    }
  }

  record Query(Consistency level, CompletableFuture<Answer<String>> result) {
    void answer(long slot) {
      result.complete(new Answer<>("at " + slot, slot));
    }
  }

  static final class Stream implements Flow.Subscription {
    final long afterSlot;
    final Flow.Subscriber<? super Update<String>> subscriber;
    long demand;
    boolean isCancelled;

    Stream(long afterSlot, Flow.Subscriber<? super Update<String>> subscriber) {
      this.afterSlot = afterSlot;
      this.subscriber = subscriber;
    }

    void send(Update<String> update) {
      if (--demand < 0) {
        throw new AssertionError("the client has not asked for " + update);
      }
      subscriber.onNext(update);
    }

    @Override
    public void request(long count) {
      demand += count;
    }

    @Override
    public void cancel() {
      isCancelled = true;
    }
  }

  final List<Proposal> proposals = new ArrayList<>();
  final List<Query> queries = new ArrayList<>();
  Runnable onQuery = () -> {};
  final List<@Nullable TraceHeaders> traces = new ArrayList<>();
  final List<Stream> streams = new ArrayList<>();
  Runnable onOtherCluster = () -> {};
  Runnable onReconnect = () -> {};
  boolean hasOtherMembers = true;
  boolean noticesLoss;
  int closes;
  int window;

  private final FakeClock clock;

  FakeLink(FakeClock clock) {
    this.clock = clock;
  }

  static OutcomeUnknownException lost() {
    return new OutcomeUnknownException(ErrorCodes.DEADLINE, "no reply");
  }

  private <T> CompletableFuture<T> within(Duration timeout) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Registration timer = clock.after(timeout.toNanos(), () -> result.completeExceptionally(lost()));
    var _ = result.whenComplete((value, failure) -> timer.close());
    return result;
  }

  /** Returns the proposals of one kind that wait for a reply. */
  List<Proposal> pending(Class<?> kind) {
    return proposals.stream()
        .filter(it -> !it.result.isDone() && kind.isInstance(it.command()))
        .toList();
  }

  Proposal only(Class<?> kind) {
    List<Proposal> pending = pending(kind);
    if (pending.size() != 1) {
      throw new AssertionError("expected one " + kind.getSimpleName() + ", but has " + pending);
    }
    return pending.get(0);
  }

  Query lastQuery() {
    return queries.get(queries.size() - 1);
  }

  Stream lastStream() {
    return streams.get(streams.size() - 1);
  }

  @Override
  public void onReconnect(Runnable task) {
    onReconnect = task;
  }

  @Override
  public void start(Runnable onOtherCluster) {
    this.onOtherCluster = onOtherCluster;
  }

  @Override
  public CompletableFuture<SessionResponse<String>> propose(
      SessionRequest<String> request, Duration timeout) {
    Proposal proposal = new Proposal(request, within(timeout));
    proposals.add(proposal);
    return proposal.result;
  }

  @Override
  public CompletableFuture<Answer<String>> query(
      Consistency level, String query, Duration timeout) {
    queries.add(new Query(level, within(timeout)));
    onQuery.run();
    return lastQuery().result;
  }

  @Override
  public CompletableFuture<SessionResponse<String>> propose(
      SessionRequest<String> request, Duration timeout, @Nullable TraceHeaders trace) {
    traces.add(trace);
    return propose(request, timeout);
  }

  @Override
  public CompletableFuture<Answer<String>> query(
      Consistency level, String query, Duration timeout, @Nullable TraceHeaders trace) {
    traces.add(trace);
    return query(level, query, timeout);
  }

  @Override
  public Flow.Publisher<Update<String>> watch(String prefix, long afterSlot) {
    return subscriber -> {
      streams.add(new Stream(afterSlot, subscriber));
      subscriber.onSubscribe(lastStream());
    };
  }

  @Override
  public boolean isUrgent(String request) {
    return request.startsWith("urgent");
  }

  @Override
  public int window() {
    return window;
  }

  @Override
  public boolean noticesLoss() {
    return noticesLoss;
  }

  @Override
  public boolean hasOtherMembers() {
    return hasOtherMembers;
  }

  @Override
  public void close() {
    closes++;
  }
}
