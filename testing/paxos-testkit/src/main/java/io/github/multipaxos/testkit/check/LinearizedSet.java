package io.github.multipaxos.testkit.check;

import java.util.Arrays;

/**
 * The set of operations that the search has linearized, as bits.
 *
 * <p>Operations are numbered in order of their return. At any point of the search, nearly all
 * operations below some id are therefore in the set, and nearly all above it are not. A {@linkplain
 * #key key} contains only the words between these two ranges, so it is small however long the
 * history is. Operations that never return have the highest ids; the key contains their words from
 * the first to the last one that is not zero.
 */
final class LinearizedSet {

  private final int known;
  private final long[] knownWords;
  private final long[] unknownWords;

  /** All bits are set in the words of known ids below this index. */
  private int fullWords;

  /**
   * Creates an empty set for the ids below {@code known + unknown}. The first {@code known}
   * operations return, the others never do.
   */
  LinearizedSet(int known, int unknown) {
    this.known = known;
    this.knownWords = new long[words(known)];
    this.unknownWords = new long[words(unknown)];
  }

  private static int words(int bits) {
    return (bits + Long.SIZE - 1) / Long.SIZE;
  }

  void add(int id) {
    if (id >= known) {
      unknownWords[(id - known) / Long.SIZE] |= 1L << (id - known);
      return;
    }
    knownWords[id / Long.SIZE] |= 1L << id;
    while (fullWords < knownWords.length && knownWords[fullWords] == -1L) {
      fullWords++;
    }
  }

  void remove(int id) {
    if (id >= known) {
      unknownWords[(id - known) / Long.SIZE] &= ~(1L << (id - known));
      return;
    }
    knownWords[id / Long.SIZE] &= ~(1L << id);
    fullWords = Math.min(fullWords, id / Long.SIZE);
  }

  /**
   * Returns the set as an immutable value. Two keys of the same search are equal if the sets are.
   */
  Key key() {
    int throughWord = throughWord(knownWords, fullWords);
    int unknownThrough = throughWord(unknownWords, 0);
    long[] words = new long[1 + throughWord - fullWords + unknownThrough];
    words[0] = ((long) fullWords << Integer.SIZE) | throughWord;
    System.arraycopy(knownWords, fullWords, words, 1, throughWord - fullWords);
    System.arraycopy(unknownWords, 0, words, 1 + throughWord - fullWords, unknownThrough);
    return new Key(words);
  }

  /** Returns the number of words up to the last one that is not zero. */
  private static int throughWord(long[] words, int floor) {
    int through = words.length;
    while (through > floor && words[through - 1] == 0) {
      through--;
    }
    return through;
  }

  /** An immutable copy of the set. */
  static final class Key {
    private final long[] words;

    private Key(long[] words) {
      this.words = words;
    }

    long bytes() {
      return 16L + 8L * words.length;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key that && Arrays.equals(words, that.words);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(words);
    }
  }
}
