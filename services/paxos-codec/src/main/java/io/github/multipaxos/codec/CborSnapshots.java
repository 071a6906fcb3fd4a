package io.github.multipaxos.codec;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.node.state.SnapshotContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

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
public final class CborSnapshots<T> {

  private final Class<?> type;
  private final StoredType stored;
  private final Set<String> names;

  CborSnapshots(Type type, Converter<?>[] converters) {
    this(Declared.erased(type), TypeResolver.state(type, converters), TypeNames.Subject.STATE);
  }

  CborSnapshots(Class<?> type, StoredType stored, TypeNames.Subject subject) {
    this(type, stored, TypeNames.of(stored, subject));
  }

  private CborSnapshots(Class<?> type, StoredType stored, Set<String> names) {
    this.type = type;
    this.stored = stored;
    this.names = names;
  }

  /** Returns an instance that tells the node further names. */
  CborSnapshots<T> with(Set<String> further) {
    Set<String> all = new TreeSet<>(names);
    all.addAll(further);
    return new CborSnapshots<>(type, stored, Collections.unmodifiableSet(all));
  }

  /**
   * Creates an instance for a class that {@link CborCodec} supports. Examines all classes that
   * belong to it, so create it once and keep it.
   *
   * @throws IllegalArgumentException if one of the classes is not supported
   */
  public static <T> CborSnapshots<T> of(Class<T> type, Converter<?>... converters) {
    return new CborSnapshots<>(type, converters);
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
  public Snapshot capture(T state) {
    return capture(state, ValuePath.Order.CANONICAL, /* isReadBack= */ false);
  }

  /**
   * Captures a state.
   *
   * @param isReadBack whether writing the snapshot fails unless a restore gives the same content
   */
  Snapshot capture(T state, ValuePath.Order order, boolean isReadBack) {
    SnapshotContext context = SnapshotContext.current();
    // A node that asks about uses needs the answer now, and for every element.
    boolean isSharing = context == null || context.uses() == null;
    ValuePath path = path("write a snapshot of").inOrder(order).sharing(isSharing);
    Object captured = stored.capture(state, path.checkingAccessors(true));
    path.requireUnmasked();
    return out -> {
      ValuePath writing = statePath("write a snapshot of").checkingAccessors(true);
      CborWriter writer = new CborWriter(writing.inOrder(order).sharing(isSharing), out);
      try {
        stored.write(captured, writer);
        writing.requireUnmasked();
        writer.flush();
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
      if (isReadBack) { // what it returns is only warned of
        var unused = new StateSample(this, captured, path).readBack();
      }
    };
  }

  StoredType stored() {
    return stored;
  }

  private ValuePath path(String action) {
    SnapshotContext context = SnapshotContext.current();
    if (context != null) {
      context.onPart(names);
    }
    return statePath(action).within(context);
  }

  ValuePath statePath(String action) {
    return new ValuePath(action, type).forState();
  }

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
  public long digest(T value) {
    Object captured = stored.capture(value, statePath("hash").sharing(true));
    return hash(captured, ValuePath.Order.CANONICAL, /* isSharing= */ true);
  }

  StateSample sample(Object value) {
    ValuePath path = statePath("hash").sharing(true).checkingAccessors(true);
    return new StateSample(this, stored.capture(value, path), path);
  }

  long hash(Object captured, ValuePath.Order order, boolean isSharing) {
    ValuePath path = statePath("hash").forDigest().inOrder(order).sharing(isSharing);
    MessageDigest sha;
    try {
      sha = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
    CborWriter writer =
        new CborWriter(path, new DigestOutputStream(OutputStream.nullOutputStream(), sha));
    stored.write(captured, writer);
    writer.flush();
    long hash = ByteBuffer.wrap(sha.digest()).getLong();
    return hash == StateMachine.NO_DIGEST ? 0 : hash;
  }

  /**
   * Reads a state and no byte after it, so other parts of a snapshot may follow. Takes memory in
   * proportion to the bytes that the stream really has, and does not close it.
   *
   * @throws IOException if the stream fails, or its bytes are damaged or do not fit the classes
   */
  @SuppressWarnings("unchecked") // the stored form is that of T
  public T restore(InputStream in) throws IOException {
    CborReader reader = new CborReader(in, path("restore"));
    try {
      return (T) stored.read(reader);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
