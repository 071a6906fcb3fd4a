package io.github.multipaxos.examples.kv.store;

import io.github.multipaxos.Snapshot;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Stores all keys with their values, expiries and {@linkplain KeyVersions versions}, and updates a
 * digest of all entries on every change. Confined to the apply thread.
 *
 * <p>The digest is the sum of the hashes of all entries. A sum does not depend on the order of the
 * writes, so two key spaces with the same entries have the same digest.
 */
final class KeySpace {

  /** The version of the snapshot format that {@link #capture} writes. */
  private static final int FORMAT = 2;

  /**
   * The format of commit 21edcbc, which has no versions. {@code paxos migrate} copies the
   * application's part of a snapshot as it is, so the migrated node reads this format.
   */
  private static final int UNVERSIONED_FORMAT = 1;

  /** The iteration order differs between runs and must not affect results. */
  private final Map<Blob, Entry> entries = new HashMap<>();

  private final TreeSet<Deadline> deadlines = new TreeSet<>();
  private final KeyVersions versions = new KeyVersions();
  private long digest;

  private record Deadline(long millis, Blob key) implements Comparable<Deadline> {
    @Override
    public int compareTo(Deadline other) {
      int byTime = Long.compare(millis, other.millis);
      return byTime != 0 ? byTime : key.compareTo(other.key);
    }
  }

  /** Returns the entry of a key, or null if the key does not exist. */
  @Nullable Entry find(Blob key) {
    return entries.get(key);
  }

  /** Returns the value of a key, or null if the key does not exist. */
  @Nullable Blob value(Blob key) {
    Entry entry = entries.get(key);
    return entry == null ? null : entry.value();
  }

  /** Sets the value and expiry of a new or existing key. */
  void put(Blob key, Blob value, long expiryMillis) {
    put(key, value, expiryMillis, versions.next());
  }

  private void put(Blob key, Blob value, long expiryMillis, long version) {
    Entry entry = new Entry(value, expiryMillis, EntryDigest.of(key, value, expiryMillis), version);
    forget(key, entries.put(key, entry));
    digest += entry.digest();
    if (entry.expires()) {
      deadlines.add(new Deadline(expiryMillis, key));
    }
  }

  /** Sets the value of a key and keeps its expiry, if it has one. */
  void replace(Blob key, Blob value) {
    Entry earlier = entries.get(key);
    put(key, value, earlier == null ? Entry.NEVER : earlier.expiryMillis());
  }

  /** Removes a key. Returns true if it existed. */
  boolean remove(Blob key) {
    Entry earlier = entries.remove(key);
    forget(key, earlier);
    if (earlier != null) {
      versions.removed(key);
    }
    return earlier != null;
  }

  /** Removes every key. */
  void clear() {
    entries.keySet().forEach(versions::removed);
    entries.clear();
    deadlines.clear();
    digest = 0;
  }

  /** Returns the number of changes to all keys so far. */
  long version() {
    return versions.latest();
  }

  /**
   * Returns whether a key was set or removed after the given version. May return true for a missing
   * key that has never existed.
   */
  boolean hasChanged(Blob key, long version) {
    Entry entry = entries.get(key);
    return (entry == null ? versions.removal(key) : entry.version()) > version;
  }

  /** Removes all expired keys, ordered by expiry, then by key. */
  void expire(long nowMillis) {
    while (earliestExpiryMillis() <= nowMillis && !deadlines.isEmpty()) {
      remove(deadlines.first().key());
    }
  }

  /** Returns the earliest expiry of all keys, or {@link Entry#NEVER}. */
  long earliestExpiryMillis() {
    return deadlines.isEmpty() ? Entry.NEVER : deadlines.first().millis();
  }

  /** Captures all entries for a snapshot. Copies references only, because values are immutable. */
  Snapshot capture() {
    List<Map.Entry<Blob, Entry>> all = new ArrayList<>(entries.size());
    entries.forEach((key, entry) -> all.add(Map.entry(key, entry)));
    KeyVersions captured = versions.copy();
    return out -> {
      all.sort(Map.Entry.comparingByKey()); // so that all replicas write identical snapshots
      DataOutputStream data = new DataOutputStream(out);
      data.writeInt(FORMAT);
      captured.write(data);
      data.writeInt(all.size());
      for (Map.Entry<Blob, Entry> one : all) {
        write(data, one.getKey());
        write(data, one.getValue().value());
        data.writeLong(one.getValue().expiryMillis());
        data.writeLong(one.getValue().version());
      }
    };
  }

  private static void write(DataOutputStream data, Blob blob) throws IOException {
    data.writeInt(blob.size());
    data.write(blob.shared());
  }

  /** Replaces all entries by those of a snapshot. */
  void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int format = data.readInt();
    boolean hasVersions = format == FORMAT;
    if (!hasVersions && format != UNVERSIONED_FORMAT) {
      throw new IOException(
          "cannot read the snapshot: it has format " + format + ", this release reads " + FORMAT);
    }
    clear();
    if (hasVersions) {
      versions.read(data);
    } else {
      versions.reset();
    }
    for (int left = data.readInt(); left > 0; left--) {
      Blob key = read(data);
      Blob value = read(data);
      put(key, value, data.readLong(), hasVersions ? data.readLong() : 0);
    }
  }

  private static Blob read(DataInputStream data) throws IOException {
    byte[] bytes = new byte[data.readInt()];
    data.readFully(bytes);
    return Blob.wrap(bytes);
  }

  int size() {
    return entries.size();
  }

  int expiringSize() {
    return deadlines.size();
  }

  /** Returns the digest as a number. */
  long sum() {
    return digest + entries.size();
  }

  /** Returns the digest and the number of keys as text. Equal key spaces return equal text. */
  String digest() {
    return String.format("%016x-%d", digest, entries.size());
  }

  private void forget(Blob key, @Nullable Entry earlier) {
    if (earlier == null) {
      return;
    }
    digest -= earlier.digest();
    if (earlier.expires()) {
      deadlines.remove(new Deadline(earlier.expiryMillis(), key));
    }
  }
}
