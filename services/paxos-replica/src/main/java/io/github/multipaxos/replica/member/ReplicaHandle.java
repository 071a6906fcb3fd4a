package io.github.multipaxos.replica.member;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Grant;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Registration;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.Encodings;
import io.github.multipaxos.client.logic.Trials;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.port.CallSource;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.replica.Delivery;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.http.ReplicaCalls;
import io.github.multipaxos.replica.migration.Migrator;
import io.github.multipaxos.replica.outbox.Outbox;
import io.github.multipaxos.replica.outbox.Outboxes;
import io.github.multipaxos.replica.run.Runner;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineAccess;
import io.github.multipaxos.replica.types.UncopiedResult;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.development.DevelopmentSettings;
import io.github.multipaxos.text.unused.UnusedSettings;
import io.github.multipaxos.wrapper.Carried;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Replica} of this process. The test cluster finds here what applications must not call.
 */
public final class ReplicaHandle<S, C, R> implements Replica<S, C, R> {

  private final ServedMachine<S, C, R> served;
  private final Endpoint<C, R, Object> endpoint;
  private final PaxosNode<SessionRequest<C>, SessionResponse<Object>> node;
  private final Trials<C, SessionResponse<Object>> trials;
  private final @Nullable PaxosHost host;
  private final Outboxes outboxes = new Outboxes();
  private @Nullable PaxosClient<C, R, Object> client;
  volatile @Nullable ClientServer server;
  volatile Runnable closeStatus = () -> {};
  // The node asks for warnings as it starts.
  private volatile Supplier<Optional<NodeStatus>> ownStatus = Optional::empty;
  private volatile Optional<Migrator> migrator = Optional.empty();
  private boolean isClosed;

  @SuppressWarnings("unchecked") // what every endpoint runs; its clients throw the refusals
  ReplicaHandle(
      ServedMachine<S, C, R> served,
      SessionLimits limits,
      Consumer<PaxosNode.Builder<?, ?>> options,
      @Nullable PaxosHost host,
      boolean migratesByItself)
      throws IOException {
    this.served = served;
    this.host = host;
    var _ = served.liveState(); // an initial state that cannot be stored fails here
    Runner<S, C> runner = served.runner();
    Supplier<List<NodeWarning>> warnings =
        () -> {
          List<String> due = served.tables().map(it -> it.outboxes().withRows()).orElse(List.of());
          return Stream.of(
                  runner.warnings().stream(),
                  outboxes.warnings(ownStatus.get(), due).stream(),
                  migrator.flatMap(Migrator::warning).stream())
              .flatMap(it -> it)
              .toList();
        };
    runner.limitResults(limits.maxResultBytes());
    runner.setRunning(true);
    try {
      endpoint =
          (Endpoint<C, R, Object>)
              Endpoint.start(
                  served.service(), served, limits, options.andThen(it -> it.warnings(warnings)));
    } catch (IOException | RuntimeException | Error e) {
      runner.setRunning(false);
      throw e;
    }
    node = (PaxosNode<SessionRequest<C>, SessionResponse<Object>>) endpoint.node();
    served.tables().ifPresent(it -> it.queries().offerRows(node));
    served.tables().ifPresent(it -> it.tryTimersOn(node));
    trials = new Trials<>(node, served.service(), served, request -> true);
    Ports.of(node).offer(served.times());
    ownStatus = () -> Optional.of(NodeHandle.of(node).status());
    migrator =
        served
            .tables()
            .flatMap(it -> it.migrator(node, served::tryStep, step -> propose((C) step)));
    if (migratesByItself) {
      migrator.ifPresent(node::whileLeading); // The task ends with the node.
    }
    CallSource calls =
        new ReplicaCalls(
            node.group().orElse("main"),
            served.typedResults(),
            MachineAccess.of(served.machine()).converters(),
            this::client);
    if (served.tables().isPresent()) {
      Ports.of(node).offer(calls);
    }
  }

  /** Returns what proposes the steps of the migrations, if the machine has any. */
  public Optional<Migrator> migrator() {
    return migrator;
  }

  public static <S, C, R> Replica<S, C, R> start(
      ReplicaMachine<S, C, R> machine, int id, String members, Path data) throws IOException {
    return new ReplicaBuilder<>(machine).startOnHost(it -> it.self(id).members(members).data(data));
  }

