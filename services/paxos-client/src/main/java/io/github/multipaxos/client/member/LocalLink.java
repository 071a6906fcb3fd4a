package io.github.multipaxos.client.member;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.CallTracer;
import io.github.multipaxos.client.logic.Encodings;
import io.github.multipaxos.client.logic.Link;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.watch.Update;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The link of a client to the member in its own process.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 * @param endpoint the member
 * @param encodings those of its service
 * @param feeds takes events from the feed to the client
 * @param loader the context class loader for the codecs and the validator of the application
 */
record LocalLink<C, R, E>(
    Endpoint<C, R, E> endpoint,
    Encodings<C> encodings,
    Executor feeds,
    @Nullable ClassLoader loader)
    implements Link<C, R, E> {

  /** Takes events from feeds to clients. It runs no subscriber, so one thread is enough. */
  private static final Executor FEEDS =
      new ThreadPoolExecutor(
          0,
          1,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Daemons.named("paxos-client-feeds"));

  LocalLink(Endpoint<C, R, E> endpoint) {
    this(endpoint, FEEDS);
  }

  LocalLink(Endpoint<C, R, E> endpoint, Executor feeds) {
    this(
        endpoint,
        new Encodings<>(endpoint.service().requests(), /* isRemote= */ false),
        feeds,
        Thread.currentThread().getContextClassLoader());
  }

  @Override
  public CompletableFuture<SessionResponse<R>> propose(
      SessionRequest<C> request, Duration timeout) {
    return Daemons.callWith(loader, () -> endpoint.propose(request, timeout));
  }

  /** A command that is refused now may be valid later, when the node knows the command version. */
  @Override
  public @Nullable Bytes encode(C command) {
    try {
      Daemons.runWith(
          loader, () -> endpoint.service().check(command, endpoint.node().commandVersion()));
    } catch (RefusedException e) {
      return null;
    }
    return Daemons.callWith(loader, () -> encodings.of(command));
  }

  @Override
  public C copy(C request) {
    return Daemons.callWith(loader, () -> encodings.copy(request));
  }

  @Override
  public AtomicReference<@Nullable CallTracer> tracerPlace() {
    return endpoint.tracerPlace();
  }

  @Override
  public int window() {
    return endpoint.window(WindowOffer.MAX_COMMANDS);
  }

  @Override
  public CompletableFuture<Answer<R>> query(Consistency level, C query, Duration timeout) {
    return Daemons.callWith(loader, () -> ask(level, query, timeout));
  }

  private CompletableFuture<Answer<R>> ask(Consistency level, C query, Duration timeout) {
    if (!endpoint.encodesQueries()) {
      return endpoint.query(level, query, timeout, Supplier::get, () -> false);
    }
    Bytes bytes = encodings.of(query);
    C decoded;
    try {
      decoded = endpoint.service().requests().decode(bytes.buffer());
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(
          RefusedException.invalid("a member could not decode this query: " + e));
    }
    return endpoint.query(level, decoded, timeout, it -> encodable(it.get()), () -> false);
  }

  /** Returns the result of a query, unless it could not be sent to a remote client. */
  private R encodable(R result) {
    try {
      var _ =
          BoundedCodec.tryEncode(endpoint.service().replies(), result, BoundedCodec.ANSWER_BYTES);
      return result;
    } catch (RuntimeException e) {
      throw RefusedException.causedBy(e);
    }
  }

  @Override
  public Flow.Publisher<Update<E>> watch(String prefix, long afterSlot) {
    return endpoint.feed().watch(prefix, afterSlot, feeds);
  }

  @Override
  public Optional<String> cluster() {
    return Optional.of(NodeHandle.of(endpoint.node()).status().identity().cluster().name());
  }

  @Override
  public boolean isUrgent(C request) {
    return endpoint.service().isUrgent(request);
  }

  @Override
  public boolean noticesLoss() {
    return true;
  }

  @Override
  public boolean hasOtherMembers() {
    return false;
  }
}
