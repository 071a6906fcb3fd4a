package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.run.StateComparison;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A state machine whose state fits the heap. A subclass implements only {@link #apply(Object,
 * Moment) apply}; codecs, snapshots and the comparison of replicas follow from its three types. Run
 * it with {@link Replica}. New programs extend {@link TableMachine}, in which an exception fails
 * only its caller.
 *
 * <pre>{@code
 * class Stock extends RecordMachine<Stock.State, Stock.Add, Integer> {
 *   record State(Map<String, Integer> items) {}
 *   record Add(String item, int count) {}
 *
 *   Stock() { super(new State(Map.of())); }
 *
 *   public Integer apply(Add add, Moment at) {
 *     return state().items().merge(add.item(), add.count(), Integer::sum);
 *   }
 * }
 * }</pre>
 *
 * <p>The types are records, sealed interfaces of records, or others that {@link
 * io.github.multipaxos.codec.CborCodec} supports. Keep everything that commands change in the
 * state. Unless the machine overrides {@link #restore}, the start refuses the same fields as in a
 * {@link TableMachine}.
 *
 * <p>These overrides can be added at any time, also when the cluster has data: {@link #query} for
 * remote clients, {@link #onTime} and {@link #nextDeadlineMillis} for timers, and {@link
 * #eventType} for events.
 *
 * <h2>Collections</h2>
 *
 * <ul>
 *   <li>Where {@code apply} creates a map or a set, use a {@code LinkedHashMap} or a {@code
 *       LinkedHashSet}. Both keep their order, even across a restart. To keep the keys of a map
 *       sorted, declare the map as a {@code SortedMap} in its record.
 *   <li>{@code List.of()} and a collection inside a command are read-only. If later commands need
 *       to change such a collection, put a mutable copy into the state. {@link #setState} makes
 *       that copy only if the record's constructor stores all its arguments as they are.
 *   <li>The library refuses a collection in the initial state whose copy would no longer sort or
 *       evict its entries, such as a {@code TreeMap} in a component of the type {@code Map}. An
 *       {@code EnumMap} or {@code EnumSet} is not refused, but keeps sorting only if you declare it
 *       as such.
 *   <li>The state may contain nulls anywhere, and any {@code String}.
 *   <li>To copy a result that has mutable parts, the library calls its record's constructor again.
 *       If that throws, the caller gets {@code CODEC_FAILED}, although the command has been
 *       applied.
 * </ul>
 *
 * <h2>Timers</h2>
 *
 * <p>Keep a {@code Timers} object in the state, and schedule its timers in {@code apply}. The
 * library calls {@code onTime} when the earliest deadline is due, even if no commands arrive:
 *
 * <pre>{@code
 * public long nextDeadlineMillis() { return state().holds().nextDeadlineMillis(); }
 *
 * public void onTime(Moment at) {
 *   var holds = state().holds();
 *   for (var due = holds.pollDue(at); due.isPresent(); due = holds.pollDue(at)) {
 *     publish("expired/" + due.get(), state().seats().remove(due.get()));
 *   }
 * }
 * }</pre>
 *
 * <p>If {@code onTime} throws a {@code RefusedException}, the timer that it has just polled does
 * not fire again. The library still calls {@code onTime} for the other timers that are due.
 *
 * <h2>What a restart changes</h2>
 *
 * <p>A restarted replica builds its state from a snapshot, while the others keep the objects that
 * {@code apply} created. Each replica therefore checks its state regularly, and warns {@code
 * UNSAFE_STATE} of these:
 *
 * <ul>
 *   <li>a hash collection, such as a {@code HashMap} or the result of {@code Map.of}, which would
 *       iterate in a different order
 *   <li>a map that evicts entries or is ordered by access, or a queue that is bounded or
 *       last-in-first-out, which would become an ordinary one
 *   <li>a mutable {@code TreeMap}, {@code EnumSet} or similar collection that is declared as a
 *       plain {@code Map} or {@code Set}, which would no longer sort
 *   <li>the same mutable collection, array, {@code BitSet} or {@code Date} in two places, which
 *       would become two objects
 *   <li>a view, such as the result of {@code subList} or {@code keySet}, which would become a copy
 * </ul>
 *
 * <p>These cause the warning {@code SNAPSHOT_FAILED}. Snapshots and backups then fail, so the log
 * keeps growing:
 *
 * <ul>
 *   <li>a priority queue, or a collection that is declared as sorted and has a comparator other
 *       than {@code Comparator.naturalOrder()}
 *   <li>a collection in a record whose constructor would reject, alter or reorder it
 *   <li>a record whose accessor masks its field
 * </ul>
 *
 * <p>When a command has corrected the state, a warning ends with the next check or snapshot. {@code
 * UNSAFE_STATE} returns until the next snapshot if a replica restores a snapshot from before the
 * correction.
 *
 * <p>A copy of the result of {@code Map.of}, {@code Set.of} or {@code Set.copyOf} can have a
 * different order on each replica. The replicas then warn {@code UNSAFE_STATE}, and one stops only
 * if its data or a result differs from the majority's. A {@link TestCluster} cannot find this
 * fault, because all its replicas run in one JVM. To repair it, first change the program. Then send
 * a command that refills the collection in the same order on every replica.
 *
 * <p>The library does not detect these cases:
 *
 * <ul>
 *   <li>A command tries to change a read-only collection. It throws an exception, except on a
 *       replica that has restored the collection from a snapshot.
 *   <li>You put a copy that {@code setState} has made in a second place. The warning comes only
 *       after a command has changed that collection.
 *   <li>A record holds a mutable collection that its own methods change, and its accessor returns a
 *       defensive copy.
 *   <li>The state contains a partial view of a {@code TreeSet}, or a third-party view that the
 *       library does not recognize.
 *   <li>The state has the same third-party collection in two places, and that collection is not
 *       {@code Cloneable}.
 * </ul>
 *
 * <p>A restore fails if two saved keys of a map, or two elements of a set, would merge into one. If
 * the state has at most 256 entries, the snapshot also contains a digest. The restore then fails if
 * the restored state has another, unless the release has raised {@code digestVersion()} or removed
 * a component, or you restore a backup. A larger state has no digest by default, so a new
 * constructor that trims a string changes your data without an error. A comparison with replicas on
 * the previous release reveals that, so deploy one member at a time.
 *
 * <p>A restart does not change a state that follows this pattern:
 *
 * <ul>
 *   <li>Build the state from {@code LinkedHashMap}s with immutable keys.
 *   <li>Use immutable records as values, and keep hash collections out of them. To change a value,
 *       put a new record.
 *   <li>To look up values by an attribute other than their key, use a second map as an index. Store
 *       the keys of the first map in it, and not the values.
 *   <li>Never put the same mutable collection in two places, and copy no hash collection into the
 *       state.
 * </ul>
 *
 * <h2>Size</h2>
 *
 * <p>To compare a state of more than 256 entries, each replica copies it. Every 64 bytes of a
 * string or byte array count as an entry too. While commands arrive, a state of up to 8,000 entries
 * is compared every second, and one of a million entries every two minutes.
 *
 * <p>Each copy and each snapshot pauses {@code apply}, at two million entries possibly for longer
 * than the election timeout. It also needs free heap for two extra copies of the state's
 * collections. A replica that is short of heap still takes snapshots, but skips the check that they
 * can be read back. If it must skip that check at a comparison, it warns {@code UNSAFE_STATE}.
 *
 * <p>Override {@link #digest} so that a large state need not be copied for comparisons. Above 256
 * entries, the replicas then do not compare the order of their maps and sets. Above 8,000 entries,
 * they check the state only when they take a snapshot, which does not notice a constructor that
 * reorders a collection.
 *
 * <h2>Moving to tables</h2>
 *
 * <p>A cluster becomes one of a {@link TableMachine} only if you restore its backup into a new
 * cluster; {@code docs/use/record-machine.md} has the steps. A member whose base class differs from
 * the cluster's stops, and its data stays intact.
 *
 * <ul>
 *   <li>Tables allow null only inside a value, where you declare {@code @Nullable}. They allow no
 *       strings with unpaired surrogates. If a row breaks these rules, the replica refuses to
 *       start, and the error names that row.
 *   <li>If a component of the state is a list or a set, the whole collection becomes the value of
 *       one {@code Cell}. After the move, a command can copy the elements into a table.
 *   <li>A component of the state that has a {@code @DefaultValue} cannot move. Replace it before
 *       the move: add an {@code Optional} component, let a command fill it, and remove the old
 *       component.
 * </ul>
 *
 * @param <S> the type of the state
 * @param <C> the type of commands, and of the queries of clients
 * @param <R> the result type
 */
// No method is final, because a proxy of a subclass could not pass it on to its target.
public abstract non-sealed class RecordMachine<S, C, R> extends ReplicaMachine<S, C, R> {

  private final S initial;
  private @Nullable S state;

  /**
   * Creates a state machine.
   *
   * @param initial the state of a new cluster; the same on every member and in every release. It is
   *     copied, so {@code Map.of()} and {@code List.of()} become mutable, and keep their order
   */
  protected RecordMachine(S initial) {
    this.initial = Objects.requireNonNull(initial, "the initial state is null");
  }

  /**
   * Applies a command to the {@linkplain #state state}, on every replica. The new state and the
   * result must depend only on the state, the command and {@code at}: no clock, no random numbers,
   * no I/O. Collections in the result are copied, so it may contain parts of the state.
   *
   * @throws RefusedException to fail only the caller, before anything was changed. In {@code
   *     onTime} and {@code onSessionEnd} it is only logged, and gets no retry. Any other exception
   *     stops every replica
   */
  @Override
  public abstract R apply(C command, Moment at);

  /**
   * Returns the state, whose collections {@code apply} may change. Do not keep it in a field,
   * because a restore replaces it. Other threads use {@link Replica#read}.
   */
  @Override
  protected S state() {
    if (state == null) { // not in the constructor, where converters() could not use its fields
      state = types().state().initial(initial);
    }
    return state;
  }

  /**
   * Replaces the state, as a record without collections needs. Call it only in {@code apply}. As in
   * the initial state, a component that is {@code Map.of()} or {@code List.of()} is mutable from
   * the next command on, unless it is a map or set of more than 32 entries.
   */
  protected void setState(S next) {
    state = Objects.requireNonNull(next, "the state must not be null");
  }

  @Override
  public Snapshot snapshot() {
    return types().state().capture(state());
  }

  @Override
  public void restore(InputStream in) throws IOException {
    state = initial; // so that the heap need not hold two
    state = types().state().restore(in);
  }

  /**
   * Hashes a small state. A larger one the {@link Replica} hashes from time to time, on another
   * thread, unless this method is overridden.
   */
  @Override
  public long digest() {
    return StateComparison.digestIfSmall(types().state(), state());
  }
}
