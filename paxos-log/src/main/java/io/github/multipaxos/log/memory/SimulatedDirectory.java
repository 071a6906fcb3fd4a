package io.github.multipaxos.log.memory;

import io.github.multipaxos.log.file.StorageDirectory;
import io.github.multipaxos.log.file.StorageFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A directory in memory. After a loss of power, any unsynced sector may be lost, and so may the
 * latest unsynced file creations, renames and deletions. A test chooses the outcome with {@link
 * #afterCrash}; {@link #restartMachine} draws it from a seed. Not thread-safe.
 */
public final class SimulatedDirectory implements StorageDirectory {

  /** The unit that the disk writes completely or not at all. */
  public static final int SECTOR_BYTES = Inode.SECTOR_BYTES;

  private static final int PAGE_SECTORS = 4096 / SECTOR_BYTES;

  /** Called before every operation that changes something. May throw to make it fail. */
  public interface FileFault {
    /** Receives the operation and its file, such as {@code force identity}. */
    void before(String operation) throws IOException;
  }

  /** Decides which unsynced data survives a crash. */
  public interface Survival {
    /** Returns whether this unsynced sector has reached the disk. */
    boolean keepsSector(String name, int sector);

    /**
     * Returns how many of the oldest unsynced file creations, renames and deletions have reached
     * the disk.
     */
    int keepsChanges(int changes);
  }

  /** Loses all unsynced data. */
  public static final Survival NOTHING = survival(false);

  /** Keeps all unsynced data. */
  public static final Survival EVERYTHING = survival(true);

  private static Survival survival(boolean keeps) {
    return new Survival() {
      @Override
      public boolean keepsSector(String name, int sector) {
        return keeps;
      }

      @Override
      public int keepsChanges(int changes) {
        return keeps ? changes : 0;
      }
    };
  }

  private final String path;
  private final Draws random;
  private final Names names = new Names();
  private final DirectoryFaults faults;
  private final BitRot bitRot;
  private boolean isLocked;
  private long listedNames;

  /** Creates the empty directory {@code /simulated}, which records its {@link #operations}. */
  public SimulatedDirectory() {
    this("/simulated", new Draws(new Random(0)), true);
  }

  /**
   * Creates an empty directory for long runs, which does not record its operations.
   *
   * @param path the path that messages show
   * @param random decides which data survives
   */
  public SimulatedDirectory(String path, RandomGenerator random) {
    this(path, new Draws(random), false);
  }

  private SimulatedDirectory(String path, Draws random, boolean isRecording) {
    this.faults = new DirectoryFaults(isRecording);
    this.path = path;
    this.random = random;
    this.bitRot = new BitRot(names, random);
  }

  // Faults

  /**
   * Sets the fault injection callback, which is called before each operation, until the process is
   * killed.
   */
  public void fault(FileFault next) {
    faults.fault(next);
  }

  /** Makes all reads of the sector at this offset of a file fail. Returns this directory. */
  public SimulatedDirectory failReads(String name, long offset) {
    names.get(name).failReads(offset);
    return this;
  }

  /** Simulates a failed sync: the cached sectors of the file count as clean from now on. */
  public void forgetUnsynced(String name) {
    names.get(name).failToForce(sector -> false);
  }

  /** Replaces the content of a file without recording an operation. */
  public void damage(String name, byte[] bytes) {
    Inode inode = new Inode();
    inode.write(bytes, 0);
    inode.force();
    names.put(name, inode);
  }

  /** Deletes a file without recording an operation. */
  public void lose(String name) {
    names.remove(name);
  }

  /**
   * Lets {@code operations} more modifying operations succeed, and cuts the power during the next
   * one.
   */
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

  /** Cancels all planned faults. Does not restore power that has already failed. */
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
   * Repairs all sectors that were corrupted since {@link #tolerateRot}. Also repairs older
   * corruption in the last file, in name order, that matches {@code which}. That file may have had
   * another name when it was corrupted. Returns whether anything was repaired.
   */
  public boolean repair(Predicate<String> which) {
    return bitRot.repair(which);
  }

  /**
   * Records that the log has opened despite the corrupt sectors. From now on, {@link #repair}
   * restores these sectors only if they are in the last file.
   */
  public void tolerateRot() {
    bitRot.tolerateRot();
  }

  /** Handles the death of the process. Its writes remain in the page cache, synced or not. */
  public void killProcess() {
    isLocked = false;
    fault(operation -> {});
    if (isPowerLost()) {
      restartMachine();
    }
  }

  /**
   * Simulates a reboot after a power loss: discards a random part of the unsynced data, and
   * restores power.
   */
  public void restartMachine() {
    isLocked = false;
    faults.restorePower();
    names.restart(
        names.surviving(changes -> random.below(changes + 1)),
        name -> random.sectors(random.chance(0.5) ? 1 : PAGE_SECTORS));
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
    return new SimulatedDirectory(path, random, faults.isRecording());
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

  /** Returns a copy as it is found after a loss of power with the given outcome. */
  public SimulatedDirectory afterCrash(Survival survival) {
    Map<String, Inode> files = names.surviving(survival::keepsChanges);
    files.replaceAll((name, inode) -> inode.fork());
    SimulatedDirectory copy = blank();
    copy.names.restart(files, name -> sector -> survival.keepsSector(name, sector));
    return copy;
  }

  /** Returns the total size of the files. */
  public long bytes() {
    return names.bytes();
  }

  /** Returns the names of the files in order, even without power. */
  public List<String> names() {
    return names.all();
  }

  /** Returns a copy of the content of a file. */
  public byte[] bytes(String name) {
    return names.get(name).cached().clone();
  }

  /** Returns the unsynced sectors of a file. */
  public List<Integer> unsynced(String name) {
    return names.get(name).unsynced();
  }

  /** Returns how often the directory was listed, or a file was opened or read. */
  public long reads() {
    return faults.reads();
  }

  /** Returns how many names {@link #list} has returned in total. */
  public long listedNames() {
    return listedNames;
  }

  /**
   * Returns the modifying operations that were attempted, oldest first; empty if this directory
   * does not record them.
   */
  public List<String> operations() {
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
    faults.read();
    List<String> all = names.all();
    listedNames += all.size();
    return all;
  }

  @Override
  public StorageFile createFile(String name) throws IOException {
    if (names.has(name)) {
      throw new FileAlreadyExistsException(pathOf(name));
    }
    Inode inode = new Inode();
    inode.name(name);
    change("create " + name, map -> map.put(name, inode));
    return new SimulatedFile(inode, names, faults, random);
  }

  @Override
  public StorageFile openFile(String name) throws IOException {
    faults.read();
    return new SimulatedFile(names.find(name, pathOf(name)), names, faults, random);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Inode renamed = names.find(from, pathOf(from));
    change(
        "rename " + from + " " + to,
        map -> {
          Inode inode = map.remove(from);
          if (inode != null) {
            map.put(to, inode);
          }
        });
    renamed.name(to);
  }

  @Override
  public void delete(String name) throws IOException {
    names.find(name, pathOf(name));
    change("delete " + name, map -> map.remove(name));
  }

  private void change(String operation, Consumer<Map<String, Inode>> change) throws IOException {
    boolean isLast = faults.operate(operation);
    if (!isLast || random.chance(0.5)) {
      names.change(change);
    }
    faults.requirePower();
  }

  @Override
  public void force() throws IOException {
    boolean isLast = faults.operate("force directory");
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
