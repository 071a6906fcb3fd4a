package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.testkit.simulation.filesystem.SimulatedFileSystem;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The disks of one member, and a supervisor that starts its node again whenever it has ended. */
final class Machine {
  private final StoreSite site;
  private final Cluster cluster;
  private final Member self;
  private final Members members;
  private final boolean isJoining;
  private final SimulatedFileSystem disks;
  private @Nullable StoreNode process;
  private BiConsumer<Machine, Boolean> atDelicateStep = (it, isFetch) -> {};
  private Consumer<Machine> whenDown = it -> {};
  private long downUntilNanos;
  private int savedCommands;
  private boolean isDamaged;
  private boolean isOff;

  Machine(
      StoreSite site,
      Cluster cluster,
      Member self,
      Members members,
      boolean isJoining,
      SimulatedFileSystem disks) {
    this.site = site;
    this.cluster = cluster;
    this.self = self;
    this.members = members;
    this.isJoining = isJoining;
    this.disks = disks;
  }

  Cluster cluster() {
    return cluster;
  }

  Member self() {
    return self;
  }

  SimulatedFileSystem disks() {
    return disks;
  }

  Path dataPath() {
    return cluster.dataPath(disks);
  }

  Path storePath() {
    return cluster.storePath(disks);
  }

  Optional<StoreNode> process() {
    return Optional.ofNullable(process);
  }

  /** Returns how many commands one of its snapshots is known to have. */
  int savedCommands() {
    return savedCommands;
  }

  void onSnapshotOf(int commands) {
    savedCommands = commands;
  }

  /** Returns whether the simulator has ever damaged a file here. */
  boolean isDamaged() {
    return isDamaged;
  }

  void lose(Path file) {
    isDamaged = true;
    site.tell(this + " loses " + file);
    disks.lose(file);
  }

  void damage(Path file) {
    isDamaged = true;
    site.tell(this + ": a bit flips in " + file);
    disks.damage(file);
  }

  /**
   * Leaves a file in the store's directory, which the user removes when the node has refused it.
   */
  void addUsersFile() {
    try {
      new DiskDirectory(storePath()).create();
      Files.writeString(usersFile(), "not the node's");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path usersFile() {
    return storePath().resolve("notes");
  }

  boolean hasUsersFile() {
    return disks.peek(usersFile()).filter(it -> it.length > 0).isPresent();
  }

  private boolean removeUsersFileIfNamedIn(String refusal) {
    try {
      boolean isNamed = refusal.contains(usersFile().toString());
      if (isNamed) {
        site.count(this, "user's file refused");
        Files.delete(usersFile());
        new DiskDirectory(storePath()).force();
      }
      return isNamed;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sets what happens when the store links or is restored, and after the process has ended. */
  void setFaults(BiConsumer<Machine, Boolean> atDelicateStep, Consumer<Machine> whenDown) {
    this.atDelicateStep = atDelicateStep;
    this.whenDown = whenDown;
  }

  void onDelicateStep(boolean isFetch) {
    atDelicateStep.accept(this, isFetch);
  }

  void start() {
    if (isOff || process != null) {
      return;
    }
    if (site.timeline().nanos() < downUntilNanos) {
      site.timeline().after(downUntilNanos - site.timeline().nanos(), this::start);
      return;
    }
    site.tell(this + " starts");
    process = new StoreNode(site, this);
    try {
      new DiskDirectory(storePath()).create();
    } catch (IOException e) {
      crash();
      return;
    }
    try {
      process.start(members, isJoining);
    } catch (IOException e) {
      String why = "does not start: " + e.getMessage();
      boolean hasLogNoRoom = why.contains("cannot prepare the next");
      onEnded(why, hasLogNoRoom || removeUsersFileIfNamedIn(why));
    }
  }

  void onStopped(String why) {
    onEnded(
        why,
        site.badCommands.explains(this, why)
            || why.contains(SimulatedFileSystem.NO_SPACE)
            || (isDamaged && why.contains("damaged")));
  }

  /** Checks invariant I18. */
  private void onEnded(String why, boolean isExplained) {
    if (!disks.isHalted()) {
      site.tell(this + " " + why);
      downUntilNanos = site.timeline().nanos() + Site.SECONDS;
      if (!isExplained && !process().orElseThrow().store().hasFailed()) {
        site.fail("I18", this + " " + why);
      }
    }
    crash();
  }

  /** Kills the process or cuts the power. */
  void crash() {
    process().ifPresent(StoreNode::end);
    process = null;
    site.network().kill(self.address());
    if (site.random().chance(0.5)) {
      site.count(this, "power cut");
      disks.losePower();
    } else {
      site.count(this, "process killed");
      disks.killProcess();
    }
    whenDown.accept(this);
    site.timeline().after(site.random().tailed(50 * Site.MILLIS, 300 * Site.MILLIS), this::start);
  }

  /** Closes the node while the load and the other faults go on, and then ends its process. */
  void stop() {
    StoreNode closing = process;
    if (closing == null) {
      return;
    }
    site.count(this, "orderly stop");
    long before = closing.node().details().snapshotSlot();
    closing.node().close();
    if (closing.node().details().snapshotSlot() > before) {
      site.count(this, "snapshot at a stop");
    }
    if (closing.equals(process)) {
      crash();
    }
  }

  void crashFor(long nanos) {
    downUntilNanos = site.timeline().nanos() + nanos;
    crash();
  }

  void switchOff() {
    isOff = true;
    crash();
  }

  @Override
  public String toString() {
    return "node " + self.host();
  }
}
