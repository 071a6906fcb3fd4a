package io.github.multipaxos.benchmarks.system;

import java.nio.file.Path;
import java.util.List;

/**
 * The id, ports and directories of a replica. All replicas use the loopback address.
 *
 * @param id the id of the replica, starting at 1, or {@link #CLIENT}
 * @param ports the ports of all replicas, ordered by id
 * @param directory an empty directory for this replica
 * @param memoryDirectory a directory in memory, if available, for files that processes share and
 *     that must not use the disk
 * @param keptDirectory a directory for this replica that is kept for all measurements, for files
 *     that take time to create and contain no state
 * @param durability the durability that an acknowledged operation must have
 */
public record ReplicaPlacement(
    int id,
    List<List<Integer>> ports,
    Path directory,
    Path memoryDirectory,
    Path keptDirectory,
    DurabilityMode durability) {

  /** The address of every replica. */
  public static final String HOST = "127.0.0.1";

  /** The id of a process that has a remote client and no replica. */
  public static final int CLIENT = 0;

  /** Copies the lists. */
  public ReplicaPlacement {
    ports = ports.stream().map(List::copyOf).toList();
  }

  /** Returns the number of replicas. */
  public int replicas() {
    return ports.size();
  }

  /** Returns the first port of a replica. */
  public int port(int replica) {
    return port(replica, 0);
  }

  /** Returns the port with the given index, starting at 0. */
  public int port(int replica, int number) {
    return ports.get(replica - 1).get(number);
  }
}
