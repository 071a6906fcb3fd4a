package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks, during one process, what a node does to its store. Looks at files without side effects.
 */
final class StoreWatch implements TableStore.Observer {
  private final StoreSite site;
  private final Machine machine;
  private final RecoveredState log = new RecoveredState();

  /** How many commands the store had in intact files at the start. */
  private final int intactCommands;

  private boolean isStarting = true;
  private boolean isRestored;
  private boolean isFetching;
  private boolean isSetBack;
  private long restoredSlot;

  StoreWatch(StoreSite site, Machine machine) {
    this.site = site;
    this.machine = machine;
    this.intactCommands =
        intactCommandsIn(machine.storePath(), machine.cluster().kind().hasMarks());
  }

  /** Checks invariant I33 if the files must be whole. Returns 0 unless they are. */
  private int intactCommandsIn(Path directory, boolean mustBeWhole) {
    Path manifest = directory.resolve(TableStore.MANIFEST);
    if (machine.disks().peek(manifest).isEmpty()) {
      return 0;
    }
    Optional<TableStore.Contents> contents = linesOf(manifest).map(TableStore.Contents::of);
    List<String> broken =
        contents.map(TableStore.Contents::tables).orElse(List.of(TableStore.MANIFEST)).stream()
            .filter(name -> linesOf(directory.resolve(name)).isEmpty())
            .toList();
    if (!broken.isEmpty() && mustBeWhole && !machine.isDamaged()) {
      site.fail(
          "I33",
          machine + " has a healthy disk, but " + broken + " in " + directory + " are broken");
    }
    return broken.isEmpty() ? contents.orElseThrow().commands() : 0;
  }

  private Optional<List<String>> linesOf(Path file) {
    return machine.disks().peek(file).flatMap(Tables::decode);
  }

  void onReplayed(LogRecord record) {
    log.add(record);
  }

  void onSnapshotPart() {
    isFetching = true;
  }

  @Override
  public void onApplied(int before, long command) {
    site.badCommands.onApply(machine, before);
    machine.cluster().history().onApplied(machine, before, command);
  }

  @Override
  public void onRestore(Path files) {
    int given = intactCommandsIn(files, true);
    isRestored = true;
    isSetBack = isStarting && given < intactCommands;
    if (machine.hasUsersFile()) {
      site.fail("I34", machine + " erases a file that was there before its first start");
    }
    site.count(machine, isFetching ? "snapshot fetched" : "store restored");
    machine.onDelicateStep(isFetching);
    isFetching = false;
  }

  @Override
  public void onEndSlot(long slot) {
    restoredSlot = slot;
  }

  @Override
  public void onLinked() {
    site.count("files linked");
    if (machine.isDamaged()) {
      requireNoCertifiedDamage();
    }
    machine.onDelicateStep(false);
  }

  /** Checks invariant I33 for the files of snapshots, which are named after their hashes. */
  private void requireNoCertifiedDamage() {
    for (String name : machine.disks().namesIn(machine.dataPath())) {
      Path file = machine.dataPath().resolve(name);
      if (name.startsWith("file-") && linesOf(file).isEmpty()) {
        FileEntry.Hasher hasher = new FileEntry.Hasher();
        hasher.add(ByteBuffer.wrap(machine.disks().peek(file).orElseThrow()));
        if (name.equals(LogFormat.pooledName(hasher.finish(name).hash()))) {
          site.fail("I33", machine + " has taken the damaged " + name + " for an intact file");
        }
      }
    }
  }

  /**
   * Checks invariant I34 after a start: the log leads from the restored state to the erased one.
   */
  void onStarted() {
    isStarting = false;
    if (!isRestored && intactCommands > 0) {
      site.count(machine, "store kept");
    }
    if (isSetBack && restoredSlot + 1 < log.firstRetained()) {
      site.fail(
          "I34",
          machine
              + " replaces an intact store of "
              + intactCommands
              + " commands by the state of slot "
              + restoredSlot
              + ", but its log begins at "
              + log.firstRetained());
    }
  }
}
