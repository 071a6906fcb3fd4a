package io.github.multipaxos.benchmarks.system;

import java.time.Duration;
import java.util.List;

/**
 * A system that runs many groups in each process. Adapters for other libraries are found by {@link
 * java.util.ServiceLoader}.
 */
public interface GroupSystem {

  /** How often an idle leader calls its followers, in every system. */
  Duration HEARTBEAT = Duration.ofMillis(500);

  /** Returns the name of the system in {@code --systems}. */
  String name();

  /** Returns one line that describes the configuration. It is printed with the results. */
  String settings();

  /** Returns additional JVM options for the processes of this system. */
  List<String> jvmOptions();

  /**
   * Starts one replica of each group, which runs until the process is killed. The other hosts start
   * at the same time, so this may wait for them. The system must spread its leaders over the hosts.
   *
   * @return the replicas, in the same order on every host
   * @throws Exception if a replica cannot start; the message is shown to the user
   */
  List<ReplicaAdapter> start(ReplicaPlacement placement, int groups) throws Exception;

  /** Returns how often a replica of this process has become a leader; 0 if that is not counted. */
  default long elections() {
    return 0;
  }
}
