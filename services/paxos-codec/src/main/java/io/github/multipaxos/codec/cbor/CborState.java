package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.table.format.RowHash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores, compares and copies the state of a state machine, given only its type. An application
 * needs this class only to write a base class for state machines of its own.
 *
 * <p>The types and their safe changes are those of {@link CborCodec}. Unlike {@link CborSnapshots},
 * it keeps the order of a plain {@code Map} or {@code Set}, so a state that began with {@link
 * #initial} iterates alike on replicas that were restored and on those that were not. Each of the
 * two classes reads the snapshots of the other.
 *
 * <p>Instances are thread-safe. A state must not change during a call that it is passed to.
 *
 * @param <S> the type of the state
 */
public final class CborState<S> {

  private final CborCaptures<S> snapshots;
  private final String name;
  private final Copies copies;
  private final int digestVersion;

  /** Whether the rows were checked when they were put, so that no snapshot is read back. */
  private final boolean hasTables;

  private CborState(
      Class<?> type, CborCaptures<S> snapshots, Converter<?>[] converters, boolean hasTables) {
    this.snapshots = snapshots;
    this.hasTables = hasTables;
    name = type.getSimpleName();
    copies = new Copies(converters);
    digestVersion = TypeNames.removals(snapshots.stored()) + (hasTables ? RowHash.VERSION : 0);
  }

  /** Creates a copy that tells the node further names. */
  CborState(CborState<S> other, Set<String> further) {
    snapshots = other.snapshots.with(further);
    hasTables = other.hasTables;
    name = other.name;
    copies = other.copies;
    digestVersion = other.digestVersion;
  }

  static <S> CborState<S> ofTables(Class<?> type, StoredType stored, Converter<?>[] converters) {
    CborCaptures<S> snapshots = new CborCaptures<>(type, stored, TypeNames.Subject.TABLES);
    return new CborState<>(type, snapshots, converters, /* hasTables= */ true);
  }

  /**
   * Creates an instance for any type that {@link CborCodec#ofType} takes. Examines all classes that
   * belong to it, so create it once and keep it.
   *
   * @throws IllegalArgumentException if one of the classes is not supported
   */
  public static <S> CborState<S> of(Type type, Converter<?>... converters) {
    Class<?> raw = Declared.erased(type);
    CborCaptures<S> snapshots =
        new CborCaptures<>(
            raw, TypeResolver.state(type, converters), TypeNames.Subject.HASHED_STATE);
    return new CborState<>(raw, snapshots, converters, /* hasTables= */ false);
  }

  String name() {
    return name;
  }

  StoredType stored() {
    return snapshots.stored();
  }

  /**
   * Returns a copy of a value that is as a restored state would be: its collections are mutable,
   * and its plain maps and sets add new keys at the end. Those that had a defined order, such as a
   * {@code LinkedHashMap}, keep it. The others get one that is the same in every process.
   *
   * @throws IllegalArgumentException if the value cannot be stored, or has a collection that sorts
   *     or evicts although its declared type does not
   */
  public S initial(S value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      snapshots.capture(value, ValuePath.Order.DEFINED, /* isReadBack= */ false).writeTo(bytes);
      return restore(new ByteArrayInputStream(bytes.toByteArray()));
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /**
   * Returns the state that replaces another one, with mutable copies in place of {@code List.of},
   * {@code Map.of} and their like, as a restored state has. This covers the components of the state
   * and of the records in it, but not the elements of collections, wrappers, or maps and sets of
   * more than 32 keys, nor a record whose constructor copies or alters a component. All other
   * objects stay.
   */
  @SuppressWarnings("unchecked") // a record is replaced only by one of its class
  public S adopt(S next, S previous) {
    try {
      return (S) snapshots.stored().adopt(next, previous);
    } catch (IllegalArgumentException e) {
      return next; // no restore accepts this state, which a sample or a snapshot reports
    }
  }

  /**
   * Returns a snapshot as {@link CborSnapshots#capture} does, with the present order of all maps
   * and sets. Writing it fails unless the state can be {@linkplain StateSample#readBack read back}.
   *
   * @throws IllegalArgumentException if the state cannot be stored
   */
  public Snapshot capture(S state) {
    return snapshots.capture(state, ValuePath.Order.PRESENT, /* isReadBack= */ !hasTables);
  }

  /**
   * Reads a state as {@link CborSnapshots#restore} does.
   *
   * @throws IOException if the stream fails, or its bytes are damaged or do not fit the classes
   */
  public S restore(InputStream in) throws IOException {
    return snapshots.restore(in);
  }

  /**
   * Estimates the cost of {@link #digest} in entries: elements of collections, nested records, and
   * each 64 bytes of a long text or array. Equal states have the same size in any order.
   *
   * @return the size, or {@code limit + 1} if it is larger; the time is in proportion to that
   */
  public long size(S state, long limit) {
    return StateWalk.size(snapshots.stored(), state, limit);
  }

  /**
   * Returns the {@linkplain #size(Object, long) size} without a limit, and looks for an {@link
   * #unordered} collection.
   *
   * @param unordered gets the path of the first one, if there is any
   */
  public long size(S state, Consumer<String> unordered) {
    unordered(state, Long.MAX_VALUE).ifPresent(unordered);
    return size(state, Long.MAX_VALUE);
  }

  /**
   * Returns a hash like {@link CborSnapshots#digest}, which depends on the order of no map or set.
   * So a release may declare a {@code Map} as sorted, and still has the same hash.
   *
   * @throws IllegalArgumentException if the state cannot be stored
   */
  public long digest(S state) {
    return sample(state).digest();
  }

  /**
   * Returns a number to add to the {@linkplain io.github.multipaxos.StateMachine#digestOnlyVersion
   * version of the digest}. It changes with a {@linkplain RemovedComponents removed component},
   * which the digest of an earlier release still covers.
   */
  public int digestVersion() {
    return digestVersion;
  }

  /**
   * Copies the state, and returns what computes its {@link #digest} once, on any thread. The state
   * may change meanwhile.
   *
   * @throws IllegalArgumentException if the state cannot be stored; the supplier may throw it too
   */
  public LongSupplier digestLater(S state) {
    return sample(state)::digest;
  }

  /**
   * Copies the state, so that another thread can hash it and check that a restore brings it back.
   *
   * @throws IllegalArgumentException if the state cannot be stored
   */
  public StateSample sample(S state) {
    return snapshots.sample(state);
  }

  /**
   * Returns the path, such as {@code Bank.accounts[*].tags}, of a plain map or set whose order
   * another replica would not share. These are hash collections, {@code Set.of} and its like, and
   * sorted collections, maps that evict or are ordered by access, and bounded or LIFO queues, which
   * are restored as plain ones. The path contains no keys.
   *
   * @param limit about how many entries to look at
   */
  public Optional<String> unordered(S state, long limit) {
    return StateWalk.unordered(snapshots.stored(), state, limit).map(path -> name + path);
  }

  /**
   * Returns the path of a mutable collection that an earlier part of the state has too, also behind
   * a wrapper of {@code Collections}. A restored state has two collections there.
   *
   * @param limit about how many entries to look at
   */
  public Optional<String> shared(S state, long limit) {
    return StateWalk.shared(snapshots.stored(), state, limit).map(path -> name + path);
  }

  /**
   * Returns the path of a collection that shows a part of another one, such as a {@code subList} or
   * a {@code keySet}. A restored state has a copy there.
   *
   * @param limit about how many entries to look at
   */
  public Optional<String> view(S state, long limit) {
    return StateWalk.view(snapshots.stored(), state, limit).map(path -> name + path);
  }

  /**
   * Describes the first difference of two states by its path and both values, which are shortened.
   * Another order of a map or set is a difference too.
   */
  public Optional<String> difference(S one, S other) {
    return Optional.ofNullable(Difference.of(snapshots.stored(), one, other)).map(it -> name + it);
  }

  /**
   * Returns a value that later changes of the state do not affect. Collections and their views, map
   * entries, arrays, optionals, timers and records that contain any of these are copied deeply,
   * with their order and comparators. A value with a converter is copied through that, if it keeps
   * its class and its fields. Immutable values, null and objects of all other classes are returned
   * as they are.
   *
   * @throws IllegalArgumentException if the value is or contains a stream, an iterator or the like
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // the copy fits the variable, and is null for null
  public <T extends @Nullable Object> T detach(T value) {
    return (T) copies.of(value, 0);
  }
}
