package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.node.state.SnapshotContext;
import io.github.multipaxos.node.state.names.TypeGraph;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The place in a value that is being encoded or decoded. Names that place in errors, and limits how
 * deeply values are nested, so that neither direction can overflow the stack.
 */
final class ValuePath {

  /** The way to allow a null in a command. */
  static final String NULLABLE =
      "@Nullable, with an annotation that is visible at run time, such as JSpecify's (those of"
          + " JetBrains, Android and Lombok are not)";

  /** The order in which a map or set is stored whose declared type has none. */
  enum Order {
    /** That of the bytes of the keys. */
    CANONICAL,
    /** The canonical one, also where the declared type has another. */
    ALWAYS_CANONICAL,
    /** That in which it iterates. */
    PRESENT,
    /** The present one if its class defines it, and else the canonical one. */
    DEFINED,
    /** The same for a result or an event, whose collections may be of any class. */
    KEPT,
    /** The same for a row or a command, which gets {@link OrderMarks}. */
    MARKED
  }

  /** Ends the encoding of a value that exceeds its budget. */
  static final class OverBudget extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OverBudget() {
      super(null, null, false, false);
    }
  }

  /** So many elements are read back without a reserve, because they take little heap. */
  private static final int UNGUARDED_ELEMENTS = 32_768;

  private Order order = Order.CANONICAL;
  private final String action;
  private final Class<?> type;
  private String field = "";
  private int depth;
  private int budget = Integer.MAX_VALUE;
  private boolean hasNulls;
  private boolean isSkipping;
  private @Nullable String skipped;
  private boolean isDigest;
  private long elements;
  private @Nullable SoftReference<byte[]> reserve;
  private boolean isState;
  private @Nullable String firstChange;
  private boolean isSharing;
  private String part = "";
  private @Nullable SnapshotContext context;
  private @Nullable Set<String> uses;
  private boolean checksAccessors;
  private @Nullable String masked;

  /**
   * Creates the path of one value.
   *
   * @param action what is done, such as "encode"
   * @param type the class of the codec
   */
  ValuePath(String action, Class<?> type) {
    this.action = action;
    this.type = type;
  }

  /** Allows nulls also where none are declared, and returns this path. */
  ValuePath withNulls(boolean isAllowed) {
    hasNulls = isAllowed;
    return this;
  }

  /** Says whether unknown components are skipped, as in a result (rule RL2); returns this path. */
  ValuePath skipping(boolean isSo) {
    isSkipping = isSo;
    return this;
  }

  /** Sets the order of plain maps and sets, and returns this path. */
  ValuePath inOrder(Order wanted) {
    order = wanted;
    return this;
  }

  /** Lets a capture skip immutable elements, and returns this path. The write needs it too. */
  ValuePath sharing(boolean isAllowed) {
    isSharing = isAllowed;
    return this;
  }

  /** Limits the bytes of a value that is written as soon as it is captured; returns this path. */
  ValuePath withBudget(int maxBytes) {
    budget = maxBytes;
    return this;
  }

  int budget() {
    return budget;
  }

  boolean hasBudget() {
    return budget != Integer.MAX_VALUE;
  }

  /** Throws {@link OverBudget} unless the value may have so many bytes. */
  void requireRoom(long bytes) {
    if (bytes > budget && hasBudget()) {
      throw new OverBudget();
    }
  }

  boolean isSharing() {
    return isSharing;
  }

  /** Says whether accessors are compared with their fields, and returns this path. */
  ValuePath checkingAccessors(boolean isSo) {
    checksAccessors = isSo;
    return this;
  }

  boolean checksAccessors() {
    return checksAccessors;
  }

  /** Notes a component that would be lost, because its accessor masks it. One is enough. */
  void onMasked(String place) {
    masked = place;
    checksAccessors = false;
  }

  /** Throws if {@link #onMasked} was called. */
  void requireUnmasked() {
    if (masked != null) {
      throw error(
          "the accessor "
              + masked
              + "() returns another value than its field has, so that would be lost; let it return"
              + " the field, and change the value in the constructor or in a method with another"
              + " name");
    }
  }

  boolean keepsOrder() {
    return order == Order.KEPT || order == Order.MARKED;
  }

  Order order() {
    return order;
  }

  /** Reports to the node that is calling, if any, and returns this path. */
  ValuePath within(@Nullable SnapshotContext calling) {
    context = calling;
    uses = calling == null ? null : calling.uses();
    return this;
  }

  /** Returns a path that reports further uses of the current component; null if none matter. */
  @Nullable ValuePath forUses() {
    if (uses == null) {
      return null;
    }
    ValuePath later = new ValuePath(action, type).forState().within(context);
    later.part = part;
    return later;
  }

  /** Marks the value as a state, which may have a null anywhere, and any text. */
  ValuePath forState() {
    isState = true;
    return withNulls(true);
  }

  boolean isState() {
    return isState;
  }

  /**
   * Rethrows an error of the application's code. In a state, a failed assertion only says that the
   * value cannot be restored, which must not stop a replica that checks it.
   */
  void rethrowIfFatal(Throwable thrown) {
    if (thrown instanceof Error error && (!isState || error instanceof VirtualMachineError)) {
      throw error;
    }
    Overflows.passOn(thrown);
  }

  /**
   * Throws an {@link OutOfMemoryError} before the heap is really full, which would hit any thread.
   * The JVM clears the reserve only as a last resort, and the other threads then have its room.
   */
  void checkHeap() {
    if (++elements % 1024 != 0 || elements < UNGUARDED_ELEMENTS) {
      return;
    } else if (reserve == null) {
      long bytes = Math.min(Runtime.getRuntime().maxMemory() / 16, 32 << 20);
      reserve = new SoftReference<>(new byte[(int) bytes]);
    } else if (reserve.get() == null) {
      throw new OutOfMemoryError("the reserve of the heap is used up");
    }
  }

  /** Notes a component that may not have been read back as it was stored. */
  void onChange(String place) {
    firstChange = firstChange == null ? place : firstChange;
  }

  @Nullable String firstChange() {
    return firstChange;
  }

  /** Marks the value as one that is only hashed, and returns this path. */
  ValuePath forDigest() {
    isDigest = true;
    return this;
  }

  boolean isDigest() {
    return isDigest;
  }

  /** Notes that the value uses a type or one of its parts. */
  void use(String word) {
    if (uses != null) {
      uses.add(word);
    }
  }

  /** Names the use of the current component, and returns the previous word to restore it. */
  String usePart(String next) {
    String previous = part;
    part = next;
    return previous;
  }

  /** Notes a scalar or an array of primitives, if a release with int or float could not read it. */
  void useValue(Object value) {
    if (uses != null && isWide(value)) {
      uses.add(TypeGraph.useWide(part));
    }
  }

  private static boolean isWide(Object value) {
    return (value instanceof Long whole && whole.longValue() != whole.intValue())
        || (value instanceof Double real && Double.compare(real, real.floatValue()) != 0)
        || (value instanceof long[] wholes && Arrays.stream(wholes).anyMatch(it -> isWide(it)))
        || (value instanceof double[] reals && Arrays.stream(reals).anyMatch(it -> isWide(it)));
  }

  /** Returns whether a stored component that its record lacks is left out. */
  boolean drops(String component) {
    if (isSkipping) {
      skipped = component;
      return true;
    }
    return context != null && context.drops(component);
  }

  /** Returns the last unknown component that was skipped in a result; null if there was none. */
  @Nullable String skipped() {
    return skipped;
  }

  /** Tells the node that a stored record lacks a required component. */
  void onMissing(String use) {
    if (context != null) {
      context.onMissing(use);
    }
  }

  /** Tells the node that the entries of a removed table are skipped. */
  void onRemovedTable(String name, int entries) {
    if (context != null && entries > 0) {
      context.onRemoved(name, entries);
    }
  }

  boolean hasNulls() {
    return hasNulls;
  }

  /** Notes that the current field is null, or contains a null. */
  void onNull() {
    if (uses != null) {
      uses.add(TypeGraph.useNull(part));
    }
  }

  String field() {
    return field;
  }

  /** Changes the current field, and returns the previous one for the call that restores it. */
  String moveTo(String next) {
    String previous = field;
    field = next;
    return previous;
  }

  /** Starts an array or a map. */
  void enter() {
    if (++depth > CborCodec.MAX_DEPTH) {
      throw error(
          "it is nested more than "
              + CborCodec.MAX_DEPTH
              + " levels deep; store deep structures as a list of records");
    }
  }

  /** Ends an array or a map. */
  void leave() {
    depth--;
  }

  /** Returns an exception that names the class, the field and the problem. */
  IllegalArgumentException error(String problem) {
    return error(problem, null);
  }

  /** Returns an exception that names the class, the field and the problem. */
  IllegalArgumentException error(String problem, @Nullable Throwable cause) {
    String place = field.isEmpty() ? "" : ", field " + field;
    return new IllegalArgumentException(
        "cannot " + action + " " + type.getSimpleName() + place + ": " + problem, cause);
  }
}
