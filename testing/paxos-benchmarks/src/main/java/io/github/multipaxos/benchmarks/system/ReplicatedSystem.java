package io.github.multipaxos.benchmarks.system;

import java.util.List;

/**
 * A system to measure, configured for its best performance in this benchmark. Adapters for other
 * libraries are found by {@link java.util.ServiceLoader}.
 */
public interface ReplicatedSystem {

  /** The system property of a replica process that leaves its library's timeouts unchanged. */
  String DEFAULT_TIMEOUTS = "benchmark.defaultTimeouts";

  /** Returns the name of the system in {@code --systems}. */
  String name();

  /** Returns one line that describes the configuration. It is printed with the results. */
  String settings();

  /** Returns the number of ports that each replica needs. */
  default int portsPerReplica() {
    return 1;
  }

  /** Returns additional JVM options for the replica processes of this system. */
  default List<String> jvmOptions() {
    return List.of();
  }

  /** Returns the JVM options that replace {@link #jvmOptions} in a cold run. */
  default List<String> coldJvmOptions() {
    return jvmOptions();
  }

  /** Returns whether the system elects a new leader after a leader failure. */
  default boolean elects() {
    return true;
  }

  /** Returns whether a follower can catch up without data kept in the memory of other replicas. */
  default boolean catchesUp() {
    return true;
  }

  /** Returns whether followers accept operations and forward them to the leader. */
  default boolean forwards() {
    return true;
  }

  /** Returns whether the system has linearizable reads that are not written to the log. */
  default boolean reads() {
    return true;
  }

  /** Returns whether operations begin at a follower, whatever {@code --from} says. */
  default boolean isDrivenAtFollower() {
    return false;
  }

  /** Returns whether idle replicas use so much CPU time that they disturb other measurements. */
  default boolean spins() {
    return false;
  }

  /**
   * Returns the further JVM options with which all replicas can be suspended for a long time, and
   * then go on as before. A system that {@link #spins} and has none cannot take turns with others.
   */
  default List<String> suspensionJvmOptions() {
    return List.of();
  }

  /** Returns whether the system takes turns with {@code paxos}, and is reported relative to it. */
  default boolean isComparedWithPaxos() {
    return false;
  }

  /** Returns whether the load comes from a process of its own, which calls {@link #connect}. */
  default boolean hasRemoteClient() {
    return false;
  }

  /** Returns a client of all replicas, which never leads. The replicas may not have started yet. */
  default ReplicaAdapter connect(ReplicaPlacement placement) {
    throw new UnsupportedOperationException(name() + " is driven at a replica");
  }

  /**
   * Starts a replica. Returns when it accepts connections, possibly before a leader is elected.
   *
   * @throws Exception if the replica cannot start; the message is shown to the user
   */
  ReplicaAdapter start(ReplicaPlacement placement) throws Exception;
}
