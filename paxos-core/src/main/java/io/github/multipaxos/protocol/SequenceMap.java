package io.github.multipaxos.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps sequences to values, for sequences that are added in increasing order and removed in about
 * the same order.
 *
 * <p>The low bits of a sequence determine its index in an array, so consecutive sequences are
 * adjacent. If an old entry still occupies that index, the new one goes into an overflow map. An
 * entry in the array needs no allocation, which matters at hundreds of thousands of proposals per
 * second.
 *
 * @param <V> the type of the values
 */
final class SequenceMap<V> {

  private static final int FEWEST_PLACES = 16;

  private long[] sequences = new long[FEWEST_PLACES];
  private @Nullable Object[] values = new @Nullable Object[FEWEST_PLACES];
  private final SortedMap<Long, V> aside = new TreeMap<>();
  private int placed;

  /** Adds a value for a sequence that is not in the map yet. */
  void add(long sequence, V value) {
    if (placed == values.length / 2) {
      grow();
    }
    int place = place(sequence);
    if (values[place] == null) {
      sequences[place] = sequence;
      values[place] = value;
      placed++;
    } else {
      aside.put(sequence, value);
    }
  }

  @Nullable V get(long sequence) {
    int place = place(sequence);
    return isAt(place, sequence) ? valueAt(place) : aside.get(sequence);
  }

  @Nullable V remove(long sequence) {
    int place = place(sequence);
    if (!isAt(place, sequence)) {
      return aside.isEmpty() ? null : aside.remove(sequence);
    }
    V value = valueAt(place);
    values[place] = null;
    placed--;
    return value;
  }

  /** Returns a copy of the current values, lowest sequence first. */
  List<V> values() {
    SortedMap<Long, V> ordered = new TreeMap<>(aside);
    for (int place = 0; place < values.length; place++) {
      V value = valueAt(place);
      if (value != null) {
        ordered.put(sequences[place], value);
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
        int place = place(oldSequences[i]);
        sequences[place] = oldSequences[i];
        values[place] = oldValues[i];
      }
    }
  }

  private boolean isAt(int place, long sequence) {
    return values[place] != null && sequences[place] == sequence;
  }

  @SuppressWarnings("unchecked") // only values of type V are stored there
  private @Nullable V valueAt(int place) {
    return (V) values[place];
  }

  private int place(long sequence) {
    return (int) sequence & values.length - 1;
  }
}
