package io.github.multipaxos.benchmarks.lockservice;

import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A lock service that can be measured. Those of {@code src/peers} are found as services. */
public interface LockService {

  /** The time to live of a client's session, which is the default of this library. */
  Duration TIME_TO_LIVE = Duration.ofSeconds(10);

  /** The index of the port on which a server accepts clients. */
  int CLIENT_PORT = 0;

  /** The number of ports that a server is given. */
  int PORTS = 3;

  /** Returns the name that {@code --systems} uses. */
  String name();

  /** Returns the version and the settings, in one line for the report. */
  String settings();

  /** Returns a name for each way to lock. Each is a row of the results. */
  default List<String> variants() {
    return List.of(name());
  }

  /** Returns what must be installed first, or nothing if the service can run on this machine. */
  default Optional<String> missing() {
    return Optional.empty();
  }

  /** Starts a server that syncs its log. It ends with this process, as do its child processes. */
  LockServer start(ReplicaPlacement placement) throws Exception;

  /** Returns a client with a session and a connection of its own, to the server at this port. */
  LockClient connect(int port) throws Exception;
}
