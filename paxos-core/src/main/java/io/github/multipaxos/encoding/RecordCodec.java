package io.github.multipaxos.encoding;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Compacted;
import io.github.multipaxos.record.LogRecord.Installed;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Lost;
import io.github.multipaxos.record.LogRecord.Promised;
import io.github.multipaxos.record.LogRecord.Reached;
import io.github.multipaxos.record.LogRecord.Voted;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes and decodes log records: a length, a type, and a body that depends on the type. Type
 * codes 7 and above are reserved for new kinds of records.
 *
 * <p>Decoding is safe for any bytes: the result is a record or a {@link MalformedRecordException},
 * and the decoder allocates memory only in proportion to the size of the input.
 */
public final class RecordCodec {

  /**
   * The newest format version of records, which added flat batches. It must be increased whenever
   * the encoding changes in a way that an older release would misread.
   */
  public static final short VERSION = 3;

  /** The oldest format version that {@link #read} accepts. It has every record but flat batches. */
  public static final short OLDEST_VERSION = 2;

  private static final byte PROMISED = 1;
  private static final byte VOTED = 2;
  private static final byte LEARNT = 3;
  private static final byte CHOSEN_THROUGH = 4;
  private static final byte INSTALLED = 5;
  private static final byte COMPACTED = 6;

  // A segment never has these two, so only toBytes and fromBytes know them.
  private static final byte REACHED = -1;
  private static final byte LOST = -2;

  private static final int LENGTH_BYTES = 4;
  private static final int BALLOT_BYTES = 8 + 4;
  private static final int SLOT_BYTES = 8;

  private RecordCodec() {}

  /** Implements {@link LogRecord#toBytes}. */
  public static byte[] toBytes(LogRecord record) {
    ByteBuffer to;
    if (record instanceof Reached reached) {
      to = begin(REACHED, BALLOT_BYTES + 2 * SLOT_BYTES);
      write(reached.promised(), to);
      to.putLong(reached.votedThrough()).putLong(reached.compactedThrough());
    } else if (record instanceof Lost lost) {
      byte[] place = lost.place().getBytes(StandardCharsets.UTF_8);
      to = begin(LOST, place.length).put(place);
    } else {
      to = ByteBuffer.allocate(Math.toIntExact(bytes(record)));
      write(record, to);
    }
    return to.array();
  }

  private static ByteBuffer begin(byte type, int bodyBytes) {
    return ByteBuffer.allocate(LENGTH_BYTES + 1 + bodyBytes).putInt(1 + bodyBytes).put(type);
  }

  /** Implements {@link LogRecord#fromBytes}. */
  public static LogRecord fromBytes(byte[] bytes) {
    ByteBuffer from = ByteBuffer.wrap(bytes);
    try {
      LogRecord record = read(from, true);
      if (from.hasRemaining()) {
        throw new MalformedRecordException(from.remaining() + " bytes after the record");
      }
      return record;
    } catch (MalformedRecordException e) {
      throw new IllegalArgumentException(
          bytes.length
              + " bytes are no log record ("
              + e.getMessage()
              + "); pass exactly the bytes of one LogRecord.toBytes(), of this release or an"
              + " earlier one",
          e);
    }
  }

  /** Returns the oldest format version that has the bytes that {@link #write} writes. */
  public static short versionOf(LogRecord record) {
    boolean isFlat =
        (record instanceof Voted voted && DecreeCodec.isFlat(voted.vote().decree()))
            || (record instanceof Learnt learnt && DecreeCodec.isFlat(learnt.decree()));
    return isFlat ? VERSION : OLDEST_VERSION;
  }

  /** Returns the number of bytes that {@link #write} writes. */
  public static long bytes(LogRecord record) {
    return LENGTH_BYTES + 1 + bodyBytes(record);
  }

