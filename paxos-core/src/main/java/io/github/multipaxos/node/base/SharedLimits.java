package io.github.multipaxos.node.base;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the operations that the groups of a host have in flight together. A group may hold as much
 * as it leaves free, which is half at most. Groups that hang would still use up everything between
 * them, so a small share and one command are open to every group whatever the others hold.
 */
public final class SharedLimits {

  /** The number of replicas that a host is designed for. */
  private static final int SHARES = 256;

  private final int maxOperations;
  private final long maxBytes;
  private final AtomicInteger operations = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();

  public SharedLimits(int maxOperations, long maxBytes) {
    this.maxOperations = maxOperations;
    this.maxBytes = maxBytes;
  }

  /** Counts operations that begin, or with negative numbers those that end. */
  public void add(int moreOperations, long moreBytes) {
    operations.addAndGet(moreOperations);
    bytes.addAndGet(moreBytes);
  }

  /**
   * Returns whether a group may keep the operation that it has just added.
   *
   * @param ahead the number of the group's other operations
   * @param before their size
   */
  public boolean allows(int ahead, long before, long operationBytes) {
    long free = Math.max(maxOperations / SHARES, maxOperations - operations.get());
    long freeBytes = Math.max(maxBytes / SHARES, maxBytes - bytes.get());
    return (ahead == 0 || ahead < free)
        && (before == 0 || operationBytes == 0 || before + operationBytes <= freeBytes);
  }

  @Override
  public String toString() {
    return "all groups of its host have "
        + operations.get()
        + " of "
        + bytes.get()
        + " bytes, their limits are "
        + maxOperations
        + " and "
        + maxBytes
        + ", and a group may take only as much as it leaves free";
  }
}
