package io.github.multipaxos.protocol.step;

import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The place of a command among those that the tasks of a leader propose with their grants (rule
 * C12). In a batch, a <i>grant note</i> precedes such commands, so their own bytes are unchanged.
 *
 * @param token the token of the grant, which is the slot of its leader's barrier
 * @param number counts such commands of one process, in the order of their calls
 * @param isFirst whether the command begins a chain, and so needs no predecessor
 */
public record GrantMark(long token, long number, boolean isFirst) {

  private static final long BOOT = Long.MIN_VALUE + 2;
  private static final byte FORMAT = 6;
  private static final int BYTES = 2 + 2 * Long.BYTES + Integer.BYTES;

  /**
   * A grant note. The marked commands have its origin, and begin with its sequence number.
   *
   * @param first the mark of the first of them
   */
  public record Note(CommandId id, GrantMark first, int count) {

    /** Returns whether the command with this id is a grant note. */
    public static boolean hasId(CommandId id) {
      return id.boot() == BOOT;
    }

    /** Returns whether the commands are grant notes. */
    public static boolean isIn(CommandRun run) {
      return run.boot() == BOOT;
    }

    /** Reads a note, and throws an {@link IllegalArgumentException} if it has another format. */
    public static Note decode(CommandId id, ByteBuffer in) {
      if (in.remaining() != BYTES || in.get() != FORMAT) {
        throw new IllegalArgumentException(
            "a note of a grant has another format; run the release that wrote it");
      }
      return new Note(id, new GrantMark(in.getLong(), in.getLong(), in.get() != 0), in.getInt());
    }

    /** Returns whether this note marks a command. */
    public boolean covers(CommandId command) {
      long index = command.sequence() - id.sequence();
      return command.origin().equals(id.origin()) && index >= 0 && index < count;
    }

    /** Returns the note in words. */
    public String text() {
      return "GRANT: the next %s commands count only in the term %s, from its number %s on"
          .formatted(count, first.token, first.number);
    }
  }

  /** Returns the mark of the command that comes so many places later in the same chain. */
  public GrantMark plus(long places) {
    return places == 0 ? this : new GrantMark(token, number + places, false);
  }

  /** Returns the note for commands of which the first has this mark. */
  public CommandRun noteFor(CommandRun run) {
    ByteBuffer out = ByteBuffer.allocate(BYTES).put(FORMAT).putLong(token).putLong(number);
    out.put((byte) (isFirst ? 1 : 0)).putInt(run.size());
    CommandId id = new CommandId(run.origin(), BOOT, run.firstSequence());
    return CommandList.numbered(id, List.of(out.array())).runs().getFirst();
  }
}
