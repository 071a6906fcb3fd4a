package io.github.multipaxos.session;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The unacknowledged results of one session, in the order of their sequence numbers. They are in
 * arrays, because the nodes of a map would take many times the size of a short result.
 *
 * <p>A result has a number, which counts the results of all sessions from 1 and decides which is
 * evicted first. One that was evicted, or was too large to keep, has the number 0 and no bytes.
 */
final class SessionResults {

  private static final long[] NO_NUMBERS = {};
  private static final byte[][] NO_BYTES = {};

  /** A session that is idle after a burst keeps no larger arrays than this. */
  private static final int IDLE_CAPACITY = 4;

  private long[] sequences = NO_NUMBERS;
  private long[] numbers = NO_NUMBERS;
  private byte[] @Nullable [] bytes = NO_BYTES;
  private int first;
  private int size;
  private long newestNumber;

  /** Whether a copy uses the same arrays, which must then stay as they are. */
  private boolean isShared;

  /** Whether an older result may follow a newer one, because commands have overtaken each other. */
  private boolean isMixed;

  int size() {
    return size;
  }

  /** Returns the index of a sequence number, or a negative number if it has no result. */
  int indexOf(long sequence) {
    if (size == 0 || sequence > sequence(size - 1)) {
      return -size - 1;
    }
    int found = Arrays.binarySearch(sequences, first, first + size, sequence);
    return found < 0 ? found + first : found - first;
  }

  long sequence(int index) {
    return sequences[first + index];
  }

  long number(int index) {
    return numbers[first + index];
  }

  byte @Nullable [] bytes(int index) {
    return bytes[first + index];
  }

  /** Adds the result of a sequence number that has none. */
  void add(long sequence, long number, byte @Nullable [] result) {
    if (isShared || first + size == sequences.length) {
      reallocate(Math.max(IDLE_CAPACITY, 2 * size));
    }
    int at = first - indexOf(sequence) - 1;
    isMixed |= at < first + size || (number != 0 && number < newestNumber);
    newestNumber = Math.max(newestNumber, number);
    for (int i = first + size; i > at; i--) {
      sequences[i] = sequences[i - 1];
      numbers[i] = numbers[i - 1];
      bytes[i] = bytes[i - 1];
    }
    sequences[at] = sequence;
    numbers[at] = number;
    bytes[at] = result;
    size++;
  }

  /** Forgets all of a result but that its command was applied, and returns the bytes freed. */
  int evict(int index) {
    if (isShared) {
      reallocate(size);
    }
    byte[] result = bytes[first + index];
    numbers[first + index] = 0;
    bytes[first + index] = null;
    return result == null ? 0 : result.length;
  }

  /** Removes an entry that was evicted. */
  void remove(int index) {
    for (int i = first + index; i > first; i--) {
      sequences[i] = sequences[i - 1];
      numbers[i] = numbers[i - 1];
      bytes[i] = bytes[i - 1];
    }
    bytes[first++] = null;
    size--;
    shrink();
  }

  /** Removes the results up to a sequence number, and returns the bytes freed. */
  long removeThrough(long sequence) {
    long freed = 0;
    while (size > 0 && sequence(0) <= sequence) {
      freed += evict(0);
      first++;
      size--;
    }
    if (size == 0) {
      first = 0;
      isMixed = false;
    }
    shrink();
    return freed;
  }

  private void shrink() {
    if (sequences.length > Math.max(IDLE_CAPACITY, 3 * size)) {
      reallocate(Math.max(IDLE_CAPACITY, 2 * size));
    }
  }

  /** Returns the index of the result with the lowest number; -1 if none has bytes. */
  int oldest() {
    int oldest = -1;
    for (int index = 0; index < size && (isMixed || oldest < 0); index++) {
      if (number(index) != 0 && (oldest < 0 || number(index) < number(oldest))) {
        oldest = index;
      }
    }
    return oldest;
  }

  private void reallocate(int capacity) {
    sequences = Arrays.copyOfRange(sequences, first, first + capacity);
    numbers = Arrays.copyOfRange(numbers, first, first + capacity);
    bytes = Arrays.copyOfRange(bytes, first, first + capacity);
    first = 0;
    isShared = false;
  }

  /** Returns a copy that later changes do not reach. It takes no memory until they happen. */
  SessionResults copy() {
    SessionResults copy = new SessionResults();
    copy.sequences = sequences;
    copy.numbers = numbers;
    copy.bytes = bytes;
    copy.first = first;
    copy.size = size;
    copy.isShared = true;
    isShared = true;
    return copy;
  }
}
