package io.github.multipaxos.benchmarks.groups;

import io.github.multipaxos.benchmarks.paxos.PaxosGroups;
import io.github.multipaxos.benchmarks.system.GroupSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/** The systems whose groups this build can measure. */
final class GroupSystems {

  private GroupSystems() {}

  /** Returns this library, and the others if the build has them. */
  static List<GroupSystem> compared() {
    List<GroupSystem> systems = new ArrayList<>(List.of(PaxosGroups.PLAIN));
    ServiceLoader.load(GroupSystem.class).forEach(systems::add);
    return systems;
  }

  static GroupSystem named(String name) {
    List<GroupSystem> all = compared();
    all.add(PaxosGroups.ENCRYPTED);
    for (GroupSystem system : all) {
      if (system.name().equalsIgnoreCase(name)) {
        return system;
      }
    }
    throw new IllegalArgumentException(
        "unknown system '"
            + name
            + "'; this build supports "
            + String.join(", ", all.stream().map(GroupSystem::name).toList())
            + "; jraft and ratis need a build with -Ppeers");
  }
}