  private static long bodyBytes(LogRecord record) {
    if (record instanceof Voted voted) {
      return SLOT_BYTES + BALLOT_BYTES + DecreeCodec.bytes(voted.vote().decree());
    } else if (record instanceof Learnt learnt) {
      return SLOT_BYTES + DecreeCodec.bytes(learnt.decree());
    } else if (record instanceof Promised) {
      return BALLOT_BYTES;
    }
    return SLOT_BYTES;
  }

  /** Writes a record at the current position of {@code to}, which must have space for it. */
  public static void write(LogRecord record, ByteBuffer to) {
    int start = to.position();
    to.putInt(0);
    if (record instanceof Voted voted) {
      to.put(VOTED).putLong(voted.slot());
      write(voted.vote().ballot(), to);
      DecreeCodec.write(voted.vote().decree(), to);
    } else if (record instanceof Learnt learnt) {
      to.put(LEARNT).putLong(learnt.slot());
      DecreeCodec.write(learnt.decree(), to);
    } else if (record instanceof Promised promised) {
      to.put(PROMISED);
      write(promised.ballot(), to);
    } else if (record instanceof ChosenThrough chosen) {
      to.put(CHOSEN_THROUGH).putLong(chosen.slot());
    } else if (record instanceof Installed installed) {
      to.put(INSTALLED).putLong(installed.slot());
    } else if (record instanceof Compacted compacted) {
      to.put(COMPACTED).putLong(compacted.throughSlot());
    } else {
      throw new IllegalArgumentException("this release cannot encode the record " + record);
    }
    to.putInt(start, to.position() - start - LENGTH_BYTES);
  }

  private static void write(Ballot ballot, ByteBuffer to) {
    to.putLong(ballot.counter()).putInt(ballot.node().value());
  }

  /** Reads one record and leaves {@code from} positioned after it. */
  public static LogRecord read(ByteBuffer from) throws MalformedRecordException {
    return read(from, false);
  }

  private static LogRecord read(ByteBuffer from, boolean isAnyKind)
      throws MalformedRecordException {
    if (from.remaining() < LENGTH_BYTES) {
      throw new MalformedRecordException(
          "record expected, but there are only " + from.remaining() + " bytes");
    }
    int length = from.getInt();
    if (length < 1 || length > from.remaining()) {
      throw new MalformedRecordException("record of " + length + " bytes");
    }
    int limit = from.limit();
    int end = from.position() + length;
    from.limit(end); // cheaper than a slice: a log has millions of records
    try {
      LogRecord record = readBody(from, isAnyKind);
      if (from.hasRemaining()) {
        throw new MalformedRecordException(
            from.remaining() + " unexpected bytes at the end of a record");
      }
      return record;
    } catch (BufferUnderflowException e) {
      throw new MalformedRecordException("record too short: " + length + " bytes");
    } catch (IllegalArgumentException e) {
      throw new MalformedRecordException(String.valueOf(e.getMessage()));
    } finally {
      from.limit(limit).position(end);
    }
  }

  private static LogRecord readBody(ByteBuffer from, boolean isAnyKind)
      throws MalformedRecordException {
    byte type = from.get();
    if (isAnyKind && type == REACHED) {
      return new Reached(readBallot(from), from.getLong(), from.getLong());
    } else if (isAnyKind && type == LOST) {
      return new Lost(StandardCharsets.UTF_8.decode(from).toString());
    }
    return switch (type) {
      case PROMISED -> new Promised(readBallot(from));
      case VOTED -> {
        long slot = from.getLong();
        Ballot ballot = readBallot(from);
        yield new Voted(slot, new Vote(ballot, DecreeCodec.read(from)));
      }
      case LEARNT -> {
        long slot = from.getLong();
        yield new Learnt(slot, DecreeCodec.read(from));
      }
      case CHOSEN_THROUGH -> new ChosenThrough(from.getLong());
      case INSTALLED -> new Installed(from.getLong());
      case COMPACTED -> new Compacted(from.getLong());
      default -> throw new MalformedRecordException("record of unknown type " + type);
    };
  }

  private static Ballot readBallot(ByteBuffer from) {
    long counter = from.getLong();
    return new Ballot(counter, NodeId.of(from.getInt()));
  }
}
