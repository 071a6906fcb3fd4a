package io.github.multipaxos.testkit.simulation;

/**
 * A kind of fault. Its degree is a number from 0 (never) to 1 (the worst that this simulator
 * produces); see {@link Faults}.
 */
public enum Fault {
  /** Messages are lost, up to three in ten. */
  LOSS,
  /** Messages are repeated, up to every second one. */
  REPEAT,
  /**
   * Messages that are minutes old arrive again, even if the sender or the receiver has restarted
   * since.
   */
  REPLAY,
  /** Messages are delayed, by up to 100 ms on average and sometimes by seconds. */
  DELAY,
  /** A link holds few messages at a time and drops all others. */
  CAPACITY,
  /** A link delivers nothing for a while, and then everything. */
  CLOG,
  /** Nodes are partitioned into groups that cannot reach each other, in one direction or both. */
  PARTITION,
  /** Bits flip on the network. */
  CORRUPTION,
  /**
   * Processes are killed, and restarted after a while. With {@link #LOSS}, a node may also miss all
   * decrees for some seconds, and is killed when it has installed a snapshot instead. Unless the
   * power fails too, most peers get a hint that the process has ended.
   */
  CRASH,
  /** The power of all nodes fails at once. */
  POWER_CUT,
  /**
   * Processes are paused while their clocks run: for up to a minute, or briefly again and again.
   */
  PAUSE,
  /** Everything that a node does takes long. */
  SLOW_NODE,
  /** Syncs take long on some disks, up to 300 ms on average. */
  SLOW_DISK,
  /** A disk does not respond for up to a minute. */
  DISK_STALL,
  /**
   * A write, a sync or a slow restore fails, and the node must stop. If the write is one of a
   * snapshot, the node must discard that instead.
   */
  DISK_FAILURE,
  /** A bit of a snapshot flips while its node is down; on a minority of the nodes only. */
  SNAPSHOT_ROT,
  /** Clocks run fast or slow. */
  CLOCK_RATE,
  /** Wall clocks jump, by up to years. */
  WALL_JUMP,
  /**
   * The state machines apply slowly and at unequal speeds, and take seconds to restore a snapshot.
   */
  SLOW_APPLY,
  /** Leaders are asked to transfer leadership. */
  LEADERSHIP_TRANSFER,
  /** Clients use short timeouts, or start many operations at once. */
  BURST,
  /**
   * Durable records of a log are corrupted while its node is down; on a minority of the nodes only.
   */
  LOG_ROT,
  /**
   * Disks are replaced by empty ones; on a minority of the nodes at most, and only on the tier with
   * handshakes.
   */
  LOST_DIRECTORY,
  /**
   * Disks are replaced by copies that were made while the node ran; on the same minority, and only
   * on the tier with handshakes.
   */
  OLD_BACKUP,
  /**
   * In runs with leases, a node that has long been cut off from the leader campaigns at the moment
   * when the other nodes lose the leader too, while their answers to the leader are late or they
   * restart. In all runs, elections happen at the worst moments: a leader is elected again while
   * votes of its earlier term are held back, does not hear of its successor, or, with {@link
   * #LOG_ROT}, disappears when another voter has lost the latest votes. Followers get false hints
   * that their leader's process has ended.
   */
  COMPETING_CANDIDATE,
  /**
   * All nodes are restarted one after the other, as in an upgrade. Each is closed, so it transfers
   * leadership before it stops, and may be away for up to half a minute while clients continue.
   */
  ROLLING_RESTART,
  /** A node cannot read its log for up to three seconds, because it lacks file descriptors. */
  READ_SHORTAGE,
  /**
   * Addresses of nodes lead to another cluster with the same name and the same ids, for some
   * seconds; only on the tier with handshakes.
   */
  WRONG_ADDRESS,
  /**
   * Members are replaced, added and removed, also several at once, and also while another change is
   * under way; removed machines disappear.
   */
  MEMBERSHIP_CHANGE,
  /**
   * Nodes run different releases, and are restarted with newer and older ones. The cluster is
   * upgraded a second after all members support more. Half of these runs begin with the data of an
   * earlier release of the library, whose level must be raised.
   */
  UPGRADE,
  /** Links carry few bytes per second, at least 20 kB. */
  BANDWIDTH,
  /** Commands are larger by up to 64 KiB, and snapshots by up to 1 MiB. */
  LARGE_DATA,
  /**
   * A leader is isolated when it proposes a stop sign, and so are up to three of its successors,
   * before any of them has decided that slot.
   */
  INTERRUPTED_CHANGE;
}
