package io.github.multipaxos.testkit.simulation.disk;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A directory in memory. After a loss of power, a file lacks any part of the data that was not
 * synced, and the directory lacks its latest changes of names. Not thread-safe.
 */
public final class SimulatedDirectory implements StorageDirectory {

  private final String path;
  private final RandomSource random;
  private final Names names = new Names();
  private final DirectoryFaults faults = new DirectoryFaults();
  private final BitRot bitRot;
  private boolean isLocked;

  /**
   * Creates an empty directory.
   *
   * @param path the path that messages show
   * @param random decides which data survives
   */
  public SimulatedDirectory(String path, RandomSource random) {
    this.path = path;
    this.random = random;
    this.bitRot = new BitRot(names, random);
  }

  // Faults

  /** Makes power fail during the operation after {@code operations} more that change something. */
  public void losePowerAfter(long operations) {
    faults.losePowerAfter(operations);
  }

  /** Returns whether power has failed. Until it is restored, every operation fails. */
  public boolean isPowerLost() {
    return faults.isPowerLost();
  }

  /** Makes the next write or sync fail. */
  public void failNext() {
    faults.failNext();
  }

  /** Limits the total size of the files. */
  public void capacityBytes(long bytes) {
    faults.capacityBytes(bytes);
  }

  /** Cancels all planned faults. A loss of power that has already happened remains. */
  public void disableFaults() {
    faults.disableFaults();
  }

  /** Flips a bit of the last file with a matching name. Returns whether there is such a file. */
  public boolean rot(Predicate<String> which) {
    return bitRot.flipBit(which);
  }

  /**
   * Corrupts {@code sectors} sectors of files with matching names, which {@link #repair} can undo.
   * Returns whether there are such files.
   */
  public boolean rotSectors(Predicate<String> which, int sectors) {
    return bitRot.corruptSectors(which, sectors);
  }

  /**
   * Repairs all sectors that were corrupted since {@link #tolerateRot}, and all corrupt sectors of
   * the last file with a matching name that were never overwritten. That file may have had another
   * name when it was corrupted. Returns whether anything was repaired.
   */
  public boolean repair(Predicate<String> which) {
    return bitRot.repair(which);
  }

  /** Handles the opening of a log despite its corruption, which therefore remains. */
  public void tolerateRot() {
    bitRot.tolerateRot();
  }

  /** Handles the death of the process. Its writes remain in the page cache, synced or not. */
  public void killProcess() {
    isLocked = false;
    if (isPowerLost()) {
      restartMachine();
    }
  }

  /** Simulates a loss of power, unless power has already failed, and restores power. */
  public void restartMachine() {
    isLocked = false;
    faults.restorePower();
    names.losePower(random);
  }

  /**
   * Writes the cached content of a file to the disk, as the operating system does after a while.
   */
  public void writeBack(String name) {
    names.forEach(
        (each, inode) -> {
          if (each.equals(name) && !isPowerLost()) {
            inode.force();
          }
        });
  }

  /** Returns an empty directory with the same path. */
  public SimulatedDirectory blank() {
    return new SimulatedDirectory(path, random);
  }

  /** Returns a copy of this directory, with everything durable. */
  public SimulatedDirectory copy() {
    SimulatedDirectory copy = blank();
    copy.names.copy(names);
    return copy;
  }

  /** Returns a copy as it is found after a crash of the process: unsynced data stays unsynced. */
  public SimulatedDirectory afterKill() {
    SimulatedDirectory copy = blank();
    copy.names.fork(names);
    return copy;
  }

  /** Returns a copy that contains only the durable names and data. */
  public SimulatedDirectory afterPowerCut() {
    SimulatedDirectory copy = afterKill();
    copy.names.discardUnsynced();
    return copy;
  }

  /** Returns the total size of the files. */
  public long bytes() {
    return names.bytes();
  }

  /** Returns how many operations have changed something so far. */
  public long operations() {
    return faults.operations();
  }

  // Operations of the log

  @Override
  public String pathOf(String name) {
    return path + "/" + name;
  }

  @Override
  public void create() throws IOException {
    faults.requirePower();
  }

  @Override
  public List<String> list() throws IOException {
    faults.requirePower();
    return names.all();
  }

  @Override
  public StorageFile createFile(String name) throws IOException {
    if (names.has(name)) {
      throw new FileAlreadyExistsException(pathOf(name));
    }
    Inode inode = new Inode();
    change(map -> map.put(name, inode));
    return new SimulatedFile(inode, names, faults, random);
  }

  @Override
  public StorageFile openFile(String name) throws IOException {
    faults.requirePower();
    return new SimulatedFile(names.find(name, pathOf(name)), names, faults, random);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    names.find(from, pathOf(from));
    change(
        map -> {
          Inode inode = map.remove(from);
          if (inode != null) {
            map.put(to, inode);
          }
        });
  }

  @Override
  public void delete(String name) throws IOException {
    names.find(name, pathOf(name));
    change(map -> map.remove(name));
  }

  private void change(Consumer<Map<String, Inode>> change) throws IOException {
    boolean isLast = faults.operate();
    if (!isLast || random.chance(0.5)) {
      names.change(change);
    }
    faults.requirePower();
  }

  @Override
  public void force() throws IOException {
    boolean isLast = faults.operate();
    if (!isLast || random.chance(0.5)) {
      names.force();
    }
    faults.requirePower();
  }

  @Override
  public Closeable lock(String name) throws IOException {
    faults.requirePower();
    if (isLocked) {
      throw new IOException(path + " is already open");
    }
    isLocked = true;
    return () -> isLocked = false;
  }

  @Override
  public String toString() {
    return path;
  }
}
