package io.github.multipaxos.session.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.retry.CallQueue;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.retry.Retry;
import io.github.multipaxos.retry.RetryTimer;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client session. The session assigns a sequence number to each command, retries the command
 * until it gets a reply or times out, and acknowledges results so that the cluster can delete them.
 * Thread-safe. Commands that are in flight at the same time may be applied in any order.
 *
 * <pre>{@code
 * Session<Transfer, Balance> session =
 *     Session.open(node, Duration.ofMinutes(10), Duration.ofSeconds(5)).join();
 * Balance balance = session.exec(transfer).join();
 * }</pre>
 *
 * <p>Futures complete on the threads of the node or on a timer thread; the rules of {@link
 * PaxosNode} for callbacks apply.
 *
 * <p>In a callback on a future of the node, never wait for a future of a session. Such a wait
 * blocks the node until the operation times out, and throws no {@code IllegalStateException}.
 *
 * @param <C> the application's command type
 * @param <R> the application's result type
 */
public final class Session<C, R> {

  private final ClusterClient<C, R> cluster;
  private final RetryTimer timer;
  private final Duration timeout;
  private final SessionId id;
  private final SequenceTracker sequences;
  private final boolean isResumed;
  private final AtomicInteger window;
  private final CallQueue queue;

  private Session(
      ClusterClient<C, R> cluster,
      RetryTimer timer,
      Duration timeout,
      SessionId id,
      long firstSequence,
      int window,
      boolean isResumed) {
    this.window = new AtomicInteger(window);
    this.queue =
        new CallQueue(
            timer,
            () ->
                "the command timed out behind earlier commands of this session, which are not answered; check that a majority of the members is up and can be reached");
    this.cluster = isResumed ? new WindowFinder<>(cluster, this.window) : cluster;
    this.timer = timer;
    this.timeout = timeout;
    this.id = id;
    this.sequences = new SequenceTracker(firstSequence);
    this.isResumed = isResumed;
  }

  /**
   * Opens a session through one node; see {@link #open(ClusterClient, Duration, Duration)}.
   *
   * @param node the node
   * @param ttl how long the session lives after its last command
   * @param timeout the timeout for opening the session, and for each of its commands
   */
  public static <C, R> CompletableFuture<Session<C, R>> open(
      PaxosNode<SessionCommand<C>, SessionReply<R>> node, Duration ttl, Duration timeout) {
    return open(new SingleNodeClient<>(node), ttl, timeout);
  }

  /**
   * Opens a session. If the future fails with a {@link PaxosException}, a session may still have
   * been opened; it expires unused.
   *
   * @param cluster sends the commands to the cluster
   * @param ttl how long the session lives after its last command, by the {@linkplain
   *     io.github.multipaxos.Moment#timeMillis() replicated clock}; reduced to the limit of the
   *     cluster if it is longer
   * @param timeout the timeout for opening the session, and for each of its commands
   */
  public static <C, R> CompletableFuture<Session<C, R>> open(
      ClusterClient<C, R> cluster, Duration ttl, Duration timeout) {
    return open(cluster, RetryTimer.SYSTEM, ttl, timeout);
  }

  static <C, R> CompletableFuture<Session<C, R>> open(
      ClusterClient<C, R> cluster, RetryTimer timer, Duration ttl, Duration timeout) {
    SessionCommand<C> open = new SessionCommand.Open<>(ttl.toMillis());
    return after(
        CommandPolicy.retry(cluster, timer, () -> open, timeout, false, null).outcome(),
        reply -> {
          SessionReply.Opened<R> opened = (SessionReply.Opened<R>) reply;
          return new Session<>(
              cluster, timer, timeout, opened.session(), 1, opened.maxInFlightCommands(), false);
        });
  }

