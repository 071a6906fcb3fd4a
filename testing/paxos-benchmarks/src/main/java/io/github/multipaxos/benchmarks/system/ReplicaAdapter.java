package io.github.multipaxos.benchmarks.system;

/** A replica of a measured system that runs in this process. */
public interface ReplicaAdapter extends AutoCloseable {

  /** Returns whether the replica is the leader and accepts proposals. Polled until one is. */
  boolean leads();

  /** Creates a driver for operations at this replica. At most one driver is in use at a time. */
  Driver driver(Workload workload);

  @Override
  void close();
}
