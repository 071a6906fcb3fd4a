package io.github.multipaxos.coordination;

import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Claim;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The name of an election: a lock whose holder has a value. The longest-waiting candidate leads.
 * Immutable and cheap.
 */
public final class Election {

  private final Calls calls;
  private final Permits permits;
  private final Request template;
  private final Request query;

  Election(Calls calls, Permits permits, Request template) {
    this.calls = calls;
    this.permits = permits;
    this.template = template;
    this.query =
        Calls.request(template.getName())
            .setGetLeader(Request.GetLeader.getDefaultInstance())
            .build();
  }

  /**
   * Stands for election until the result is closed, and runs a task in each term. A term ends when
   * the session is in jeopardy or the term is revoked, which interrupts the task, or when the task
   * closes its grant; it does not end because the task returns. The lock is released only after the
   * task has returned, and the candidate then queues again for a new token. Closing waits up to
   * five seconds for the task.
   *
   * @param value what others learn about the leader: one line of at most 4 KiB
   */
  public Registration campaign(String value, LeaderTask task) {
    return campaign(value, task, failure -> {});
  }

  /**
   * Works like {@link #campaign(String, LeaderTask)}, and reports each attempt that fails, such as
   * one that the servers deny. The candidate stands again a second later, unless it is closed.
   */
  public Registration campaign(String value, LeaderTask task, Consumer<Throwable> onFailure) {
    Request request = Permits.with(template, template.getAcquire().toBuilder().setValue(value));
    Campaign campaign =
        new Campaign(
            calls,
            permits,
            request,
            Objects.requireNonNull(task, "task"),
            Objects.requireNonNull(onFailure, "onFailure"));
    calls.track(campaign);
    calls.serial().execute(campaign::stand);
    return campaign;
  }

  /** Returns the leader, by a linearizable read; empty if there is none. */
  public CompletableFuture<Optional<Leader>> leader() {
    return calls.query(query, reply -> leaderOf(reply.getLeader()));
  }

  private static Optional<Leader> leaderOf(Claim claim) {
    return claim.getToken() == 0
        ? Optional.empty()
        : Optional.of(new Leader(claim.getRequest().getValue(), claim.getToken()));
  }

  /**
   * Calls a listener with the leader, and then with each other one, in order; empty stands for
   * none. A listener that is cut off or slow may skip leaders.
   */
  public Registration watch(Consumer<Optional<Leader>> listener) {
    return watch(listener, failure -> {});
  }

  /**
   * Works like {@link #watch(Consumer)}, and reports failures as {@link ConfigListener#onFailure}
   * does.
   */
  public Registration watch(Consumer<Optional<Leader>> listener, Consumer<Throwable> onFailure) {
    Follower follower =
        new Follower(
            calls,
            after -> query,
            CoordinationService.leaderEvents(template.getName()),
            calls.callbacks(),
            new LeaderView(
                Objects.requireNonNull(listener, "listener"),
                Objects.requireNonNull(onFailure, "onFailure")));
    calls.track(follower);
    follower.load();
    return follower;
  }

  private static final class LeaderView implements Follower.View {
    private final Consumer<Optional<Leader>> listener;
    private final Consumer<Throwable> onFailure;
    private long token = -1;

    LeaderView(Consumer<Optional<Leader>> listener, Consumer<Throwable> onFailure) {
      this.onFailure = onFailure;
      this.listener = listener;
    }

    @Override
    public void onLoaded(List<Answer<Reply>> pages) {
      show(pages.get(0).value().getLeader());
    }

    /** Only the last, because a handover passes through a moment without a leader. */
    @Override
    public void onEvents(long slot, List<Event> events) {
      show(events.get(events.size() - 1).getLeader());
    }

    @Override
    public void onFailure(Throwable failure) {
      Follower.guarded(() -> onFailure.accept(failure));
    }

    private void show(Claim leader) {
      if (leader.getToken() != token) {
        token = leader.getToken();
        Follower.guarded(() -> listener.accept(leaderOf(leader)));
      }
    }
  }

  /**
   * Returns a copy whose candidates have a lock delay; see {@link DistributedLock#withLockDelay}.
   */
  public Election withLockDelay(Duration delay) {
    return new Election(calls, permits, Permits.withLockDelay(template, delay));
  }
}
