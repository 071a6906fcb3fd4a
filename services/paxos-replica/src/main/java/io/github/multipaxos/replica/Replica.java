package io.github.multipaxos.replica;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.NodeStatus;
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
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.warning.HostAccess;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.port.CallSource;
import io.github.multipaxos.replica.http.ReplicaCalls;
import io.github.multipaxos.replica.migration.Migrator;
import io.github.multipaxos.replica.outbox.Outbox;
import io.github.multipaxos.replica.outbox.Outboxes;
import io.github.multipaxos.replica.run.Runner;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.replica.types.ReplicaAccess;
import io.github.multipaxos.replica.types.UncopiedResult;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.development.DevelopmentSettings;
import io.github.multipaxos.text.unused.StatusPort;
import io.github.multipaxos.text.unused.UnusedSettings;
import io.github.multipaxos.wrapper.Carried;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
 * This process's replica of a {@link TableMachine} or a {@link RecordMachine}. Thread-safe.
 *
 * <pre>{@code
 * try (var stock = Replica.start(new Stock(), 1, "1=a:7001,2=b:7001,3=c:7001", directory)) {
 *   stock.whenReady().join();
 *   int pears = stock.propose(new Add("pear", 5)).join();
 *   Set<String> items = stock.read(state -> state.items().keySet()).join();
 * }
 * }</pre>
 *
 * <p>The futures of {@code propose} and {@code read} complete on a thread of the node, so their
 * callbacks must not block.
 *
 * <h2>Starting</h2>
 *
 * <p>Pass a new state machine object to each call of {@code start}, even if the previous call has
 * failed. If your application has a {@code module-info.java}, require the module {@code
 * io.github.multipaxos.replica}. Also open the package of your records to the module {@code
 * io.github.multipaxos.codec}.
 *
 * <p>Wait for {@link #whenReady} before you use {@code LOCAL} reads. Until a restarted replica has
 * caught up, such a read may return older data than it did before the restart. To keep serving
 * {@code LOCAL} reads without a leader, let your readiness probe check {@code isLive()} instead of
 * {@code isReady()}.
 *
 * <p>A replica that has stopped does not start again by itself. Let your supervisor restart the
 * process, with growing pauses between the attempts, because some failures recur until an operator
 * repairs the cause.
 *
 * <h2>While a snapshot is restored</h2>
 *
 * <p>{@code start} returns when the member has restored its newest intact snapshot, and throws if
 * that fails. The member votes as soon as it has opened its log and verified the snapshot's
 * checksum, so a long restore does not cost the cluster a voter. A member with a store of your own
 * votes only after its start. The status port and the log show the progress.
 *
 * <p>Until the restore has ended, the member is not ready, and cannot become the leader. It delays
 * an upgrade and its part of an erasure, and its log grows by the writes of that time. A member
 * that catches up from the snapshot of a peer votes too, and its status shows empty tables until
 * that restore has ended.
 *
 * <h2>Timeouts</h2>
 *
 * <p>The setting {@code operation-timeout} changes the default of 5 s for {@code propose} and
 * {@code read}, but not for a client. Choose a timeout that is longer than an election takes. The
 * programs that call your service should wait slightly longer than that timeout, so that your
 * service can tell them the outcome. Do not call {@code orTimeout} or {@code cancel} on a future of
 * {@code propose}. These methods do not stop the command. They only prevent you from learning its
 * outcome.
 *
 * <h2>Quarkus</h2>
 *
 * <ol>
 *   <li>Produce the replica as a {@code Singleton}. With {@code ApplicationScoped}, Quarkus would
 *       inject a proxy, and start the replica only at its first use.
 *   <li>Inject it into a method that observes {@code StartupEvent}, so that it starts with the
 *       application.
 *   <li>Close it in a {@code Disposes} method.
 *   <li>Add a {@code NodeListener} to its {@link #node} that calls {@code Quarkus.asyncExit(3)}
 *       when it gets a {@code NodeEvent.Stopped} with a failure. A listener gets no earlier events,
 *       so also check {@code status().failure()} once after you add it.
 * </ol>
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
public final class Replica<S, C, R> implements AutoCloseable {

  private final ServedMachine<S, C, R> served;
  private final Endpoint<C, R, Object> endpoint;
  private final PaxosNode<SessionRequest<C>, SessionResponse<Object>> node;
  private final Trials<C, SessionResponse<Object>> trials;
  private final @Nullable PaxosHost host;
  private final Outboxes outboxes = new Outboxes();
  private final CallSource calls; // The status port refers to it only weakly.
  private @Nullable PaxosClient<C, R, Object> client;
  private volatile @Nullable ClientServer server;
  private volatile @Nullable Settings unserved; // until serve(…) has used them
  private volatile Runnable closeStatus = () -> {};
  // The node asks for warnings as it starts.
  private volatile Supplier<Optional<NodeStatus>> ownStatus = Optional::empty;
  private volatile Optional<Migrator> migrator = Optional.empty();
  private boolean isClosed;

  @SuppressWarnings("unchecked") // what every endpoint runs; its clients throw the refusals
  Replica(
      ServedMachine<S, C, R> served,
      SessionLimits limits,
      Consumer<PaxosNode.Builder<?, ?>> options,
      @Nullable PaxosHost host)
      throws IOException {
    this.served = served;
    this.host = host;
    var unused = served.machine().state(); // an initial state that cannot be stored fails here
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
    ownStatus = () -> Optional.of(node.status());
    migrator =
        served
            .tables()
            .flatMap(it -> it.migrator(node, served::tryStep, step -> propose((C) step)));
    if (served.migratesByItself()) {
      migrator.ifPresent(node::whileLeading); // The task ends with the node.
    }
    calls =
        new ReplicaCalls(
            node,
            served.typedResults(),
            ReplicaAccess.get().convertersOf(served.machine()),
            this::client);
    if (served.tables().isPresent()) {
      CallSource.add(node, calls);
    }
  }

  /** Returns what proposes the steps of the migrations, if the machine has any. */
  Optional<Migrator> migrator() {
    return migrator;
  }

  /**
   * Starts a replica, and does not wait for the others. Members on other machines need TLS or a
   * trusted network, so start those {@linkplain #start(RecordMachine, Settings) from settings}.
   *
   * @param machine a new state machine
   * @param id this replica's id among the members
   * @param members the replicas that found the cluster, as {@code 1=host:port,2=host:port,…}
   * @param data this replica's own directory
   * @throws IOException if the directory or the port cannot be used
   * @throws IllegalArgumentException if an argument is invalid, or a type is not supported
   */
  public static <S, C, R> Replica<S, C, R> start(
      RecordMachine<S, C, R> machine, int id, String members, Path data) throws IOException {
    return onHost(machine, it -> it.self(id).members(members).data(data));
  }

  /**
   * Starts a replica from settings: at least {@code data}, and either {@code id} and {@code
   * members}, those of a fleet, or {@link PaxosNode.Builder#development development}. With {@code
   * serve.listen}, it also serves remote clients, as the other keys under {@code serve} say. With
   * {@code status.listen} and the module paxos-operations, it serves the status page and the
   * probes. That port opens before a snapshot is restored, and keeps the process alive.
   *
   * @param settings such as {@code Settings.of(System.getenv(), "PAXOS_")}
   * @throws IOException if the directory or the port cannot be used
   * @throws IllegalArgumentException if a setting is invalid, or a type is not supported
   */
  public static <S, C, R> Replica<S, C, R> start(RecordMachine<S, C, R> machine, Settings settings)
      throws IOException {
    return fromSettings(machine, settings, List.of(), /* servesAtOnce= */ true);
  }

  /**
   * Starts a replica like {@link #start(RecordMachine, Settings)}, and further groups of its host
   * at the same time. Returns when all have started. If one cannot, none is left running.
   *
   * @throws IOException if a directory or a port cannot be used, or a restore fails
   * @throws IllegalArgumentException also if the name of a group is invalid or given twice
   */
  public static <S, C, R> Replica<S, C, R> start(
      RecordMachine<S, C, R> machine, Settings settings, FurtherGroup<?>... groups)
      throws IOException {
    return fromSettings(machine, settings, List.of(groups), /* servesAtOnce= */ true);
  }

  /**
   * Starts a replica as a group of a host, or with a log and a transport of your choice.
   *
   * @param node such as {@code host.group("orders")}; it sets at least the id, the members, the log
   *     and the transport
   * @throws IOException if {@link PaxosNode.Builder#start} throws it
   */
  public static <S, C, R> Replica<S, C, R> start(
      RecordMachine<S, C, R> machine, Consumer<PaxosNode.Builder<?, ?>> node) throws IOException {
    return start(machine, SessionLimits.defaults(), node);
  }

  /**
   * Starts a replica like {@link #start(RecordMachine, Consumer)}, with other limits for clients.
   *
   * @param limits the same on every member, for the life of the cluster
   * @throws IOException if {@link PaxosNode.Builder#start} throws it
   */
  public static <S, C, R> Replica<S, C, R> start(
      RecordMachine<S, C, R> machine, SessionLimits limits, Consumer<PaxosNode.Builder<?, ?>> node)
      throws IOException {
    return new Replica<>(wrap(machine), limits, node, null);
  }

  /**
   * Starts a replica like {@link #start(RecordMachine, Settings)}, but leaves the port for clients
   * closed until you call {@link #serve}.
   *
   * @throws IOException if the directory or a port cannot be used
   */
  public static <S, C, R> Replica<S, C, R> startWithoutServing(
      RecordMachine<S, C, R> machine, Settings settings) throws IOException {
    return fromSettings(machine, settings, List.of(), /* servesAtOnce= */ false);
  }

  /**
   * Starts a replica and further groups like {@link #start(RecordMachine, Settings,
   * FurtherGroup...)}, but leaves the port for clients closed until you call {@link #serve}.
   *
   * @throws IOException if a directory or a port cannot be used, or a restore fails
   */
  public static <S, C, R> Replica<S, C, R> startWithoutServing(
      RecordMachine<S, C, R> machine, Settings settings, FurtherGroup<?>... groups)
      throws IOException {
    return fromSettings(machine, settings, List.of(groups), /* servesAtOnce= */ false);
  }

  /**
   * Runs a {@linkplain PaxosNode#witness witness} until it fails or this thread is interrupted. A
   * witness votes, but needs none of the application's classes. It joins a cluster that exists.
   *
   * @param name the {@linkplain RecordMachine#name name} of the replicas' state machine
   * @param settings like those of a replica. The witness opens {@code status.listen}, and ignores
   *     the keys under {@code serve}
   * @param groups the further groups that the replicas run, such as {@code coordination}
   * @throws IOException if the directory or a port cannot be used, or the witness has failed
   * @throws InterruptedException after an interrupt has closed the witness
   * @throws IllegalArgumentException if a setting is invalid, or is one of a fleet
   */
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
    requirePlace(settings);
    UnusedSettings.ofApplication(settings, log);
    settings.warn(
        "serve.listen"::equals, "has no effect, because a witness serves no clients", log);
    WitnessHost.run(name, settings, List.of(groups));
  }

  private static void requirePlace(Settings settings) {
    String peers = settings.has("join-as") ? "join-as" : "members";
    boolean needsOnlyData = settings.has("fleet") || DevelopmentSettings.isOn(settings);
    for (String key : needsOnlyData ? List.of("data") : List.of("id", peers, "data")) {
      if (!settings.has(key)) {
        throw new IllegalArgumentException(
            "a replica needs the setting "
                + settings.nameOf(key)
                + "; the given ones are "
                + settings.givenKeys().stream().map(settings::nameOf).toList());
      }
    }
  }

  private static <S, C, R> Replica<S, C, R> fromSettings(
      RecordMachine<S, C, R> machine,
      Settings settings,
      List<FurtherGroup<?>> groups,
      boolean servesAtOnce)
      throws IOException {
    Consumer<String> log = AsyncLogger.of(Replica.class)::warn;
    requirePlace(settings);
    if (DevelopmentSettings.isOn(settings)) {
      DevelopmentSettings.check(settings); // before the port's own check asks for TLS
    }
    if (settings.has("serve.listen")) {
      ClientServer.check(settings);
    } else {
      settings.refuse(
          key -> key.startsWith("serve."),
          "has no effect without " + settings.nameOf("serve.listen"));
    }
    UnusedSettings.ofApplication(settings, log);
    settings.warn(
        key -> key.matches("client\\.(ttl|grace|timeout)") && !settings.has("servers"),
        "has no effect on a replica or its client(), unless your code passes it to ClientOptions.with",
        log);
    StatusPort.check(settings);
    Map<String, FurtherGroup<?>> further = FurtherGroup.byName(groups);
    ServedMachine<S, C, R> served = wrap(machine); // before a directory is made for bad types
    PaxosHost host = PaxosHost.builder().cluster(machine.name()).settings(settings).start();
    Runnable release = HostAccess.get().holdReadiness(host);
    Runnable closeStatus = () -> {};
    Replica<S, C, R> replica = null;
    try {
      closeStatus = StatusPort.ofHost(host, settings);
      replica =
          FurtherGroup.startAll(
              host,
              (name, main) -> new Replica<>(served, SessionLimits.defaults(), main, host),
              further);
      replica.unserved = settings;
      if (servesAtOnce) {
        replica.serve(port -> {});
      }
      replica.closeStatus = closeStatus;
      release.run();
      return replica;
    } catch (IOException | RuntimeException | Error e) {
      try {
        if (replica != null) {
          groups.forEach(it -> it.abandon(e));
          replica.close();
        }
        host.close();
      } finally {
        closeStatus.run();
      }
      throw e;
    }
  }

  private static <S, C, R> Replica<S, C, R> onHost(
      RecordMachine<S, C, R> machine, Consumer<PaxosHost.Builder> options) throws IOException {
    ServedMachine<S, C, R> served = wrap(machine); // before a directory is made for bad types
    PaxosHost.Builder builder = PaxosHost.builder().cluster(machine.name());
    options.accept(builder);
    PaxosHost host = builder.start();
    try {
      return new Replica<>(served, SessionLimits.defaults(), host.main(), host);
    } catch (IOException | RuntimeException | Error e) {
      host.close();
      throw e;
    }
  }

  private static <S, C, R> ServedMachine<S, C, R> wrap(RecordMachine<S, C, R> machine) {
    Objects.requireNonNull(machine, "a replica needs a state machine, which is null");
    return new ServedMachine<>(machine, MachineTypes.of(machine));
  }

  /**
   * Calls {@link #propose(Object, Duration)} with the {@linkplain
   * io.github.multipaxos.PaxosConfig#operationTimeout default timeout}.
   */
  public CompletableFuture<R> propose(C command) {
    return command == null ? noCommand() : resultOf(trials.propose(request(command)));
  }

  /**
   * Has every replica apply a command, and returns its result once a majority has it on disk. The
   * command is applied at most once, also across a change of the leader.
   *
   * <p>The future fails with the {@link RefusedException} of {@code apply}; with a {@link
   * io.github.multipaxos.RejectedException} if the command was not applied and may be sent again;
   * and with an {@link io.github.multipaxos.OutcomeUnknownException} if it may have been applied.
   * That has the code {@code APPLY_FAILED} if {@code apply} of a {@link TableMachine} has thrown. A
   * command that is null or cannot be encoded is refused.
   */
  public CompletableFuture<R> propose(C command, Duration timeout) {
    return command == null ? noCommand() : resultOf(trials.propose(request(command), timeout));
  }

  /** Moves the replicated clock, which fires the timers that are due. */
  CompletableFuture<?> tick() {
    return node.propose(SessionRequest.tick());
  }

  /** Returns the time until the deadline of the state machine; empty if it has none. */
  CompletableFuture<Optional<Long>> millisToDeadline() {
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
    var unused =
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

  /**
   * Runs a query that sees every command acknowledged before the call, on any replica.
   *
   * @param query must be quick and change nothing. The collections, arrays and records that it
   *     returns are copied, so they may be parts of the state. A table leaves as a read-only
   *     version, at constant cost. A stream or an iterator is refused
   */
  public <T> CompletableFuture<T> read(Function<? super S, ? extends T> query) {
    return read(Consistency.LINEARIZABLE, query);
  }

  /** Runs a query like {@link #read(Function)}, at a level of your choice. */
  public <T> CompletableFuture<T> read(Consistency level, Function<? super S, ? extends T> query) {
    return node.read(level, at -> served.readTimed(query));
  }

  /** Runs a query like {@link #read(Function)}, at a level and with a timeout of your choice. */
  public <T> CompletableFuture<T> read(
      Consistency level, Function<? super S, ? extends T> query, Duration timeout) {
    return node.read(level, at -> served.readTimed(query), timeout);
  }

  /**
   * Delivers the rows of an outbox to another system whenever this replica leads, in the order of
   * their keys and at least once, and then removes them. A row waits until a majority of the
   * replicas has confirmed the state, which takes up to about two seconds. Call it on every member.
   *
   * <pre>{@code
   * replica.deliver(State::mails, (batch, grant) -> mailer.send(batch));
   * }</pre>
   *
   * @param outbox returns a table that a {@link TableMachine} has {@linkplain
   *     TableMachine#declareOutbox declared} as an outbox. Each consumer needs a table of its own
   * @return ends the delivery, which otherwise lasts until the replica is closed
   * @throws IllegalArgumentException if {@code outbox} does not return a declared outbox
   * @throws IllegalStateException if the table has a consumer on this replica already
   */
  @SuppressWarnings("unchecked") // the codec of a TableMachine takes this command too
  public <V> Registration deliver(
      Function<? super S, ? extends Table<Long, V>> outbox, Delivery<V> consumer) {
    Outbox.Source source = sourceOf(outbox);
    return deliver(
        outbox, lastKey -> (C) new Removal(source.storedName(), lastKey), consumer, 1000);
  }

  /**
   * Delivers like {@link #deliver(Function, Delivery)}, but has the application remove the rows.
   *
   * <p>That command must call {@code headMap(lastKey, true).clear()} on the outbox. A client could
   * send it too, so refuse it in {@code apply(command, session, at)}.
   *
   * <p>To do without the command, switch to {@link #deliver(Function, Delivery)}. Keep the handler
   * of the command while a log has it.
   *
   * @param sent creates the command that removes all rows up to and including a key. It is proposed
   *     without a session, after one batch or several
   * @throws IllegalArgumentException if {@code outbox} does not return a declared outbox
   * @throws IllegalStateException if the table has a consumer on this replica already
   */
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
    return outboxes.start(new Outbox<>(source, access, consumer, maxRows), node);
  }

  /**
   * Returns this replica's client, which watches events, and retries commands in a session. It is
   * the same at every call, and is closed with the replica.
   */
  public synchronized PaxosClient<C, R, Object> client() {
    if (client == null) {
      if (isClosed) {
        throw new IllegalStateException("the replica is closed");
      }
      client = endpoint.client();
    }
    return client;
  }

  /**
   * Returns the {@linkplain #client() client} with the type of its events.
   *
   * @throws IllegalArgumentException if the events have another type
   */
  @SuppressWarnings("unchecked") // service(…) checks the class
  public <E> PaxosClient<C, R, E> client(Class<E> events) {
    var unused = served.machine().service(events);
    return (PaxosClient<C, R, E>) client();
  }

  /**
   * Opens the port for clients after {@link #startWithoutServing}, if the settings have {@code
   * serve.listen}. The port is closed with the replica.
   *
   * <pre>{@code
   * bank.serve(port -> port.authorizer(rules).add(savings.endpoint(), rules));
   * }</pre>
   *
   * @param port adds what the settings cannot say: an authorizer, users, or further groups
   * @throws IOException if the port cannot be used; the replica keeps running
   * @throws IllegalStateException if the replica was started in another way, serves already, or is
   *     closed
   */
  public synchronized void serve(Consumer<ClientServer.Builder<C>> port) throws IOException {
    Settings settings = unserved;
    if (isClosed) {
      throw new IllegalStateException("the replica is closed");
    } else if (settings == null) {
      throw new IllegalStateException(
          "this replica has no port left to open; start it with Replica.startWithoutServing, and call serve(…) once");
    }
    if (settings.has("serve.listen")) {
      ClientServer.Builder<C> builder = ClientServer.builder(endpoint).settings(settings);
      port.accept(builder);
      server = builder.start();
    }
    unserved = null;
  }

  /**
   * Returns what a {@link ClientServer} serves, such as the {@linkplain #serve port} of another
   * group.
   */
  public Endpoint<C, R, Object> endpoint() {
    return endpoint;
  }

  /** Returns the node, for its status, its members, its backups and its leader tasks. */
  public PaxosNode<?, ?> node() {
    return node;
  }

  /**
   * Returns the host whose main group this replica is. It can run locks and further groups, as in
   * {@code Coordination.start(replica.host().group("coordination"))}.
   *
   * @throws IllegalStateException if the replica has not started a host of its own
   */
  public PaxosHost host() {
    if (host == null) {
      throw new IllegalStateException(
          "this replica has not started a host: it is a group of another, or one of a TestCluster."
              + " Only a start from an id, members and a directory, or from settings, makes one");
    }
    return host;
  }

  /**
   * Returns a future that completes when the replica knows a leader and has caught up. A new
   * cluster waits for all its members.
   */
  public CompletableFuture<Void> whenReady() {
    return node.whenReady();
  }

  /**
   * Waits until the replica stops. Its threads do not keep the process alive.
   *
   * <p>End the process after a failure, so that its supervisor restarts it. With systemd, set
   * {@code Restart=on-failure}. Also set {@code SuccessExitStatus=143}, because a JVM exits with
   * that code after SIGTERM.
   *
   * @return the reason of a failure; empty if it was closed
   */
  public Optional<String> awaitStop() throws InterruptedException {
    return node.awaitStop();
  }

  /** Hands over the leadership and stops, together with all groups of its own {@link #host}. */
  @Override
  public void close() {
    PaxosClient<C, R, Object> open;
    synchronized (this) {
      isClosed = true;
      open = client;
    }
    try {
      if (open != null) {
        open.close();
      }
      ClientServer port = server;
      if (port != null) {
        port.close();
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
}
