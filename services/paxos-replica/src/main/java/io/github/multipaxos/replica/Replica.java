package io.github.multipaxos.replica;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Grant;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Registration;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.member.ReplicaHandle;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;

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
 *       so also check {@code details().failure()} once after you add it.
 * </ol>
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
public interface Replica<S, C, R> extends AutoCloseable {

  /**
   * Starts a replica, and does not wait for the others. Members on other machines need TLS or a
   * trusted network, so start those {@linkplain #start(ReplicaMachine, Settings) from settings}.
   *
   * @param machine a new state machine
   * @param id this replica's id among the members
   * @param members the replicas that found the cluster, as {@code 1=host:port,2=host:port,…}
   * @param data this replica's own directory
   * @throws IOException if the directory or the port cannot be used
   * @throws IllegalArgumentException if an argument is invalid, or a type is not supported
   */
  static <S, C, R> Replica<S, C, R> start(
      ReplicaMachine<S, C, R> machine, int id, String members, Path data) throws IOException {
    return ReplicaHandle.start(machine, id, members, data);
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
  static <S, C, R> Replica<S, C, R> start(ReplicaMachine<S, C, R> machine, Settings settings)
      throws IOException {
    return ReplicaHandle.start(machine, settings);
  }

  /**
   * Returns a builder for a replica that has further groups or an authorizer, or that is a group of
   * another host.
   *
   * @param machine a new state machine
   */
  static <S, C, R> Replica.Builder<S, C, R> builder(ReplicaMachine<S, C, R> machine) {
    return ReplicaHandle.builder(machine);
  }

  /**
   * Runs a {@linkplain PaxosNode#witness witness} until it fails or this thread is interrupted. A
   * witness votes, but needs none of the application's classes. It joins a cluster that exists.
   *
   * @param name the {@linkplain ReplicaMachine#name name} of the replicas' state machine
   * @param settings like those of a replica. The witness opens {@code status.listen}, and ignores
   *     the keys under {@code serve}
   * @param groups the further groups that the replicas run, such as {@code coordination}
   * @throws IOException if the directory or a port cannot be used, or the witness has failed
   * @throws InterruptedException after an interrupt has closed the witness
   * @throws IllegalArgumentException if a setting is invalid, or is one of a fleet
   */
  static void runWitness(String name, Settings settings, String... groups)
      throws IOException, InterruptedException {
    ReplicaHandle.runWitness(name, settings, groups);
  }

  /**
   * Calls {@link #propose(Object, Duration)} with the {@linkplain
   * io.github.multipaxos.PaxosConfig#operationTimeout default timeout}.
   */
  CompletableFuture<R> propose(C command);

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
  CompletableFuture<R> propose(C command, Duration timeout);

  /**
   * Proposes a command of a leader task, which counts only in the term of the task's grant; see
   * {@link PaxosNode#propose(Object, Grant)}. A command that {@code apply} refuses has had its
   * place, so it does not end the grant.
   */
  CompletableFuture<R> propose(C command, Grant grant);

  /**
   * Runs a query that sees every command acknowledged before the call, on any replica.
   *
   * @param query must be quick and change nothing. The collections, arrays and records that it
   *     returns are copied, so they may be parts of the state. A table leaves as a read-only
   *     version, at constant cost. A stream or an iterator is refused
   */
  <T> CompletableFuture<T> read(Function<? super S, ? extends T> query);

  /** Runs a query like {@link #read(Function)}, at a level of your choice. */
  <T> CompletableFuture<T> read(Consistency level, Function<? super S, ? extends T> query);

  /** Runs a query like {@link #read(Function)}, at a level and with a timeout of your choice. */
  <T> CompletableFuture<T> read(
      Consistency level, Function<? super S, ? extends T> query, Duration timeout);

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
  <V> Registration deliver(
      Function<? super S, ? extends Table<Long, V>> outbox, Delivery<V> consumer);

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
  <V> Registration deliver(
      Function<? super S, ? extends Table<Long, V>> outbox,
      LongFunction<? extends C> sent,
      Delivery<V> consumer);

  /**
   * Returns this replica's client, which watches events, and retries commands in a session. It is
   * the same at every call, and is closed with the replica.
   */
  PaxosClient<C, R, Object> client();

  /**
   * Returns the {@linkplain #client() client} with the type of its events.
   *
   * @throws IllegalArgumentException if the events have another type
   */
  <E> PaxosClient<C, R, E> client(Class<E> events);

  /**
   * Returns what a {@link ClientServer} serves, such as the {@linkplain Builder#port port} of
   * another group.
   */
  Endpoint<C, R, Object> endpoint();

  /** Returns the node, for its status, its members, its backups and its leader tasks. */
  PaxosNode<?, ?> node();

  /**
   * Returns the host whose main group this replica is. It can run locks and further groups, as in
   * {@code Coordination.start(replica.host().group("coordination"))}.
   *
   * @throws IllegalStateException if the replica has not started a host of its own
   */
  PaxosHost host();

  /**
   * Returns a future that completes when the replica knows a leader and has caught up. A new
   * cluster waits for all its members.
   */
  CompletableFuture<Void> whenReady();

  /**
   * Waits until the replica stops. Its threads do not keep the process alive.
   *
   * <p>End the process after a failure, so that its supervisor restarts it. With systemd, set
   * {@code Restart=on-failure}. Also set {@code SuccessExitStatus=143}, because a JVM exits with
   * that code after SIGTERM.
   *
   * @return the reason of a failure; empty if it was closed
   */
  Optional<String> awaitStop() throws InterruptedException;

  /** Hands over the leadership and stops, together with all groups of its own {@link #host}. */
  @Override
  void close();

  /**
   * Configures and starts a replica. It needs {@link #settings} or {@link #node}.
   *
   * @param <S> the type of the state
   * @param <C> the command type
   * @param <R> the result type
   */
  interface Builder<S, C, R> {

    /**
     * Has the replica start a host of its own, with the settings of {@link
     * Replica#start(ReplicaMachine, Settings)}.
     */
    Builder<S, C, R> settings(Settings settings);

    /**
     * Starts a further group of that host at the same time. If one group cannot start, none is left
     * running.
     */
    Builder<S, C, R> group(FurtherGroup<?> group);

    /**
     * Sets who may do what on the port for clients, which the setting {@code serve.listen} opens.
     */
    Builder<S, C, R> authorizer(Authorizer<C> authorizer);

    /**
     * Adds to that port what the settings cannot say, such as users or further groups. It is called
     * when all groups have started, and before the port opens.
     *
     * <pre>{@code
     * builder.group(savings).port(it -> it.add(savings.get().endpoint(), rules));
     * }</pre>
     */
    Builder<S, C, R> port(Consumer<ClientServer.Builder<C>> port);

    /**
     * Sets options of the node. Without {@link #settings}, these must include its id, members, log
     * and transport, as {@code host.group("orders")} does.
     */
    Builder<S, C, R> node(Consumer<PaxosNode.Builder<?, ?>> node);

    /**
     * Sets the limits for clients, which must be the same on every member for the life of the
     * cluster.
     */
    Builder<S, C, R> sessionLimits(SessionLimits limits);

    /**
     * Starts the replica and its further groups, and does not wait for the other members.
     *
     * @throws IOException if a directory or a port cannot be used, or a restore fails
     * @throws IllegalArgumentException if a setting is invalid, a type is not supported, or the
     *     name of a group is invalid or given twice
     */
    Replica<S, C, R> start() throws IOException;
  }
}
