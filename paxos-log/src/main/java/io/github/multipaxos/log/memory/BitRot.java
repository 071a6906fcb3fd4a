package io.github.multipaxos.log.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Corrupts stored data (bit rot). Remembers the corrupted sectors, so that the simulator can
 * restore them if the log refuses to open.
 */
final class BitRot {

  private final Names names;
  private final Draws random;
  private final List<Rot> rots = new ArrayList<>();
  private final List<Rot> tolerated = new ArrayList<>();

  private record Rot(Inode inode, int at, byte bits) {}

  BitRot(Names names, Draws random) {
    this.names = names;
    this.random = random;
  }

  /** Flips a bit of the last file with a matching name. Returns whether there is such a file. */
  boolean flipBit(Predicate<String> which) {
    List<Inode> files = filled(which);
    if (files.isEmpty()) {
      return false;
    }
    Inode last = files.get(files.size() - 1);
    last.rot(random.below(last.size()));
    return true;
  }

  /**
   * Corrupts {@code sectors} sectors of files with matching names. Returns whether there are such
   * files.
   */
  boolean corruptSectors(Predicate<String> which, int sectors) {
    List<Inode> files = filled(which);
    for (int i = 0; i < sectors && !files.isEmpty(); i++) {
      Inode file = files.get(random.below(files.size()));
      Rot rot = new Rot(file, random.below(file.size()), (byte) random.between(1, 255));
      if (!file.isRotten(rot.at())) {
        file.rotSector(rot.at(), rot.bits());
        rots.add(rot);
      }
    }
    return !files.isEmpty();
  }

  private List<Inode> filled(Predicate<String> which) {
    List<Inode> files = files(which);
    files.removeIf(file -> file.size() == 0);
    return files;
  }

  /** Returns the files with matching names, in the order of names. */
  private List<Inode> files(Predicate<String> which) {
    List<Inode> files = new ArrayList<>();
    names.forEach(
        (name, inode) -> {
          if (which.test(name)) {
            files.add(inode);
          }
        });
    return files;
  }

  /**
   * Repairs all sectors that were corrupted since {@link #tolerateRot}. Also repairs older
   * corruption in the last file, in name order, that matches {@code which}. That file may have had
   * another name when it was corrupted. Returns whether anything was repaired.
   */
  boolean repair(Predicate<String> which) {
    List<Inode> files = files(which);
    List<Rot> repaired = new ArrayList<>(rots);
    if (!files.isEmpty()) {
      Inode doubted = files.get(files.size() - 1);
      tolerated.stream().filter(rot -> rot.inode() == doubted).forEach(repaired::add);
    }
    repaired.removeIf(rot -> !rot.inode().isRotten(rot.at()));
    repaired.forEach(rot -> rot.inode().repairSector(rot.at(), rot.bits()));
    rots.clear();
    return !repaired.isEmpty();
  }

  /**
   * Records that the log has opened despite the corrupt sectors. From now on, {@link #repair}
   * restores these sectors only if they are in the last file.
   */
  void tolerateRot() {
    tolerated.removeIf(rot -> !rot.inode().isRotten(rot.at()));
    tolerated.addAll(rots);
    rots.clear();
  }
}
