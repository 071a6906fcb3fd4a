package io.github.multipaxos.protocol.requests;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps sequence numbers to values, optimized for keys that are added in increasing order and
 * removed in about the same order.
 *
 * <p>The low bits of a key determine its index in an array, so consecutive keys are adjacent. If an
 * old entry still occupies that index, the new one goes into an overflow map. Adding an entry to
 * the array allocates no object, which matters at hundreds of thousands of proposals per second.
 *
 * @param <V> the type of the values
 */
final class SequenceMap<V> {

  private static final int INITIAL_CAPACITY = 16;

  private long[] sequences = new long[INITIAL_CAPACITY];
  private @Nullable Object[] values = new @Nullable Object[INITIAL_CAPACITY];
  private final SortedMap<Long, V> overflow = new TreeMap<>();
  private int occupied;

  /** Adds a value for a sequence number that is not in the map yet. */
  void add(long sequence, V value) {
    if (occupied == values.length / 2) {
      grow();
    }
    int index = indexOf(sequence);
    if (values[index] == null) {
      sequences[index] = sequence;
      values[index] = value;
      occupied++;
    } else {
      overflow.put(sequence, value);
    }
  }

  @Nullable V get(long sequence) {
    int index = indexOf(sequence);
    return isAt(index, sequence) ? valueAt(index) : overflow.get(sequence);
  }

  @Nullable V remove(long sequence) {
    int index = indexOf(sequence);
    if (!isAt(index, sequence)) {
      return overflow.isEmpty() ? null : overflow.remove(sequence);
    }
    V value = valueAt(index);
    values[index] = null;
    occupied--;
    return value;
  }

  /** Returns a copy of the current values, in ascending order of sequence number. */
  List<V> values() {
    SortedMap<Long, V> ordered = new TreeMap<>(overflow);
    for (int index = 0; index < values.length; index++) {
      V value = valueAt(index);
      if (value != null) {
        ordered.put(sequences[index], value);
      }
    }
    return new ArrayList<>(ordered.values());
  }

  private void grow() {
    long[] oldSequences = sequences;
    @Nullable Object[] oldValues = values;
    sequences = new long[2 * oldSequences.length];
    values = new @Nullable Object[2 * oldValues.length];
    for (int i = 0; i < oldValues.length; i++) {
      if (oldValues[i] != null) { // distinct indexes stay distinct when the size doubles
        int index = indexOf(oldSequences[i]);
        sequences[index] = oldSequences[i];
        values[index] = oldValues[i];
      }
    }
  }

  private boolean isAt(int index, long sequence) {
    return values[index] != null && sequences[index] == sequence;
  }

  @SuppressWarnings("unchecked") // only values of type V are stored there
  private @Nullable V valueAt(int index) {
    return (V) values[index];
  }

  private int indexOf(long sequence) {
    return (int) sequence & values.length - 1;
  }
}
