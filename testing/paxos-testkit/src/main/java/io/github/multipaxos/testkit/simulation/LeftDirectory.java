package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.tool.SimulatedRecovery;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A copy of the data directory that a node would leave behind if it died now.
 *
 * @param node the node
 * @param content the copy, as {@code paxos recover} has read it
 * @param isIntact whether it certainly has everything that the node has made durable
 */
record LeftDirectory(NodeId node, SimulatedRecovery.Directory content, boolean isIntact) {

  /** The share of the copies in which a file is damaged or missing. */
  private static final double DAMAGED = 0.2;

  /** Copies the directories of all machines, and returns those that {@code recover} accepts. */
  static List<LeftDirectory> allOf(World<?, ?> world, RandomSource random) {
    boolean isAnyReplaced =
        world.nodes().stream().anyMatch(it -> world.votingRights().hasForgotten(it.id()));
    List<LeftDirectory> all = new ArrayList<>();
    for (SimulatedNode<?, ?> node : world.nodes()) {
      // A replaced disk is recognized only by the notes of peers. Members that joined later have
      // none, and damage could destroy them.
      boolean isReplaced = world.votingRights().hasForgotten(node.id());
      if (!(node.storage() instanceof FileStorage storage)
          || (isReplaced && world.faults().has(Fault.MEMBERSHIP_CHANGE))) {
        continue;
      }
      SimulatedDirectory copy = afterDeath(storage.directory(), random);
      boolean isDamaged = !isAnyReplaced && random.chance(DAMAGED) && damage(copy, random);
      boolean isIntact = !isReplaced && !isDamaged && !mayBeRotten(world, node);
      try {
        all.add(new LeftDirectory(node.id(), new SimulatedRecovery.Directory(copy), isIntact));
      } catch (IOException e) {
        SimulationFailure.require(
            !isIntact || SimulatedRecovery.Directory.lacksHistory(e),
            RecoveryCheck.INVARIANT,
            "recover refuses an intact directory: %s",
            e.getMessage());
      }
    }
    return all;
  }

  private static boolean mayBeRotten(World<?, ?> world, SimulatedNode<?, ?> node) {
    return node.mayRot()
        && (world.faults().has(Fault.LOG_ROT) || world.faults().has(Fault.SNAPSHOT_ROT));
  }

  private static SimulatedDirectory afterDeath(SimulatedDirectory disk, RandomSource random) {
    if (random.chance(0.5)) {
      return disk.afterKill();
    }
    return disk.afterCrash(
        new SimulatedDirectory.Survival() {
          @Override
          public boolean keepsSector(String name, int sector) {
            return random.chance(0.5);
          }

          @Override
          public int keepsChanges(int changes) {
            return random.below(changes + 1);
          }
        });
  }

  /** Deletes a file, or changes one of its bytes. Returns whether there is a file. */
  private static boolean damage(SimulatedDirectory copy, RandomSource random) {
    if (copy.names().isEmpty()) {
      return false;
    }
    String name = random.pick(copy.names());
    byte[] bytes = copy.bytes(name);
    if (bytes.length == 0 || random.chance(0.2)) {
      copy.lose(name);
    } else {
      bytes[random.below(bytes.length)] ^= 1;
      copy.damage(name, bytes);
    }
    return true;
  }
}
