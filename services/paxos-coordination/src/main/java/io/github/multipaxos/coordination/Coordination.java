package io.github.multipaxos.coordination;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.SystemClock;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.task.TaskRun;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Locks, semaphores, elections, configuration and ids, on a member in this process ({@link #start})
 * or on remote servers ({@link #connect}). Thread-safe; use one for each process.
 *
 * <p>Names and keys are one line of 1 to 512 bytes in UTF-8, and case matters; another name throws
 * an {@link IllegalArgumentException}. Locks, semaphores and elections share their names. Futures
 * and listeners use the {@linkplain ClientOptions#executor executor of the client}, and may block
 * there.
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>The value of an entry may have 256 KiB. All entries together may have 64 MiB, where each
 *       counts as its own size plus 256 bytes.
 *   <li>All holders and waiters together may take 32 MiB of memory, which is enough for about
 *       55,000.
 *   <li>One lock, semaphore or election may have 10,000 waiters, and one session may hold or wait
 *       for 10,000 permits.
 *   <li>One client may have 10,000 unfinished writes, with 128 MiB. Further writes fail with {@code
 *       OVERLOADED}.
 *   <li>There may be 50,000 sessions. The time to live of a session is between one second and one
 *       hour, and a longer time is shortened.
 *   <li>The service keeps 16 MiB of recent changes for watches that have fallen behind.
 * </ul>
 *
 * <p>The service has no read-write locks and no queues. The configuration keeps no history of a
 * key, and has no transactions over several keys.
 *
 * <h2>Under load</h2>
 *
 * <p>Overload does not make holders lose their locks. Requests that release or revoke a lock have
 * priority over other requests, and so do the commands of atomic commit. However, a command has no
 * priority while an earlier command of its client is unanswered. If a client writes through {@link
 * Config#ifHeld(long) ifHeld} and then releases the permit, the release waits for those writes. One
 * client can write a key only once for each round trip to the cluster.
 *
 * <h2>A restored or rebuilt cluster</h2>
 *
 * <p>When the new cluster starts, clients lose their sessions, and load the entries of their
 * watches again. A lock that was held at the time of the backup stays held for up to its session's
 * time to live, counted from that start, plus any lock delay. Tokens, versions and ids keep rising.
 * In a rebuilt cluster, and in the cases that {@link io.github.multipaxos.Tokens} names, that needs
 * correct wall clocks.
 *
 * <h2>A member without a state machine of its own</h2>
 *
 * <p>Pass {@link #start(Consumer)} a function that sets the id, the members, the log and the
 * transport. Keep the process running, because it counts towards the cluster's majority. To do so,
 * call {@code node().awaitStop()} on the {@link #endpoint} at the end of {@code main}, and throw an
 * exception if it returns a failure. To serve remote clients, pass the endpoint to {@code
 * ClientServer.builder}.
 *
 * <h2>Restrict clients to their own names</h2>
 *
 * <p>Give the {@code ClientServer} an {@code Authorizer}. With this one, the user {@code ann} can
 * use only the locks and keys that begin with {@code ann/}:
 *
 * <pre>{@code
 * class OwnNames implements Authorizer<Request> {
 *   public boolean mayExec(String user, Request request) {
 *     return request.getName().startsWith(user + "/");
 *   }
 *   public boolean mayQuery(String user, Request request) {
 *     return mayExec(user, request) || request.hasListGrants() || request.hasCheckToken();
 *   }
 *   public boolean mayWatch(String user, String prefix) {
 *     return prefix.startsWith("session/");
 *   }
 * }
 * }</pre>
 *
 * <p>An authorizer must allow the queries and watches that its clients' operations need:
 *
 * <ul>
 *   <li>Taking a lock needs the query {@code ListGrants}, and watches with the prefix {@code
 *       session/}.
 *   <li>{@code isHeld}, {@code paxos lock}, {@code paxos revoke}, and {@code paxos config} with
 *       {@code put}, {@code delete} or {@code watch} need the query {@code CheckToken}. {@code
 *       paxos lock} also needs {@code ListLocks}.
 *   <li>{@code paxos elect} needs the query {@code GetLeader}. A candidate also needs {@code
 *       ListLocks}, and takes a lock.
 *   <li>Watching entries needs the query {@code ListEntries}, and watches with the prefix {@code
 *       config/KEY}. Watching an election needs {@code GetLeader}, and the prefix {@code
 *       leader/NAME}.
 * </ul>
 *
 * <p>With these permissions, a client can see the fencing tokens of all other clients, so do not
 * treat a token as a secret. {@code reserveIds} and {@code paxos revoke} without {@code --name}
 * contain no name for an authorizer to check. Allow the latter only to operators, because it can
 * take away any user's lock.
 */
public final class Coordination implements AutoCloseable {

  private final PaxosClient<Request, Reply, Event> client;
  private final @Nullable Endpoint<Request, Reply, Event> endpoint;
  private final Calls calls;
  private final Holdings.Current sessions;
  private final Permits permits;
  private final Writes writes;
  private final ThreadHolds holds;

  /** A simulation passes its own clock, and an executor in place of the threads of tasks. */
  Coordination(
      PaxosClient<Request, Reply, Event> client,
      @Nullable Endpoint<Request, Reply, Event> endpoint,
      ClientClock clock,
      Executor taskThreads) {
    this.client = client;
    this.endpoint = endpoint;
    this.calls = new Calls(client, clock, taskThreads);
    this.sessions = new Holdings.Current(calls);
    this.permits = new Permits(calls, sessions);
    this.writes = new Writes(calls);
    this.holds = new ThreadHolds(calls.timeout());
  }

  /**
   * Starts a member with the default options of a client; see {@link #start(ClientOptions,
   * Consumer)}.
   */
  public static Coordination start(Consumer<PaxosNode.Builder<?, ?>> node) throws IOException {
    return start(ClientOptions.defaults(), node);
  }

  /**
   * Starts a member of a coordination cluster in this process. Operations wait until the cluster
   * has a leader.
   *
   * @param node sets the options of the node: at least its id, members, log and transport
   * @throws IOException if {@link PaxosNode.Builder#start} throws it
   */
  public static Coordination start(ClientOptions options, Consumer<PaxosNode.Builder<?, ?>> node)
      throws IOException {
    Objects.requireNonNull(options, "options");
    Endpoint<Request, Reply, Event> endpoint = CoordinationService.start(node);
    return of(endpoint.client(options), endpoint);
  }

  /**
   * Connects to remote members, without waiting for them. For TLS from files, which can fail, build
   * the client yourself and call {@link #over}.
   *
   * @param client sets the options of the client: at least its seeds
   */
  public static Coordination connect(Consumer<RemoteClient.Builder<?, ?, ?>> client) {
    var builder = RemoteClient.builder(CoordinationService.SERVICE);
    client.accept(builder);
    return over(builder.start());
  }

  /**
   * Uses a client of {@link CoordinationService#SERVICE}, which {@link #close} closes too. Make one
   * instance for each client.
   */
  public static Coordination over(PaxosClient<Request, Reply, Event> client) {
    return of(client, null);
  }

  private static Coordination of(
      PaxosClient<Request, Reply, Event> client,
      @Nullable Endpoint<Request, Reply, Event> endpoint) {
    return new Coordination(
        client, endpoint, SystemClock.INSTANCE, TaskRun.ownThread("paxos-election-task"));
  }

  /** Returns the lock with a name. */
  public DistributedLock lock(String name) {
    return new DistributedLock(permits, holds, Permits.template(name, 1));
  }

  /**
   * Returns the semaphore with a name.
   *
   * @param permits how many may hold it at once: 1 to 1,000, and the same for all who use it
   */
  public DistributedSemaphore semaphore(String name, int permits) {
    return new DistributedSemaphore(this.permits, Permits.template(name, permits));
  }

  /** Returns the election with a name. */
  public Election election(String name) {
    return new Election(calls, permits, Permits.template(name, 1));
  }

  /** Returns the configuration. There is one for the cluster, whatever the codec. */
  public <T> Config<T> config(Codec<T> codec) {
    return new Config<>(
        calls,
        writes,
        sessions,
        Objects.requireNonNull(codec, "codec"),
        Request.Put.getDefaultInstance());
  }

  /**
   * Reserves consecutive ids, and returns the first. Ids are unique in the cluster and rise, with
   * gaps between the calls. Beyond a million ids a second in the cluster, the future fails with a
   * {@code RejectedException}.
   *
   * @param count 1 to 1,024
   */
  public CompletableFuture<Long> reserveIds(int count) {
    Request request =
        Calls.checked(
            Calls.request("").setReserveIds(Request.ReserveIds.newBuilder().setCount(count)));
    return calls.handOver(
        calls.client().exec(request),
        reply -> {
          if (reply.getStatus() != Reply.Status.OK) {
            throw Calls.failure(reply, Calls.Full.IDS);
          }
          return reply.getToken();
        });
  }

  /** Returns whether a permit or a term of an election has this token, by a linearizable read. */
  public CompletableFuture<Boolean> isHeld(long token) {
    return calls.query(
        Calls.request("").setCheckToken(Request.CheckToken.newBuilder().setToken(token)).build(),
        reply -> reply.getStatus() == Reply.Status.OK);
  }

  /**
   * Takes a permit or a term of an election away from its holder. The token is invalid at once, and
   * the holder is told that the permit is lost. The next waiter gets it when the holder's client
   * has confirmed that, and the lock delay is over. A client that does not confirm it within five
   * seconds loses its session, and the permit passes on when the session's time to live is over.
   * Revoking a permit whose lock delay is running ends the delay.
   *
   * <p>The future fails with a {@code RefusedException} until all members support revocation.
   *
   * @return whether a permit had this token
   */
  public CompletableFuture<Boolean> revoke(long token) {
    return revoke("", token);
  }

  /**
   * Works like {@link #revoke(long)}, but only on a permit of this name, so that an {@code
   * Authorizer} can decide by the name. The empty name stands for any.
   */
  public CompletableFuture<Boolean> revoke(String name, long token) {
    Request request =
        Calls.checked(Calls.request(name).setRevoke(Request.Revoke.newBuilder().setToken(token)));
    return calls.handOver(
        calls.client().exec(request), reply -> reply.getStatus() == Reply.Status.OK);
  }

  /** Returns the locks, semaphores and elections that are held and whose names have a prefix. */
  public CompletableFuture<List<LockInfo>> locks(String prefix) {
    Request first =
        Calls.checked(Calls.request(prefix).setListLocks(Request.ListLocks.getDefaultInstance()));
    return calls.handOver(
        calls.pages(
            after ->
                first.toBuilder()
                    .setListLocks(Request.ListLocks.newBuilder().setAfter(after))
                    .build()),
        pages ->
            pages.stream()
                .flatMap(page -> page.value().getLocksList().stream())
                .map(LockInfo::new)
                .toList());
  }

  /** Returns the client, for the status of its session. */
  public PaxosClient<Request, Reply, Event> client() {
    return client;
  }

  /**
   * Returns the member that {@link #start} has started, for its node or to serve remote clients.
   */
  public Optional<Endpoint<Request, Reply, Event>> endpoint() {
    return Optional.ofNullable(endpoint);
  }

  /**
   * Ends the campaigns and the watches, closes the session, which releases every permit and deletes
   * every registered entry, and closes the member if this instance has started one. It waits five
   * seconds for each task of a campaign; one that takes longer overlaps the next leader.
   */
  @Override
  public void close() {
    calls.close();
    client.close();
    if (endpoint != null) {
      endpoint.close();
    }
  }
}
