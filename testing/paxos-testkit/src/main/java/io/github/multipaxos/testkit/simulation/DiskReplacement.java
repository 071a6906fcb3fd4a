package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the disk of a machine by an empty one or by an older copy, and puts the original back at
 * the end of a run. Does so only if all peers can detect it.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class DiskReplacement<C, R> {

  private static final long MILLIS = 1_000_000;

  /** Enough for an old copy of a disk to reach a higher boot count than its peers have noted. */
  private static final int MOST_RESTARTS = 12;

  private final World<C, R> world;
  private final SimulatedNode<C, R> node;
  private final RandomSource random;
  private @Nullable DiskCopy backup;
  private boolean isUnmounted;
  private boolean wasUnmounted;

  /** The boot and the log position of the node when its disk was copied. */
  private record DiskCopy(long boot, LogPosition written) {}

  DiskReplacement(World<C, R> world, SimulatedNode<C, R> node, RandomSource random) {
    this.world = world;
    this.node = node;
    this.random = random;
  }

  /** Replaces the disk by an empty one, if the tier supports it. */
  void loseDisk() {
    if (node.storage() instanceof ReplaceableDisk disk && mayReplace(1)) {
      replace(disk::replaceByEmpty, "disk replaced by an empty one");
    }
  }

  /**
   * Kills a voter whose directory the configuration names, starts it on an empty mount point some
   * seconds later, and then with its own disk again (rule N10). Returns whether that was possible.
   */
  boolean unmount() {
    ConfiguredMember member = world.epochs().latest().members().get(node.id());
    boolean isNamed = member != null && member.kind().votes() && member.incarnation() != 0;
    // With an empty directory, the only first member of a cluster founds another one.
    boolean needsPeers = node.isJoining() || world.size() > 1;
    if (!(node.storage() instanceof ReplaceableDisk disk)
        || !isNamed
        || !needsPeers
        || node.isRetired()
        || !world.votingRights().mayUnmount()) {
      return false;
    }
    world.trace().add(node.id(), "disk unmounted");
    world.coverage().mark("disk unmounted");
    node.crash(true);
    disk.replaceByEmpty();
    node.memory().setAside(true);
    world.votingRights().onUnmounted(node.id());
    isUnmounted = true;
    wasUnmounted = true;
    // A joining node that meets the empty directory first takes it for its cluster (rule N9).
    world
        .linkFaults()
        .keepApart(
            (one, other) ->
                isUnmounted
                    && one.equals(node.id())
                    && !world.votingRights().hasNotedAny(other, one));
    long downNanos = random.between(20 * MILLIS, 5000 * MILLIS);
    node.startAfter(downNanos);
    world.timeline().after(downNanos + random.between(200 * MILLIS, 3000 * MILLIS), this::mount);
    return true;
  }

  /** Restarts the node with its own disk, if that is unmounted. */
  void mount() {
    if (isUnmounted && node.storage() instanceof ReplaceableDisk disk) {
      world.trace().add(node.id(), "disk mounted again");
      node.crash(true);
      disk.restoreOriginal();
      node.memory().setAside(false);
      world.votingRights().onMounted(node.id());
      isUnmounted = false;
      node.startAfter(0);
    }
  }

  /** Returns whether the node has ever been given an empty mount point. */
  boolean wasUnmounted() {
    return wasUnmounted;
  }

  /** Copies the disk of a running node, unless there is a copy already. */
  void backUp() {
    if (backup == null && node.storage() instanceof ReplaceableDisk disk) {
      node.process()
          .ifPresent(
              process -> {
                long boot = process.node().identity().boot();
                backup = new DiskCopy(boot, node.memory().written());
                disk.backUp();
              });
    }
  }

  /** Replaces the disk by the copy. */
  void restoreBackup() {
    if (backup == null || !(node.storage() instanceof ReplaceableDisk disk)) {
      return;
    }
    VotingRights votingRights = world.votingRights();
    if (mayReplace(backup.boot() + 1)) {
      replace(disk::replaceByBackup, "disk restored from a backup");
      restart(random.below(MOST_RESTARTS));
      return;
    }
    world.nodes().forEach(peer -> peer.diskReplacement().writeBackPeers());
    if (mayReplace() && votingRights.isPositionKnown(node.id(), backup.boot(), backup.written())) {
      replace(disk::replaceByBackup, "disk restored from a copy of its latest boot");
      votingRights.onForgottenLately(node.id());
      restart(random.below(MOST_RESTARTS));
    }
  }

  /** Ends the process permanently, and puts the original disk back if it was replaced. */
  void restoreOriginal() {
    node.retire();
    mount();
    if (node.storage() instanceof ReplaceableDisk disk
        && world.votingRights().hasForgotten(node.id())) {
      disk.restoreOriginal();
      node.memory().setAside(false);
    }
  }

  private void writeBackPeers() {
    if (node.isUp()
        && node.storage() instanceof ReplaceableDisk disk
        && !node.storage().isPowerLost()) {
      disk.writeBackPeers();
      world.votingRights().onWrittenBack(node.id());
    }
  }

  /**
   * Returns whether the disk may be replaced by one that lacks this boot. Peers can detect that
   * only if each of them has noted the boot.
   */
  private boolean mayReplace(long boot) {
    return mayReplace() && world.votingRights().isBootKnown(node.id(), boot);
  }

  private boolean mayReplace() {
    // If logs are corrupted on other nodes too, too many nodes might have lost a vote.
    return !world.votingRights().hasForgotten(node.id())
        && (node.mayRot() || !world.faults().has(Fault.LOG_ROT))
        && world.votingRights().mayForgetMore();
  }

  private void replace(Runnable replacing, String what) {
    NodeId id = node.id();
    world.trace().add(id, what);
    world.coverage().mark(what);
    node.crash(true);
    replacing.run();
    node.memory().setAside(true);
    world.votingRights().onForgotten(id);
    node.startAfter(random.tailed(20 * MILLIS, 500 * MILLIS));
  }

  /** Starts and kills the process repeatedly, before it can reach a peer. */
  private void restart(int times) {
    for (int i = 0; i < times; i++) {
      node.start();
      node.crash(random.chance(0.5));
    }
  }
}
