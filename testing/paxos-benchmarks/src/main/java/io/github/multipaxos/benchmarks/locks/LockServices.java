package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockService;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** The lock services that this build can measure. */
final class LockServices {

  private LockServices() {}

  /** Returns this library's service, followed by those that the service loader finds. */
  static List<LockService> all() {
    List<LockService> all = new ArrayList<>();
    all.add(new PaxosLocks());
    ServiceLoader.load(LockService.class).forEach(all::add);
    return all;
  }

  /**
   * Returns the service with the given name.
   *
   * @throws IllegalArgumentException if this build has no such service
   */
  static LockService named(String name) {
    List<LockService> all = all();
    List<String> names = all.stream().map(LockService::name).toList();
    if (!names.contains(name)) {
      throw new IllegalArgumentException(
          "unknown system '"
              + name
              + "'; this build supports "
              + String.join(", ", names)
              + (names.size() == 1 ? "; a build with -Ppeers also supports zookeeper, etcd" : ""));
    }
    return all.get(names.indexOf(name));
  }
}
