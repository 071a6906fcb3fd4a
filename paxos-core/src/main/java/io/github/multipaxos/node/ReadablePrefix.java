package io.github.multipaxos.node;

/**
 * The last slot whose decree may be read back from the log (rule D4). A slot may be chosen and its
 * decree appended while the disk still has only this node's vote for another decree, in an older
 * ballot.
 */
final class ReadablePrefix {

  private volatile long throughSlot;

  ReadablePrefix(long throughSlot) {
    this.throughSlot = throughSlot;
  }

  /**
   * Advances the readable prefix. Called once all records are durable up to and including the step
   * that advanced the chosen prefix to this slot.
   */
  void onDurable(long chosenThrough) {
    throughSlot = chosenThrough;
  }

  long throughSlot() {
    return throughSlot;
  }
}
