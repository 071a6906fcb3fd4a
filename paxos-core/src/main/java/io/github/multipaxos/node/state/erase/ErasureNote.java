package io.github.multipaxos.node.state.erase;

import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Identity;
import java.nio.ByteBuffer;

/**
 * The command in which a member asks for an erasure, or reports on its own part in one (rule L19).
 *
 * <p>Logs store it in the form of an announcement with one name, and with a boot count that no real
 * announcement has.
 *
 * @param slot the slot of the request on which it reports; 0 in a request. In {@link Kind#SAMPLE},
 *     the last slot that the member had applied
 * @param remainders in {@link Kind#DONE}, the sum of the flags for what the member cannot erase
 * @param needsAbove a witness needs a snapshot above this slot from the leader; otherwise 0
 */
public record ErasureNote(Kind kind, long slot, int remainders, long needsAbove) {

  /** The flag of a member that has a store on disk. */
  public static final int STORE = 1;

  /** The flag of a member that keeps directories which were set aside. */
  public static final int SET_ASIDE = 2;

  /** The flag of a member whose log has no eraser. */
  public static final int CUSTOM_LOG = 4;

  /** The length of an encoded note. */
  public static final int BYTES = 23;

  /** Only has every replica hash its state, because no sample is as old as its slot. */
  public static final ErasureNote HASH = new ErasureNote(Kind.SAMPLE, -1, 0, 0);

  private static final long BOOT = Long.MIN_VALUE;
  private static final byte FORMAT = 1;

  /** What a note says. Its letter is stored. */
  public enum Kind {
    REQUEST('R'),
    REQUEST_WITH_SET_ASIDE('A'),
    /** Has every replica with a large state take a sample, unless it has one after the slot. */
    SAMPLE('M'),
    WORKING('W'),
    DONE('D'),
    /** The member's state after a restart differs from the one before. */
    REPLAY_DIFFERS('P'),
    /** No majority has confirmed the member's hash. */
    NOT_AGREED('H'),
    SNAPSHOT_FAILED('S'),
    FILES_FAILED('F');

    private final char letter;

    Kind(char letter) {
      this.letter = letter;
    }

    /** Returns whether a member that reports this has met an obstacle. */
    public boolean isObstacle() {
      return compareTo(DONE) > 0;
    }

    private static Kind of(byte letter) {
      for (Kind kind : values()) {
        if (kind.letter == letter) {
          return kind;
        }
      }
      throw new IllegalArgumentException(
          "a note on an erasure has the kind " + letter + "; run the release that wrote it");
    }
  }

  public static ErasureNote request(boolean includesSetAside) {
    return new ErasureNote(includesSetAside ? Kind.REQUEST_WITH_SET_ASIDE : Kind.REQUEST, 0, 0, 0);
  }

  /** Returns the id of a note. The numbers start at 1 in each boot. */
  public static CommandId id(Identity member, long number) {
    return new CommandId(member.node(), BOOT, (member.boot() << Integer.SIZE) + number);
  }

  /** Returns whether the commands are such notes. */
  public static boolean isIn(CommandRun run) {
    return run.boot() == BOOT;
  }

  /** Returns whether the command with this id is such a note. */
  public static boolean hasId(CommandId id) {
    return id.boot() == BOOT;
  }

  /** Returns whether this reports the end of the erasure of a slot, or of a later one. */
  public boolean isDoneThrough(long requestSlot) {
    return kind == Kind.DONE && slot >= requestSlot;
  }

  public byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .put(FORMAT)
        .putLong(slot)
        .putLong(needsAbove)
        .putInt(2) // the length of the name
        .put((byte) kind.letter)
        .put((byte) ('0' + remainders))
        .array();
  }

  public static ErasureNote decode(ByteBuffer in) {
    if (in.remaining() != BYTES || in.get() != FORMAT) {
      throw new IllegalArgumentException(
          "a note on an erasure has another format; run the release that wrote it");
    }
    long slot = in.getLong();
    long needsAbove = in.getLong();
    in.position(in.position() + Integer.BYTES);
    return new ErasureNote(Kind.of(in.get()), slot, in.get() - '0', needsAbove);
  }
}
