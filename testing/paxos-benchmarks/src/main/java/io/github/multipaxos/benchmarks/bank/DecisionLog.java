package io.github.multipaxos.benchmarks.bank;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * The local log of {@link TwoPhaseCommit}: the ids of the transactions that must commit. It is as
 * cheap as a synced log can be. One page is overwritten in place, so a sync changes no metadata;
 * concurrent decisions share a sync; and forgetting costs no write. Thread-safe.
 */
final class DecisionLog implements AutoCloseable {

  /** How many transactions may be between their decision and their last commit. */
  static final int SLOTS = 512;

  private final FileChannel file;
  private final long[] ids = new long[SLOTS]; // 0 in a free slot
  private final Set<Long> recovered = new HashSet<>();
  private final Object syncing = new Object();
  private final ByteBuffer page = ByteBuffer.allocateDirect(SLOTS * Long.BYTES);
  private long recorded; // guarded by this
  private long synced; // guarded by syncing

  /** Opens or creates a log. Finish what it has recovered before the first {@link #record}. */
  DecisionLog(Path path) throws IOException {
    if (Files.exists(path)) {
      ByteBuffer old = ByteBuffer.wrap(Files.readAllBytes(path));
      while (old.remaining() >= Long.BYTES) {
        recovered.add(old.getLong());
      }
    }
    file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /** Returns whether the log had this id when it was opened. */
  boolean wasCommitted(long id) {
    return recovered.contains(id);
  }

  /** Makes a decision durable, and returns its slot. The id must not be 0. */
  int record(long id) throws IOException {
    int slot = 0;
    long number;
    synchronized (this) {
      while (ids[slot] != 0) {
        if (++slot == SLOTS) {
          throw new IOException("more than " + SLOTS + " transactions are unfinished");
        }
      }
      ids[slot] = id;
      number = ++recorded;
    }
    synchronized (syncing) {
      if (synced < number) {
        sync();
      }
    }
    return slot;
  }

  /** A torn write is harmless: a slot that is still needed gets the bytes that it had. */
  private void sync() throws IOException {
    long covered;
    synchronized (this) {
      page.clear().asLongBuffer().put(ids);
      covered = recorded;
    }
    while (page.hasRemaining()) {
      file.write(page, page.position());
    }
    file.force(false);
    synced = covered;
  }

  /** Frees the slot of a transaction whose branches have all committed. */
  synchronized void forget(int slot) {
    ids[slot] = 0;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
