package io.github.multipaxos.client.member;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Grant;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.logic.CallTracer;
import io.github.multipaxos.client.logic.EncodesQueries;
import io.github.multipaxos.client.logic.LinkedClient;
import io.github.multipaxos.client.logic.PooledQuery;
import io.github.multipaxos.client.logic.ServedTables;
import io.github.multipaxos.client.logic.Trials;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.AnswerSchema;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.QuickRead;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A member that runs a service: its node, with sessions, timers and the feed connected.
 * Thread-safe.
 *
 * <pre>{@code
 * var endpoint = Endpoint.start(SEATS, new Seats(), node -> node.self(1).members(members)
 *     .log(FileLog.in(directory)).transport(NettyTransport.create()));
 * PaxosClient<Command, Reply, Change> client = endpoint.client();
 * }</pre>
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 */
public final class Endpoint<C, R, E> implements AutoCloseable {

  /** How many requests of clients may pass the queues of the node at a time. */
  private static final int MAX_URGENT = 64;

  private final Service<C, R, E> service;
  private final ServiceMachine<C, R, E> machine;

  /** Runs typed queries in a pool; null unless the state is made of tables. */
  private final PooledQuery.@Nullable Source source;

  private final OwningSessions<C, R> sessions;
  private final PaxosNode<SessionRequest<C>, SessionResponse<R>> node;
  private final Semaphore urgentCommands = new Semaphore(MAX_URGENT);
  private final Semaphore urgentQueries = new Semaphore(MAX_URGENT);
  private final Semaphore upkeep = new Semaphore(MAX_URGENT);
  private final WindowOffer offer;
  private final Trials<C, SessionResponse<R>> trials;
  private final AtomicReference<@Nullable CallTracer> tracer = new AtomicReference<>();

  private Endpoint(
      Service<C, R, E> service,
      ServiceMachine<C, R, E> machine,
      OwningSessions<C, R> sessions,
      WindowOffer offer,
      PaxosNode<SessionRequest<C>, SessionResponse<R>> node) {
    this.offer = offer;
    this.service = service;
    this.machine = machine;
    this.source = machine instanceof ServedTables<?> it ? it.queries().orElse(null) : null;
    this.sessions = sessions;
    this.node = node;
    this.trials = new Trials<>(node, service, machine, Wrapper.of(sessions).orElseThrow().isNew());
  }

  /** Starts a member with {@link SessionLimits#defaults}, which admit about 4,500 clients. */
  public static <C, R, E> Endpoint<C, R, E> start(
      Service<C, R, E> service,
      ServiceMachine<C, R, E> machine,
      Consumer<PaxosNode.Builder<?, ?>> node)
      throws IOException {
    return start(service, machine, SessionLimits.defaults(), node);
  }

  /**
   * Starts a member.
   *
   * @param machine a new state machine
   * @param limits the limits for sessions: the same on every member, for the life of the cluster
   * @param node sets the options of the node: at least its id, members, log and transport. The name
   *     of the cluster is by default that of the service, which keeps out the nodes and the data
   *     directories of other applications; a witness must set it
   * @throws IOException if {@link PaxosNode.Builder#start} throws it
   */
  public static <C, R, E> Endpoint<C, R, E> start(
      Service<C, R, E> service,
      ServiceMachine<C, R, E> machine,
      SessionLimits limits,
      Consumer<PaxosNode.Builder<?, ?>> node)
      throws IOException {
    WindowOffer offer = new WindowOffer(limits);
    AnswerSchema answers =
        Optional.ofNullable(MachineParts.of(machine).answers())
            .orElseGet(() -> AnswerSchema.of(service.replies().names(), service.events().names()));
    OwningSessions<C, R> sessions =
        new OwningSessions<>(machine, offer.measuringResults(service.replies(), answers), limits);
    var builder =
        PaxosNode.builder(
                sessions, SessionRequest.codec(offer.measuringCommands(service.requests())))
            .wakeUp(sessions::nextDeadlineMillis, SessionRequest.tick())
            .feed(machine.feed())
            .cluster(service.name());
    node.accept(builder);
    return new Endpoint<>(service, machine, sessions, offer, builder.start());
  }

  /** Returns the service. */
  public Service<C, R, E> service() {
    return service;
  }

  /** Returns the node, for its status, its members, its backups and its leader tasks. */
  public PaxosNode<?, ?> node() {
    return node;
  }

  /**
   * Returns a new client in this process with the default options; see {@link
   * #client(ClientOptions)}.
   */
  public PaxosClient<C, R, E> client() {
    return client(ClientOptions.defaults());
  }

  /** Returns a new client in this process, which stays with this node. Close it before the node. */
  public PaxosClient<C, R, E> client(ClientOptions options) {
    return LinkedClient.start(new LocalLink<>(this), options);
  }

  /**
   * Proposes a command of a leader task, without a session; see {@link PaxosNode#propose(Object,
   * Grant)}. The validator of the service does not see it.
   */
  public CompletableFuture<R> propose(C command, Grant grant) {
    CompletableFuture<SessionResponse<R>> response =
        trials.propose(SessionRequest.of(0, new SessionCommand.Plain<>(command)), grant);
    CompletableFuture<R> result = response.newIncompleteFuture();
    var _ =
        response.handle(
            (answer, failure) ->
                failure == null
                    ? result.complete(((SessionReply.Applied<R>) answer.reply()).result())
                    : result.completeExceptionally(failure));
    return result;
  }

  /** Returns the number of open sessions, as far as this replica has applied the log. */
  public CompletableFuture<Integer> sessions() {
    return node.urgent().read(Consistency.LOCAL, sessions::sessions);
  }