  /**
   * Resumes a session after a restart of the client, or in another process. Before you submit a new
   * command, call {@link #exec} again for every earlier command whose sequence number is {@code
   * firstSequence} or higher. Keep the original order, so that each command gets its original
   * sequence number. A command that was already applied returns its original result, if that result
   * is still cached.
   *
   * <p>To be able to resume, a client must store the id of its session. Before it sends a command,
   * it must also store that command and its sequence number.
   *
   * @param cluster sends the commands to the cluster
   * @param id the id of the session
   * @param firstSequence the sequence number for the next call of {@link #exec}: that of the oldest
   *     command whose result the client has not received, or the next unused number if there is
   *     none
   * @param timeout the timeout for each command
   * @throws IllegalArgumentException if {@code firstSequence} is lower than 1
   */
  public static <C, R> Session<C, R> resume(
      ClusterClient<C, R> cluster, SessionId id, long firstSequence, Duration timeout) {
    return resume(cluster, RetryTimer.SYSTEM, id, firstSequence, timeout);
  }

  static <C, R> Session<C, R> resume(
      ClusterClient<C, R> cluster,
      RetryTimer timer,
      SessionId id,
      long firstSequence,
      Duration timeout) {
    if (firstSequence < 1) {
      throw new IllegalArgumentException("firstSequence must be at least 1, was " + firstSequence);
    }
    return new Session<>(cluster, timer, timeout, id, firstSequence, Integer.MAX_VALUE, true);
  }

  /** Narrows the window of a resumed session to what is not refused. Only an Open tells it. */
  private static final class WindowFinder<C, R> implements ClusterClient<C, R> {
    private final ClusterClient<C, R> cluster;
    private final AtomicInteger window;

    WindowFinder(ClusterClient<C, R> cluster, AtomicInteger window) {
      this.cluster = cluster;
      this.window = window;
    }

    @Override
    public CompletableFuture<SessionReply<R>> propose(SessionCommand<C> command, Duration timeout) {
      CompletableFuture<SessionReply<R>> answer = cluster.propose(command, timeout);
      var unused =
          answer.thenAccept(
              reply -> {
                if (reply instanceof SessionReply.Rejected<R> refused
                    && refused.reason() == RejectionCause.TOO_MANY_IN_FLIGHT
                    && command instanceof SessionCommand.Exec<C> exec) {
                  long most = Math.max(1, exec.sequence() - exec.acknowledgedThrough() - 1);
                  window.updateAndGet(it -> (int) Math.min(it, most));
                }
              });
      return answer;
    }

    @Override
    public boolean hasOtherNodes() {
      return cluster.hasOtherNodes();
    }
  }

  /**
   * Submits a command and returns a future for its result. The session retries until the timeout,
   * and the cluster deduplicates the retries, so a successful command was applied exactly once.
   *
   * <p>The future fails with a {@link RejectedException} if the command was certainly not applied
   * and never will be, and with an {@link OutcomeUnknownException} if it may have been applied. In
   * both cases the session stops retrying: if you pass the command to this method again, it gets a
   * new sequence number and is not deduplicated.
   *
   * @param command must not change until the future completes, because each attempt encodes it. A
   *     command that is a byte array is copied
   */
  @SuppressWarnings("unchecked") // the copy has the class of the command
  public CompletableFuture<R> exec(C command) {
    Exec exec = new Exec(command instanceof byte[] array ? (C) array.clone() : command);
    queue.add(exec);
    return exec.result;
  }

  /** A command. It has its number while it waits, because the caller may have stored that. */
  private final class Exec extends CallQueue.Call {
    final CompletableFuture<R> result = new CompletableFuture<>();
    private final C command;
    private long sequence;

