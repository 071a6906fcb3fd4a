package io.github.multipaxos.protocol.epoch;

import io.github.multipaxos.model.StateHash;
import java.util.EnumSet;
import java.util.Set;

/**
 * The parts of a {@link StateHash} that replicas compare separately (rule L10). Each has some bits
 * of the basis and of the hash, so every transport carries them. A part without a basis is absent.
 */
public enum HashPart {
  /** The only part below level 7. */
  WHOLE("the state", -1, -1),
  /** Its basis is the bit that tells a hash with parts from a whole one. */
  COMMANDS("the applied and skipped commands", 1L << 62, 0xFFFF_0000_0000_0000L),
  DIGEST("the digest", 0x3FFF_FFFF_0000_0000L, 0x0000_FFFF_FF00_0000L),
  RESULTS("the results", 0xFFFF_FFFFL, 0xFF_FFFFL);

  private final String text;
  private final long basisBits;
  private final long hashBits;

  HashPart(String text, long basisBits, long hashBits) {
    this.text = text;
    this.basisBits = basisBits;
    this.hashBits = hashBits;
  }

  /** Returns the hash with this part added. All bits of both numbers must be well mixed. */
  public StateHash addTo(StateHash to, long basis, long hash) {
    long present = Long.lowestOneBit(basisBits);
    return new StateHash(
        to.slot(), to.basis() | present | (basis & basisBits), to.hash() | (hash & hashBits));
  }

  public boolean isIn(StateHash hash) {
    boolean hasParts = (hash.basis() & COMMANDS.basisBits) != 0;
    return this == WHOLE ? !hasParts : hasParts && (hash.basis() & basisBits) != 0;
  }

  /** Returns whether both have this part, computed in the same way. */
  public boolean isComparable(StateHash one, StateHash other) {
    return one.slot() == other.slot()
        && isIn(one)
        && isIn(other)
        && ((one.basis() ^ other.basis()) & basisBits) == 0;
  }

  boolean isEqual(StateHash one, StateHash other) {
    return isComparable(one, other) && ((one.hash() ^ other.hash()) & hashBits) == 0;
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
}
