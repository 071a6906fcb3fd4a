package io.github.multipaxos.testkit.simulation;

/** A disk that can be replaced by another one while no process has it open. */
interface ReplaceableDisk {

  /**
   * Makes a copy of the current content, which replaces any earlier backup. May be called at any
   * time.
   */
  void backUp();

  /**
   * Writes the node's unsynced notes about its peers to the disk, as the operating system does
   * after a while.
   */
  void writeBackPeers();

  /** Replaces this disk by an empty one. */
  void replaceByEmpty();

  /** Replaces this disk by its backup. */
  void replaceByBackup();

  /** Puts the original disk back, in the state in which it was replaced. */
  void restoreOriginal();
}
