package io.github.multipaxos.replica.capacity;

/** A heap of 200 MiB that has never been collected, and gives each large row 2 MiB. */
public final class PagedHeap implements HeapGauge.Heap {

  private static final long MIB = 1 << 20;

  @Override
  public long maxBytes() {
    return 200 * MIB;
  }

  @Override
  public long workableBytes() {
    return maxBytes();
  }

  @Override
  public long usedBytes() {
    return maxBytes();
  }

  @Override
  public long survivingBytes() {
    return 0;
  }

  @Override
  public long collections() {
    return 0;
  }

  @Override
  public long paddingOf(long length) {
    return length > 1000 ? 2 * MIB - length : 0;
  }
}
