package io.github.multipaxos.protocol.epoch;

import io.github.multipaxos.model.StateHash;
import java.util.EnumSet;
import java.util.Set;

/**
 * The parts of a {@link StateHash} that replicas compare separately (rule L10). Each has some bits
 * of the basis and of the hash, so every transport carries them. A part without a basis is absent.
 *
 * <p>From level 12 on, the hash of a state with tables {@linkplain #withRoomForKeys has room} for a
 * fourth part (rule RL4). The lowest two bits of its basis are then binary 10. No other hash with
 * parts has that value, because it sets the lowest bit of each part that is present.
 */
public enum HashPart {
  /** The only part below level 7. */
  WHOLE("the state", -1, -1),

  /** Its basis is the bit that tells a hash with parts from a whole one. */
  COMMANDS("the applied and skipped commands", 1L << 62, 0xFFFF_0000_0000_0000L),

  DIGEST("the digest", 0x3FFF_FFFF_0000_0000L, 0x0000_FFFF_FF00_0000L),

  RESULTS("the results", 0xFFFF_FFFFL, 0xFF_FFFFL),

  /** Every release computes it alike, so its basis only says that it is present. */
  KEYS("the keys of the tables", 0b100, OrderComparison.ORDER_BITS);

  /** A command version alone would leave the stored rows where the new code does not look. */
  private static final String MOVED_ROWS =
      " If stored rows of a table must move or get a new form, as when a record is split, also use declareMigration(…).";

  private static final long LAYOUT_BITS = 0b11;
  private static final long HAS_ROOM = 0b10;

  private final String text;
  private final long basisBits;
  private final long hashBits;

  HashPart(String text, long basisBits, long hashBits) {
    this.text = text;
    this.basisBits = basisBits;
    this.hashBits = hashBits;
  }

  /** Returns a hash to which {@link #KEYS} can be added, from one that has no order. */
  public static StateHash withRoomForKeys(StateHash hash) {
    StateHash room =
        new StateHash(
            hash.slot(),
            (hash.basis() & ~RESULTS.basisBits) | HAS_ROOM,
            hash.hash() & ~KEYS.hashBits);
    return RESULTS.isIn(hash) ? RESULTS.addTo(room, hash.basis(), hash.hash()) : room;
  }

  private static boolean hasRoom(StateHash hash) {
    return COMMANDS.isIn(hash) && (hash.basis() & LAYOUT_BITS) == HAS_ROOM;
  }

  private long basisBitsIn(StateHash hash) {
    return switch (this) {
      case KEYS -> hasRoom(hash) ? basisBits : 0;
      case RESULTS -> hasRoom(hash) ? basisBits & ~(LAYOUT_BITS | KEYS.basisBits) : basisBits;
      default -> basisBits;
    };
  }

  private long hashBitsIn(StateHash hash) {
    return this != KEYS && hasRoom(hash) ? hashBits & ~KEYS.hashBits : hashBits;
  }

  /** Returns the hash with this part added. All bits of both numbers must be well mixed. */
  public StateHash addTo(StateHash to, long basis, long hash) {
    long bits = basisBitsIn(to);
    return new StateHash(
        to.slot(),
        to.basis() | Long.lowestOneBit(bits) | (basis & bits),
        to.hash() | (hash & hashBitsIn(to)));
  }

  /** Returns a hash with this part of another one added, and with the layout that it needs. */
  StateHash copy(StateHash from, StateHash to) {
    long layout = hasRoom(from) && (this == RESULTS || this == KEYS) ? HAS_ROOM : 0;
    return new StateHash(
        to.slot(),
        to.basis() | layout | (from.basis() & basisBitsIn(from)),
        to.hash() | (from.hash() & hashBitsIn(from)));
  }

  public boolean isIn(StateHash hash) {
    boolean hasParts = (hash.basis() & COMMANDS.basisBits) != 0;
    return this == WHOLE ? !hasParts : hasParts && (hash.basis() & basisBitsIn(hash)) != 0;
  }

  /** Returns whether both have this part, computed in the same way. */
  public boolean isComparable(StateHash one, StateHash other) {
    return one.slot() == other.slot()
        && isIn(one)
        && isIn(other)
        && (one.basis() & basisBitsIn(one)) == (other.basis() & basisBitsIn(other));
  }

  /** Returns whether this part is comparable and equal in both. */
  public boolean isEqual(StateHash one, StateHash other) {
    return isComparable(one, other)
        && ((one.hash() ^ other.hash()) & hashBitsIn(one) & hashBitsIn(other)) == 0;
  }

  /** Returns the parts which prove that two replicas have diverged. */
  public static Set<HashPart> differing(StateHash one, StateHash other) {
    Set<HashPart> parts = EnumSet.allOf(HashPart.class);
    parts.removeIf(part -> !part.isComparable(one, other) || part.isEqual(one, other));
    return parts;
  }

  /** Returns the part in words. */
  public String text() {
    return text;
  }

  /** Tells the author of a new release what makes these parts differ, and how to repair it. */
  public static String adviceOn(Set<HashPart> differing) {
    if (differing.contains(KEYS)) {
      return "it adds or removes other rows than the previous release. A command or a timer may"
          + " change its effect only from a new command version on: raise newestCommandVersion(),"
          + " and test at.commandVersion()."
          + MOVED_ROWS
          + " Make an index unique with uniqueWhen(…). Give a renamed"
          + " table its old name with @StoredName. Keep a table until it is empty, or list it in"
          + " @RemovedComponents(discard = …). If a removed table has affected other tables, as in a"
          + " migration or through its timers, first run 'paxos snapshot' on every member with the"
          + " previous release";
    }
    return "an existing command may change its effect or its result only from a new command"
        + " version on: raise newestCommandVersion(), and test at.commandVersion()."
        + MOVED_ROWS
        + " The initial"
        + " state may never change. If only digest() or the stored form of rows has changed, raise"
        + " digestOnlyVersion()";
  }
}