    Exec(C command) {
      super(queue, Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)), false);
      this.command = command;
    }

    @Override
    protected void onAdded() {
      sequence = sequences.take();
    }

    @Override
    protected boolean takeRoom() {
      return sequence - sequences.completedThrough() <= window.get();
    }

    @Override
    protected void start(long leftNanos) {
      Retry<SessionReply<R>> attempts =
          CommandPolicy.retry(
              cluster,
              timer,
              () -> new SessionCommand.Exec<>(id, sequence, sequences.completedThrough(), command),
              Duration.ofNanos(leftNanos),
              isResumed,
              this);
      var unused =
          attempts
              .outcome()
              .whenComplete(
                  (reply, failure) -> {
                    sequences.complete(sequence);
                    queue.onEnd(this, failure);
                    complete(
                        result,
                        reply,
                        failure,
                        it -> answer(it, sequence, attempts.mayBeApplied()));
                  });
    }

    @Override
    protected void reject(RuntimeException why) {
      sequences.complete(sequence);
      queue.drain();
      result.completeExceptionally(
          isResumed
              ? new OutcomeUnknownException(
                  ErrorCodes.DEADLINE,
                  "the command may have been applied before the session was resumed: "
                      + why.getMessage())
              : why);
    }
  }

  private R answer(SessionReply<R> reply, long sequence, boolean mayBeApplied) {
    OutcomeUnknownException lost = LostResults.failureOf(reply);
    if (lost != null) {
      throw lost;
    } else if (reply instanceof SessionReply.Applied<R> answered) {
      return answered.result();
    }
    String which = "sequence " + sequence + " of session " + id;
    if (reply instanceof SessionReply.ResultDropped<R>) {
      throw new OutcomeUnknownException(
          ErrorCodes.RESULT_LOST,
          which
              + " was applied, but its result was too large to store or has been dropped, or its codec has failed");
    }
    boolean isExpired = ((SessionReply.Rejected<R>) reply).reason() == RejectionCause.EXPIRED;
    if (isExpired && !mayBeApplied) {
      throw new RejectedException(
          ErrorCodes.NO_SESSION,
          which + " was not applied: the session has expired; open a new one");
    }
    if (isExpired) {
      throw new OutcomeUnknownException(
          ErrorCodes.NO_SESSION,
          which + " may have been applied by an earlier attempt; the session has expired since");
    }
    throw new OutcomeUnknownException(
        ErrorCodes.ALREADY_ACKNOWLEDGED,
        which + " was acknowledged earlier, so its result is no longer stored");
  }

  /**
   * Renews the time to live of the session, for a client that has no command to send. Completes
   * with false if the session has expired.
   */
  public CompletableFuture<Boolean> keepAlive() {
    return after(
        attempt(new SessionCommand.KeepAlive<>(id)),
        reply -> reply instanceof SessionReply.KeptAlive);
  }

  /**
   * Closes the session. Once the future has completed normally, the cluster rejects all further
   * commands of the session. The future completes normally even if the session has expired already.
   */
  public CompletableFuture<@Nullable Void> close() {
    return after(attempt(new SessionCommand.Close<>(id)), reply -> null);
  }

  private CompletableFuture<SessionReply<R>> attempt(SessionCommand<C> command) {
    return CommandPolicy.retry(cluster, timer, () -> command, timeout, false, null).outcome();
  }

  /**
   * Works like {@code thenApply}, but does not wrap exceptions in a {@code CompletionException},
   * because callers check the exception type.
   */
  private static <T, U extends @Nullable Object> CompletableFuture<U> after(
      CompletableFuture<T> outcome, Function<T, U> then) {
    CompletableFuture<U> result = new CompletableFuture<>();
    var unused = outcome.whenComplete((value, failure) -> complete(result, value, failure, then));
    return result;
  }

  private static <T, U extends @Nullable Object> void complete(
      CompletableFuture<U> result, T value, @Nullable Throwable failure, Function<T, U> then) {
    try {
      if (failure == null) {
        result.complete(then.apply(value));
      } else {
        result.completeExceptionally(failure);
      }
    } catch (RuntimeException e) {
      result.completeExceptionally(e);
    }
  }

  /** Returns the id of the session, with which it can be resumed. */
  public SessionId id() {
    return id;
  }

  /** Returns the sequence number of the next command. */
  public long nextSequence() {
    return sequences.next();
  }

  /** Returns the highest sequence number up to which every command has succeeded or failed. */
  public long completedThrough() {
    return sequences.completedThrough();
  }
}
