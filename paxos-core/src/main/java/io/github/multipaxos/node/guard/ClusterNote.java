package io.github.multipaxos.node.guard;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.protocol.epoch.Tie;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A command in which a member tells all others about the state, from level 11 on. No snapshot keeps
 * a note, and a note may be chosen twice.
 *
 * @param value a number whose meaning the kind gives
 * @param detail a second such number
 */
public record ClusterNote(Kind kind, long value, long detail) {

  private static final long BOOT = Long.MIN_VALUE + 1;
  private static final byte FORMAT = 3;
  private static final byte MILESTONE_FORMAT = 4;
  private static final int BYTES = 2 + 2 * Long.BYTES;

  /** What a note says. Its letter is stored. */
  public enum Kind {
    /** The member's tables have reached their limit, which is the value, in bytes (rule BD5). */
    FULL('F'),
    /** The replicas differ. The value and the detail are those of the {@link Tie} (rule BD8). */
    DISPUTED('D'),
    /** The replicas are to compare a new sample. The value is the slot of the tie. */
    COMPARE('C'),
    /** The dispute is over. The value is the slot of its tie, the detail that of the agreement. */
    SETTLED('S'),
    /** The leader has a snapshot of the milestone in the value, from level 12 on (rule RL11). */
    MILESTONE('M');

    private final char letter;

    Kind(char letter) {
      this.letter = letter;
    }

    private byte format() {
      return this == MILESTONE ? MILESTONE_FORMAT : FORMAT;
    }
  }

  /** Returns whether the commands are such notes. */
  public static boolean isIn(CommandRun run) {
    return run.boot() == BOOT;
  }

  /** Returns whether the command with this id is such a note. */
  public static boolean hasId(CommandId id) {
    return id.boot() == BOOT;
  }

  /**
   * Returns the message that has a leader propose this note.
   *
   * @param number counts the member's notes of all kinds, from 1 in each boot
   */
  public Forward forward(Ballot leader, Identity member, long number) {
    CommandId id = new CommandId(member.node(), BOOT, (member.boot() << Integer.SIZE) + number);
    return new Forward(leader, CommandList.numbered(id, List.of(encode())));
  }

  /** Returns whether all replicas take a sample of a large state after this note. */
  boolean demandsSample() {
    return kind == Kind.COMPARE;
  }

  /** Returns the note in words. */
  public String text() {
    String meaning =
        switch (kind) {
          case FULL -> "the tables have reached " + value + " bytes";
          case DISPUTED -> "the replicas differ " + new Tie(value, detail).text();
          case COMPARE -> "the replicas that differed at slot " + value + " compare again";
          case SETTLED ->
              "the replicas that differed at slot " + value + " agree at slot " + detail;
          case MILESTONE -> "a snapshot takes the place of the decrees up to slot " + value;
        };
    return kind + ": " + meaning;
  }

  public byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .put(kind.format())
        .put((byte) kind.letter)
        .putLong(value)
        .putLong(detail)
        .array();
  }

  public static ClusterNote decode(ByteBuffer in) {
    if (in.remaining() == BYTES) {
      byte format = in.get();
      byte letter = in.get();
      for (Kind kind : Kind.values()) {
        if (kind.format() == format && kind.letter == letter) {
          return new ClusterNote(kind, in.getLong(), in.getLong());
        }
      }
    }
    throw new IllegalArgumentException(
        "a note of a member has another format; run the release that wrote it");
  }
}
