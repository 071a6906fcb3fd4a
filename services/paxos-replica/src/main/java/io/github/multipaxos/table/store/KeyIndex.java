package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.RowHash;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds the pages that may have an idempotency key (rule SV7). It is a hash table with linear
 * probing, which is always in the heap, and which a restore builds from the pages. It keeps only 40
 * bits of a hash of each key, so the page decides whether the key is there.
 */
final class KeyIndex {

  /** A word for each key, in arrays that are about half to three quarters full. */
  static final int KEY_BYTES = 16;

  /** Each part grows by itself, so no key waits for a copy of the whole table. */
  private static final int SHARDS = 256;

  private static final int MIN_WORDS = 8;
  private static final long[] NONE = {};

  /** It is random, so that a caller does not know which keys collide. No result depends on it. */
  private final long salt = ThreadLocalRandom.current().nextLong();

  /** A word has 32 bits of the hash of a key, and the handle of its page. A free word is 0. */
  private final long[][] shards = new long[SHARDS][];

  private final int[] counts = new int[SHARDS];

  /** The handles that were used last, by a hash of their page. */
  private final int[] recent = new int[64];

  /** The page of each handle, or for a free handle the next free one. */
  private long[] pages = new long[2];

  /** How many words have each handle. */
  private int[] uses = new int[2];

  private int free;
  private int highest;

  @SuppressWarnings("UnusedVariable") // It keeps the compiler from leaving out the reads.
  private long prefetched;

  KeyIndex() {
    Arrays.fill(shards, NONE);
  }

  private static int shardOf(long hash) {
    return (int) hash & (SHARDS - 1);
  }

  /** Returns where the search for a hash or a word begins. */
  private static int homeOf(long hash, long[] shard) {
    return (int) (((hash >>> Integer.SIZE) * shard.length) >>> Integer.SIZE);
  }

  private static int after(int place, long[] shard) {
    return place + 1 == shard.length ? 0 : place + 1;
  }

  private static boolean matches(long word, long hash) {
    return (word ^ hash) >>> Integer.SIZE == 0;
  }

  /** Returns the pages that may have a key, given its first eight bytes. Usually there is none. */
  long[] pagesOf(long key) {
    long hash = RowHash.add(salt, key);
    long[] shard = shards[shardOf(hash)];
    long[] found = NONE;
    if (shard.length > 0) {
      for (int place = homeOf(hash, shard); shard[place] != 0; place = after(place, shard)) {
        if (matches(shard[place], hash)) {
          found = Arrays.copyOf(found, found.length + 1);
          found[found.length - 1] = pages[(int) shard[place]];
        }
      }
    }
    return found;
  }

  void add(long key, long page) {
    long hash = RowHash.add(salt, key);
    int number = shardOf(hash);
    if (++counts[number] > shards[number].length / 4 * 3) {
      resize(number);
    }
    int handle = handleOf(page);
    uses[handle]++;
    insert(hash >>> Integer.SIZE << Integer.SIZE | handle, shards[number]);
  }

  private int handleOf(long page) {
    int place = (int) RowHash.add(0, page) & (recent.length - 1);
    int handle = recent[place];
    if (uses[handle] > 0 && pages[handle] == page) {
      return handle;
    } else if (free != 0) {
      handle = free;
      free = (int) pages[handle];
    } else {
      handle = ++highest;
      if (handle == pages.length) {
        pages = Arrays.copyOf(pages, 2 * handle);
        uses = Arrays.copyOf(uses, 2 * handle);
      }
    }
    pages[handle] = page;
    recent[place] = handle;
    return handle;
  }

  private static void insert(long word, long[] shard) {
    int place = homeOf(word, shard);
    while (shard[place] != 0) {
      place = after(place, shard);
    }
    shard[place] = word;
  }

  /** Makes a shard half full. */
  private void resize(int number) {
    long[] next = new long[Math.max(MIN_WORDS, 2 * counts[number])];
    for (long word : shards[number]) {
      if (word != 0) {
        insert(word, next);
      }
    }
    shards[number] = next;
  }

  /** Reads where a key is, so that the processor can fetch that place beside those of others. */
  void prefetch(long key) {
    long hash = RowHash.add(salt, key);
    long[] shard = shards[shardOf(hash)];
    prefetched += shard.length == 0 ? 0 : shard[homeOf(hash, shard)];
  }

  /** Removes a key that was added with this page. */
  void remove(long key, long page) {
    long hash = RowHash.add(salt, key);
    int number = shardOf(hash);
    long[] shard = shards[number];
    int hole = homeOf(hash, shard);
    while (!matches(shard[hole], hash) || pages[(int) shard[hole]] != page) {
      if (shard[hole] == 0) {
        throw new IllegalStateException("the index lacks a key of page " + page);
      }
      hole = after(hole, shard);
    }
    int handle = (int) shard[hole];
    if (--uses[handle] == 0) {
      pages[handle] = free;
      free = handle;
    }
    // A later word moves into the hole, unless its search begins between the two.
    for (int place = after(hole, shard); shard[place] != 0; place = after(place, shard)) {
      int home = homeOf(shard[place], shard);
      if (hole < place ? (home <= hole || home > place) : (home <= hole && home > place)) {
        shard[hole] = shard[place];
        hole = place;
      }
    }
    shard[hole] = 0;
    if (--counts[number] < shard.length / 4 && shard.length > MIN_WORDS) {
      resize(number);
    }
  }
}
