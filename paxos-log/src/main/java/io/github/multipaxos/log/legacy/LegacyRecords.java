package io.github.multipaxos.log.legacy;

import io.github.multipaxos.encoding.MalformedRecordException;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Decodes format 1 of log records, in which a batch of commands states only one time. */
final class LegacyRecords {

  static final short VERSION = 1;

  private static final byte PROMISED = 1;
  private static final byte VOTED = 2;
  private static final byte LEARNT = 3;
  private static final byte CHOSEN_THROUGH = 4;
  private static final byte INSTALLED = 5;
  private static final byte COMPACTED = 6;

  private static final byte NOOP = 1;
  private static final byte COMMAND_BATCH = 2;

  private LegacyRecords() {}

  /** Reads one record and leaves {@code from} positioned after it. */
  static LogRecord read(ByteBuffer from) throws MalformedRecordException {
    try {
      ByteBuffer body = counted(from);
      LogRecord record = record(body);
      if (body.hasRemaining()) {
        throw new MalformedRecordException(
            body.remaining() + " unexpected bytes at the end of a record");
      }
      return record;
    } catch (BufferUnderflowException e) {
      throw new MalformedRecordException("record too short");
    } catch (IllegalArgumentException e) {
      throw new MalformedRecordException(String.valueOf(e.getMessage()));
    }
  }

  /** Reads a length, and returns the bytes that it counts. */
  private static ByteBuffer counted(ByteBuffer from) throws MalformedRecordException {
    int length = from.getInt();
    if (length < 0 || length > from.remaining()) {
      throw new MalformedRecordException("length of " + length + " bytes");
    }
    ByteBuffer bytes = from.slice(from.position(), length);
    from.position(from.position() + length);
    return bytes;
  }

  private static LogRecord record(ByteBuffer from) throws MalformedRecordException {
    byte type = from.get();
    return switch (type) {
      case PROMISED -> new LogRecord.Promised(ballot(from));
      case VOTED -> new LogRecord.Voted(from.getLong(), new Vote(ballot(from), decree(from)));
      case LEARNT -> new LogRecord.Learnt(from.getLong(), decree(from));
      case CHOSEN_THROUGH -> new LogRecord.ChosenThrough(from.getLong());
      case INSTALLED -> new LogRecord.Installed(from.getLong());
      case COMPACTED -> new LogRecord.Compacted(from.getLong());
      default -> throw new MalformedRecordException("record of unknown type " + type);
    };
  }

  /** Reads a ballot. Its round counts elections, so as a counter it lies in epoch 0. */
  private static Ballot ballot(ByteBuffer from) {
    return new Ballot(from.getLong(), NodeId.of(from.getInt()));
  }

  private static Decree decree(ByteBuffer from) throws MalformedRecordException {
    byte type = from.get();
    return switch (type) {
      case NOOP -> Decree.Noop.INSTANCE;
      case COMMAND_BATCH -> batch(from);
      default -> throw new MalformedRecordException("decree of unknown type " + type);
    };
  }

  /**
   * Reads a batch. With no elapsed time, rule T2 sets the replicated clock to the highest time of
   * any batch so far, which is the time at which commit 21edcbc applied these commands.
   */
  private static Decree batch(ByteBuffer from) throws MalformedRecordException {
    long timeMillis = from.getLong();
    List<Command> commands = new ArrayList<>();
    for (int left = from.getInt(); left > 0; left--) {
      CommandId id = new CommandId(NodeId.of(from.getInt()), from.getLong(), from.getLong());
      ByteBuffer stored = counted(from);
      byte[] payload = new byte[stored.remaining()];
      stored.get(payload);
      commands.add(new Command(id, Bytes.wrap(payload)));
    }
    return new Decree.CommandBatch(timeMillis, 0, commands);
  }
}
