package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.format.IndexRule;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.MigrationName;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A state machine whose commands are transactions: an exception undoes its command, and fails only
 * its caller. A subclass implements only {@link #apply(Object, Moment) apply}, or lets each of its
 * requests be a {@link Command} or a {@link Query}. Run it with {@link Replica}.
 *
 * <pre>{@code
 * class Stock extends TableMachine<Stock.State, Stock.Add, Integer> {
 *   record State(Table<String, Integer> items) {}
 *   record Add(String item, int count) {}
 *
 *   public Integer apply(Add add, Moment at) {
 *     return state().items().merge(add.item(), add.count(), Math::addExact);
 *   }
 * }
 * }</pre>
 *
 * <p>The state is a record of {@link Table}s, {@link Cell}s, {@link Deadlines} and {@link Tokens},
 * which the library creates, empty. It sees every change, so replicas are compared all the time and
 * a snapshot copies nothing.
 *
 * <p>{@code apply}, {@code onSessionEnd} and the {@linkplain #onDue handlers of timers} may change
 * the state, and all other calls may only read it. While a replica runs the machine, the state
 * throws between its calls. During a call any thread can read it, as a parallel stream must, and
 * sees changes that may still be undone. So other code must use {@link Replica#read}.
 *
 * <p>In a unit test you can call {@code apply}, {@code query} and {@code onTime} yourself, but then
 * an exception in an override of {@code apply} undoes nothing.
 *
 * <p>You can add timers, events, an outbox or queries to a cluster that already has data. If an
 * existing command is to use them, that needs a new {@linkplain #newestCommandVersion command
 * version}.
 *
 * <h2>Fields</h2>
 *
 * <p>Fields of the machine are neither undone nor saved, so the start refuses one that can hold
 * state. That is a field that is not final, or that has an array, a collection, a map, an atomic,
 * {@code Timers} or {@code Tokens}. Mark it as {@code transient} if it is no state, like a meter or
 * an injected setting.
 *
 * <p>A final field may have a read-only collection such as {@code List.of(1, 2)}, a component of
 * the state, or a view of a table. The start does not look at static fields, into other objects, or
 * at the variables that a local class has captured. If the machine's module does not open its
 * package to {@code io.github.multipaxos.replica}, the declared type of an instance field decides.
 *
 * <h2>Failed calls</h2>
 *
 * <p>If the caller runs in a member's process, its {@code OutcomeUnknownException} has the original
 * exception as its cause, unless it answers a retry of a {@code call}. Each replica logs the stack
 * trace, at most once a minute for each combination of command class and exception class.
 *
 * <p>If all members run the same release, a command that fails with {@code APPLY_FAILED} has had no
 * effect, unless it has overflowed the stack on only some of them. During a deployment, the bug may
 * be in only one of the two releases. The other members then apply the command, and the member on
 * which it has failed stops.
 *
 * <p>If {@code onSessionEnd} throws, it is undone and becomes a timer. That timer repeats the call
 * after the pause of a {@linkplain RefusedException#withRetryAfter retry}, and is otherwise parked.
 * A parked call is tried again after the first request of each new command version.
 *
 * <h2>Stack overflows</h2>
 *
 * <p>A recursion or a regular expression can overflow the stack on a long input. The library then
 * undoes the call, and runs it again on a thread whose stack has the size {@code tables.stack}. If
 * that stack overflows too, the call fails with {@code APPLY_FAILED}. Other commands wait
 * meanwhile. A remote request whose constructor overflows the stack gets no second run, and is
 * refused.
 *
 * <p>Limit the length of your inputs all the same. Compiled code needs less stack than the code of
 * a new process. So near the second limit, a call can succeed on one member and fail on another,
 * and the member that differs stops. Also run all members with the same {@code -ea} flags. If the
 * stack overflows while the JVM initializes a class, that class stays unusable, and the member
 * stops with a {@code NoClassDefFoundError}. Restart it with a larger {@code java -Xss}.
 *
 * <p>A member logs {@code has overflowed tables.stack} for each call that fails in this way. If
 * only some members log that, or one logs it only before or after a restart, make the stopped
 * member repeat what the majority did:
 *
 * <ul>
 *   <li>If the call has succeeded on the majority, restart the member with four times its {@code
 *       tables.stack}. Add the other calls that have overflowed the stack to its setting {@code
 *       fail-calls}, because they might now succeed.
 *   <li>If the call has failed on the majority, add the {@code name} from that log line to {@code
 *       fail-calls}, and restart the member.
 * </ul>
 *
 * <p>Every member that restarts needs the same settings, until the slot has left its log.
 *
 * <h2>Other threads</h2>
 *
 * <p>A parallel stream may read tables, but must not change them. Any other thread gets an {@link
 * IllegalStateException} between two calls, and for a table that the present call has changed. The
 * replica cannot refuse the latter to a thread of a {@code ForkJoinPool}, because that could belong
 * to a parallel stream.
 *
 * <h2>How results are copied</h2>
 *
 * <p>A caller may still be using a result while later commands change the state. The library
 * therefore copies the collections, arrays and records in results, events and the answers of reads.
 * It also copies an object whose {@code Converter} stores all its fields. The caller gets any other
 * object of your own class as it is, so make that class immutable.
 *
 * <p>A table in a result is encoded when it is sent to a client. Every replica also encodes each
 * event, and the result of each command of a client. The encoding reads one row at a time, and
 * stops when the answer is too large to send, or the event too large to keep. A caller in the
 * member's own process still gets the whole result. Return the table or its range itself, because
 * no limit applies to a copy such as the result of {@code toList()}. The library also makes such a
 * copy if you wrap the table, as with {@code Collections.unmodifiableMap}.
 *
 * <h2>Full tables</h2>
 *
 * <p>The heap holds the old values of changed rows until a snapshot is written, and while your
 * program keeps a version of a table.
 *
 * <p>By default, the tables are full when the heap is still about 85 % full after a garbage
 * collection, or about 65 % with the parallel collector and Shenandoah. All groups of a process are
 * then full together, unless all their tables take less than a quarter of the heap. So smaller
 * tables are not protected from other data that fills the heap. The member never asks for a
 * collection, so garbage can make large tables full until the collector has removed it. The setting
 * {@code tables.max-bytes} replaces this with a fixed limit on the estimated size for one state
 * machine, unless that lets the tables of the process exceed 70 % of the heap. A member asks for
 * that setting at its start if the runtime lacks the module {@code java.management}. Tables on disk
 * are full when the disk is short of room.
 *
 * <p>If a member stays full although other data has left its heap, run {@code jcmd PID GC.run}
 * there. That collection pauses the member.
 *
 * <p>While the tables of a voter are full, a member tries each command before it proposes it: it
 * runs {@code apply}, and undoes the call. If the tables had grown, by even one byte, the command
 * is rejected with {@code STATE_FULL}. That can also hit an update, such as one to a larger number.
 *
 * <ul>
 *   <li>A clean-up may have to add a row first, or take seconds, which a trial would double. Mark
 *       its command as {@linkplain io.github.multipaxos.client.Service#withUrgent urgent}, which
 *       exempts it from the trial.
 *   <li>Timers, and commands that were already under way, can take the tables past the limit. So
 *       can a command that adds a row only because of another that was sent at the same time. If
 *       full tables go on growing by a tenth and by 1 MiB, only urgent commands and those that
 *       shrink the tables pass, until you have removed that excess. Each member measures this
 *       growth itself, and begins anew when it restarts.
 *   <li>Commands keep their order, so one may outlast its timeout if it waits behind a command with
 *       a longer timeout.
 *   <li>After a deletion, another member may reject commands for a moment longer.
 * </ul>
 *
 * <h2>Tables on disk</h2>
 *
 * <p>The setting {@code tables.store=disk} applies to every {@code TableMachine} of a host. Their
 * tables, indexes, timers, outboxes and idempotency keys move to disk. Cells, tokens, sessions and
 * recent events stay in the heap, and so does about 1 MiB of recent changes for each group. Allow
 * at least 1 MiB of {@code tables.memory} for each group.
 *
 * <p>The database is in {@code tables/} within the directory of each group. Backups do not need it,
 * and an erasure rewrites it. A member keeps room for its next snapshots, for the log until then,
 * and for compactions. One that catches up from the snapshot of a peer has both its old and its new
 * rows for some minutes. Removing rows frees a full cluster at once, although their files shrink
 * only later. If {@code paxos_tables_stalled_seconds_total} keeps rising, the disk is too slow.
 *
 * @param <S> the type of the state
 * @param <C> the type of commands, and of the queries of clients
 * @param <R> the result type; {@code Object} if each request declares its own
 */
public abstract non-sealed class TableMachine<S, C, R> extends ReplicaMachine<S, C, R> {

  private record Migrated<S>(int version, Function<? super S, ?> table) {}

  private final transient List<Transactions.OnDue<S>> handlers = new ArrayList<>();
  private final transient List<Consumer<Transactions<S>>> declarations = new ArrayList<>();
  private final transient List<Function<? super S, ?>> outboxes = new ArrayList<>();
  private final transient List<IntPredicate> uniqueness = new ArrayList<>();
  private final transient List<Migrated<S>> migrations = new ArrayList<>();
  private transient @Nullable Transactions<S> transactions;

  /** Creates a state machine with an empty state. */
  protected TableMachine() {}

  /**
   * Applies a command to the {@linkplain #state state}, on every replica. The new state and the
   * result must depend only on the state, the command and {@code at}: no clock, no random numbers,
   * no I/O. The result may contain tables and their views, which leave as read-only versions.
   *
   * <p>If it throws an exception, its changes and its events are dropped, and the replica goes on.
   * The caller gets a {@link RefusedException} as it is. For any other exception it gets an unknown
   * outcome with the code {@link io.github.multipaxos.ErrorCodes#APPLY_FAILED}. The same holds for
   * an {@link Error}, except that a {@link LinkageError} or a lack of memory stops the replica.
   *
   * <p>A call may run more than once on a replica, with all runs but one undone: after a stack
   * overflow, and as a trial while the tables are full.
   *
   * <p>The default runs a {@link Command}, and is a savepoint: a command may pass another one to
   * it, and catch its exception. Only the rows, timers, tokens and events of that part are then
   * undone.
   */
  @Override
  @SuppressWarnings("unchecked") // the types of all requests are checked with those of the machine
  public R apply(C command, Moment at) {
    if (command instanceof Command<?, ?> typed) {
      return (R) transactions().applyPart((Command<Object, Object>) typed, this, at);
    }
    throw new RefusedException(
        command.getClass().getName()
            + " is no Command; send a Query with call(…) or pass it to query(), and handle any other request in an override of apply()");
  }

  /**
   * Answers the query of a client, and changes nothing. The default runs a {@link Query}, and
   * refuses all else. A replica runs a {@code Query} itself, beside {@code apply}, and not through
   * this method.
   */
  @Override
  @SuppressWarnings("unchecked") // the types of all requests are checked with those of the machine
  public R query(C query, Moment at) {
    if (query instanceof Query<?, ?> typed) {
      return ((Query<S, R>) typed).readFrom(state(), at);
    } else if (query instanceof Command) {
      throw new RefusedException(query.getClass().getName() + " is no Query; send it with call(…)");
    }
    return super.query(query, at);
  }

  /**
   * Says what happens when a timer is due. The constructor must call this once for each {@link
   * Deadlines} of the state, as in {@code onDue(State::holds, this::release)}.
   *
   * <p>Timers fire in the order of their deadlines. Many of them take turns with the commands, as
   * {@link Deadlines} describes, so a command may still find a timer whose deadline has passed.
   *
   * @param handler gets the key of a timer that has just been removed. Each call is a transaction,
   *     and must be as deterministic as {@code apply}. If it throws, the timer is parked, unless it
   *     {@linkplain RefusedException#withRetryAfter asks for a retry}
   */
  @SuppressWarnings("unchecked") // the handler gets only keys of these deadlines
  protected <K> void onDue(
      Function<? super S, ? extends Deadlines<K>> deadlines,
      BiConsumer<? super K, Moment> handler) {
    Objects.requireNonNull(deadlines, "onDue(…) needs deadlines, which are null");
    Objects.requireNonNull(handler, "onDue(…) needs a handler, which is null");
    handlers.add(new Transactions.OnDue<>(deadlines, (BiConsumer<Object, Moment>) handler));
  }

  /**
   * Makes a table an outbox for {@link Replica#deliver}. Call it in the constructor, as in {@code
   * declareOutbox(State::mails, State::tokens)}.
   *
   * <p>The key of each new row must then come from these tokens, and be drawn in the call that puts
   * the row. Any other key could have been delivered, or be below one that was, so {@code put}
   * throws an {@link IllegalArgumentException} for it. The same tokens may also serve as other ids.
   *
   * <p>Removing a row is allowed, but does not reliably cancel its delivery, because the leader may
   * already have read the row.
   */
  protected void declareOutbox(
      Function<? super S, ? extends Table<Long, ?>> table, Function<? super S, Tokens> keys) {
    Objects.requireNonNull(table, "declareOutbox(…) needs a table, which is null");
    Objects.requireNonNull(keys, "declareOutbox(…) needs tokens, which are null");
    outboxes.add(table);
    declarations.add(it -> it.declareOutbox(table, keys));
  }

  /**
   * Gives a table an index, which {@link Table#by} reads. Call it in the constructor, as in {@code
   * declareIndex(State::users, MAIL)}. The replica builds the index when it starts, so the table
   * may have rows already.
   *
   * @throws IllegalStateException if a replica runs the machine already
   */
  protected <V> void declareIndex(
      Function<? super S, ? extends Table<?, ? extends V>> table, Index<V, ?> index) {
    Objects.requireNonNull(table, "declareIndex(…) needs a table, which is null");
    Objects.requireNonNull(index, "declareIndex(…) needs an index, which is null");
    if (transactions != null && transactions.isStarted()) {
      throw new IllegalStateException(
          "a restart would forget the index '"
              + index
              + "'; call declareIndex(…) in the constructor");
    }
    declarations.add(it -> it.declareIndex(table, index));
    Optional.ofNullable(IndexRule.of(index).uniqueness()).ifPresent(uniqueness::add);
  }

  /**
   * Has every row of a table pass once through a function, while the cluster serves. Call it in the
   * constructor.
   *
   * <pre>{@code
   * declareMigration(2, State::jobs, (id, job, at) -> {
   *   state().bodies().put(id, job.body());
   *   state().jobs().put(id, job.withoutBody());
   * });
   * }</pre>
   *
   * <p>The migration begins when its command version is active. It then goes through the rows in
   * the order of their keys, up to the last key that the table has at that moment. Commands run
   * between its steps, and must write the new form of a row exactly where {@link Table#hasMigrated}
   * is true. {@link TestCluster#finishMigrations(Runnable)} tests that.
   *
   * <p>The leader proposes steps of about 5 ms, rests after each, and waits while a voter lags. A
   * restart or a new leader continues after the last step. Migrations run one after the other, in
   * the order of their versions and then of their declarations.
   *
   * <p>The stored replies of idempotency keys are not migrated, so a repeated command gets its
   * result in the old form, or {@code RESULT_LOST}. No migration begins in a unit test that calls
   * {@code apply} itself. The guide is docs/use/migrations.md.
   *
   * <p>When the migration has finished in all your clusters, a later release may replace this call
   * by an override of {@link #oldestCommandVersion} that returns its version.
   *
   * @param version a command version that is not active yet in any of your clusters, from 2 on. A
   *     table can have one migration in each version
   * @throws IllegalStateException if a replica runs the machine already
   */
  @SuppressWarnings("unchecked") // the function gets only rows of this table
  protected <K, V> void declareMigration(
      int version, Function<? super S, ? extends Table<K, V>> table, Migration<K, V> function) {
    Objects.requireNonNull(table, "declareMigration(…) needs a table, which is null");
    Objects.requireNonNull(function, "declareMigration(…) needs a function, which is null");
    if (version < 2) {
      throw new IllegalArgumentException(
          "a migration cannot have the command version "
              + version
              + "; the first release has version 1, so choose the next one");
    } else if (transactions != null && transactions.isStarted()) {
      throw new IllegalStateException(
          "a restart would forget this migration; call declareMigration(…) in the constructor");
    }
    migrations.add(new Migrated<>(version, table));
    declarations.add(
        it ->
            it.migrations()
                .declare(
                    version,
                    table.apply(it.store().state()),
                    ((Migration<Object, Object>) function)::migrate));
  }

  /**
   * {@inheritDoc}
   *
   * <p>The default is the highest version of the {@linkplain #declareMigration migrations}, and at
   * least {@link #oldestCommandVersion}.
   */
  @Override
  public int newestCommandVersion() {
    int newest = super.newestCommandVersion();
    for (Migrated<S> migration : migrations) {
      newest = Math.max(newest, migration.version);
    }
    return newest;
  }

  /**
   * Returns the newest command version if the machine has a {@linkplain #declareMigration
   * migration}, or an index that is {@linkplain Index#uniqueWhen unique in only some versions}. A
   * new cluster thus behaves as a test does. The same holds if {@link #oldestCommandVersion} is
   * above 1.
   */
  @Override
  public int foundingCommandVersion() {
    int newest = newestCommandVersion();
    for (IntPredicate isUnique : uniqueness) { // rule RL6
      if (IntStream.range(1, newest).anyMatch(it -> isUnique.test(it) != isUnique.test(newest))) {
        return newest;
      }
    }
    return migrations.isEmpty() ? super.foundingCommandVersion() : newest;
  }

  /** Returns the state, which is always the same object. Other threads use {@link Replica#read}. */
  @Override
  protected S state() {
    return transactions().store().state();
  }

  /** Fires the timers that are due. */
  @Override
  public final void onTime(Moment at) {
    ofTarget().fireTimers(at);
  }

  @Override
  public final long nextDeadlineMillis() {
    return ofTarget().nextDeadlineMillis();
  }

  /** Keeps a version of the state, at a cost that does not depend on its size. */
  @Override
  public final Snapshot snapshot() {
    return ofTarget().snapshot();
  }

  @Override
  public final void restore(InputStream in) throws IOException {
    ofTarget().store().restore(in);
  }

  /** Returns the sum of the hashes of all rows, which every change keeps up to date. */
  @Override
  public final long digest() {
    return ofTarget().store().digest();
  }

  /** Returns the stored names of the outboxes. It leaves the state alone, so any thread may ask. */
  final List<String> outboxNames(Schema<S> schema) {
    if (outboxes.isEmpty()) {
      return List.of();
    }
    Store<S> empty = new Store<>(schema);
    return outboxes.stream().flatMap(it -> empty.nameOf(it.apply(empty.state())).stream()).toList();
  }

  /** Returns the names of the migrations in the same way. */
  final List<MigrationName> migrationNames(Schema<S> schema) {
    if (migrations.isEmpty()) {
      return List.of();
    }
    Store<S> empty = new Store<>(schema);
    return migrations.stream()
        .map(it -> empty.declareMigration(it.version, it.table.apply(empty.state())))
        .toList();
  }

  private Transactions<S> transactions() {
    if (transactions
        == null) { // not in the constructor, where converters() could not use its fields
      transactions = new Transactions<>(this, Objects.requireNonNull(types().tables()), handlers);
      transactions.migrations().setOldestVersion(oldestCommandVersion());
    }
    while (!declarations.isEmpty()) {
      declarations.get(0).accept(transactions);
      declarations.remove(0);
    }
    return transactions;
  }

  /** The final methods also run on a proxy, whose own fields are empty. */
  private Transactions<S> ofTarget() {
    return ((TableMachine<S, C, R>) libraryAccess().machine()).transactions();
  }
}