  public static <S, C, R> Replica<S, C, R> start(ReplicaMachine<S, C, R> machine, Settings settings)
      throws IOException {
    return builder(machine).settings(settings).start();
  }

  public static <S, C, R> Replica.Builder<S, C, R> builder(ReplicaMachine<S, C, R> machine) {
    return new ReplicaBuilder<>(machine);
  }

  public static void runWitness(String name, Settings settings, String... groups)
      throws IOException, InterruptedException {
    settings.refuse(
        key -> key.startsWith("fleet."),
        "is not for a witness, because a fleet has only full members; set %s and %s instead"
            .formatted(settings.nameOf("id"), settings.nameOf("join-as")));
    settings.refuse(
        key -> key.equals(DevelopmentSettings.KEY) && DevelopmentSettings.isOn(settings),
        "is not for a witness, because no member may join a member in development; remove it");
    Consumer<String> log = AsyncLogger.of(Replica.class)::warn;
    ReplicaBuilder.requirePlace(settings);
    UnusedSettings.ofApplication(settings, log);
    settings.warn(
        key -> key.matches("serve\\.(http\\.)?listen"),
        "has no effect, because a witness serves no clients",
        log);
    WitnessHost.run(name, settings, List.of(groups));
  }

  @Override
  public CompletableFuture<R> propose(C command) {
    return command == null ? noCommand() : resultOf(trials.propose(request(command)));
  }

  @Override
  public CompletableFuture<R> propose(C command, Duration timeout) {
    return command == null ? noCommand() : resultOf(trials.propose(request(command), timeout));
  }

  @Override
  public CompletableFuture<R> propose(C command, Grant grant) {
    return command == null
        ? NodeHandle.of(node).under(grant, _ -> noCommand())
        : resultOf(trials.propose(request(command), grant));
  }

  /** Moves the replicated clock, which fires the timers that are due. */
  public CompletableFuture<?> tick() {
    return node.propose(SessionRequest.tick());
  }

  /** Returns the time until the deadline of the state machine; empty if it has none. */
  public CompletableFuture<Optional<Long>> millisToDeadline() {
    return node.read(
        Consistency.LINEARIZABLE,
        at ->
            Optional.of(served.machine().nextDeadlineMillis())
                .filter(it -> it != Timers.NONE)
                .map(it -> it - at.timeMillis()));
  }

  private CompletableFuture<R> noCommand() {
    return CompletableFuture.failedFuture(RefusedException.invalid("the command is null"));
  }

  private SessionRequest<C> request(C command) {
    return SessionRequest.of(0, new SessionCommand.Plain<>(command));
  }

  /** Unlike {@code thenApply}, passes a failure on as it is, as the node and the clients do. */
  @SuppressWarnings("unchecked") // a reply that is no refusal is what apply has returned
  private CompletableFuture<R> resultOf(CompletableFuture<SessionResponse<Object>> response) {
    CompletableFuture<R> result = response.newIncompleteFuture();
    var _ =
        response.handle(
            (answer, failure) -> {
              if (failure instanceof RejectedException it && it.code().equals(ErrorCodes.INVALID)) {
                return result.completeExceptionally(Encodings.refusalOf(it));
              } else if (failure != null) {
                return result.completeExceptionally(failure);
              }
              Object reply = ((SessionReply.Applied<Object>) answer.reply()).result();
              if (reply instanceof UncopiedResult uncopied) {
                return result.completeExceptionally(uncopied.failure());
              }
              RuntimeException refusal = ApplyFailure.failureOf(reply);
              return refusal != null
                  ? result.completeExceptionally(refusal)
                  : result.complete((R) (reply instanceof Carried typed ? typed.value() : reply));
            });
    return result;
  }

  @Override
  public <T> CompletableFuture<T> read(Function<? super S, ? extends T> query) {
    return read(Consistency.LINEARIZABLE, query);
  }

  @Override
  public <T> CompletableFuture<T> read(Consistency level, Function<? super S, ? extends T> query) {
    return node.read(level, at -> served.readTimed(query));
  }

  @Override
  public <T> CompletableFuture<T> read(
      Consistency level, Function<? super S, ? extends T> query, Duration timeout) {
    return node.read(level, at -> served.readTimed(query), timeout);
  }

