package io.github.multipaxos.benchmarks.locks;

import java.util.List;
import java.util.Locale;

/** The servers that the clients of {@code locks} use. The watcher is always at another follower. */
enum Placement {
  /** In turn at the leader and the two followers, so that a single client is at the leader. */
  SPREAD,
  LEADER,
  FOLLOWER;

  /** Returns the port of a client, from ports that begin with the leader's. */
  int port(int client, List<Integer> ports) {
    return ports.get(
        switch (this) {
          case SPREAD -> client % ports.size();
          case LEADER -> 0;
          case FOLLOWER -> 1;
        });
  }

  static int watcherPort(List<Integer> ports) {
    return ports.get(2);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
