package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.simulation.engine.Timeline;
import io.github.multipaxos.testkit.simulation.engine.TimelineThreads;
import org.jspecify.annotations.Nullable;

/** The real file log on a simulated disk. */
final class FileStorage implements Storage, ReplaceableDisk {

  private static final long MICROS = 1_000;
  private static final long MILLIS = 1_000_000;
  private static final int BLOCK_BYTES = 512;

  /** The size of the identity file and the peers file. */
  private static final long FIXED_BYTES = 52 << 10;

  /**
   * How many segments are in use without being full: the oldest is needed only in part, the newest
   * is filled in part, and the next one is preallocated.
   */
  private static final int PARTIAL_SEGMENTS = 3;

  private final Timeline timeline;
  private final RandomSource random;
  private final Faults faults;
  private final SimulatedDirectory own;
  private SimulatedDirectory directory;
  private SimulatedDirectory backup;
  private final FileLogOptions options;
  private @Nullable TimelineThreads threads;
  private long meanSyncNanos;
  private long stalledUntilNanos;
  private boolean isFaultFree;

  FileStorage(Timeline timeline, RandomSource random, Faults faults, String path) {
    this.timeline = timeline;
    this.random = random;
    this.faults = faults;
    this.own = new SimulatedDirectory(path, random.fork()::nextLong);
    this.directory = own;
    this.backup = own;
    this.meanSyncNanos =
        100 * MICROS + (long) (faults.degree(Fault.SLOW_DISK) * random.fraction() * 300 * MILLIS);
    this.options =
        new FileLogOptions(
            BLOCK_BYTES * random.between(8, 256), BLOCK_BYTES, Durability.FSYNC, 1L << 30);
  }

  @Override
  public DurableLog log() {
    TimelineThreads own = new TimelineThreads(timeline, this::syncNanos);
    threads = own;
    if (!isFaultFree && random.chance(0.3 * faults.degree(Fault.CRASH))) {
      directory.losePowerAfter(
          random.below(40)); // soon, so that power may fail while the log is opened
    }
    return SimulatedLog.in(directory, options, own, random::nextLong);
  }

  /** Returns the directory that is mounted now. */
  SimulatedDirectory directory() {
    return directory;
  }

  private long syncNanos() {
    return Math.max(0, stalledUntilNanos - timeline.nanos())
        + random.tailed(30 * MICROS, meanSyncNanos);
  }

  @Override
  public void crash(boolean isPowerLost) {
    if (threads != null) {
      threads.stop();
      threads = null;
    }
    directory.disableFaults();
    if (isPowerLost) {
      directory.restartMachine();
    } else {
      directory.killProcess();
    }
  }

  @Override
  public void stall(long untilNanos) {
    stalledUntilNanos = Math.max(stalledUntilNanos, untilNanos);
  }

  @Override
  public void failNext() {
    switch (random.below(3)) {
      case 0 -> fillUp(directory);
      case 1 -> directory.losePowerAfter(random.below(20));
      default -> directory.failNext();
    }
  }

  /**
   * Fills the disk. After a while there is space again, and the log must continue without a
   * restart.
   */
  private void fillUp(SimulatedDirectory full) {
    full.capacityBytes(full.bytes());
    timeline.after(random.below(30_000 * MILLIS), () -> full.capacityBytes(Long.MAX_VALUE));
  }

  @Override
  public boolean rotSnapshot() {
    return directory.rot(name -> name.startsWith("snapshot-") && name.endsWith(".bin"));
  }

  @Override
  public boolean rotLog() {
    return directory.rotSectors(FileStorage::isSegment, random.below(3) + 1);
  }

  private static boolean isSegment(String name) {
    return name.startsWith("segment-");
  }

  @Override
  public boolean repairLog() {
    return directory.repair(FileStorage::isSegment);
  }

  @Override
  public void tolerateRot() {
    directory.tolerateRot();
  }

  @Override
  public void backUp() {
    backup = directory.copy();
  }

  @Override
  public void writeBackPeers() {
    directory.writeBack("peers");
  }

  @Override
  public void replaceByEmpty() {
    directory = own.blank();
  }

  @Override
  public void replaceByBackup() {
    directory = backup;
  }

  @Override
  public void restoreOriginal() {
    directory = own;
  }

  @Override
  public boolean isPowerLost() {
    return directory.isPowerLost();
  }

  @Override
  public long growingBytes() {
    return directory.bytes() - FIXED_BYTES - PARTIAL_SEGMENTS * options.segmentBytes();
  }

  @Override
  public void disableFaults() {
    isFaultFree = true;
    meanSyncNanos = 100 * MICROS;
    stalledUntilNanos = 0;
    directory.disableFaults();
    if (threads != null) {
      threads.runPendingNow();
    }
  }
}
