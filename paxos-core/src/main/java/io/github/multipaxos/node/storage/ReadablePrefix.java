package io.github.multipaxos.node.storage;

/**
 * The last slot whose decree may be read back from the log (rule D4). This slot can lag behind the
 * commit index: until the chosen decree of a slot is synced, the disk may still contain a different
 * decree that this node accepted from an earlier leader.
 */
public final class ReadablePrefix {

  private volatile long throughSlot;

  public ReadablePrefix(long throughSlot) {
    this.throughSlot = throughSlot;
  }

  /**
   * Allows reads from the log up to {@code chosenThrough}. Called once the chosen decrees up to
   * that slot are durable on this node.
   */
  public void onDurable(long chosenThrough) {
    throughSlot = chosenThrough;
  }

  public long throughSlot() {
    return throughSlot;
  }
}
