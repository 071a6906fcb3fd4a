package io.github.multipaxos.model;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The boot history of a data directory: how many times it has been opened, and a random id for each
 * opening (rule N1). A <em>boot</em> is one start of the node, not of its machine. A directory and
 * its copy have the same history until the copy is made, and diverge from then on.
 *
 * <p>Every peer receives the history, so its size is limited: only the ids of the last {@value
 * #MAX_BOOT_IDS} boots are kept.
 *
 * @param boot the boot count, which is incremented each time the directory is opened
 * @param bootIds the random boot ids, the latest first; at most {@value #MAX_BOOT_IDS}
 */
public record Boots(long boot, List<Long> bootIds) {

  /** The maximum number of boot ids in the history; the oldest ids are dropped first. */
  public static final int MAX_BOOT_IDS = 256;

  /** The history of a directory that has never been opened. */
  public static final Boots NONE = new Boots(0, List.of());

  /**
   * Checks that the history has at most one random id per boot, and at most {@link #MAX_BOOT_IDS}.
   */
  public Boots {
    bootIds = List.copyOf(bootIds);
    if (bootIds.size() > Math.min(boot, MAX_BOOT_IDS)) {
      throw new IllegalArgumentException(
          "boot history has "
              + bootIds.size()
              + " boot ids for "
              + boot
              + " boots; the limit is "
              + MAX_BOOT_IDS);
    }
  }

  /**
   * Returns a boot history with the given boot count and a single random id, that of the latest
   * boot.
   */
  public static Boots latest(long boot, long bootId) {
    return new Boots(boot, List.of(bootId));
  }

  /** Returns this history extended by one more node start, whose random id is {@code bootId}. */
  public Boots opened(long bootId) {
    List<Long> more = new ArrayList<>();
    more.add(bootId);
    more.addAll(bootIds.subList(0, Math.min(bootIds.size(), MAX_BOOT_IDS - 1)));
    return new Boots(Math.addExact(boot, 1), more);
  }

  /** Returns the random id of the latest boot. The history must not be empty. */
  public long bootId() {
    return bootIds.get(0);
  }

  /** Returns the random id of a boot; empty if the history no longer contains that boot. */
  public OptionalLong bootIdOf(long ofBoot) {
    boolean isKnown = ofBoot <= boot && ofBoot > boot - bootIds.size();
    return isKnown ? OptionalLong.of(bootIds.get((int) (boot - ofBoot))) : OptionalLong.empty();
  }

  /** Returns the boot count, the random id of the latest boot, and the number of stored ids. */
  @Override
  public String toString() {
    String bootId = bootIds.isEmpty() ? "" : " with id " + Long.toHexString(bootId());
    return boot + bootId + ", knows " + bootIds.size();
  }
}