  /** Checks a request of a client, unless that was done before it was encoded, and proposes it. */
  CompletableFuture<SessionResponse<R>> propose(SessionRequest<C> request, Duration timeout) {
    try {
      if (!(request.command().orElse(null) instanceof SessionCommand.Exec<C> exec)) {
        return proposeReserved(request, timeout);
      } else if (request.encoded().isEmpty()) {
        service.check(exec.command(), node.commandVersion());
      }
    } catch (RefusedException e) {
      return CompletableFuture.failedFuture(e);
    }
    return proposeChecked(request, timeout);
  }

  CompletableFuture<SessionResponse<R>> proposeChecked(
      SessionRequest<C> request, Duration timeout) {
    if (!(request.command().orElse(null) instanceof SessionCommand.Exec<C> exec)) {
      return isUrgent(request)
          ? passing(upkeep, it -> it.propose(request, timeout))
          : trials.propose(request, timeout);
    }
    request.encoded().ifPresent(offer::onEncoded);
    CompletableFuture<SessionResponse<R>> result =
        isUrgent(request)
            ? passing(urgentCommands, it -> it.propose(request, timeout))
            : trials.propose(request, timeout);
    var _ = result.whenComplete(offer.onProposed(exec.session()));
    return result;
  }

  /** Returns how many commands a session may have in flight, if all together may have so many. */
  int window(int maxCommands) {
    return offer.window(maxCommands);
  }

  /** Proposes an Open, a KeepAlive or a Close of a client that has only a few in flight. */
  CompletableFuture<SessionResponse<R>> proposeReserved(
      SessionRequest<C> request, Duration timeout) {
    return isUrgent(request)
        ? node.urgent().propose(request, timeout)
        : trials.propose(request, timeout);
  }

  /**
   * Returns whether a request may overtake those that wait. Only a keep-alive may overtake the
   * commands of its own session, because programs write and then release or close without waiting.
   */
  boolean isUrgent(SessionRequest<C> request) {
    SessionCommand<C> command = request.command().orElse(null);
    if (command instanceof SessionCommand.Exec<C> exec) {
      return exec.sequence() - 1 == exec.acknowledgedThrough() && service.isUrgent(exec.command());
    }
    return !(command instanceof SessionCommand.Close<C> close
        && offer.hasCommands(close.session()));
  }

  /** Lets a request pass the queue of the node, unless too many of its kind are doing so. */
  private <T> CompletableFuture<T> passing(
      Semaphore places,
      Function<PaxosNode<SessionRequest<C>, SessionResponse<R>>, CompletableFuture<T>> send) {
    if (!places.tryAcquire()) {
      return send.apply(node);
    }
    try {
      CompletableFuture<T> result = send.apply(node.urgent());
      var _ = result.whenComplete((value, failure) -> places.release());
      return result;
    } catch (RuntimeException | Error e) { // of the codec
      places.release();
      throw e;
    }
  }

  /**
   * Checks a query of a client, and runs it.
   *
   * @param runner is given the query when its time has come, on the thread that may run it
   * @param isAbandoned tells a typed query that its client has gone
   */
  @SuppressWarnings("unchecked") // a state machine answers with its own type
  <T> CompletableFuture<Answer<T>> query(
      Consistency level,
      C query,
      Duration timeout,
      Function<Supplier<R>, T> runner,
      BooleanSupplier isAbandoned) {
    try {
      service.check(query, node.commandVersion());
    } catch (RefusedException e) {
      return CompletableFuture.failedFuture(e);
    }
    boolean isUrgent = service.isUrgent(query);
    if (query instanceof Query<?, ?> typed && source != null) {
      PooledQuery<T> pooled =
          new PooledQuery<>(source, source.timerOf(typed), timeout, isAbandoned);
      Function<BooleanSupplier, QuickRead<Answer<Supplier<T>>>> prepare =
          hasEnded ->
              at -> {
                Supplier<R> work = (Supplier<R>) pooled.prepare(typed, at, hasEnded);
                ClassLoader loader = query.getClass().getClassLoader();
                return new Answer<>(
                    () -> Daemons.callWith(loader, () -> runner.apply(() -> run(work))), at.slot());
              };
      return pooled.start(
          hasEnded -> read(level, prepare.apply(hasEnded), timeout, isUrgent), isUrgent);
    }
    return read(
        level,
        at -> new Answer<>(runner.apply(() -> run(() -> machine.query(query, at))), at.slot()),
        timeout,
        isUrgent);
  }

  private <T> CompletableFuture<Answer<T>> read(
      Consistency level, Function<Moment, Answer<T>> read, Duration timeout, boolean isUrgent) {
    return isUrgent
        ? passing(urgentQueries, it -> it.read(level, read, timeout))
        : node.read(level, read, timeout);
  }

  private R run(Supplier<R> query) {
    try {
      return query.get();
    } catch (RuntimeException | Error e) {
      if (e instanceof LinkageError
          || (e instanceof VirtualMachineError && !(e instanceof StackOverflowError))) {
        throw e; // It describes this process, so another member may answer (rule BD1).
      }
      throw RefusedException.causedBy(e);
    }
  }

  /** Returns where the tracer is that the embedded clients and the client port share. */
  AtomicReference<@Nullable CallTracer> tracerPlace() {
    return tracer;
  }

  boolean encodesQueries() {
    return machine instanceof EncodesQueries;
  }

  boolean isEssentialWatch(String prefix) {
    return machine.isEssentialWatch(prefix);
  }

  Feed<E> feed() {
    return machine.feed();
  }

  /** Closes the node. */
  @Override
  public void close() {
    node.close();
  }
}