  @Override
  @SuppressWarnings("unchecked") // the codec of a TableMachine takes this command too
  public <V> Registration deliver(
      Function<? super S, ? extends Table<Long, V>> outbox, Delivery<V> consumer) {
    Outbox.Source source = sourceOf(outbox);
    return deliver(
        outbox, lastKey -> (C) new Removal(source.storedName(), lastKey), consumer, 1000);
  }

  @Override
  public <V> Registration deliver(
      Function<? super S, ? extends Table<Long, V>> outbox,
      LongFunction<? extends C> sent,
      Delivery<V> consumer) {
    Objects.requireNonNull(
        sent, "deliver(…) needs a function that creates a command, which is null");
    return deliver(outbox, sent, consumer, 100);
  }

  private Outbox.Source sourceOf(Function<? super S, ?> outbox) {
    return served
        .tables()
        .orElseThrow(
            () -> new IllegalArgumentException("an outbox is a Table, so it needs a TableMachine"))
        .outboxes()
        .find(outbox);
  }

  private <V> Registration deliver(
      Function<? super S, ? extends Table<Long, V>> outbox,
      LongFunction<? extends C> sent,
      Delivery<V> consumer,
      int maxRows) {
    Objects.requireNonNull(consumer, "deliver(…) needs a consumer, which is null");
    Outbox.Source source = sourceOf(outbox);
    Supplier<Table<Long, V>> rows = () -> served.read(outbox);
    Outbox.Node<V> access =
        new Outbox.Node<>(
            rows,
            () -> node.read(Consistency.LOCAL, at -> new Outbox.Version<V>(rows.get(), at.slot())),
            lastKey -> propose(sent.apply(lastKey)),
            served.tables().orElseThrow()::nanos);
    return outboxes.start(new Outbox<>(source, access, consumer::deliver, maxRows), node);
  }

  @Override
  public synchronized PaxosClient<C, R, Object> client() {
    if (client == null) {
      if (isClosed) {
        throw new IllegalStateException("the replica is closed");
      }
      client = endpoint.client();
    }
    return client;
  }

  @Override
  @SuppressWarnings("unchecked") // service(…) checks the class
  public <E> PaxosClient<C, R, E> client(Class<E> events) {
    var _ = served.machine().service(events);
    return (PaxosClient<C, R, E>) client();
  }

  @Override
  public Endpoint<C, R, Object> endpoint() {
    return endpoint;
  }

  @Override
  public PaxosNode<?, ?> node() {
    return node;
  }

  @Override
  public PaxosHost host() {
    if (host == null) {
      throw new IllegalStateException(
          "this replica has not started a host: it is a group of another, or one of a TestCluster."
              + " Only a start from an id, members and a directory, or from settings, makes one");
    }
    return host;
  }

  @Override
  public CompletableFuture<Void> whenReady() {
    return node.whenReady();
  }

  @Override
  public Optional<String> awaitStop() throws InterruptedException {
    return node.awaitStop();
  }

  @Override
  public void close() {
    try {
      ClientServer port = server;
      if (port != null) {
        port.close(); // first, because the calls in progress need the client
      }
      PaxosClient<C, R, Object> open;
      synchronized (this) {
        isClosed = true;
        open = client;
      }
      if (open != null) {
        open.close();
      }
    } finally {
      if (host == null) {
        endpoint.close();
      } else {
        host.close();
      }
      served.runner().setRunning(false);
      served.closeFiles();
      closeStatus.run();
    }
  }

  /** Returns the implementation behind a replica. */
  public static <S, C, R> ReplicaHandle<S, C, R> of(Replica<S, C, R> replica) {
    return (ReplicaHandle<S, C, R>) replica;
  }

  /** Starts a replica without a host. */
  public static <S, C, R> ReplicaHandle<S, C, R> startServing(
      ServedMachine<S, C, R> served, SessionLimits limits, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    return new ReplicaHandle<>(served, limits, place, null, /* migratesByItself= */ true);
  }

  /**
   * Starts the replica of a test, which runs the steps of migrations itself. It leaves no files if
   * that fails.
   */
  public static <S, C, R> ReplicaHandle<S, C, R> startInTest(
      ServedMachine<S, C, R> served, SessionLimits limits, Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    try {
      return new ReplicaHandle<>(served, limits, place, null, /* migratesByItself= */ false);
    } catch (IOException | RuntimeException | Error e) {
      served.closeFiles();
      throw e;
    }
  }
}
