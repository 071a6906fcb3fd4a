package io.github.multipaxos.log.memory;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/** The content of a file, in the page cache and on the disk. */
public final class Inode {

  static final int SECTOR_BYTES = 512;

  private byte[] cached = {};
  private byte[] durable = {};
  private final BitSet dirty = new BitSet();
  private final BitSet cachedRot = new BitSet();
  private final BitSet durableRot = new BitSet();
  private long unreadableOffset = -SECTOR_BYTES;
  private String name = "";

  /** Returns the latest name of the file. */
  String name() {
    return name;
  }

  void name(String name) {
    this.name = name;
  }

  void failReads(long offset) {
    unreadableOffset = offset;
  }

  boolean isReadable(long offset, int bytes) {
    return offset >= unreadableOffset + SECTOR_BYTES || offset + bytes <= unreadableOffset;
  }

  List<Integer> unsynced() {
    return dirty.stream().boxed().toList();
  }

  public int size() {
    return cached.length;
  }

  public byte[] cached() {
    return cached;
  }

  public void write(byte[] bytes, int offset) {
    resize(Math.max(cached.length, offset + bytes.length));
    System.arraycopy(bytes, 0, cached, offset, bytes.length);
    touch(offset, bytes.length);
    int firstWhole = (offset + SECTOR_BYTES - 1) / SECTOR_BYTES;
    cachedRot.clear(firstWhole, Math.max(firstWhole, (offset + bytes.length) / SECTOR_BYTES));
  }

  public void resize(int bytes) {
    int before = cached.length;
    if (bytes != before) {
      cached = Arrays.copyOf(cached, bytes);
    }
    if (bytes > before) {
      touch(before, bytes - before);
    }
  }

  /** Flips a bit on the disk and in the page cache, so that readers see it. */
  public void rot(int at) {
    if (at < cached.length) {
      cached[at] ^= 1;
    }
    if (at < durable.length && durable != cached) {
      durable[at] ^= 1;
    }
  }

  /** Flips the same bits in every byte of a sector. */
  void rotSector(int at, byte bits) {
    int sector = at / SECTOR_BYTES;
    flip(cached, sector, bits);
    flip(durable, sector, bits);
    cachedRot.set(sector);
    durableRot.set(sector);
  }

  /** Undoes {@link #rotSector}, unless the sector has been overwritten since. */
  void repairSector(int at, byte bits) {
    int sector = at / SECTOR_BYTES;
    if (cachedRot.get(sector)) {
      flip(cached, sector, bits);
    }
    if (durableRot.get(sector)) {
      flip(durable, sector, bits);
    }
    cachedRot.clear(sector);
    durableRot.clear(sector);
  }

  private static void flip(byte[] content, int sector, byte bits) {
    int from = sector * SECTOR_BYTES;
    for (int i = from; i < Math.min(content.length, from + SECTOR_BYTES); i++) {
      content[i] ^= bits;
    }
  }

  /** Returns whether a sector is still corrupt in the page cache or on the disk. */
  boolean isRotten(int at) {
    return cachedRot.get(at / SECTOR_BYTES) || durableRot.get(at / SECTOR_BYTES);
  }

  private void touch(int offset, int bytes) {
    dirty.set(offset / SECTOR_BYTES, (offset + bytes + SECTOR_BYTES - 1) / SECTOR_BYTES);
  }

  /** Returns a copy of this file, with all its content durable. */
  Inode copy() {
    Inode copy = new Inode();
    copy.cached = cached.clone();
    copy.durable = cached.clone();
    copy.cachedRot.or(cachedRot);
    copy.durableRot.or(cachedRot);
    return copy;
  }

  /** Returns a copy of this file in which unsynced data is still unsynced. */
  Inode fork() {
    Inode fork = new Inode();
    fork.name = name;
    fork.cached = cached.clone();
    fork.durable = durable.clone();
    fork.dirty.or(dirty);
    fork.cachedRot.or(cachedRot);
    fork.durableRot.or(durableRot);
    return fork;
  }

  /** Makes everything written durable. */
  public void force() {
    durable = durable.length == cached.length ? durable : Arrays.copyOf(durable, cached.length);
    for (int at = dirty.nextSetBit(0); at >= 0; at = dirty.nextSetBit(at + 1)) {
      keep(at);
    }
    dirty.clear();
  }

  /** Makes everything durable that was written to that range. */
  public void force(int offset, int bytes) {
    int behind = (offset + bytes + SECTOR_BYTES - 1) / SECTOR_BYTES;
    for (int at = offset / SECTOR_BYTES; at < behind; at++) {
      if (dirty.get(at)) {
        keep(at);
        dirty.clear(at);
      }
    }
  }

  /**
   * Simulates a failed sync: some sectors have reached the disk, and the system does not write the
   * others again.
   */
  void failToForce(IntPredicate isKept) {
    dirty.stream().filter(isKept).forEach(this::keep);
    dirty.clear();
  }

  /** Simulates a loss of power. The durable content and the selected unsynced sectors remain. */
  public void losePower(IntPredicate isKept) {
    failToForce(isKept);
    cached = durable.clone();
    cachedRot.clear();
    cachedRot.or(durableRot);
  }

  private void keep(int sector) {
    int offset = sector * SECTOR_BYTES;
    int bytes = Math.min(SECTOR_BYTES, cached.length - offset);
    if (bytes > 0) {
      if (durable.length < offset + bytes) {
        durable = Arrays.copyOf(durable, offset + bytes);
      }
      System.arraycopy(cached, offset, durable, offset, bytes);
      durableRot.set(sector, cachedRot.get(sector));
    }
  }
}
