package io.github.multipaxos;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.state.Adoption;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One member of a cluster that replicates a state machine. Thread-safe.
 *
 * <p>Futures complete on the node's own threads. A callback that is chained without an executor
 * runs on those threads and must be short. The callback may propose, but it must not block: {@code
 * join} and {@code get} of an incomplete future throw an {@link IllegalStateException} on these
 * threads. Chain the next step with {@code thenCompose}, and run longer work with the {@code
 * …Async} methods and an executor.
 *
 * <p>The state machine and queries must not propose or read through the node; such calls are
 * rejected. A proposal made inside {@code apply} would be repeated by every replica, and again on
 * each log replay. On a host, both rules hold across its groups.
 *
 * <p>Only the node's own futures detect a wait. If you combine them with {@code allOf} or {@code
 * anyOf}, you get an ordinary future, and waiting for it in a callback blocks the node until the
 * operations time out. Thread-local context, such as the MDC of your logger, does not reach {@code
 * apply} or the callbacks.
 *
 * <h2>Overload</h2>
 *
 * <p>A node sends only as many commands and reads as the cluster can finish soon, and keeps the
 * others in a queue, which absorbs short bursts. When a queued operation no longer has enough time
 * left to finish, the node rejects it with the code {@code OVERLOADED}. After a rejection, the node
 * accepts only operations that would wait a quarter of a second or less, or whose timeout is more
 * than twice that of the rejected ones. It returns to normal when it has rejected nothing for one
 * second. Meanwhile it shows the warning {@code OVERLOADED}, which does not affect its readiness.
 *
 * <ul>
 *   <li>The node estimates from recent calls of {@code apply} how many commands of a burst it can
 *       send together. If they are much slower than the recent commands, some may time out with an
 *       unknown outcome.
 *   <li>A slower network or disk is no overload, because the node adapts to the longer delay. After
 *       the loss of a majority, waiting operations fail with {@code DEADLINE}, and some with {@code
 *       OVERLOADED}.
 *   <li>If the state machine is slow on one member, only the callers of that member are rejected.
 *   <li>Reads and commands wait in separate queues. Fast and slow commands share one queue. To keep
 *       them apart, put them into different groups.
 *   <li>Timers, renewals of sessions and operators' requests do not wait in the queue, and neither
 *       do the operations of {@link #urgent}.
 * </ul>
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public interface PaxosNode<C, R> extends AutoCloseable {

  /**
   * Returns a builder for a node that replicates the given state machine. Each start needs a new
   * state machine object: the node restores its snapshot and applies its log to an empty state.
   *
   * @throws IllegalArgumentException if an argument is null
   */
  static <C, R> Builder<C, R> builder(StateMachine<C, R> machine, Codec<C> codec) {
    return NodeHandle.builder(machine, codec);
  }

  /**
   * Returns a builder for a witness: a member that votes and keeps the log, but has no state
   * machine and never leads. With a witness on a small machine at a third site, a cluster in two
   * data centres survives the loss of any one site. A witness needs no application code.
   *
   * <p>A witness rejects proposals and reads with {@link ErrorCodes#WITNESS}. It needs as much disk
   * space as the other members, because it also keeps their snapshots. Start it with {@link
   * Builder#joinsAs}, and add it with {@link MembershipEdit#addWitness}.
   *
   * @param <C> the command type; any type works, because a witness applies no commands
   * @param <R> the result type; any type works, because a witness returns no results
   */
  static <C, R> Builder<C, R> witness() {
    return NodeHandle.witness();
  }

  /**
   * Makes a {@link Backup} from the data of a plain state machine that no cluster has had, such as
   * an existing database. {@code paxos restore} creates a cluster from it. The data is read once,
   * and never changed. The file appears only when it is complete.
   *
   * <p>Close the store first, or pass a checkpoint of it. A store is refused if one of its files is
   * locked, or gets another length or time of modification. That misses a lock which this process
   * holds in native code, and on Unix reading the file releases such a lock.
   *
   * <p>The cluster begins at the newest feature level of this library. Its {@link Tokens} exceed
   * the present time in microseconds.
   *
   * @param store the directory that {@link DiskState#restoreFrom} is to get; null without a store
   * @param state what {@link StateMachine#restore} is to read, without the part of any wrapper;
   *     {@link Snapshot#NONE} if the store holds the whole state
   * @param commandVersion the {@linkplain StateMachine#newestCommandVersion command version} whose
   *     form the data has, usually 1. The cluster begins at this version
   * @param file the backup to write, outside the store
   * @throws IOException if {@code file} exists, if there is no data, or if the store is refused
   */
  static Backup adopt(@Nullable Path store, Snapshot state, int commandVersion, Path file)
      throws IOException {
    return new Adoption(store, state, commandVersion).writeTo(file);
  }

  /**
   * Proposes a command with the default timeout, {@link PaxosConfig#operationTimeout()}; see {@link
   * #propose(Object, Duration)}.
   */
  CompletableFuture<R> propose(C command);

  /**
   * Proposes a command. Works on every node, not only on the leader. The future completes after the
   * command was chosen and applied on <em>this</em> node, with the result of this node's state
   * machine.
   *
   * <p>The future fails with a {@link RejectedException} if the command was certainly not applied,
   * and with an {@link OutcomeUnknownException} if it may have been applied or may still be
   * applied. The future fails with no other exception, and completes within a tick of the timeout;
   * while the protocol thread is stuck or the state machine busy, within three ticks and 0.2
   * seconds. A command that is null or cannot be encoded is rejected as {@link ErrorCodes#INVALID}.
   * The library retries until the timeout, across leader changes, and applies the command at most
   * once.
   *
   * <p>Under more load than the cluster can take, commands wait on this node. One that cannot
   * finish in time is rejected as {@link ErrorCodes#OVERLOADED}, which is safe to retry after a
   * pause.
   *
   * @param command the command; encoded before this method returns
   * @param timeout how long to wait for the result
   */
  CompletableFuture<R> propose(C command, Duration timeout);

  /**
   * Proposes a command of a {@linkplain #whileLeading leader task}, with the default timeout. It
   * counts only in the term of the task's grant: it is never applied after the task of a later
   * leader has begun. So the task may decide from what only this leader has in memory.
   *
   * <p>Such commands are applied in the order of their calls, and those that are applied are a
   * prefix of them. The task therefore need not wait for one before it sends the next. If one
   * fails, for instance by its timeout, each task of this node that has proposed with its grant
   * loses that grant. While the node still leads, those tasks run again after a second with new
   * grants, which have the same token.
   *
   * <p>The future ends as that of {@link #propose(Object, Duration)} does. A command whose grant
   * has ended is rejected as {@link ErrorCodes#NOT_LEADING}. One that was under way at that time
   * may have an unknown outcome, but the next leader's task sees its effect if it has any. These
   * commands are never {@linkplain #urgent urgent}. They do not wait in an overload either, so
   * limit how many are outstanding.
   *
   * @param grant the grant that {@link #whileLeading} of this node has given to the task. Any
   *     other, such as that of a lock, is rejected as {@link ErrorCodes#INVALID}
   */
  CompletableFuture<R> propose(C command, Grant grant);

  /** Runs a query with the default timeout; see {@link #read(Consistency, Function, Duration)}. */
  <T> CompletableFuture<T> read(Consistency consistency, Supplier<T> query);

  /** Runs a query with the default timeout; see {@link #read(Consistency, Function, Duration)}. */
  <T> CompletableFuture<T> read(Consistency consistency, Function<Moment, T> query);

  /**
   * Runs a query against this node's state machine. Works on every node, not only on the leader. No
   * command is applied while the query runs, so it needs no locks, and it never runs between two
   * commands of one slot. The query must not change the state, and should be short.
   *
   * <p>The caller uses the result on another thread while {@code apply} continues to change the
   * state. Return a copy or an immutable value, never an object that the state machine still
   * changes: {@code () -> List.copyOf(orders)}, not {@code () -> orders}.
   *
   * <p>The future fails with the exception that the query threw, or with a {@link
   * RejectedException} if the query was not run. The query may run more than once with {@link
   * Consistency#LEASE}, and while a new release is deployed; only one result is used.
   *
   * @param consistency how up to date the state must be
   * @param query reads the state; receives the last applied slot and the {@linkplain
   *     Moment#timeMillis() replicated clock}
   * @param timeout how long to wait for the result
   */
  <T> CompletableFuture<T> read(
      Consistency consistency, Function<Moment, T> query, Duration timeout);

  /**
   * Returns a view of this node whose proposals and reads pass an overload: they overtake those
   * that wait to be sent or for a {@linkplain NodeDetails#pacingMember pacing member}, and have a
   * reserve above {@link PaxosConfig#maxPendingOperations}. Use it for the few cheap operations
   * that keep a service alive, such as keep-alives and health checks. Many of them delay
   * everything. All other methods, {@link #close} too, act on this node.
   */
  PaxosNode<C, R> urgent();

  /**
   * Transfers leadership from this node to another member. The future completes when this node has
   * learnt that {@code target} leads. Once the target has answered, new proposals wait until the
   * transfer ends. The future fails with a {@link RejectedException} if this node does not lead, if
   * a later transfer supersedes it, if the target is too far behind or not ready, if too few voters
   * answer to elect it, or if it did not become leader in time. It fails with an {@link
   * IllegalArgumentException} if the target is not eligible to lead. After a failed transfer, the
   * leader keeps leading unless another node was elected.
   */
  CompletableFuture<Void> transferLeadership(NodeId target);

  /**
   * Changes the members of the cluster. Works on every member. For example, {@code
   * node.changeMembers(to -> to.replace(3, 4, "host-d:7001"))} replaces member 3 with member 4.
   *
   * <p>The future completes when a quorum of the new configuration has all chosen decrees, so that
   * removed members may be shut down. It does not wait for learners. New voters first catch up,
   * which takes as long as sending them a snapshot; {@link #details} shows the progress. The
   * cluster stays available, except for about two round trips when the voters change.
   *
   * <p>The future fails with a {@link RejectedException} if nothing was changed: because too few
   * voters of the new configuration answer and have caught up, because this node has reached no
   * quorum of the present voters for three election timeouts, because another change came first, or
   * because this node is not a member. It fails with an {@link OutcomeUnknownException} if this
   * node closes, or cannot tell whether the members will change, for instance because no leader has
   * answered for 60 election timeouts; in this case, check {@link #details} before you repeat the
   * request. While a change waits for a new member, a later change can supersede it.
   *
   * @param change edits the current members
   * @throws IllegalArgumentException if the target members are invalid, for instance because no
   *     member would vote, or because an id was used before
   */
  CompletableFuture<ClusterConfiguration> changeMembers(Consumer<MembershipEdit> change);

  /**
   * Returns the expected result of {@link #changeMembers} without changing anything: the resulting
   * members, and how many failures they would tolerate. Assumes that new members are running, and
   * does not check whether the members support an upgrade. Never blocks.
   *
   * @param change edits the current members
   * @throws IllegalArgumentException if the target members are invalid, or if this node is not a
   *     member
   */
  MembershipPreview previewMembers(Consumer<MembershipEdit> change);

  /**
   * Takes a snapshot of this node's state machine now, whether one is due or not. The future
   * completes with the slot of the snapshot once it is durable. The log is then compacted, but only
   * up to the snapshot before this one. The future fails with a {@link RejectedException} if the
   * snapshot could not be written; the node continues.
   */
  CompletableFuture<Long> snapshot();

  /**
   * Erases with the {@linkplain ErasureOptions#defaults default options}; see {@link
   * #erase(ErasureOptions)}.
   */
  CompletableFuture<Erasure> erase();

  /**
   * Removes what the state no longer contains from the files of every member: the log with all
   * commands that were acknowledged before this call, its spare files, and the older snapshots.
   * Works on every member but a witness, while the cluster serves.
   *
   * <p>A member deletes nothing before the replay of its log is checked, a majority agrees with its
   * hash, and it has read two new snapshots back. One that crashes or is down goes on when it
   * returns. Backups keep what they have, and so do the results that sessions store for retries.
   *
   * <p>The future completes when no member is left that it could wait for, or at the timeout of the
   * options. <b>Check {@link Erasure#isComplete}</b>: the answer names what is not erased. The
   * future fails with a {@link RejectedException} if nothing was begun, and with an {@link
   * OutcomeUnknownException} if this node stops, or the request is not chosen in time. It is always
   * safe to call again.
   */
  CompletableFuture<Erasure> erase(ErasureOptions options);

  /** Saves a {@link #backup() backup} to a new file, durably, and returns the backup's slot. */
  CompletableFuture<Long> backup(Path file);

  /**
   * Takes a backup of the replicated state, with every command whose result any client had received
   * before this call. Requires a leader, but works on any node that can {@link #snapshot}. Read the
   * stream at any pace, for instance with {@link Backup#save}, and then close it.
   */
  CompletableFuture<InputStream> backup();

  /**
   * Runs a task whenever this node leads, until the registration or the node is closed. The task
   * starts on a thread of its own when the state machine has applied everything that earlier
   * leaders chose. It is interrupted when the leadership ends, which includes every change of the
   * members. A task that returns is not run again before the next term, and runs never overlap on
   * one node. It is also interrupted while a fleet has {@linkplain ErrorCodes#TWO_HISTORIES two
   * histories}, and then runs again, possibly with the same token.
   *
   * <p>A deposed leader may learn that late, so tasks on two nodes can overlap. Let them send
   * commands with {@link #propose(Object, Grant)}, and protect what they write elsewhere with
   * {@link Grant#token}. That is a slot, so it is unrelated to {@link Tokens}. Closing the grant
   * does not give up the leadership. Closing the registration waits up to five seconds for the
   * task.
   *
   * <p>An upgrade of the cluster (a new level or command version) also ends the term, and so does a
   * disputed state. The only voter of a cluster keeps its term even if its process is paused for a
   * long time.
   */
  Registration whileLeading(LeaderTask task);

  /**
   * Adds a listener, which receives the events of the node from now on. Use {@link
   * Builder#listener} to receive all events since the start.
   */
  void addListener(NodeListener listener);

  /** Registers a callback that receives the node's latency measurements from now on. */
  void addTimings(NodeTimings timings);

  /**
   * Returns the cluster's active command version, as far as this node knows. Commands of this
   * version can be proposed; see {@link StateMachine#newestCommandVersion}. Never blocks.
   */
  int commandVersion();

  /** Returns the name of this node's group on its host; empty if the node has no host. */
  Optional<String> group();

  /** Returns the present state of the node, with its health and its warnings. Never blocks. */
  NodeDetails details();

  /**
   * Returns a future that completes as soon as this node is {@linkplain NodeHealth ready}: it knows
   * a leader and has caught up, so that it answers proposals and reads. In a new cluster, that
   * takes until all first members have been started, and it has had its first upgrade. The future
   * has no timeout; while it is incomplete, {@link NodeDetails#health} says why. It fails with a
   * {@link RejectedException} if the node stops first.
   */
  CompletableFuture<Void> whenReady();

  /**
   * Returns what an operator should change in the options of this node, as sentences; empty if
   * nothing. A warning affects neither liveness nor readiness: {@link #details} has it among the
   * reasons of its health. There is one if the cluster has gained members, and this node was
   * started with neither {@link Builder#existing} nor {@link Builder#joins}; one if the node cannot
   * call {@link OwningStateMachine#onTime}; and one in {@link Builder#development}. Never blocks.
   */
  List<String> warnings();

  /**
   * Waits until the node has stopped, and returns the reason if it has failed; empty if it was
   * closed. The node's threads are daemon threads, which do not keep the process alive: call this
   * at the end of a {@code main} method that has nothing else to do.
   *
   * @throws IllegalStateException if called on one of the node's own threads
   */
  Optional<String> awaitStop() throws InterruptedException;

  /**
   * Closes the node. It accepts no more operations, transfers leadership if it leads, waits up to
   * {@link PaxosConfig#closeTimeout} for operations in flight, fails the remaining ones, and closes
   * the log and the transport.
   *
   * <p>Blocks until the node is closed, but waits no longer than 40 seconds for threads that are
   * stuck in disk I/O or application code. On one of the node's own threads, such as in a callback,
   * it only starts the shutdown, without a transfer of leadership, and returns at once. Further
   * calls have no effect.
   */
  @Override
  void close();

  /**
   * Configures and starts a node. {@code self}, {@code members}, {@code log} and {@code transport}
   * are required.
   *
   * <p>Most methods are named after the keys of the settings file. The key {@code id} becomes
   * {@code self}, {@code join} becomes {@code joins}, and {@code join-as} becomes {@code joinsAs}.
   * Times and limits belong to {@link PaxosConfig#builder}, the options of the log to {@code
   * FileLogOptions}, and those of the transport and of TLS to {@code NettyOptions}. A few keys have
   * no method, such as {@code bootstrap} and {@code tables.*}. To combine code with a file, pass
   * the {@code Settings} to {@link #settings}, or to the method {@code with} of an options class.
   *
   * <p>Create new objects for the state machine, the log and the transport each time you start a
   * node, even after a failed start.
   *
   * <p>The start fails if the settings have a key of the log or of the transport, such as {@code
   * tls.cert-file}, that {@linkplain Settings#unread nothing has read}.
   *
   * <p>With {@code status.listen}, the node serves its status until {@link #close} or {@link
   * #awaitStop} returns, which needs paxos-operations. It leaves that to you if you have called
   * {@code OperationsOptions.from(settings)} before. A server that you start later on the same
   * address takes over the port. A node opens no client port.
   *
   * @param <C> the command type
   * @param <R> the result type
   */
  interface Builder<C, R> {

    /** Sets the id of this node. Required; the id must be in the member list. */
    Builder<C, R> self(int id);

    /**
     * Sets the name of the cluster; the default is {@code default}. Nodes of different clusters do
     * not connect to each other.
     */
    Builder<C, R> cluster(String name);

    /**
     * Sets the members of the cluster, as {@code 1=host:port,2=host:port,…}. Required. All initial
     * members must use the same list; a node that {@link #joins} later need not. After the first
     * start, the list only gives addresses: {@link PaxosNode#changeMembers} adds and removes
     * members.
     */
    Builder<C, R> members(String members);

    /** Sets the members of the cluster; see {@link #members(String)}. */
    Builder<C, R> members(Members members);

    /**
     * Makes the node join an existing cluster; call this instead of {@code self} and {@code
     * members}. The members connect to it when {@link PaxosNode#changeMembers} adds it with this id
     * and address ({@code host:port}). Use the same call on every restart of the node.
     */
    Builder<C, R> joinsAs(int id, String address);

    /**
     * Makes the node join an existing cluster. Unlike {@link #joinsAs}, this requires {@code self}
     * and {@code members}, which must list this node and some current members. The node connects to
     * those members at once, but votes only after {@link PaxosNode#changeMembers} has added it.
     *
     * <p>The settings for this are {@code join=true} and {@code members}. A node may switch between
     * them and {@code join-as} at any restart. You need the member list if the certificates contain
     * host names and no {@code paxos://} URIs, if the cluster has more than 16 members, or if the
     * node cannot use the addresses that the cluster has recorded.
     *
     * <p>A new node recognizes its cluster only by name, and joins the first one that it connects
     * with. That can be the empty cluster of a member that was started on an empty directory by
     * mistake. Stop that member, and start the new node again on an empty directory.
     */
    Builder<C, R> joins();

    /**
     * Makes {@link #start} fail if the log is missing or empty, so that the node never founds a
     * cluster. Without it, a first member with an empty log waits for {@linkplain
     * DurableLog#foundingFile the file that permits a founding}. It does not wait if all members
     * have loopback addresses, or if its log names no such file. Protect those members with this
     * call, at every start except the very first one. A node that {@link #joins} never founds a
     * cluster, but may use this too once it has a directory.
     */
    Builder<C, R> existing();

    /**
     * Runs a single member that keeps its data while you edit the state machine. The key is {@code
     * development}. <b>Never use it in production.</b> The member always has a {@linkplain
     * PaxosNode#warnings warning} that says so.
     *
     * <p>The node takes no id and no members, ignores the transport, and opens no port. No member
     * may join it. It activates the newest command version before it serves, so that version cannot
     * be lowered again.
     *
     * <p>The node takes a snapshot when it is closed, within {@link PaxosConfig#closeTimeout}, so
     * edited code does not apply old commands again. After a kill it does. A state that differs
     * then causes only a warning, and the next snapshot makes it final. Types that cannot read the
     * stored data are refused as in any cluster.
     *
     * <p>The name of the cluster gets the prefix {@code _development.}, so a directory opens only
     * in the way in which it was founded. A backup can be restored under another name, as an
     * ordinary cluster. For the groups of a host, give the setting to the host.
     */
    Builder<C, R> development();

    /**
     * Sets the log, in which the node stores its votes and snapshots durably. Required. The node
     * closes it on shutdown.
     */
    Builder<C, R> log(DurableLog log);

    /**
     * Sets the transport, by which the node exchanges messages with its peers. Required. The node
     * closes it on shutdown.
     */
    Builder<C, R> transport(Transport transport);

    /** Sets the configuration; the default is {@link PaxosConfig#defaults()}. */
    Builder<C, R> config(PaxosConfig config);

    /**
     * Applies the settings {@code id}, {@code cluster}, {@code members}, {@code join}, {@code
     * join-as}, {@code existing}, {@code bootstrap}, {@code development}, {@code query-threads},
     * {@code slow-request-threshold}, {@code tables.*}, {@code fail-calls} and {@code
     * skip-commands}, and {@linkplain PaxosConfig#with those of the configuration}. What they leave
     * out stays as it is.
     *
     * @throws IllegalArgumentException if a value is invalid
     */
    Builder<C, R> settings(Settings settings);

    /**
     * Sets the wall clock; the default is the system clock. To control {@link Moment#timeMillis} in
     * a test, set the clock on a majority of the nodes.
     */
    Builder<C, R> wallClock(InstantSource wallClock);

    /**
     * Has deadlines fire on an idle cluster: when the deadline is due, the leader proposes {@code
     * command}, which moves the replicated clock. Call it on every node that may lead, once for
     * each source of deadlines.
     *
     * @param deadlineMillis returns the next deadline of the state machine by the replicated clock,
     *     or {@link Timers#NONE}. It is called after each slot, like a query
     * @param command a command that makes {@code apply} deal with what is due, and is harmless when
     *     nothing is. It is proposed again, once per tick at most, while the deadline stays due
     */
    Builder<C, R> wakeUp(LongSupplier deadlineMillis, C command);

    /** Adds a feed to which the state machine publishes, so that it can be watched. */
    Builder<C, R> feed(Feed<?> feed);

    /**
     * Declares that the state machine keeps its state, or a part of it, in files. <b>The node
     * replaces the store's content</b> with what its snapshots and log hold, which is nothing in a
     * new cluster. Commands are then applied as with {@link PaxosConfig#applyApart}. Call it on
     * every member but witnesses.
     */
    Builder<C, R> diskState(DiskState store);

    /**
     * Skips commands that stop every member, because {@code apply} or {@code decode} throws or
     * hangs. Give all members the value that the error prints. It fits only those commands of that
     * cluster, so it does no harm if it stays.
     *
     * <p>Before it skips a command, the node waits for a leader and for two election timeouts, to
     * hear its peers. If it or a peer is known to have applied the command, the node applies it
     * too, and warns of {@link NodeWarning#SKIP_REFUSED}. A name that ends with {@code
     * -accept-loss} is skipped even then, although the command may have been acknowledged.
     *
     * <p>The node passes a skipped command without calling the state machine, takes a snapshot, and
     * drops its log up to there. From then on it needs no setting, and neither do the members and
     * backups that get its snapshots. In a session, retries fail with {@link
     * ErrorCodes#COMMAND_SKIPPED}.
     *
     * <p>If a member stays down, the others wait for it for 30 election timeouts, and then skip
     * without it if they have a quorum. Every member that has stopped at the command must be
     * started once with the setting. After a skip, never go back to a release of the library that
     * lacks it.
     *
     * @param names such as {@code 812-3f9c01d2a47be650}; several with commas, or none
     * @throws IllegalArgumentException if a name is malformed
     */
    Builder<C, R> skipCommands(String names);

    /** Sets the listener that receives the events of the node. */
    Builder<C, R> listener(NodeListener listener);

    /**
     * Adds warnings of the application to the {@linkplain PaxosNode#details details} of the node.
     * The node asks for them every few seconds, and logs each that begins. Use codes of your own,
     * because it leaves some of the library's codes to other log lines.
     *
     * @param warnings called by any thread, so it must not block or read the state
     */
    Builder<C, R> warnings(Supplier<List<NodeWarning>> warnings);

    /**
     * Starts the node and returns when it accepts connections. It does not wait for a leader or for
     * other members, and the state machine catches up with the log in the background.
     *
     * <p>A new cluster is not ready until you create the file {@code new-cluster} in the data
     * directory of one member, unless all members have loopback addresses.
     *
     * <p>A first member of a cluster, if its log is empty, first listens for {@linkplain
     * Transport#redialTime a moment} whether members of an existing cluster call it. On a host,
     * only {@link PaxosNode#whenReady} waits for that.
     *
     * @throws IOException if the log cannot be opened, if it is empty although it should not be, or
     *     if the node cannot listen on its address; the message names the cause and the fix
     * @throws IllegalArgumentException if a required setting is missing, or if settings contradict
     *     each other
     * @throws IllegalStateException if a node was already started with this state machine object
     */
    PaxosNode<C, R> start() throws IOException;
  }
}
