package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.cbor.Views.Form;
import io.github.multipaxos.model.Bytes;
import java.lang.reflect.Array;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Looks at a live state without copying it, up to a number of entries. Used once. */
final class StateWalk implements StoredType.Parts {

  /** About as many bytes are hashed in the time that one small entry takes. */
  private static final int ENTRY_BYTES = 64;

  /** Deeper than any value that can be stored, so only a cycle reaches it. */
  private static final int MAX_DEPTH = 5 * CborCodec.MAX_DEPTH;

  private final long limit;
  private final @Nullable BiPredicate<StoredType, Object> wanted;
  private long entries;
  private int depth;
  private @Nullable String found;

  private StateWalk(long limit, @Nullable BiPredicate<StoredType, Object> wanted) {
    this.limit = limit;
    this.wanted = wanted;
  }

  static long size(StoredType type, Object state, long limit) {
    StateWalk walk = new StateWalk(limit, null);
    walk.visit(null, type, state);
    return walk.entries > limit ? limit + 1 : walk.entries; // where it stopped depends on the order
  }

  static Optional<String> unordered(StoredType type, Object state, long limit) {
    Views views = new Views();
    return find(
        type,
        state,
        limit,
        (stored, part) ->
            stored.losesOrder(part)
                || (Views.formOf(part) == Form.WRAPPER
                    && views.layersOf(part).stream().anyMatch(it -> losesOrder(stored, it))));
  }

  /** A set may wrap a map. */
  private static boolean losesOrder(StoredType type, Object wrapped) {
    return wrapped instanceof Map == type instanceof MapType && type.losesOrder(wrapped);
  }

  /** Finds a collection that is in two places, if it can be changed through one of them. */
  static Optional<String> shared(StoredType type, Object state, long limit) {
    Views views = new Views();
    IdentityHashMap<Object, Boolean> canChange = new IdentityHashMap<>();
    return find(
        type,
        state,
        limit,
        (stored, part) -> {
          Object inner = views.unwrapped(part);
          // Of another library's classes, only those that can be cloned are known to be mutable.
          boolean isKnown =
              inner.getClass().getClassLoader() == null
                  || inner instanceof Cloneable
                  || inner instanceof Timers;
          if (!isKnown || Views.formOf(inner) == Form.VALUE) {
            return false;
          }
          boolean isWritable = !Views.formOf(part).isReadOnly();
          Boolean before = canChange.put(inner, isWritable);
          return before != null && (before || isWritable) && !Adopted.isUnchanged(inner);
        });
  }

  static Optional<String> view(StoredType type, Object state, long limit) {
    Views views = new Views();
    return find(
        type, state, limit, (stored, part) -> Views.formOf(views.unwrapped(part)) == Form.VIEW);
  }

  /** Finds an array or the like that is in two places. */
  static Optional<String> sharedArray(StoredType type, Object state) {
    IdentityHashMap<Object, Boolean> seen = new IdentityHashMap<>();
    StateWalk walk =
        new StateWalk(
            Long.MAX_VALUE,
            (stored, part) -> isLikeArray(stored, part) && seen.put(part, true) != null);
    walk.visit(null, type, state);
    return Optional.ofNullable(walk.found);
  }

  /** Returns whether a value is no collection, but can be changed in place. */
  private static boolean isLikeArray(StoredType type, Object value) {
    return (type instanceof ArrayType || (type instanceof ScalarType && !type.isImmutable()))
        && !(value.getClass().isArray() && Array.getLength(value) == 0);
  }

  private static Optional<String> find(
      StoredType type, Object state, long limit, BiPredicate<StoredType, Object> wanted) {
    StateWalk walk =
        new StateWalk(limit, (stored, part) -> isCollection(stored) && wanted.test(stored, part));
    walk.visit(null, type, state);
    return Optional.ofNullable(walk.found);
  }

  @Override
  public boolean visit(@Nullable Object step, StoredType type, @Nullable Object part) {
    if (step instanceof Integer
        || step instanceof Map.Entry
        || (step instanceof RecordField && part instanceof Record)) {
      entries++;
    }
    if (part == null || entries > limit) {
      return entries <= limit;
    }
    boolean goesOn;
    if (wanted != null && wanted.test(type, part)) {
      found = "";
      goesOn = false;
    } else if (type instanceof ScalarType
        || type instanceof TimersType
        || (type instanceof ArrayType array && array.component().isPrimitive())) {
      entries += wanted != null ? 0 : bytes(part) / ENTRY_BYTES;
      return entries <= limit;
    } else {
      goesOn = ++depth <= MAX_DEPTH && type.visitParts(part, this);
      depth--;
    }
    if (found != null && step != null) { // keys stay out of it, since operators see the path
      found = (step instanceof RecordField field ? field.step() : "[*]") + found;
    }
    return goesOn;
  }

  private static boolean isCollection(StoredType type) {
    return type instanceof ListType
        || type instanceof SetType
        || type instanceof MapType
        || type instanceof TimersType;
  }

  private static long bytes(Object value) {
    return switch (value) {
      case String text -> text.length();
      case Bytes bytes -> bytes.size();
      case byte[] bytes -> bytes.length;
      case Timers<?> timers -> (long) timers.size() * ENTRY_BYTES;
      case BitSet bits -> bits.length() / Byte.SIZE;
      case BigInteger number -> number.bitLength() / Byte.SIZE;
      default -> value.getClass().isArray() ? (long) Array.getLength(value) * Long.BYTES : 0;
    };
  }
}
