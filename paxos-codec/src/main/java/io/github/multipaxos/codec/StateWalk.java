package io.github.multipaxos.codec;

import io.github.multipaxos.Timers;
import io.github.multipaxos.model.Bytes;
import java.lang.reflect.Array;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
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
  private boolean losesOrder;

  private StateWalk(long limit, @Nullable BiPredicate<StoredType, Object> wanted) {
    this.limit = limit;
    this.wanted = wanted;
  }

  static long size(StoredType type, Object state, long limit) {
    StateWalk walk = new StateWalk(limit, null);
    walk.visit(null, type, state);
    return walk.entries > limit ? limit + 1 : walk.entries; // where it stopped depends on the order
  }

  /** Walks a second time, for the path, only if there is an unordered collection. */
  static long size(StoredType type, Object state, Consumer<String> unordered) {
    StateWalk walk = new StateWalk(Long.MAX_VALUE, null);
    walk.visit(null, type, state);
    if (walk.losesOrder) {
      unordered(type, state, Long.MAX_VALUE).ifPresent(unordered);
    }
    return walk.entries;
  }

  static Optional<String> unordered(StoredType type, Object state, long limit) {
    return find(type, state, limit, StoredType::losesOrder);
  }

  /** Of the JDK's collections, those that can be cloned can be changed. */
  static Optional<String> shared(StoredType type, Object state, long limit) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    return find(
        type,
        state,
        limit,
        (stored, part) ->
            (stored instanceof ListType || stored instanceof SetType || stored instanceof MapType)
                && part instanceof Cloneable
                && !seen.add(part));
  }

  private static Optional<String> find(
      StoredType type, Object state, long limit, BiPredicate<StoredType, Object> wanted) {
    StateWalk walk = new StateWalk(limit, wanted);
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
    } else if (type instanceof ScalarType
        || type instanceof TimersType
        || (type instanceof ArrayType array && array.component().isPrimitive())) {
      entries += wanted != null ? 0 : bytes(part) / ENTRY_BYTES;
      return entries <= limit;
    }
    if (wanted == null) {
      losesOrder |= type.losesOrder(part);
    } else if (wanted.test(type, part)) {
      found = "";
    }
    boolean goesOn = found == null && ++depth <= MAX_DEPTH && type.visitParts(part, this);
    depth--;
    if (found != null && step != null) { // keys stay out of it, since operators see the path
      found = (step instanceof RecordField field ? field.step() : "[*]") + found;
    }
    return goesOn;
  }

  private static long bytes(Object value) {
    if (value instanceof String text) {
      return text.length();
    } else if (value instanceof Bytes bytes) {
      return bytes.size();
    } else if (value instanceof byte[] bytes) {
      return bytes.length;
    } else if (value instanceof Timers<?> timers) {
      return (long) timers.size() * ENTRY_BYTES;
    } else if (value instanceof BitSet bits) {
      return bits.length() / Byte.SIZE;
    } else if (value instanceof BigInteger number) {
      return number.bitLength() / Byte.SIZE;
    }
    return value.getClass().isArray() ? (long) Array.getLength(value) * Long.BYTES : 0;
  }
}
