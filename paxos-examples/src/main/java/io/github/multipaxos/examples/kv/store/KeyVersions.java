package io.github.multipaxos.examples.kv.store;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;

/**
 * Assigns a version to every change of a key space and records the versions at which keys were
 * removed, so that a transaction detects that a watched key was created and removed again. Part of
 * the replicated state.
 *
 * <p>Removals are stored in {@value #BUCKETS} buckets by the hash of the key, which limits the
 * memory. In rare cases the removal of one key therefore looks like the removal of another.
 */
final class KeyVersions {

  private static final int BUCKETS = 4096;

  private final long[] removals = new long[BUCKETS];
  private long latest;

  /** Returns the version of the next change. */
  long next() {
    return ++latest;
  }

  long latest() {
    return latest;
  }

  void removed(Blob key) {
    removals[bucket(key)] = next();
  }

  /** Returns the version at which the key was last removed, or a later version. */
  long removal(Blob key) {
    return removals[bucket(key)];
  }

  /** Includes the upper bits of the hash, because the lower bits of short keys are not random. */
  private static int bucket(Blob key) {
    int hash = key.hashCode();
    return (hash ^ hash >>> 16) & BUCKETS - 1;
  }

  KeyVersions copy() {
    KeyVersions copy = new KeyVersions();
    copy.latest = latest;
    System.arraycopy(removals, 0, copy.removals, 0, BUCKETS);
    return copy;
  }

  void write(DataOutputStream data) throws IOException {
    data.writeLong(latest);
    for (long removal : removals) {
      data.writeLong(removal);
    }
  }

  void read(DataInputStream data) throws IOException {
    latest = data.readLong();
    for (int i = 0; i < BUCKETS; i++) {
      removals[i] = data.readLong();
    }
  }

  /** Returns to the state before the first change. */
  void reset() {
    latest = 0;
    Arrays.fill(removals, 0);
  }
}
