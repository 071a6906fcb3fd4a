package io.github.multipaxos.codec;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.codec.cbor.CborCaptures;
import java.io.IOException;
import java.io.InputStream;

/**
 * Writes and reads the snapshots of a state machine whose state is a record:
 *
 * <pre>{@code
 * record State(TreeMap<String, Integer> jobs, Timers<String> expiry, Tokens ids) {}
 *
 * static final CborSnapshots<State> SNAPSHOTS = CborSnapshots.of(State.class);
 *
 * public Snapshot snapshot() {
 *   return SNAPSHOTS.capture(state);
 * }
 *
 * public void restore(InputStream in) throws IOException {
 *   state = SNAPSHOTS.restore(in);
 * }
 * }</pre>
 *
 * <p>The supported types, the safe changes of the classes and the bytes are those of {@link
 * CborCodec}. The bytes are streamed, so their number has no limit. Instances are immutable and
 * thread-safe.
 *
 * <p>If the codec of its commands has names, a node calls {@code snapshot()} once on the empty
 * state machine, to learn these types. During a deployment, it puts off the snapshots that another
 * member could not restore.
 *
 * <p>A restored state has new collections and timers, so keep no reference to the earlier ones:
 * write {@code () -> state.expiry().nextDeadlineMillis()}, and not a method reference.
 *
 * <p>All restored collections are mutable. A plain {@code Set} or {@code Map} has the same order
 * after every restore, but not the order that it had when it was captured. If {@code apply} depends
 * on the order, declare it as sorted, or as {@code LinkedHashSet} or {@code LinkedHashMap}.
 *
 * @param <T> the type of the state
 */
public interface CborSnapshots<T> {

  /**
   * Creates an instance for a class that {@link CborCodec} supports. Examines all classes that
   * belong to it, so create it once and keep it.
   *
   * @throws IllegalArgumentException if one of the classes is not supported
   */
  static <T> CborSnapshots<T> of(Class<T> type, Converter<?>... converters) {
    return CborCaptures.of(type, converters);
  }

  /**
   * Returns a snapshot of the state as it is now. Pass the live state: this method copies its
   * records, collections and arrays, so {@code apply} may change them while the snapshot is
   * written. Immutable values are shared, so keep large contents in a {@code String} or in {@link
   * io.github.multipaxos.model.Bytes} instead of a {@code byte[]}.
   *
   * @throws IllegalArgumentException if the state contains a sorted collection with a comparator,
   *     or an accessor that masks its field
   */
  Snapshot capture(T state);

  /**
   * Returns a hash for {@link StateMachine#digest}. Equal values have the same hash in every
   * process and in every release, also in one with a new component while that is empty, null or at
   * its default. It is never {@link StateMachine#NO_DIGEST}. A release that removes a component
   * needs a higher {@link StateMachine#digestVersion}.
   *
   * <p>It takes time in proportion to the value. For a large state, create an instance for the
   * record of one entry, and keep the sum of the hashes of all entries: add one in {@code apply}
   * when its entry is stored, and subtract it when that is replaced or removed.
   *
   * @throws IllegalArgumentException if the value cannot be stored
   */
  long digest(T value);

  /**
   * Reads a state and no byte after it, so other parts of a snapshot may follow. Takes memory in
   * proportion to the bytes that the stream really has, and does not close it.
   *
   * @throws IOException if the stream fails, or its bytes are damaged or do not fit the classes
   */
  T restore(InputStream in) throws IOException;
}
