package io.github.multipaxos.log;

/** Defines when an append counts as durable. */
public enum Durability {

  /**
   * An append counts as durable once the disk has confirmed a sync. Acknowledged records survive a
   * power cut.
   */
  FSYNC,

  /**
   * An append counts as durable once the operating system has accepted the write, without a sync.
   * Records survive a crash of the process, but not of the machine: after a power cut the node may
   * have forgotten promises and votes that other nodes have counted, and the cluster may then
   * choose two different decrees for one slot. Use it only for tests and disposable data.
   */
  UNSAFE_NO_SYNC
}
